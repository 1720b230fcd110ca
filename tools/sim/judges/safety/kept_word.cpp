// I2: the log agrees with each result that a client received. A request that was reported as expired never takes
// effect. An attribute that was confirmed to an agent is stored.
#include "actors/history/describe.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/machines/gateway_monitors.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <map>
#include <set>

namespace troupe::sim {

namespace {

// Later than that a node answers its agent whatever has become of the note.
constexpr duration answered_by_the_log = std::chrono::milliseconds{900};
// A node may have stood still or been cut off, and not have read the newest words yet.
constexpr duration read_late = std::chrono::seconds{20}; // before the last one that it has read
constexpr std::size_t max_words = 256;                   // of one attribute

class kept_word_observer final : public observer {
public:
  void applied(instant at, machine_index who, const node::applied_command& what) override {
    read_at_[name_of(who)] = first_applied_.try_emplace(what.index, at).first->second;
    if (what.index <= newest_) return;
    newest_ = what.index;
    moved_ = at;
    if (!what.what || !what.after) return;
    if (auto* a = std::get_if<command::attributes>(&what.what->what); a && what.refused == refusal::none)
      for (auto& item : a->items) {
        auto& words = notes_[{item.node, item.lasts, item.name}];
        if (!words.empty()) words.back().until = at;
        words.push_back({item.value, at});
        if (words.size() > max_words) words.pop_front();
      }
    if (what.what->from.by.user) note_order(at, what);
  }

  void told(instant at, const told_outcome& t) override {
    auto found = orders_.find(t.answer.index);
    if (found == orders_.end() || t.order.empty()) return;
    count_case();
    if (found->second == t.order) return;
    report(at, "I2",
           fmt::format("somebody was told that \"{}\" is command {}, which is \"{}\"", t.order, t.answer.index.value,
                       found->second));
  }

  // While the log stood still nobody could show that he leads, and so nobody might take the order into it.
  void given_up(instant, const void_order& v) override {
    if (v.unique && moved_ < v.asked_at) void_.insert(v.order);
  }

  void noted(instant at, const noted_attribute& n) override {
    if (n.what.name == gateway_attribute) return; // see delayed_attributes
    if (at - n.asked_at >= answered_by_the_log) return;
    auto found = notes_.find({n.what.node, n.what.lasts, n.what.name});
    auto good = [&](const word& w) {
      return (w.value == n.what.value && (!w.until || *w.until + read_late >= read_at_[n.what.node])) ||
             w.since >= n.asked_at;
    };
    if (found == notes_.end() || std::ranges::none_of(found->second, good))
      report(at, "I2",
             fmt::format("an agent on {} was told that {} = {} is noted, and the log has another word",
                         n.what.node.text, n.what.name, n.what.value.value_or("nothing")));
  }

private:
  struct word {
    std::optional<std::string> value;
    instant since;
    std::optional<instant> until{}; // nothing: it is the newest
  };

  void note_order(instant at, const node::applied_command& what) {
    auto text = request_label(what.what->what);
    if (what.refused == refusal::none && void_.contains(text))
      report(at, "I2", fmt::format("\"{}\" is carried out, and who ordered it was told that it is void", text));
    orders_[what.index] = std::move(text);
  }

  log_index newest_;
  instant moved_{};
  std::map<log_index, instant> first_applied_;
  std::map<node_name, instant> read_at_; // of the last command that it has read
  std::map<log_index, std::string> orders_;
  std::set<std::string> void_;
  std::map<cluster::attribute_key, std::deque<word>> notes_; // what the log has said of late
};

} // namespace

std::string request_label(const command::body& what) {
  const auto* change = std::get_if<command::config_set>(&what);
  if (change == nullptr) return history::describe(what);
  const auto& patch = change->patch; // a change that is refused as stale is not expanded
  const auto& listed = patch ? patch->rest : change->configuration;
  const auto kept = [&](config::patched_list list) { return patch ? config::kept_items(*patch, list) : 0; };
  return fmt::format("{} ({} nodes, {} resources, replaces version {})", history::describe(what),
                     listed.nodes.size() + kept(config::patched_list::nodes),
                     listed.resources.size() + kept(config::patched_list::resources), change->replaces.value);
}

std::unique_ptr<observer> kept_word() {
  return std::make_unique<kept_word_observer>();
}

} // namespace troupe::sim
