#include "actors/console/checks/checker.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/console/checks/device_check.hpp"
#include "actors/console/service/gathering.hpp"
#include "actors/console/service/peers.hpp"
#include "actors/console/service/troubles.hpp"
#include "actors/fencing/messages.hpp"
#include "actors/resource/debug_output.hpp"
#include "actors/resource/messages.hpp"
#include "agents/text.hpp"

#include <fmt/format.h>

namespace troupe::console::checks {

struct program_ended {
  check_key key;
  std::size_t slot = 0;
  bool cleaned_up = false; // the slot's slice is empty again
  agents::outcome how;
};

struct host_inspected {
  check_key key;
  std::size_t slot = 0;
  result<agents::address::survey> found;
};

struct host_asked {
  check_key key;
  std::optional<std::size_t> slot; // unset: no program follows, so the wait needs none
  result<agents::address::neighbour_answers> answers;
};

namespace {

struct question {
  ask_node asked;
  caf::response_promise promise;
  node::node_parts parts{};
  std::shared_ptr<const snapshot> known{};

  [[nodiscard]] check_key key() const { return {asked.check.run, asked.check.task, asked.subject}; }

  void pending() { promise.deliver(node_facts{.check_pending = true}); }
  void unchecked(check_kind kind, std::string why) { complete({{kind, check_result::unchecked, {}, std::move(why)}}); }
  void complete(const std::vector<check_line>& lines) {
    node_facts out;
    for (auto line : lines) {
      line.item = cut(agents::sentence(line.item), max_noted);
      line.detail = agents::sentence(line.detail);
      line.output = shortened(agents::readable(line.output), max_check_output);
      append(out.checks, out.left_out, std::move(line));
    }
    promise.deliver(std::move(out));
  }
};
using question_ptr = std::shared_ptr<question>;

// If a part of the node is too busy to answer, the client asks again.
template <class Answer, class Request, class Use>
void ask_part(checker_actor* self, const question_ptr& q, const caf::actor& part, Request request, Use use) {
  self->request(part, part_patience, std::move(request))
      .then([use](const Answer& a) { use(a); }, [q](const caf::error&) { q->pending(); });
}

void forget_old_checks(checker_actor* self) {
  auto& kept = self->state.kept;
  auto now = env::now_of(self);
  std::erase_if(kept,
                [&](const auto& each) { return !each.second.running && now >= each.second.asked_at + check_kept_for; });
  static_assert(max_kept_checks > max_running_checks + max_waiting_checks);
  if (kept.size() >= max_kept_checks)
    kept.erase(std::ranges::min_element(
        kept, {}, [](const auto& each) { return std::pair(each.second.running, each.second.asked_at); }));
}

kept_check& entry_for(checker_actor* self, const question& q) {
  if (!self->state.kept.contains(q.key())) forget_old_checks(self);
  auto& entry = self->state.kept[q.key()];
  entry.asked_at = env::now_of(self);
  return entry;
}

// Checks run outside the resource's own slice, so that whatever they leave behind can be killed.
void run_next(checker_actor* self, const check_key& key, std::size_t slot) {
  auto& state = self->state;
  auto slice = fmt::format("check::{}", slot);
  auto run = state.kept.at(key).resource->next();
  auto on_end = env::reply_as<program_ended>(self, key, slot, !run);
  if (run)
    state.env->processes.run({slice, std::to_string(++state.calls)}, std::move(*run), on_end);
  else
    state.env->processes.end_slice(slice, resource::kill_grace, on_end);
}

void on_program_end(checker_actor* self, const program_ended& e) {
  auto& entry = self->state.kept.at(e.key);
  if (e.cleaned_up) {
    entry.running = self->state.slot_busy.at(e.slot) = false;
    return;
  }
  entry.resource->ended(e.how);
  run_next(self, e.key, e.slot);
}

void begin_check(checker_actor* self, const check_key& key, std::size_t slot) {
  auto wanted = self->state.kept.at(key).resource->inspection();
  if (!wanted) return run_next(self, key, slot);
  auto on_found = env::reply_as<host_inspected>(self, key, slot);
  if (auto* host = self->state.env->addresses) return host->inspect(std::move(*wanted), on_found);
  on_found(failure("this daemon cannot manage addresses. Run trouped as root"));
}

void continue_check(checker_actor* self, const check_key& key, std::size_t slot) {
  auto& entry = self->state.kept.at(key);
  if (entry.resource->next()) return run_next(self, key, slot);
  entry.running = self->state.slot_busy.at(slot) = false;
}

void on_inspection(checker_actor* self, const host_inspected& e) {
  constexpr duration answer_wait = std::chrono::milliseconds{250};
  auto& check = *self->state.kept.at(e.key).resource;
  auto questions = check.inspected(e.found);
  if (questions.empty()) return continue_check(self, e.key, e.slot);
  const auto is_running = [](const auto& each) { return each.second.running; };
  const bool keeps_slot =
      check.next() || std::cmp_greater(std::ranges::count_if(self->state.kept, is_running), max_waiting_checks);
  self->state.slot_busy.at(e.slot) = keeps_slot;
  self->state.env->addresses->ask(
      std::move(questions), answer_wait,
      env::reply_as<host_asked>(self, e.key, keeps_slot ? std::optional(e.slot) : std::nullopt));
}

void on_answers(checker_actor* self, const host_asked& e) {
  auto& entry = self->state.kept.at(e.key);
  entry.resource->answered(e.answers);
  if (e.slot) return continue_check(self, e.key, *e.slot);
  entry.running = false;
}

void answer_resource(checker_actor* self, const question_ptr& q) {
  auto& state = self->state;
  auto& entry = entry_for(self, *q);
  if (!entry.resource) {
    auto slot = std::ranges::find(state.slot_busy, false);
    if (slot == state.slot_busy.end()) return q->pending();
    if (q->asked.check.task == check_task::new_address)
      entry.resource.emplace(q->asked.subject, q->asked.check.interface);
    else
      entry.resource.emplace(*q->known->state, q->known->where, state.here, resource_name{q->asked.subject},
                             q->asked.check.task);
    entry.running = *slot = entry.resource->inspection().has_value() || entry.resource->next().has_value();
    if (entry.running) begin_check(self, q->key(), static_cast<std::size_t>(slot - state.slot_busy.begin()));
  }
  entry.running ? q->pending() : q->complete(entry.resource->lines());
}

// The test ends when the log has its result, so that `status` agrees with it on every node.
void answer_tested(checker_actor* self, const question_ptr& q, const fencing::device_status& tested) {
  auto& tested_at = entry_for(self, *q).tested_at;
  if (!tested_at) {
    tested_at = env::now_of(self);
    self->send(self->state.troubles, publish_device_health{q->parts});
  }
  const bool may_wait = env::now_of(self) < *tested_at + max_publication_wait;
  gather_knowledge(self, self->state.here.self, q->parts, [self, q, tested, may_wait](const own_knowledge& own) {
    ask_part<cluster::state_is>(self, q, q->parts.ledger, cluster::ask_state{}, [=](const cluster::state_is& s) {
      if (may_wait && !own.unled && !is_health_published(*s.whole, own, tested.device.name)) return q->pending();
      q->complete(lines_of_test(*q->known->state, own, tested));
    });
  });
}

void answer_device(checker_actor* self, const question_ptr& q, const fencing::device_list& all) {
  auto device = all.devices.find(device_name{q->asked.subject});
  if (device == all.devices.end())
    return q->unchecked(check_kind::device, "the device is not set up on this node yet. Try again");
  auto on_status = [self, q](const fencing::device_status& s) {
    auto& wanted = entry_for(self, *q).device_test;
    if (wanted > s.tests_requested) // the device's actor was restarted
      wanted = 0;
    else if (wanted == 0)
      wanted = s.tests_requested;
    if (wanted == 0 || s.last_test.number < wanted) return q->pending();
    answer_tested(self, q, s);
  };
  if (entry_for(self, *q).device_test != 0)
    return ask_part<fencing::device_status>(self, q, device->second, fencing::ask_device{}, on_status);
  if (is_fencing_in_progress(*q->known->state))
    return q->unchecked(check_kind::device, "a node is being fenced. Try again afterwards");
  ask_part<fencing::device_status>(self, q, device->second, fencing::test_device{}, on_status);
}

// The snapshot is older than the executor's answer. So if the action is closed there, its result is not still to come.
void answer_start(const question_ptr& q, const resource::debug_outputs& kept) {
  for (const auto& each : kept.all) {
    if (each.done.act != q->asked.check.entry) continue;
    return q->complete({{.kind = check_kind::start,
                         .result = each.done.end == command::act_end::ok ? check_result::passed : check_result::failed,
                         .detail = each.done.note,
                         .exit_code = each.done.exit_code,
                         .output = each.text}});
  }
  bool open = false;
  cluster::for_each_holder_of(*q->known->state, resource_name{q->asked.subject}, [&](const auto&, const auto& h) {
    open |= h.open && h.open->id == q->asked.check.entry;
  });
  open ? q->pending() : q->unchecked(check_kind::start, "the node rejoined the cluster during the start");
}

// An instance without monitors is probed. The version of its record keeps the result from outliving a restart.
void probe_unmonitored(checker_actor* self, const question_ptr& q) {
  cluster::for_each_holder_of(*q->known->state, resource_name{q->asked.subject}, [&](const auto& key, const auto&) {
    if (key.node == self->state.here.self) q->asked.check.run += q->known->state->version_of(key).value;
  });
  answer_resource(self, q);
}

// Of several instances on this node, the first one answers.
void answer_stability(checker_actor* self, const question_ptr& q, const resource::executor_activity& all) {
  std::optional<std::uint32_t> ordinal;
  const resource_name name{q->asked.subject};
  cluster::for_each_holder_of(*q->known->state, name, [&](const auto& key, const auto&) {
    if (key.node == self->state.here.self && !ordinal) ordinal = key.ordinal;
  });
  const auto found = std::ranges::find_if(
      all.instances, [&](const auto& each) { return each.first.resource == name && each.first.ordinal == ordinal; });
  if (found == all.instances.end()) return q->pending();
  ask_part<resource::stability_is>(self, q, found->second, resource::ask_stability{}, [self, q](const auto& is) {
    switch (is.now) {
    case resource::stability::pending: return q->pending();
    case resource::stability::proven: return q->complete({{check_kind::monitor, check_result::passed}});
    case resource::stability::unmonitored: return probe_unmonitored(self, q);
    }
  });
}

void dispatch(checker_actor* self, const question_ptr& q) {
  if (q->known->state->index() < q->asked.check.entry) return q->pending();
  switch (q->asked.check.task) {
  case check_task::resource:
  case check_task::new_address:
  case check_task::probe: return answer_resource(self, q);
  case check_task::stability:
    return ask_part<resource::executor_activity>(self, q, q->parts.executor, resource::ask_executor{},
                                                 [self, q](const auto& all) { answer_stability(self, q, all); });
  case check_task::device:
    return ask_part<fencing::device_list>(self, q, q->parts.fencing, fencing::ask_devices{},
                                          [self, q](const auto& all) { answer_device(self, q, all); });
  case check_task::start_result:
    return ask_part<resource::debug_outputs>(self, q, q->parts.executor, resource::ask_debug_outputs{},
                                             [q](const auto& kept) { answer_start(q, kept); });
  }
}

void with_snapshot(checker_actor* self, const question_ptr& q) {
  if (!q->parts.session || !q->parts.ledger || !q->parts.executor || !q->parts.fencing)
    return q->unchecked(check_kind::node, "the node has not joined the cluster");
  q->known = self->state.latest;
  if (q->known && q->known->run == q->asked.check.run && q->known->state->index() >= q->asked.check.entry)
    return dispatch(self, q);
  ask_part<cluster::state_is>(self, q, q->parts.ledger, cluster::ask_state{}, [self, q](const cluster::state_is& s) {
    q->known = self->state.latest =
        std::make_shared<snapshot>(snapshot{q->asked.check.run, s.whole, eligibility(*s.whole)});
    self->state.alarm.set(self, env::now_of(self) + snapshot_valid_for);
    dispatch(self, q);
  });
}

} // namespace

caf::behavior checker(checker_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      resource::agent_place here, caf::actor root, caf::actor troubles) {
  self->publish(directory, "node/console/checker", "checker");
  self->state.env = env;
  self->state.here = std::move(here);
  self->state.root = std::move(root);
  self->state.troubles = std::move(troubles);
  self->state.calls = env->entropy.number() >> 32; // scopes of an earlier daemon may still exist
  return {
      [=](const ask_node& asked) -> caf::result<node_facts> {
        auto q = std::make_shared<question>(question{asked, self->make_response_promise()});
        ask_part<node::node_parts>(self, q, self->state.root, node::ask_parts{},
                                   [self, q](const node::node_parts& parts) {
                                     q->parts = parts;
                                     with_snapshot(self, q);
                                   });
        return caf::delegated<node_facts>{};
      },
      [=](const program_ended& e) { on_program_end(self, e); },
      [=](const host_inspected& e) { on_inspection(self, e); },
      [=](const host_asked& e) { on_answers(self, e); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) self->state.latest.reset();
      },
  };
}

} // namespace troupe::console::checks
