// The answers to one question about instances that hang on the same question about others, along orders: each is worked
// out once, however many ask, and none by recursion. Whoever writes a configuration decides how often the ways along
// orders part and meet again, and how long they are: a lattice has exponentially many ways, and a chain may be as long
// as max_resources, too long for a thread's stack. So work and memory are linear in what is asked for, the stack is
// flat.
//
// An instance is come upon twice: first what its answer hangs on is put before it, then it is judged, all of that
// known. Rejected: everything in an order that the configuration fixes, because most of it nobody asks for.
#pragma once

#include "messages/command/command.hpp"

#include <map>
#include <optional>
#include <vector>

namespace troupe::supervisor {

// Whether an instance keeps running and whether it stays promoted are two questions, and an order can lead from one to
// the other.
struct instance_role {
  resource_name resource{};
  node_name node{};
  config::role role{};
  auto operator<=>(const instance_role&) const = default;
};

template <class Answer, class Key = command::cell>
class answers {
public:
  // `begin(at, ask)` gives the answer if it hangs on no other instance's; else it calls ask(other) for all that it may
  // hang on, or for more. `judge(at)` then gives it, and may come here again for those. nullopt: what is asked for is
  // itself being found out just now, so orders run in a circle, which conf refuses.
  template <class Begin, class Judge>
  std::optional<Answer> of(const Key& asked, Begin begin, Judge judge) {
    if (auto known = all_.find(asked); known != all_.end()) return known->second;
    std::vector<Key> open{asked};
    while (!open.empty()) {
      auto [at, fresh] = all_.try_emplace(open.back());
      if (fresh) {
        ++worked_out_;
        auto before = open.size();
        auto ask = [&](const Key& other) {
          if (!all_.contains(other)) open.push_back(other);
        };
        at->second = begin(at->first, ask);
        if (!at->second && open.size() > before) continue;
      }
      if (!at->second) at->second = judge(at->first);
      open.pop_back();
    }
    return all_.at(asked);
  }

  void forget(const resource_name& r) {
    for (auto at = all_.lower_bound({.resource = r}); at != all_.end() && at->first.resource == r;) at = all_.erase(at);
  }

  [[nodiscard]] std::size_t worked_out() const { return worked_out_; } // how often something was begun

private:
  std::map<Key, std::optional<Answer>> all_; // no value: it is being found out
  std::size_t worked_out_ = 0;
};

} // namespace troupe::supervisor
