#include "actors/console/inquiry/inquiry.hpp"

#include "actors/cluster/outages/accounts.hpp"
#include "actors/console/waits/settled.hpp"
#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/status.hpp"
#include "actors/console/inquiry/request_checks.hpp"
#include "actors/console/inquiry/plan_view.hpp"
#include "actors/console/inquiry/listings.hpp"
#include "actors/console/inquiry/why.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::console {

namespace {

node_status status(const inquire_status& asked) {
  const auto known = with_lapsed_addresses(*asked.whole, asked.known);
  auto s = as_known_here(asked.whole, known);
  auto now = std::max(asked.now, s->now());
  const auto cache = asked.cache ? asked.cache : std::make_shared<status_cache>();
  diagnosis::cluster_diagnosis found(*s, known, now);
  auto out = whole_status(found, now, *cache);
  out.halted = cut(asked.halted, max_shown);
  if (asked.survives) out.outages = cluster::recent_outages(*s, now);
  if (asked.survives && !asked.known.unled) out.survives = asked.survives->of(*s, asked.known, now);
  auto whole = joined_status(asked.local, std::move(out));
  if (asked.settling && asked.tally)
    whole.tally = updated_tally(*asked.tally, *whole.cluster, asked.settling->with_baseline);
  if (asked.settling)
    whole.settling = assess_goal(*asked.settling, answer_plan(asked.whole, {}, asked.known, asked.now), whole,
                                 &s->config().value, &found);
  return status_answer(std::move(whole), asked.rows);
}

answer why(const inquire_why& asked) {
  const auto known = with_lapsed_addresses(*asked.whole, asked.known);
  if (auto found = explain(*as_known_here(asked.whole, known), *asked.history, asked.subject, known))
    return std::move(*found);
  return failed{"there is no resource, group or node " + asked.subject + ". Run `troupe status` to list the names.",
                because(refusal_kind::unknown_name, {{"name", asked.subject}})};
}

// An inquiry ends with its first answer. A question that breaks an assertion ends it, and the caller hears of that.
template <class Work>
caf::result<std::invoke_result_t<Work>> answer_once(caf::event_based_actor* self, Work work) {
  self->quit();
  if (threads::has_ended(self->current_sender())) return caf::make_error(caf::sec::request_receiver_down);
  return work();
}

} // namespace

caf::behavior inquiry(inquiry_actor* self, const watching::directory_ptr& directory, const std::string& path) {
  self->publish(directory, path, "inquiry");
  return {
      [=](const inquire_status& asked) { return answer_once(self, [&] { return worked_out{status(asked)}; }); },
      [=](const inquire_why& asked) { return answer_once(self, [&] { return worked_out{why(asked)}; }); },
      [=](const inquire_faults& asked) {
        const auto* active = asked.whole ? &asked.whole->config().value : nullptr;
        return answer_once(self, [&] { return found_faults{new_faults(active, asked.next)}; });
      },
      [=](const inquire_versions& asked) {
        return answer_once(self, [&] { return worked_out{list_versions(*asked.whole, asked.formed)}; });
      },
  };
}

caf::behavior plan_inquiry(watching::observed<threads::plan_thinker>* self, const watching::directory_ptr& directory,
                           const std::string& path) {
  self->publish(directory, path, "inquiry");
  return {[=](const inquire_plan& asked) {
    return answer_once(self, [&] {
      const auto known = with_lapsed_addresses(*asked.whole, asked.known);
      return worked_out{answer_plan(asked.whole, asked.what, known, asked.now)};
    });
  }};
}

} // namespace troupe::console
