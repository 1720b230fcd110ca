#include "actors/cluster/failures/stop_retries.hpp"

#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace stop_retry_detail {

using config::action;
using config::consequence;

// An operation that could not be killed counts as a failed stop, whatever its own `on-fail` is.
bool on_fail_forbids_stop(const state& s, const holder_key& key, const holder& h, failed_operation operation) {
  auto forbids = [&](action failed) {
    const auto policy = rules::consequence_of(s, key.resource, h.definition, failed);
    return policy == consequence::block || policy == consequence::fence;
  };
  return forbids(action::stop) || (operation == failed_operation::start && forbids(action::start)) ||
         (operation == failed_operation::promote && forbids(action::promote)) ||
         (operation == failed_operation::demote && forbids(action::demote));
}

bool has_failed(const command::act_done& done) {
  return done.end == command::act_end::failed || done.end == command::act_end::stuck;
}

// The operator is promised a stop that begins after the cleanup.
bool predates_cleanup(const state& s, const holder_key& key) {
  const auto& h = s.find(key)->value;
  return std::holds_alternative<stop_failed>(h.now) && s.find(failure_key{key.resource, key.node}) == nullptr &&
         h.open && h.open->id < s.version_of(cleanup_key{}) && h.open->id < s.version_of(key);
}

// Beyond this fail count a node stays avoided, so a resource cannot circle between nodes that recover only for a stop.
constexpr std::uint32_t max_excused_failures = 10;

// The resource has failed on other nodes too, and this node has recovered without a reboot. So the node was not the
// cause of its failed starts.
void excuse_failed_starts(transaction& t, const failure_key& here) {
  auto is_elsewhere = [&](const auto& row) {
    return row.first.resource == here.resource && row.first.node != here.node;
  };
  if (t.now().find(here)->value.count > max_excused_failures) return;
  if (std::ranges::any_of(t.now().all<failure_key>(), is_elsewhere))
    t.update(here, [](failures& f) { f.failed_starts = losses_during(f, action::start); });
}

} // namespace stop_retry_detail

bool is_retryable_stop(const state& s, const holder_key& key) {
  const auto* h = s.find(key);
  const auto* stop = h != nullptr ? std::get_if<stop_failed>(&h->value.now) : nullptr;
  if (stop == nullptr || stop->instead != config::consequence::usual) return false;
  const auto* failure = s.find(failure_key{key.resource, key.node});
  return failure != nullptr && !stop_retry_detail::on_fail_forbids_stop(s, key, h->value, failure->value.operation);
}

bool is_failed_retry(const state& s, const holder_key& key, const command::act_done& done) {
  return stop_retry_detail::has_failed(done) && is_retryable_stop(s, key);
}

void rules::note_cleanup_during_stops(transaction& t, const command::cleanup& c) {
  std::map<holder_key, holder> stopping;
  for (const auto& [key, h] : t.now().all<holder_key>())
    if (h.value.open && std::holds_alternative<stop_failed>(h.value.now) &&
        (c.resource.empty() || key.resource == c.resource) && (c.node.empty() || key.node == c.node))
      stopping.emplace(key, h.value);
  for (auto& [key, h] : stopping) {
    t.erase(key); // so that its version is that of the cleanup
    t.put(key, std::move(h));
  }
}

bool rules::end_stop_retry(transaction& t, const holder_key& key, const command::act_done& done) {
  using namespace stop_retry_detail;
  const bool is_retry = is_retryable_stop(t.now(), key);
  if (!is_retry && !predates_cleanup(t.now(), key)) return false;
  if (done.end == command::act_end::ok) note_untold(t, key.resource, key.node); // a retry has no notification round
  if (done.end == command::act_end::ok && is_retry) excuse_failed_starts(t, {key.resource, key.node});
  if (!has_failed(done)) return false;
  t.update(key, [](holder& h) {
    h.open.reset();
    auto& retries = std::get<stop_failed>(h.now).retries;
    retries = std::min(retries + 1, max_in_a_row);
  });
  return true;
}

} // namespace troupe::cluster
