// Requests to fence a node, and confirmations that it is off. Some of them work without quorum.
#include "actors/cluster/holdings.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/console/inquiry/fence_order.hpp"
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/console/service/operation_requests.hpp"
#include "actors/fencing/messages.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::console::serving {

// Half of the voters is left, and needs no more than this word to go on (consensus/tie.hpp).
static bool lets_half_go_on(const cluster::state& s, const fence& asked) {
  auto* m = cluster::member_of(s, asked.target);
  return asked.vouched && m != nullptr && m->boot == *asked.vouched;
}

// A request would wait for a leader in vain. Empty: it may succeed.
static std::string stalled_peer_refusal(const cluster::state& s, const own_knowledge& known, const boot_id& boot,
                                        const node_name& target) {
  const auto* own = cluster::member_of(s, known.self);
  const bool has_rebooted = own != nullptr && own->boot_mark != boot;
  if (!has_rebooted || s.constitution().voters.size() != 2 || std::ranges::count(known.stalled, target) == 0) return {};
  return fmt::format("cannot fence {0} now: {1} has rebooted, and {0} may have continued without it. Try again in a "
                     "few seconds. If this persists, reset {0} by hand.",
                     target.text, known.self.text);
}

// One of two voters can fence the other without the log. In every other case the request waits for a leader.
static void fence_without_leader(caller_actor* self, const caf::actor& replica, const node_name& target, log_index at,
                                 const fence_order& request, const std::string& hopeless) {
  self->request(replica, part_patience, consensus::fence_without_leader{target})
      .then(
          [self, target, at, request, hopeless](bool taken) {
            if (!taken && !hopeless.empty())
              return reply(self, failed{hopeless, because(refusal_kind::cannot_fence, {{"node", target.text}})});
            if (!taken) return submit(self, request.what, request.causes);
            self->state.env->log.write(
                env::log_level::warning, "console",
                fmt::format("no quorum: {} requested fencing of {}", self->state.user, target.text));
            reply(self, ordered{{at, refusal::none}});
          },
          fail(self));
}

// No daemon has heard the target, so it is silent for at least as long as this one has listened.
static void declare_lost_first(caller_actor* self, const caf::actor& replica, session_id session, const fence& asked) {
  self->request(replica, part_patience, consensus::ask_contacts{})
      .then(
          [self, session, asked](const consensus::contact_list& c) {
            const auto silence = std::chrono::floor<std::chrono::milliseconds>(env::now_of(self) - c.listening_since);
            submit_then(self, command::node_lost{asked.target, session, unheard_since_return, silence}, {},
                        [self, asked](const outcome& became) {
                          became.refused == refusal::none ? carry_out(self, asked) : reply(self, ordered{became});
                        });
          },
          fail(self));
}

// What is refused here is judged by what this node knows, which may be old.
void carry_out(caller_actor* self, const fence& asked) {
  if (asked.site) return confirm_site(self, asked);
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts& parts) {
    gather_knowledge(
        self, self->state.set.self, parts,
        [self, asked, s, whom = parts.fencing, replica = parts.replica](const own_knowledge& known) {
          bool unled = known.unled;
          if (unled && self->state.trial) // what follows would act without the log
            return reply(self, failed{"no quorum, which a dry run needs", because(refusal_kind::no_quorum)});
          if (asked.vouched &&
              std::ranges::count(awaited(*s, known), asked.target) > 0) // nobody need wait for it, then
            return declare_lost_first(self, replica, *cluster::acting_session(*s, asked.target), asked);
          if (unled && lets_half_go_on(*s, asked)) {
            fencing::vouched_for word{asked.target, *asked.vouched, self->state.user, asked.note};
            auto no = [self] {
              reply(self, failed{"no quorum, and fencing this node cannot restore it now. Run `troupe status` for the "
                                 "next step.",
                                 because(refusal_kind::no_quorum)});
            };
            self->request(whom, part_patience, std::move(word))
                .then([self, s, no](bool taken) { taken ? reply(self, ordered{{s->index(), refusal::none}}) : no(); },
                      [no](const caf::error&) { no(); });
            return;
          }
          auto& here = self->state.set.self;
          auto order = order_fence(*s, asked);
          if (!order && unled)
            return reply(self, failed{cut(fmt::format("no quorum. According to the last state on {}, {}", here.text,
                                                      order.error().text),
                                          max_shown),
                                      because(refusal_kind::no_quorum, {{"node", asked.target.text}})});
          if (!order) return reply(self, failed{cut(order.error().text, max_shown), fence_refusal_cause(*s, asked)});
          if (unled && !asked.vouched)
            return fence_without_leader(self, replica, asked.target, s->index(), *order,
                                        stalled_peer_refusal(*s, known, self->state.env->host.boot, asked.target));
          submit(self, std::move(order->what), std::move(order->causes));
        });
  });
}

} // namespace troupe::console::serving
