#include "messages/outages/text.hpp"

#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

namespace troupe::outages {

namespace text_detail {

constexpr std::size_t max_named = 6; // resources in one line
constexpr std::chrono::seconds least_shown_range{1};

template <class Enum, std::size_t Count>
std::string_view word_of(Enum value, const std::array<const char*, Count>& words) {
  return words.at(static_cast<std::size_t>(value));
}

std::string with_error(const std::string& text, const std::string& error) {
  return error.empty() ? text : text + ": " + error;
}

std::string failed_attempts(const step& s) {
  return s.failures == 0 ? "" : fmt::format(", {} fencing attempt{} failed", s.failures, s.failures == 1 ? "" : "s");
}

// `be` is "was" or "were".
std::string fencing_result(const step& s, const std::string& be) {
  if (s.result == step_result::in_progress) return (be == "was" ? "is" : "are") + std::string(" not yet fenced");
  if (s.result == step_result::rejoined) return "rejoined without being fenced";
  switch (s.proof) {
  case config::proof_kind::power: return be + " fenced";
  case config::proof_kind::reboot: return "rebooted";
  case config::proof_kind::storage: return be + " fenced from the storage";
  case config::proof_kind::watchdog: return be + " fenced by the watchdog";
  case config::proof_kind::operator_word: return be + " confirmed off";
  case config::proof_kind::assumed: break;
  }
  return be + " assumed to be off";
}

std::string loss_text(const record& o, const std::string& nodes) {
  auto text = nodes + " stopped responding" + (o.why.kind == cause_kind::daemon_lost ? " (trouped was down)" : "");
  std::vector<const step*> fencings;
  for (const auto& s : o.steps)
    if (s.kind == step_kind::fencing && (s.node == o.why.node || std::ranges::count(o.other_nodes, s.node) > 0))
      fencings.push_back(&s);
  if (fencings.size() == 1 && o.other_nodes.empty())
    return text + " and " + fencing_result(*fencings[0], "was") + failed_attempts(*fencings[0]);
  for (const auto* s : fencings) text += ", " + s->node.text + " " + fencing_result(*s, "was");
  return text;
}

std::string request_text(const cause& why) {
  const auto by = why.user.empty() ? "" : " by " + user_text(why.user);
  switch (why.kind) {
  case cause_kind::standby: return "standby of " + why.node.text + by;
  case cause_kind::node_shutdown: return "shutdown of " + why.node.text;
  case cause_kind::cluster_shutdown: return "shutdown of the cluster" + by;
  case cause_kind::move: return "move of " + why.resource.text + by;
  case cause_kind::restart: return "restart of " + why.resource.text + by;
  case cause_kind::switchover: return "switchover of " + why.resource.text + by;
  case cause_kind::configuration: return "configuration change" + by;
  case cause_kind::maintenance: return why.resource.text + " stopped on " + why.node.text + " during maintenance";
  case cause_kind::first_start:
    return with_error("start of " + why.resource.text + ", which failed on " + why.node.text, why.error);
  default: return "change of placement";
  }
}

std::string cause_text(const record& o) {
  const auto& [kind, node, resource, error, user, request] = o.why;
  auto all = o.other_nodes;
  all.insert(all.begin(), node);
  const auto nodes = join_names(all);
  switch (kind) {
  case cause_kind::node_lost:
  case cause_kind::daemon_lost: return loss_text(o, nodes);
  case cause_kind::node_rebooted: return o.other_nodes.empty() ? nodes + " rebooted" : nodes + " went down together";
  case cause_kind::node_fenced: return nodes + (o.other_nodes.empty() ? " was" : " were") + " fenced";
  case cause_kind::lease_expired: return "the address lease of " + nodes + " expired";
  case cause_kind::no_quorum:
    return node.text + " had no quorum" +
           (o.other_nodes.empty() ? "" : " while " + join_names(o.other_nodes) + " failed");
  case cause_kind::resource_failed: return with_error(resource.text + " failed on " + node.text, error);
  case cause_kind::found_stopped: return "a probe found that " + resource.text + " no longer served on " + node.text;
  case cause_kind::unit_restarted: return "systemd restarted " + resource.text + " on " + node.text;
  case cause_kind::address_unfit:
    return with_error("the link or a track of " + resource.text + " failed on " + node.text, error);
  case cause_kind::node_unfit: return with_error(node.text + " became unfit", error);
  default: return "planned: " + request_text(o.why);
  }
}

std::string doubt_text(const record& o) {
  switch (o.doubt) {
  case uncertainty::none:
  case uncertainty::served_until_fenced: return {}; // see range_text()
  case uncertainty::not_fenced: return "; uncertain: the service may have continued there";
  case uncertainty::estimated_begin: break;
  }
  return o.begin_range == span{} ? "; uncertain: the begin is estimated" : ""; // else the range says it
}

// "41s", "32s to 41s" or "up to 41s". Level 12 has no range for a service that ran without its daemon.
std::string range_text(const account& a) {
  const auto longest = length_text(a.downtime());
  if (a.what.doubt == uncertainty::served_until_fenced && a.what.uncertain == span{}) return "up to " + longest;
  const auto least = length_text(a.least_downtime());
  return a.downtime() - a.least_downtime() < least_shown_range || least == longest ? longest : least + " to " + longest;
}

std::vector<std::string> names_in(const record& o, service_state state) {
  std::vector<std::string> out;
  for (const auto& each : o.resources)
    if (each.is == state) out.push_back(each.resource.text);
  return out;
}

std::string list_of(std::vector<std::string> names, std::size_t count) {
  if (names.empty()) return fmt::format("{} resource{}", count, count == 1 ? "" : "s");
  names.resize(std::min(names.size(), max_named));
  return join_names(names) + (count > names.size() ? fmt::format(" and {} more", count - names.size()) : "");
}

std::string places_of(const record& o) {
  std::set<node_name> nodes;
  for (const auto& each : o.resources)
    if (each.is == service_state::serving) nodes.insert(each.to);
  return join_names(nodes);
}

std::string down_text(const record& o) {
  return list_of(names_in(o, service_state::down), o.down);
}

// `serves` introduces the nodes. A record is read long after its end, so only an alert may say "now on".
std::string result_text(const record& o, const std::string& serves) {
  if (!o.is_over()) return o.down == o.affected ? "still down" : "still down: " + down_text(o);
  if (o.continued_in != 0) return fmt::format("a failure followed, see outage {}", o.continued_in);
  const auto given_up = list_of(names_in(o, service_state::unwanted), o.given_up) + " stopped on request";
  if (places_of(o).empty()) return given_up;
  return serves + " " + places_of(o) + (o.given_up > 0 ? ", " + given_up : "");
}

// Everything but the result.
std::string reason_text(const record& o) {
  auto text = cause_text(o);
  if (o.has_other_causes) text += "; also other causes";
  if (o.relapses > 0) text += fmt::format("; failed {} times", o.relapses + 1);
  return text + doubt_text(o);
}

std::string action_text(const step& s) {
  constexpr std::array done{"started", "stopped", "promoted", "demoted"};
  const auto action = config::name_of(s.action);
  const auto& name = s.resource.text;
  switch (s.result) {
  case step_result::done: return fmt::format("{} {} on {}", name, word_of(s.action, done), s.node.text);
  case step_result::failed: return fmt::format("{} failed to {} on {}", name, action, s.node.text);
  case step_result::in_progress: return fmt::format("{} of {} on {}: in progress", action, name, s.node.text);
  default: return fmt::format("{} of {} on {}: interrupted", action, name, s.node.text);
  }
}

} // namespace text_detail

std::string_view name_of(cause_kind kind) {
  constexpr std::array words{"node-lost",  "daemon-lost",     "node-rebooted",    "node-fenced",    "lease-expired",
                             "no-quorum",  "resource-failed", "found-stopped",    "unit-restarted", "address-unfit",
                             "standby",    "node-shutdown",   "cluster-shutdown", "move",           "restart",
                             "switchover", "configuration",   "maintenance",      "placement",      "first-start",
                             "node-unfit"};
  static_assert(words.size() == static_cast<std::size_t>(cause_kind::node_unfit) + 1);
  return text_detail::word_of(kind, words);
}

std::string_view name_of(uncertainty doubt) {
  return text_detail::word_of(doubt, std::array{"none", "not-fenced", "served-until-fenced", "estimated-begin"});
}

std::string_view name_of(step_kind kind) {
  return text_detail::word_of(kind, std::array{"silence", "fencing", "lease-expiry", "reboot", "failure", "action"});
}

std::string_view name_of(step_result result) {
  return text_detail::word_of(result, std::array{"in-progress", "done", "failed", "rejoined", "interrupted"});
}

std::string_view name_of(service_state state) {
  return text_detail::word_of(state, std::array{"unwanted", "serving", "down"});
}

std::string length_text(span length) {
  const auto ms = std::max<std::int64_t>(length.count(), 0);
  const auto s = (ms + 500) / 1000;
  if (ms < 1000) return fmt::format("{}ms", ms);
  if (ms < 10'000) return fmt::format("{}.{}s", ms / 1000, ms % 1000 / 100);
  if (s < 120) return fmt::format("{}s", s);
  if (s < 3600) return fmt::format("{}m {}s", s / 60, s % 60);
  if (s < 172'800) return fmt::format("{}h {}m", s / 3600, s % 3600 / 60);
  return fmt::format("{}d {}h", s / 86'400, s % 86'400 / 3600);
}

std::string resources_text(const record& o) {
  std::vector<std::string> names;
  for (const auto& each : o.resources) names.push_back(each.resource.text);
  return text_detail::list_of(std::move(names), o.affected);
}

std::string downtime_text(const account& a) {
  return "down " + text_detail::range_text(a) + (a.what.is_over() ? "" : " so far");
}

const step* slow_action(const record& o) {
  const auto found = std::ranges::find_if(o.steps, [&](const step& s) {
    const auto took = s.to - std::max(s.from, o.began);
    return s.kind == step_kind::action && s.result == step_result::done && took >= least_slow_action &&
           2 * took > o.downtime;
  });
  return o.is_over() && found != o.steps.end() ? &*found : nullptr;
}

std::string action_time_text(const step& s) {
  return fmt::format("the {} of {} on {} took {}", config::name_of(s.action), s.resource.text, s.node.text,
                     length_text(s.to - s.from));
}

std::string story_text(const record& o) {
  const auto* slow = slow_action(o);
  return text_detail::reason_text(o) + (slow != nullptr ? "; " + action_time_text(*slow) : "") + "; " +
         text_detail::result_text(o, "service resumed on");
}

std::string step_text(const step& s) {
  const auto& node = s.node.text;
  switch (s.kind) {
  case step_kind::silence: return node + " not responding";
  case step_kind::fencing: return node + " " + text_detail::fencing_result(s, "was") + text_detail::failed_attempts(s);
  case step_kind::lease_expiry: return "the address lease of " + node + " expired";
  case step_kind::reboot: return node + " rebooted";
  case step_kind::failure: return s.resource.text + " failed on " + node;
  case step_kind::action: break;
  }
  return text_detail::action_text(s);
}

std::string notice_text(const notice& n) {
  const auto& o = n.about.what;
  const auto length = length_text(n.about.downtime());
  if (n.kind == notice_kind::ended || n.kind == notice_kind::passed)
    return fmt::format("Outage {}{}: {} {} down for {}; {}. Cause: {}", o.id,
                       n.kind == notice_kind::ended ? " is over" : " was brief", resources_text(o),
                       o.affected == 1 ? "was" : "were",
                       o.affected == 1 ? text_detail::range_text(n.about) : "up to " + length,
                       text_detail::result_text(o, "now on"), text_detail::reason_text(o));
  auto text = fmt::format("Outage {}: ", o.id);
  if (o.is_over())
    text += resources_text(o) + " went down";
  else if (n.kind == notice_kind::overdue)
    text += text_detail::down_text(o) + (o.down == 1 ? " is" : " are") + " still down after " + length;
  else
    text += text_detail::down_text(o) + (o.down == 1 ? " is" : " are") + (o.relapses > 0 ? " down again" : " down");
  if (o.alert == alert_state::node_loss) return text; // it follows the sentence about the node
  text += ". Cause: " + text_detail::reason_text(o);
  const auto last = std::ranges::find(o.steps.rbegin(), o.steps.rend(), step_result::failed, &step::result);
  if (last != o.steps.rend() && (last->kind == step_kind::action || o.relapses > 0))
    text += ". Last error: " + text_detail::with_error(step_text(*last), last->error);
  const auto down = text_detail::names_in(o, service_state::down);
  if (n.kind == notice_kind::began || down.empty()) return text;
  const bool names_failure = last != o.steps.rend() && std::ranges::count(down, last->resource.text) > 0;
  return text + ". Run `troupe why " + (names_failure ? last->resource.text : down.front()) + "`";
}

} // namespace troupe::outages
