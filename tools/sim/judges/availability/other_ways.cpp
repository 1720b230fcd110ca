// I8 as well: who is to be proved dead is not tried in one way only. An attempt that has failed is followed by one on
// another level, where there is one, and by another node, where one could do it: the device may be broken, and the way
// to it as well.
#include "messages/config/node_kinds.hpp"
#include "messages/config/storage_fencing.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

constexpr unsigned alike_at_most = 1; // of attempts in a row, for one need

class other_ways_observer final : public log_observer {
  struct tries {
    log_index boot;
    std::uint32_t level = 0;
    node_name executor;
    unsigned on_level = 0, by_executor = 0; // in a row, and all have failed
    instant since{};                        // the first of those by this executor
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    note_who_could(at, after);
    if (configured_since() == at) tries_.clear();
    if (auto* l = std::get_if<command::node_lost>(&what.what)) tries_.erase(l->node);
    if (auto* j = std::get_if<command::node_joined>(&what.what)) tries_.erase(j->node);
    if (auto* d = std::get_if<command::directive>(&what.what)) tries_.erase(node_name{d->subject});
    if (auto* r = std::get_if<command::report>(&what.what); r != nullptr && has_failed(*r)) tries_.erase(r->node);
    if (auto* a = std::get_if<command::fence_attempt>(&what.what)) judge(at, *a);
    for (auto& [key, found] : after.all<cluster::attempt_key>()) // other ends say nothing about a device
      if (found.value.ended != cluster::attempt::end::open && found.value.ended != cluster::attempt::end::failed)
        tries_.erase(key.target);
  }

  // A new reason begins anew, with the first level.
  static bool has_failed(const command::report& r) {
    return std::ranges::any_of(r.items, [](auto& item) {
      auto* done = std::get_if<command::act_done>(&item);
      return done != nullptr && done->end != command::act_end::ok;
    });
  }

  void note_who_could(instant at, const cluster::state& s) {
    std::erase_if(able_since_, [&](auto& n) { return !s.find(cluster::member_key{n.first}); });
    for (auto& [key, m] : s.all<cluster::member_key>()) {
      auto* shot = s.find(cluster::attempt_key{key.node});
      bool could = std::holds_alternative<cluster::joined>(m.value.here) && m.value.acts_from <= s.now() &&
                   !config::is_witness(s.config().value, key.node) && !config::is_light(s.config().value, key.node) &&
                   (shot == nullptr || shot->value.ended != cluster::attempt::end::open) && !stop_failed(s, key.node);
      could ? void(able_since_.try_emplace(key.node, at)) : void(able_since_.erase(key.node));
    }
  }
  static bool stop_failed(const cluster::state& s, const node_name& n) {
    return std::ranges::any_of(s.all<cluster::holder_key>(), [&](auto& h) {
      return h.first.node == n && std::holds_alternative<cluster::stop_failed>(h.second.value.now);
    });
  }

  void judge(instant at, const command::fence_attempt& a) {
    auto& t = tries_[a.target];
    if (t.boot != a.boot) t = {a.boot, 0, {}, 0, 0, at};
    if (t.on_level > 0) count_case();
    t.on_level = t.level == a.level ? t.on_level + 1 : 1;
    if (t.executor != a.executor) t.by_executor = 0, t.since = at;
    ++t.by_executor;
    t.level = a.level;
    t.executor = a.executor;
    auto& devices = configuration()->devices;
    auto other = std::ranges::find_if(
        devices, [&](auto& d) { return d.level != a.level && config::switches_power_of(d, a.target); });
    if (t.on_level > alike_at_most && other != devices.end())
      report(at, "I8",
             fmt::format("{} is tried {} times in a row on level {}, and not on level {}", a.target.text, t.on_level,
                         a.level, other->level));
    auto able = std::ranges::find_if(
        able_since_, [&](auto& n) { return n.first != a.executor && n.first != a.target && n.second <= t.since; });
    if (t.by_executor > alike_at_most && able != able_since_.end())
      report(at, "I8",
             fmt::format("{} is to fence {} {} times in a row, and not {}", a.executor.text, a.target.text,
                         t.by_executor, able->first.text));
  }

  std::map<node_name, tries> tries_;        // by target
  std::map<node_name, instant> able_since_; // to fence others
};

} // namespace

std::unique_ptr<observer> other_ways() {
  return std::make_unique<other_ways_observer>();
}

} // namespace troupe::sim
