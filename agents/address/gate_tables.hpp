// Reads and changes the two tables in gate_rules.hpp, and notices when another program changes them.
#pragma once

#include "agents/address/gate_rules.hpp"
#include "messages/types/time.hpp"

namespace troupe::agents::address {

// Changes that apply to both tables in one transaction, in order.
class set_changes {
public:
  void clear(const char* set) { steps_.push_back({false, set}); }
  void insert(const char* set, bytes key, std::chrono::milliseconds timeout = {}); // 0: no timeout
  void erase(const char* set, bytes key);
  [[nodiscard]] bool empty() const { return steps_.empty(); }

private:
  friend class gate_tables;
  struct step {
    bool inserts = false;
    const char* set = nullptr;
    std::vector<std::uint8_t> key{}; // empty: all elements
    std::chrono::milliseconds timeout{};
  };
  std::vector<step> steps_;
};

class gate_tables {
public:
  struct element {
    std::vector<std::uint8_t> key;
    std::chrono::milliseconds remaining{};
  };

  static netlink::or_errno<gate_tables> open(const std::string& name);

  netlink::or_errno<std::vector<element>> read(const char* set); // of the inet table; empty if the set is missing
  // In both tables. Zero if either lacks the element, or cannot be read.
  std::chrono::milliseconds least_remaining(const char* set, bytes key);
  netlink::or_errno<void> create_sets(); // and the tables, where they are missing
  netlink::or_errno<void> replace_rules(const gate_rules::renewal_rules& renewal);
  netlink::or_errno<void> commit(const set_changes& changes);
  netlink::or_errno<void> remove(); // succeeds if they are missing

  // Whether a table may have been changed since the last call, other than through this object. Linux queues the
  // notifications before a transaction returns, so no finished change is missed.
  bool were_changed();
  [[nodiscard]] int notification_fd() const { return notifications_.fd(); }

private:
  void append(netlink::request& batch, std::uint8_t family, const set_changes::step& one) const;

  std::string name_;
  netlink::socket requests_, notifications_;
};

} // namespace troupe::agents::address
