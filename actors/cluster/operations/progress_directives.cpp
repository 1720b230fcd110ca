#include "actors/cluster/operations/progress_directives.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::cluster {

namespace progress_directive_detail {

using command::directive_kind, command::restart_state, command::rolling_step;
using operations::command_state, operations::ending;

bool stands_for(const directive_key& key, const operations::record& r) {
  if (const auto* restart = std::get_if<operations::restart>(&r.what))
    return key.kind == directive_kind::restart && key.subject == restart->subject;
  return key.kind == directive_kind::rolling && key.subject.empty() &&
         std::holds_alternative<operations::rolling_update>(r.what);
}

bool leaves_no_directive(const operations::final_result& result) {
  if (result.why.kind == cause_kind::not_running) return true;
  return result.how == ending::succeeded || result.how == ending::cancelled;
}

void dismiss_results(transaction& t, const directive_key& key) {
  std::vector<operation_key> due;
  for (const auto& [id, found] : t.now().all<operation_key>())
    if (found.value.result && found.value.result->needs_attention && stands_for(key, found.value)) due.push_back(id);
  for (const auto& id : due) t.update(id, [](operations::record& r) { r.result->needs_attention = false; });
}

void update_restart(transaction& t, const operations::record& next, const operations::restart& what) {
  const directive_key key{directive_kind::restart, what.subject};
  const auto* stored = find_operation(t.now(), next.id);
  if (stored != nullptr && std::get<command::restart_progress>(stored->step).state != restart_state::running) return;
  // A restart that was requested as a directive has that directive before it is admitted.
  const auto* shown = t.now().find(key);
  if (!next.admitted && (shown == nullptr || shown->value.restart.value().state != restart_state::running)) return;
  if (next.result && leaves_no_directive(*next.result)) return t.erase(key);
  auto p = std::get<command::restart_progress>(next.step);
  if (next.result && p.state == restart_state::running) { // the directive has no other state for this
    const auto& why = next.result->why;
    p.state = restart_state::resource_failed;
    p.resource = why.resource.empty() ? resource_name{what.subject} : why.resource;
    if (!why.node.empty()) p.node = why.node;
    for (auto& each : p.remaining) each.due = false;
  }
  t.put(key, {.owner = next.owner, .note = next.note, .restart = std::move(p)});
}

// A command counts only if it has succeeded, or if its node has shut down gracefully.
rolling_step step_to_resume(const operations::rolling_update_progress& p) {
  if (!p.touched) return rolling_step::check;
  if (p.fenced || p.step < rolling_step::command) return rolling_step::drain;
  if (p.step > rolling_step::command) return p.step;
  return p.shut_down && p.client != command_state::failed ? rolling_step::command : rolling_step::drain;
}

command::rolling_progress running_progress(const state& s, const operations::record& r) {
  const auto& p = std::get<operations::rolling_update_progress>(r.step);
  return {.sequence = r.id.value,
          .remaining = p.remaining,
          .step = p.step,
          .boot = p.boot,
          .keep_standby = find_claim(s, {directive_kind::standby, p.remaining.at(0).text}, {}) != nullptr,
          .runner = r.origin,
          .runner_boot = p.client_boot,
          .runner_pid = std::get<operations::rolling_update>(r.what).client_pid};
}

command::rolling_progress stopped_progress(const state& s, const operations::record& r) {
  auto out = running_progress(s, r);
  out.step = step_to_resume(std::get<operations::rolling_update_progress>(r.step));
  out.runner = {};
  return out;
}

// A node that may be half patched must get no resources. Its standby becomes the operator's, who can end it.
void leave_in_standby(transaction& t, const operations::record& r, const node_name& node) {
  const directive_key key{directive_kind::standby, node.text};
  if (find_claim(t.now(), key, origin_of_operation(r.id)) == nullptr) return;
  directive claim{.owner = r.owner, .note = r.note.empty() ? "rolling update" : r.note};
  if (const auto* earlier = find_claim(t.now(), key, {})) claim = {.owner = earlier->owner, .note = earlier->note};
  rules::put_claim(t, key, {}, std::move(claim));
}

// It may stay open to keep its node reserved, but the directive is free for another update.
bool is_cancelled_update(const operations::record& r) {
  return std::holds_alternative<operations::rolling_update>(r.what) && !r.cancelled_by.empty();
}

bool has_client(const operations::record& r) {
  return !r.result && std::get<operations::rolling_update_progress>(r.step).client != command_state::unknown;
}

void update_rolling(transaction& t, const operations::record& next) {
  const directive_key key{directive_kind::rolling};
  const auto& p = std::get<operations::rolling_update_progress>(next.step);
  const auto* stored = find_operation(t.now(), next.id);
  if (!next.admitted || (stored != nullptr && is_cancelled_update(*stored))) return;
  if (p.remaining.empty()) return t.erase(key);
  const auto shown = has_client(next) ? running_progress(t.now(), next) : stopped_progress(t.now(), next);
  if ((next.result || is_cancelled_update(next)) && p.touched) leave_in_standby(t, next, p.remaining.front());
  if (is_cancelled_update(next)) return t.erase(key);
  const bool continued = next.result && next.result->why.kind == cause_kind::taken_over;
  if (next.result && leaves_no_directive(*next.result) && !continued) return t.erase(key);
  t.put(key, {.owner = next.owner, .note = next.note, .rolling = shown});
}

} // namespace progress_directive_detail

const operations::record* open_operation_behind(const state& s, const directive_key& key) {
  for (const auto* r : open_operations(s))
    if (progress_directive_detail::stands_for(key, *r) && !progress_directive_detail::is_cancelled_update(*r)) return r;
  return nullptr;
}

std::optional<command::rolling_progress> resume_point_before(const state& s, log_index id) {
  const directive_key key{command::directive_kind::rolling};
  if (const auto* open = open_operation_behind(s, key); open != nullptr && open->id != id) {
    auto point = progress_directive_detail::stopped_progress(s, *open);
    if (progress_directive_detail::has_client(*open)) point.runner = open->origin;
    return point;
  }
  const auto* stored = s.find(key);
  return stored != nullptr ? stored->value.rolling : std::nullopt;
}

void rules::update_progress_directive(transaction& t, const operations::record& next) {
  using namespace progress_directive_detail;
  const auto* stored = find_operation(t.now(), next.id);
  // The directive belongs to another operation if this one has ended earlier, or is refused at once.
  if (stored != nullptr ? stored->result.has_value() : next.result.has_value()) return;
  if (const auto* restart = std::get_if<operations::restart>(&next.what)) update_restart(t, next, *restart);
  if (std::holds_alternative<operations::rolling_update>(next.what)) update_rolling(t, next);
}

void rules::erase_progress_directive(transaction& t, const directive_key& key) {
  t.erase(key);
  progress_directive_detail::dismiss_results(t, key);
}

void rules::supersede_update(transaction& t, log_index successor) {
  const directive_key key{command::directive_kind::rolling};
  if (const auto* open = open_operation_behind(t.now(), key); open != nullptr && open->id != successor) {
    auto earlier = *open;
    earlier.result = {operations::ending::cancelled, {.kind = name_of(cause_kind::taken_over)}};
    store_operation(t, std::move(earlier));
  }
  progress_directive_detail::dismiss_results(t, key);
}

} // namespace troupe::cluster
