// Two operators change the cluster at almost the same time, each from the state that both have read.
#include "conf/check.hpp"
#include "conf/cluster/set_key.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/scenarios/aimed/aimed_draws.hpp"
#include "tools/sim/scenarios/aimed/stage.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace parallel_draws {

using namespace std::chrono_literals;
using command::directive_kind;

// Without a delay, both requests pass the checks of their consoles, and only the kernel can tell them apart.
void send(stage& s, bool may_be_late, const console::order& what) {
  s.after(may_be_late && one_in(s.random(), 2) ? s.between(0s, 2s) : duration{},
          [&s, what] { s.outside().ask({s.outside().inside().find(s.any_host()), what}, {}); });
}

// As `troupe set` does it. A longer start timeout restarts nothing.
void extend_start_timeout(stage& s, const config::resource& r, std::chrono::seconds by) {
  const auto& basis = s.log().config();
  const auto timeout = std::chrono::ceil<std::chrono::seconds>(r.start_timeout) + by;
  const auto text = conf::with_key(
      basis, {fmt::format("resource.\"{}\".start.timeout", r.name.text), fmt::format("'{}s'", timeout.count())});
  const auto wanted = text ? conf::check_text(*text, conf::file_kind::cluster).cluster : std::nullopt;
  if (wanted) send(s, true, {command::config_set{s.log().config_version(), *wanted}, console::change_terms{basis}});
}

// The backup has a start request for `restored`. Its preview is older than the stop of `stopped`.
void restore_beside_stop(stage& s, const config::resource& restored, const config::resource& stopped) {
  const auto& c = s.log().config();
  auto has_request = [&](const std::string& subject) {
    return s.log().directive(directive_kind::target_role, subject) != nullptr;
  };
  // Only the newer stop is at stake: the start request changes nothing else.
  const auto* group = group_of(c, restored.name.text);
  if (restored.target != config::role::started || restored.promotable || has_request(restored.name.text) ||
      (group != nullptr && has_request(group->name.text)))
    return;
  auto request = [](const config::resource& r, config::role role) {
    return command::directive{.kind = directive_kind::target_role, .subject = r.name.text, .role = role};
  };
  command::config_set restore{s.log().config_version(), c};
  restore.restored = {{request(restored, config::role::started)}, {}, s.log().index()};
  send(s, false, {request(stopped, config::role::stopped)});
  send(s, true, {std::move(restore), console::change_terms{}});
}

void take_step(stage& s) {
  const auto& resources = s.log().config().resources;
  if (resources.empty()) return;
  const auto& first = pick(s.random(), resources);
  const auto& second = one_in(s.random(), 2) ? first : pick(s.random(), resources);
  if (first.numbered || second.numbered) return; // these have no section of their own
  if (one_in(s.random(), 2)) return restore_beside_stop(s, first, second);
  extend_start_timeout(s, first, 1s);
  extend_start_timeout(s, second, 2s);
}

} // namespace parallel_draws

void change_in_parallel(stage& s) {
  using namespace std::chrono_literals;
  s.repeat(8s, 20s, [&s] { parallel_draws::take_step(s); });
}

} // namespace troupe::sim
