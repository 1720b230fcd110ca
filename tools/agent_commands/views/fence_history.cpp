#include "tools/agent_commands/views/fence_history.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

static std::string fence_action(const config::cluster& c, const node_name& target) {
  bool reboots =
      std::ranges::any_of(c.devices, [&](auto& d) { return d.reboot && std::ranges::count(d.targets, target) > 0; });
  return reboots ? "reboot" : "off";
}

std::vector<fence_event> unresolved_fencing(session& s) {
  std::vector<fence_event> out;
  for (const auto& a : s.nodes().attempts) {
    fence_event e{a.target, fence_state::pending, fence_action(s.configuration(), a.target), a.executor.text,
                  a.opened_at};
    if (!a.failed) out.push_back(e);
    e.state = fence_state::failed;
    e.reason = a.last_error.empty() ? a.note : a.last_error;
    if (a.failed || a.failures > 0) out.push_back(e);
  }
  return out;
}

std::vector<fence_event> fence_history(session& s) {
  auto out = unresolved_fencing(s);
  std::erase_if(out, [](auto& e) { return e.state != fence_state::pending; });
  for (auto e = s.fencing_history().rbegin(); e != s.fencing_history().rend(); ++e) {
    bool failed = e->data.kind == console::event_kind::fence_failed;
    bool fenced = e->data.kind == console::event_kind::fenced && e->data.result != console::event_result::assumed;
    if (e->refused != refusal::none || (!failed && !fenced)) continue;
    out.push_back({e->data.node, failed ? fence_state::failed : fence_state::successful,
                   fence_action(s.configuration(), e->data.node), e->node, e->at, failed ? e->data.cause : ""});
  }
  return out;
}

static std::string subject_of(const fence_event& e) {
  return fmt::format("{} of {}", e.action == "off" ? "turning off" : e.action, e.target.text);
}

static std::string outcome_of(const fence_event& e) {
  if (e.state == fence_state::successful) return "successful";
  return e.reason.empty() ? "failed" : "failed (" + e.reason + ")";
}

std::string fence_event_text(const fence_event& e, bool all) {
  if (e.state == fence_state::pending) return fmt::format("{} for trouped@{} pending", subject_of(e), e.executor);
  return fmt::format("{0} by {1} for trouped@{1} {2}{3} at {4}", subject_of(e), e.executor, all ? "" : "last ",
                     outcome_of(e), iso_date_text(e.at));
}

std::string fence_event_details(const fence_event& e, bool all) {
  if (e.state == fence_state::pending)
    return fmt::format("{} pending: client=trouped, origin={}", subject_of(e), e.executor);
  return fmt::format("{0} {1}: delegate={2}, client=trouped, origin={2}, {3}='{4}'", subject_of(e), outcome_of(e),
                     e.executor, all ? "completed" : "last-successful", iso_date_text(e.at));
}

void add_fence_event(pugi::xml_node parent, const fence_event& e) {
  auto xml = add_element(parent, "fence_event",
                         {{"action", e.action},
                          {"target", e.target.text},
                          {"client", "trouped"},
                          {"origin", e.executor},
                          {"status", "pending"}});
  if (e.state == fence_state::pending) return;
  set_attributes(xml, {{"status", e.state == fence_state::failed ? "failed" : "success"},
                       {"delegate", e.executor},
                       {"completed", iso_date_text(e.at)}});
  if (!e.reason.empty()) set_attributes(xml, {{"exit-reason", e.reason}});
}

} // namespace troupe::agent_commands
