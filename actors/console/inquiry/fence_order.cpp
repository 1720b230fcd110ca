#include "actors/console/inquiry/fence_order.hpp"

#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/types/for_people.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

namespace fence_detail {

using cluster::member;
using cluster::state;

bool can_be_powered_off(const state& s, const node_name& target) {
  const auto switches_it = [&](const config::fence_device& d) { return config::switches_power_of(d, target); };
  return cluster::is_guest(s, target) || std::ranges::any_of(s.config().value.devices, switches_it);
}

bool has_executor(const state& s, const node_name& target) {
  return std::ranges::any_of(s.all<cluster::member_key>(), [&](const auto& row) {
    return row.first.node != target && cluster::acting_session(s, row.first.node);
  });
}

std::vector<log_index> grounds(const state& s, const node_name& target) {
  return {s.version_of(cluster::member_key{target})};
}

result<fence_order> attempt(const state& s, const fence& asked, const member& m) {
  const auto& target = asked.target;
  if (cluster::is_past_fencing(s, target)) return failure(target.text + " is already fenced");
  const bool has_device = can_be_powered_off(s, target);
  if (!has_device && !config::storage_devices_of(s.config().value, target).empty())
    return failure(fmt::format("no fence device can power off {0}, and storage fencing runs only automatically. "
                               "Power off {0} by hand, verify that it is off, then run: troupe fence {0} "
                               "--confirmed-off --reason TEXT",
                               target.text));
  if (!has_device)
    return failure(
        fmt::format("no fence device has {0} as a target. Power off {0} by hand, verify that it is off, then run: "
                    "troupe fence {0} --confirmed-off --reason TEXT",
                    target.text));
  auto* last = s.find(cluster::attempt_key{target});
  if (last && last->value.ended == cluster::attempt::end::open)
    return failure(fmt::format("{} is already being fenced by {} (attempt {})", target.text, last->value.executor.text,
                               last->value.id.value));
  if (!has_executor(s, target)) return failure("no other node is online to fence " + target.text);
  command::directive request{.kind = command::directive_kind::fence, .subject = target.text, .boot = m.boot};
  if (s.has(feature::single_fence_tests)) request.mode = asked.mode;
  return fence_order{std::move(request), {m.boot}};
}

result<fence_order> proof(const state& s, const fence& asked, const member& m) {
  auto& name = asked.target.text;
  if (auto left = cluster::dead_but_held(s, asked.target); left && *asked.vouched == *left)
    return fence_order{command::fence_proof{asked.target, *left, config::proof_kind::operator_word, {}, asked.note},
                       grounds(s, asked.target)};
  if (m.dead_up_to && m.boot <= *m.dead_up_to) return failure(name + " is already fenced");
  if (cluster::is_trusted(m))
    return failure(name +
                   " is online, so it cannot be confirmed off. Power it off, wait until `troupe status` no longer "
                   "shows it online, then confirm again.");
  if (*asked.vouched != m.boot)
    return failure(
        fmt::format("{0} has rebooted in the meantime (boot {1}, was {2}). Verify again that it is off, then repeat "
                    "the confirmation.",
                    name, m.boot.value, asked.vouched->value));
  return fence_order{command::fence_proof{asked.target, m.boot, config::proof_kind::operator_word, {}, asked.note},
                     grounds(s, asked.target)};
}

} // namespace fence_detail

result<fence_order> order_fence(const cluster::state& s, const fence& asked) {
  auto* m = cluster::member_of(s, asked.target);
  if (!m && config::names_site(s.config().value, asked.target.text))
    return failure(fmt::format("{0} is a site, and fence devices power off single nodes. Name a node. If the whole site "
                               "is off, run: troupe fence {0} --confirmed-off --reason TEXT",
                               asked.target.text));
  if (!m) return failure("there is no node " + asked.target.text + " in this cluster. Run `troupe status` to list "
                                                                   "the nodes.");
  return asked.vouched ? fence_detail::proof(s, asked, *m) : fence_detail::attempt(s, asked, *m);
}

refusal_cause fence_refusal_cause(const cluster::state& s, const fence& asked) {
  const auto* m = cluster::member_of(s, asked.target);
  const auto kind = m == nullptr                               ? refusal_kind::unknown_node
                    : asked.vouched && cluster::is_trusted(*m) ? refusal_kind::node_online
                    : asked.vouched && asked.vouched != m->boot ? refusal_kind::node_rebooted
                                                               : refusal_kind::cannot_fence;
  return because(kind, {{"node", asked.target.text}});
}

// As the leader would see it that begins now: how long its pause is, it knows alone.
void add_ordered_fencings(cluster_status& out, const cluster::state& s, std::size_t rows) {
  supervisor::fence_plan plan;
  plan.look(s, node_name{}, instant{});
  for (auto& w : plan.waiting()) {
    auto* order = cluster::fencing_ordered(s, w.target);
    if (!order) continue;
    auto* last = s.find(cluster::attempt_key{w.target});
    bool failed = last && last->value.id > order->version && last->value.ended == cluster::attempt::end::failed;
    append(out.waits, out.left_out,
           {{}, 0, w.target, wait_reason::fence_ordered,
            cut(fmt::format("fencing of {0} was requested by {1}: {2}{3}. To cancel, run `troupe fence {0} --take-back`",
                            w.target.text, user_text(order->value.owner), w.text,
                            failed ? "; the last attempt failed: " + cluster::attempt_detail(last->value) : ""),
                max_shown)},
           rows);
  }
}

} // namespace troupe::console
