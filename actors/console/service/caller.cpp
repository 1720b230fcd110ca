#include "actors/console/service/caller.hpp"

#include "actors/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/console/inquiry/backup_view.hpp"
#include "actors/console/checks/change_check.hpp"
#include "actors/console/checks/debug_start.hpp"
#include "actors/console/inquiry/cleanup_orders.hpp"
#include "actors/console/inquiry/fence_order.hpp"
#include "actors/console/inquiry/inquiry.hpp"
#include "actors/console/inquiry/secret_removal.hpp"
#include "actors/console/inquiry/token_list.hpp"
#include "actors/console/inquiry/versions.hpp"
#include "actors/console/service/changes.hpp"
#include "actors/console/service/gathering.hpp"
#include "actors/console/service/live.hpp"
#include "actors/console/service/operation_requests.hpp"
#include "actors/console/service/peers.hpp"
#include "actors/console/service/permission.hpp"
#include "actors/console/service/site_requests.hpp"
#include "actors/console/service/veil.hpp"
#include "actors/env/clock.hpp"
#include "actors/fencing/messages.hpp"
#include "actors/history/messages.hpp"
#include "actors/node/node_main.hpp"
#include "messages/config/config_codec.hpp"
#include "messages/events/text.hpp"
#include "transport/peer_link.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

namespace {

struct next_request {};

} // namespace
} // namespace troupe::console

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::console::next_request)

namespace troupe::console {

namespace {

constexpr std::size_t max_waiting = max_request + (std::size_t{64} << 10); // bytes of a caller: a request and a read
// One message of a formation: a larger configuration could never arrive. It is applied once the cluster is formed.
constexpr std::size_t max_founded = transport::max_stream_payload - 4096;

// The next request is a message of its own: a caller may have sent thousands that are answered at once.
void reply(caller_actor* self, answer a) {
  auto& state = self->state;
  if (!state.continuations.empty()) {
    auto next = std::move(state.continuations.back());
    state.continuations.pop_back();
    return next(std::move(a));
  }
  if (!state.may_all) hide_secrets(a, state.passwords);
  auto bytes = encode(a);
  if (bytes.size() > max_answer) bytes = encode(failed{"the response is too large to send", because(refusal_kind::too_large)});
  state.set.socket->write(state.id, frame(bytes));
  state.busy = false;
  state.order_waits = false;
  self->send(self, next_request{});
}

void send_away(caller_actor* self, const std::string& why) {
  auto& state = self->state;
  state.set.socket->write(state.id, frame(encode(failed{why})));
  state.set.socket->close(state.id);
  self->quit(caf::exit_reason::user_shutdown);
}

std::string path_of(const caller_actor* self) {
  return fmt::format("node/console/{}", self->state.id.value);
}

auto fail(caller_actor* self) {
  return [self](const caf::error& e) { reply(self, failed{cut(text_of(self, e), max_shown)}); };
}

caf::actor start_inquiry(caller_actor* self) {
  return self->spawn(inquiry, self->state.directory, path_of(self) + "/inquiry");
}

// --- requests ---

void carry_out(caller_actor* self, const ask_actors&) {
  auto now = env::now_of(self);
  actor_list out;
  for (auto& row : self->state.directory->list()) {
    if (out.actors.size() == max_rows) {
      ++out.left_out;
      continue;
    }
    out.actors.push_back({row.path, row.kind, row.waiting, row.handled, {}});
    if (row.busy_since) out.actors.back().busy = now - *row.busy_since;
  }
  reply(self, out);
}

void answer_status(caller_actor* self, const ask_status& asked) {
  auto survives = asked.with_survival ? self->state.set.survives : nullptr;
  const auto& set = self->state.set;
  gather_status(self, {set.self, set.root, self->state.directory, path_of(self), survives, set.status_rows, asked.settling},
                [self](answer told) { reply(self, told); });
}

void carry_out(caller_actor* self, ask_node& asked) {
  self->request(self->state.set.peers, part_patience + peers_patience, std::move(asked))
      .then([self](node_facts& told) { reply(self, std::move(told)); }, fail(self));
}

// From now on an actor of its own speaks, until this caller asks something else.
void carry_out(caller_actor* self, watch& asked) {
  auto& state = self->state;
  status_place where{state.set.self, state.set.root, state.directory, path_of(self) + "/live", state.set.survives,
                     state.set.status_rows};
  state.live = self->spawn(live, std::move(where), state.set.peers, std::move(asked), caf::actor_cast<caf::actor>(self));
  state.busy = false;
  self->send(self, next_request{});
}

void end_watch(caller_actor* self) {
  if (auto speaks = std::exchange(self->state.live, {})) self->send_exit(speaks, caf::exit_reason::user_shutdown);
}

void carry_out(caller_actor* self, const ask_history& asked) {
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, asked](const node::node_parts& parts) {
            self->request(parts.history, part_patience, asked)
                .then([self](event_list& events) { reply(self, std::move(events)); }, fail(self));
          },
          fail(self));
}

// Calls use() if nothing new is wrong with this configuration.
template <class Use>
void if_sound(caller_actor* self, const cluster::state_ptr& present, const config::cluster& next, Use use) {
  const auto& state = self->state;
  auto check = self->spawn(checks::change_check, state.env, state.directory, path_of(self) + "/inquiry",
                           checks::installed_agents{state.set.resource_agents, state.set.fence_agents},
                           state.set.change_plants);
  self->request(check, inquiry_patience, inquire_faults{present, next})
      .then(
          [self, use](const found_faults& found) {
            if (found.why.empty()) return use();
            reply(self, failed{cut("the configuration cannot be used: " + found.why, max_shown),
                               because(refusal_kind::invalid_configuration)});
          },
          fail(self));
}

void carry_out(caller_actor* self, init& asked) {
  if (auto size = config::encode(asked.configuration).size(); size > max_founded)
    return reply(self, failed{fmt::format("the configuration is {} bytes, but `troupe init` accepts at most {}. "
                                          "Create the cluster with fewer resources, then add the rest with `troupe "
                                          "apply`.", size,
                                          max_founded),
                              because(refusal_kind::too_large)});
  if_sound(self, {}, asked.configuration, [self, configuration = asked.configuration] {
    self->request(self->state.set.root, caf::infinite, node::init_cluster{configuration})
        .then([self](const node::formed_cluster& done) { reply(self, formed{done.lineage}); }, fail(self));
  });
}

// While an order waits: whoever waits for it hears at once that there is no leader, and not only in the end.
void look_for_leader(caller_actor* self) {
  auto& state = self->state;
  if (!state.order_waits || state.unled_told || !state.until) return;
  state.alarm.set(self, env::now_of(self) + look_for_leader_again);
  auto ignore = [](const caf::error&) {};
  self->request(state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, ignore](const node::node_parts& parts) {
            if (!parts.replica) return;
            self->request(parts.replica, part_patience, consensus::ask_status{})
                .then(
                    [self, ignore, replica = parts.replica](const consensus::replica_status& s) {
                      if (!s.leader.empty()) return;
                      self->request(replica, part_patience, consensus::ask_contacts{})
                          .then(
                              [self](const consensus::contact_list& c) {
                                auto& to = self->state;
                                auto now = env::now_of(self);
                                if (!to.order_waits || to.unled_told || !to.until || *to.until <= now) return;
                                to.unled_told = true;
                                to.set.socket->write(
                                    to.id, frame(encode(waiting{now - c.leader_heard, *to.until - now})));
                              },
                              ignore);
                    },
                    ignore);
          },
          ignore);
}

// Calls use(outcome) with what became of it.
template <class Use>
void submit_then(caller_actor* self, command::body what, std::vector<log_index> causes, Use use) {
  auto& state = self->state;
  state.has_lane = true;
  node::operator_command said{fmt::format("console/{}", state.id.value), state.user, std::move(what)};
  said.causes = std::move(causes);
  said.patience = state.until ? std::max(*state.until - env::now_of(self), duration{}) : longest_wait;
  // Users' rights are checked before the request is sent, so this refusal is the leader's.
  auto answered = [self, use](const cluster::told_outcome& told) {
    if (told.answer.refused != refusal::not_allowed) return use(told.answer);
    reply(self, failed{"permission denied: " + self->state.set.self.text +
                       " is a restricted node. Run this command on an unrestricted node.",
                       because(refusal_kind::permission_denied, {{"node", self->state.set.self.text}})});
  };
  self->request(state.set.root, caf::infinite, std::move(said))
      .then(answered, [self](const caf::error& e) {
        auto& s = self->state;
        auto why = text_of(self, e);
        if (s.until && env::now_of(self) >= *s.until)
          why = fmt::format("no answer within {}s: {}", std::chrono::ceil<std::chrono::seconds>(s.wait).count(), why);
        reply(self, failed{cut(std::move(why), max_shown),
                           because(e == cluster::request_expired ? refusal_kind::expired : refusal_kind::failed)});
      });
  state.order_waits = true;
  look_for_leader(self);
}

void submit(caller_actor* self, command::body what, std::vector<log_index> causes = {}) {
  submit_then(self, std::move(what), std::move(causes),
              [self](const outcome& became) { reply(self, ordered{became}); });
}

// When the tick has been applied here, so has everything that was committed before it.
void carry_out(caller_actor* self, const ask_status& asked) {
  if (!asked.up_to_date) return answer_status(self, asked);
  submit_then(self, command::tick{}, {}, [self, asked](const outcome&) { answer_status(self, asked); });
}

// Calls use(state, parts) with a copy of the state.
template <class Use>
void with_state(caller_actor* self, Use use) {
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, use](const node::node_parts& parts) {
            if (!parts.ledger) return reply(self, failed{"this node is not in a cluster yet. Run `troupe init` to "
                                                         "create one.", because(refusal_kind::no_cluster)});
            self->request(parts.ledger, part_patience, cluster::ask_state{})
                .then([use, parts](const cluster::state_is& s) { use(s.whole, parts); }, fail(self));
          },
          fail(self));
}

void with_channel(caller_actor* self, const std::function<void(const request_channel&)>& use) {
  with_state(self, [self, use](const cluster::state_ptr& s, const node::node_parts& parts) {
    const auto& state = self->state;
    use({.self = self,
         .root = state.set.root,
         .user = state.user,
         .parts = parts,
         .state = s,
         .evaluator = {state.set.self, parts.ledger, parts.replica, state.set.peers, state.directory, path_of(self)},
         .reply = [self](answer a) { reply(self, std::move(a)); },
         .submit = [self](command::body what, std::function<void(const outcome&)> then) {
           submit_then(self, std::move(what), {}, std::move(then));
         }});
  });
}

// Whoever applies what is applied already is told so, and nothing is done. But this node may be behind, or cut off: so
// it counts only after something has gone through the log, which brings all that was decided before.
void apply_unless_same(caller_actor* self, command::config_set asked, bool up_to_date = false) {
  with_state(self, [self, up_to_date, asked = std::move(asked)](const cluster::state_ptr& s, const node::node_parts&) {
    bool same =
        s->version_of(cluster::configuration_key{}) == asked.replaces && s->config().value == asked.configuration &&
        asked.restored == command::restored_state{};
    const auto unset = unset_secret_refusal(*s, asked);
    if (!same && unset.empty()) return if_sound(self, s, asked.configuration, [self, asked] { submit(self, asked); });
    if (up_to_date && !same) return reply(self, failed{cut("refused: " + unset, max_shown)});
    if (up_to_date) return reply(self, ordered{{s->index(), refusal::nothing_changes}});
    submit_then(self, command::tick{}, {},
                [self, asked](const outcome&) { apply_unless_same(self, asked, true); });
  });
}

// One after the other, as a lane takes them anyway; the first that is refused is the answer, else the last.
using cleanups = std::shared_ptr<const std::vector<command::cleanup>>;
void clean_up_from(caller_actor* self, const cleanups& all, std::size_t next) {
  submit_then(self, (*all)[next], {}, [=](const outcome& became) {
    if (became.refused != refusal::none || next + 1 == all->size()) return reply(self, ordered{became});
    clean_up_from(self, all, next + 1);
  });
}

void carry_out(caller_actor* self, order& asked) {
  if (auto* change = std::get_if<command::config_set>(&asked.what); change && asked.terms)
    return apply_change(self, std::move(*change), std::move(*asked.terms));
  if (auto* apply = std::get_if<command::config_set>(&asked.what)) return apply_unless_same(self, std::move(*apply));
  if (auto* clean = std::get_if<command::cleanup>(&asked.what); clean && !clean->resource.empty())
    return with_state(self, [self, asked = *clean](const cluster::state_ptr& s, const node::node_parts&) {
      auto all = std::make_shared<const std::vector<command::cleanup>>(cleanup_orders(*s, asked));
      clean_up_from(self, all, 0);
    });
  if (auto* removal = std::get_if<command::node_removal>(&asked.what))
    return with_channel(self, [what = *removal](const request_channel& to) { remove_unless_needed(to, what); });
  if (auto* change = std::get_if<command::attributes>(&asked.what); change && removes_a_secret(*change))
    return with_state(self, [self, asked = *change](const cluster::state_ptr& s, const node::node_parts&) {
      auto why = secret_removal_refusal(*s, asked);
      why.empty() ? submit(self, asked) : reply(self, failed{cut("refused: " + why, max_shown), because(refusal_kind::in_use)});
    });
  submit(self, std::move(asked.what));
}

void carry_out(caller_actor* self, const debug_start& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts&) {
    auto action = checks::debug_start_action(*s, asked);
    if (!action)
      return reply(self, failed{cut("refused: " + action.error().text, max_shown),
                                because(refusal_kind::cannot_start, {{"resource", asked.resource.text}, {"node", asked.node.text}})});
    submit(self, std::move(*action));
  });
}

// Half of the voters is left, and needs no more than this word to go on (consensus/tie.hpp).
bool lets_half_go_on(const cluster::state& s, const fence& asked) {
  auto& charter = s.constitution();
  auto* m = cluster::member_of(s, asked.target);
  return asked.vouched && m != nullptr && m->boot == *asked.vouched && has(charter.level, feature::even_split);
}

// A request would wait for a leader in vain. Empty: it may succeed.
std::string stalled_peer_refusal(const cluster::state& s, const own_knowledge& known, const boot_id& boot,
                                 const node_name& target) {
  const auto* own = cluster::member_of(s, known.self);
  const bool has_rebooted = own != nullptr && own->boot_mark != boot;
  if (!has_rebooted || s.constitution().voters.size() != 2 || std::ranges::count(known.stalled, target) == 0) return {};
  return fmt::format("cannot fence {0} now: {1} has rebooted, and {0} may have continued without it. Try again in a "
                     "few seconds. If this persists, reset {0} by hand.",
                     target.text, known.self.text);
}

// One of two voters can fence the other without the log. In every other case the request waits for a leader.
void fence_without_leader(caller_actor* self, const caf::actor& replica, const node_name& target, log_index at,
                          const fence_order& request, const std::string& hopeless) {
  self->request(replica, part_patience, consensus::fence_without_leader{target})
      .then(
          [self, target, at, request, hopeless](bool taken) {
            if (!taken && !hopeless.empty()) return reply(self, failed{hopeless, because(refusal_kind::cannot_fence, {{"node", target.text}})});
            if (!taken) return submit(self, request.what, request.causes);
            self->state.env->log.write(env::log_level::warning, "console",
                                       fmt::format("no quorum: {} requested fencing of {}", self->state.user, target.text));
            reply(self, ordered{{at, refusal::none}});
          },
          fail(self));
}

// What is refused here is judged by what this node knows, which may be old.
void carry_out(caller_actor* self, const fence& asked) {
  if (asked.site) return confirm_site(self, asked);
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts& parts) {
    gather_knowledge(self, self->state.set.self, parts, [self, asked, s, whom = parts.fencing, replica = parts.replica](const own_knowledge& known) {
      bool unled = known.unled;
      if (asked.vouched && std::ranges::count(awaited(*s, known), asked.target) > 0) // nobody need wait for it, then
        return submit_then(self, command::node_lost{asked.target, *cluster::acting_session(*s, asked.target), unheard_since_return},
                           {}, [self, asked](const outcome& became) {
                             became.refused == refusal::none ? carry_out(self, asked) : reply(self, ordered{became});
                           });
      if (unled && lets_half_go_on(*s, asked)) {
        fencing::vouched_for word{asked.target, *asked.vouched, self->state.user, asked.note};
        auto no = [self] {
          reply(self, failed{"no quorum, and fencing this node cannot restore it now. Run `troupe status` for the "
                             "next step.", because(refusal_kind::no_quorum)});
        };
        self->request(whom, part_patience, std::move(word))
            .then([self, s, no](bool taken) { taken ? reply(self, ordered{{s->index(), refusal::none}}) : no(); },
                  [no](const caf::error&) { no(); });
        return;
      }
      auto& here = self->state.set.self;
      auto order = order_fence(*s, asked, here);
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

void carry_out(caller_actor* self, const leave& asked) {
  if (asked.unless_needed) return with_channel(self, leave_unless_needed);
  self->send(self->state.set.root, node::leave_for_good{self->state.user});
  reply(self, noted{});
}

void carry_out(caller_actor* self, const ask_operations& asked) {
  with_channel(self, [asked](const request_channel& to) { answer_operations(to, asked); });
}

void carry_out(caller_actor* self, const ask_preview& asked) {
  with_channel(self, [asked](const request_channel& to) { answer_preview(to, asked); });
}

template <class Question>
void inquire(caller_actor* self, Question question) {
  self->request(start_inquiry(self), inquiry_patience, std::move(question))
      .then([self](worked_out& told) { reply(self, told.what); }, fail(self));
}

void carry_out(caller_actor* self, const ask_why& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts& parts) {
    gather_knowledge(self, self->state.set.self, parts, [self, asked, s, history = parts.history](auto known) {
      self->request(history, part_patience, history::ask_kept_events{})
          .then(
              [self, asked, s, known](const history::kept_events& kept) {
                inquire(self, inquire_why{s, kept.events, asked.subject, known});
              },
              fail(self));
    });
  });
}

void carry_out(caller_actor* self, const ask_plan& asked) {
  with_state(self, [self, asked](const cluster::state_ptr&, const node::node_parts& parts) {
    gather_knowledge(self, self->state.set.self, parts, [self, asked, ledger = parts.ledger](auto known) {
      auto plan = [self, asked, known](const cluster::state_is& s) {
        auto question = asked;
        if (question.configuration && !self->state.may_all)
          question.configuration = conf::with_active_secrets(*asked.configuration, s.whole->config().value);
        prepare_plan(self, s.whole, std::move(question), [self, s, known](ask_plan prepared) {
          inquire(self, inquire_plan{s.whole, std::move(prepared), known, s.now});
        });
      };
      self->request(ledger, part_patience, cluster::ask_state{}).then(plan, fail(self));
    });
  });
}

// A daemon that has not joined may still replay an evacuation that ended long ago, and an agent would act on it.
void carry_out(caller_actor* self, const ask_evacuations&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts& parts) {
    if (!parts.session) return reply(self, failed{"this node has not joined the cluster. Run `troupe status`.", because(refusal_kind::node_offline, {{"node", self->state.set.self.text}})});
    evacuation_list out;
    for (const auto& [key, found] : s->all<cluster::evacuation_key>()) out.items.push_back(found.value);
    reply(self, std::move(out));
  });
}

void carry_out(caller_actor* self, const ask_backup&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts&) { reply(self, backup_of(*s)); });
}

void carry_out(caller_actor* self, const reseal& asked) {
  with_state(self, [self, asked](const cluster::state_ptr&, const node::node_parts& parts) {
    self->request(parts.ledger, part_patience, cluster::reseal_secret{asked})
        .then([self](const cluster::resealed_secret& done) { reply(self, attribute_value{done.sealed}); }, fail(self));
  });
}

void carry_out(caller_actor* self, const ask_tokens&) {
  with_state(self, [self](const cluster::state_ptr&, const node::node_parts& parts) {
    self->request(parts.ledger, part_patience, cluster::ask_state{})
        .then([self](const cluster::state_is& s) { reply(self, list_tokens(*s.whole, s.now)); }, fail(self));
  });
}

void carry_out(caller_actor* self, const ask_versions&) {
  with_state(self, [self](const cluster::state_ptr& s, const node::node_parts& parts) {
    auto told = [self, s](std::optional<stamp> at) { inquire(self, inquire_versions{s, at}); };
    self->request(parts.history, part_patience, history::ask_kept_events{})
        .then([told](const history::kept_events& kept) { told(formed_at(*kept.events)); },
              [told](const caf::error&) { told({}); });
  });
}

void carry_out(caller_actor* self, const ask_config& asked) {
  with_state(self, [self, asked](const cluster::state_ptr& s, const node::node_parts& parts) {
    if (asked.version && *asked.version != s->version_of(cluster::configuration_key{})) {
      auto kept = find_version(*s, *asked.version);
      if (!kept) return reply(self, failed{cut(kept.error().text, max_shown),
 because(refusal_kind::unknown_version, {{"version", std::to_string(asked.version->value)}})});
      return reply(self, std::move(*kept));
    }
    auto told = [self, s](const std::vector<event>& kept) {
      config_answer out{s->version_of(cluster::configuration_key{}), s->config().value, {}};
      auto applied = std::find_if(kept.begin(), kept.end(), [&](const event& e) { return e.index == out.version; });
      if (applied != kept.end()) out.applied = *applied;
      reply(self, std::move(out));
    };
    self->request(parts.history, part_patience, history::ask_kept_events{})
        .then([told](const history::kept_events& kept) { told(*kept.events); },
              [told](const caf::error&) { told({}); }); // who applied it matters less than what
  });
}

template <class Answered, class Asked, class Use>
void ask_book(caller_actor* self, Asked asked, Use use) {
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, asked = std::move(asked), use](const node::node_parts& parts) {
            if (!parts.attributes) return reply(self, failed{"this node is not in a cluster yet. Run `troupe init` "
                                                             "to create one.", because(refusal_kind::no_cluster)});
            self->request(parts.attributes, caf::infinite, asked)
                .then([self, use](Answered& told) { reply(self, use(told)); }, fail(self));
          },
          fail(self));
}

void carry_out(caller_actor* self, const ask_attribute& asked) {
  ask_book<attributes::attribute_read>(
      self, attributes::read_attribute{{asked.node, asked.lasts, asked.name}},
      [self, name = asked.name](attributes::attribute_read& told) {
        if (told.value && !self->state.may_all) told.value = masked_attribute(name, *told.value);
        return attribute_value{std::move(told.value)};
      });
}

void carry_out(caller_actor* self, const ask_attributes&) {
  ask_book<attribute_list>(self, attributes::list_attributes{}, [](attribute_list& told) { return std::move(told); });
}

// What agents note goes to the log together, and in the name of the node. Who has a right to it is an operator.
void carry_out(caller_actor* self, const note_attribute& asked) {
  if (!self->state.may_all)
    return submit_then(self, command::attributes{{asked.what}}, {}, [self](const outcome& became) {
      if (became.refused == refusal::none) return reply(self, noted{});
      reply(self, failed{std::string(plain_text(became.refused)), because(kind_of(became.refused))});
    });
  ask_book<attributes::attribute_noted>(self, attributes::note_attribute{asked.what, asked.dampen},
                                        [](attributes::attribute_noted&) { return noted{}; });
}

void take_next(caller_actor* self) {
  auto& state = self->state;
  if (state.busy) return;
  auto next = state.reader.next();
  if (!next) return send_away(self, next.error().text);
  if (!*next) return;
  auto read = decode_request(**next);
  if (!read) return send_away(self, read.error().text);
  end_watch(self);
  state.busy = true;
  state.unled_told = false;
  state.until.reset();
  state.wait = read->wait;
  if (read->read_only) state.may_all = false; // for the rest of the connection
  if (read->wait.count() > 0) state.until = env::now_of(self) + read->wait;
  auto asked = std::make_shared<request>(std::move(read->what));
  with_permission(self, *asked, [self, asked](std::string why_not) {
    if (!why_not.empty()) return reply(self, failed{std::move(why_not), because(refusal_kind::permission_denied)});
    std::visit([self](auto& one) { carry_out(self, one); }, *asked);
  });
}

} // namespace

void answer_request(caller_actor* self, answer a) {
  reply(self, std::move(a));
}

void carry_out_step(caller_actor* self, request step, std::function<void(answer)> then) {
  self->state.continuations.push_back(std::move(then));
  std::visit([self](auto& one) { carry_out(self, one); }, step);
}

void with_cluster_state(caller_actor* self, const std::function<void(const cluster::state_ptr&)>& use) {
  with_state(self, [use](const cluster::state_ptr& s, const node::node_parts&) { use(s); });
}

caf::behavior caller(caller_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     console_settings settings, transport::caller_id id, transport::caller_credentials who) {
  auto& state = self->state;
  state.env = env;
  state.id = id;
  self->publish(directory, path_of(self), "caller");
  state.directory = directory;
  state.set = std::move(settings);
  auto known = state.set.masters.find(who.user);
  state.may_all = known != state.set.masters.end();
  if (state.may_all) state.user = known->second;
  state.who = std::move(who);
  self->set_exit_handler([self](const caf::exit_msg& e) {
    auto& s = self->state;
    end_watch(self);
    if (s.has_lane) self->send(s.set.root, cluster::close_lane{fmt::format("console/{}", s.id.value)});
    self->quit(e.reason);
  });
  return {[=](const caller_sent& sent) {
            auto& s = self->state;
            s.reader.feed(sent.data);
            if (s.reader.held() > max_waiting) return send_away(self, "too many requests at once");
            take_next(self);
          },
          [=](next_request) { take_next(self); },
          [=](live_said& l) { // one that has ended may have said something before
            auto& s = self->state;
            if (!s.live || self->current_sender() != caf::actor_cast<caf::strong_actor_ptr>(s.live)) return;
            if (!s.may_all) hide_secrets(l.what, s.passwords);
            auto bytes = encode(l.what);
            if (bytes.size() <= max_answer) s.set.socket->write(s.id, frame(bytes));
          },
          [=](env::wake w) {
            if (self->state.alarm.rang(w)) look_for_leader(self);
          }};
}

} // namespace troupe::console
