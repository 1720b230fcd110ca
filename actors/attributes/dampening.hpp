// Delays changes of node attributes, as `attrd_updater --delay` asks. Pure.
//
// A node does not set the attribute, but publishes the new value in a record of its own. When no node has
// changed that for the length of the delay, the leader sets the attribute for all nodes in one command. A short change
// therefore has no effect, and the scheduler never sees that only some nodes have noticed the same event.
//
// Rejected: a timer on each node. The nodes would commit one after the other, and resources would move in between.
#pragma once

#include "actors/attributes/book.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"

namespace troupe::attributes {

// Changes that never end postpone a differing value by at most so many delays.
inline constexpr int max_postponements = 3;
// A published value stays this long after the attribute has it, so that it can correct a write that crossed it.
inline constexpr duration keep_published = std::chrono::seconds{5};
inline constexpr duration first_write_retry = std::chrono::seconds{1};
inline constexpr duration max_write_retry = std::chrono::minutes{1};

class dampening {
public:
  // The book has taken the state already.
  void take(const cluster::state& whole, const book& notes, instant now);
  void take(const cluster::delta& news, const book& notes, instant now);

  // Replace book::note() and book::read(). A change without a delay takes effect at once, and cancels a delayed one.
  book::noted note(book& notes, const command::attribute_item& item, duration delay);
  [[nodiscard]] std::optional<std::string> read(const book& notes, const cluster::attribute_key& key) const;

  // The next change of this node's records, unless one is on its way. Submit it before the book's next command.
  std::optional<command::attribute_delayed> next();
  void answered(std::optional<outcome> result); // unset: it was not taken, and next() returns it again

  // The leader proposes these. They are returned again, with backoff, until the state shows them.
  std::vector<command::attributes> due_writes(instant now);
  // Removes the values that this daemon has published and that are no longer needed.
  void clean_up(instant now);
  [[nodiscard]] std::optional<instant> next_deadline(bool leads) const;

private:
  struct published {
    std::optional<std::string> value;
    duration delay{};
    bool differs = false; // from the attribute
    instant since{};      // when `differs` last changed
  };
  struct attribute {
    instant last_change{};
    std::map<node_name, published> nodes;
  };
  void refresh(const cluster::delayed_key& key, const book& notes, instant now);
  void advance(log_index index);
  [[nodiscard]] const published* find(const cluster::delayed_key& key) const;
  [[nodiscard]] std::optional<command::delayed_value> newest(const cluster::delayed_key& key) const;
  [[nodiscard]] static std::optional<instant> write_at(const attribute& a);

  std::map<std::string, attribute> attributes_;
  std::map<cluster::delayed_key, command::delayed_value> records_; // in the log
  std::map<cluster::delayed_key, std::optional<command::delayed_value>> unsent_;
  std::optional<command::attribute_delayed> sent_; // until the state has it
  std::optional<log_index> sent_at_;
  log_index index_{};
  std::set<cluster::delayed_key> own_; // published by this daemon
  duration retry_{};                   // 0: the last write has arrived
  instant retry_at_{};
};

} // namespace troupe::attributes
