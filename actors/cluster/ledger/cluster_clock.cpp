#include "actors/cluster/ledger/cluster_clock.hpp"

namespace troupe::cluster {

duration cluster_clock::until(stamp due, instant now) const {
  // To the nanosecond: who wakes up then finds it due.
  auto since = now - seen_;
  return std::max(duration{},
                  span_within(newest_, due, {}, longest_wait + std::chrono::ceil<stamp::duration>(since)) - since);
}

stamp from_date(stamp date, stamp calendar, stamp cluster_time) {
  return cluster_time + span(calendar, date);
}

template <class Visit>
static void for_each_outage_date(command::command& c, Visit visit) {
  if (auto* joined = std::get_if<command::node_joined>(&c.what)) visit(joined->last_contact), visit(joined->ended_by);
  auto* told = std::get_if<command::address_report>(&c.what);
  if (auto* results = told != nullptr ? std::get_if<address::tracking_results>(&told->what) : nullptr)
    for (auto& each : results->conditions)
      for (auto& spell : each.spells) visit(spell.passed_at), visit(spell.failed_at), visit(spell.recovered_at);
  auto* report = std::get_if<command::report>(&c.what);
  if (report == nullptr) return;
  visit(report->last_contact);
  for (auto& item : report->items)
    if (auto* call = command::details_in(item)) visit(call->served_until), visit(call->down_by);
}

void dates_to_cluster_time(command::command& c, stamp ours, stamp cluster_time) {
  auto theirs = c.from.at == stamp{} ? ours : c.from.at;
  auto turn = [&](stamp& date) { date = from_date(date, theirs, cluster_time); };
  if (auto* d = std::get_if<command::directive>(&c.what); d && d->expires) turn(*d->expires);
  if (auto* set = std::get_if<command::config_set>(&c.what))
    for (auto& d : set->restored.directives)
      if (d.expires) turn(*d.expires);
  if (auto* d = std::get_if<command::detach>(&c.what)) turn(d->until);
  for_each_outage_date(c, [&](stamp& date) {
    if (date != stamp{}) turn(date);
  });
}

} // namespace troupe::cluster
