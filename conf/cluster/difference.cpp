#include "conf/cluster/difference.hpp"

#include "conf/secrets.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/storage_fencing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::conf {

namespace difference_detail {

using details = std::vector<std::string>;

std::string text(const std::string& s) {
  return s.empty() ? "''" : s;
}
std::string text(bool b) {
  return b ? "true" : "false";
}
std::string text(std::int32_t n) {
  return std::to_string(n);
}
std::string text(std::uint32_t n) {
  return std::to_string(n);
}
std::string text(duration d) {
  return text_of(d);
}
std::string text(const config::agent_ref& a) {
  return text_of(a);
}
std::string text(score s) {
  if (s.must()) return "infinity";
  return s.must_not() ? "-infinity" : std::to_string(s.value());
}
std::string text(config::role r) {
  return std::string(name_of(r));
}
std::string text(config::fencing_policy p) {
  return p == config::fencing_policy::devices ? "devices" : p == config::fencing_policy::none ? "none" : "off";
}
std::string text(config::no_quorum_policy p) {
  return p == config::no_quorum_policy::stop ? "stop" : "freeze";
}
std::string text(config::mass_loss_policy p) {
  return p == config::mass_loss_policy::wait ? "wait" : "fence";
}
std::string text(config::removal_policy p) {
  return p == config::removal_policy::stop ? "stop" : "release";
}
std::string text(config::placement_policy p) {
  return std::string(name_of(p));
}
std::string text(config::twice_policy p) {
  return std::string(name_of(p));
}
std::string text(const config::amounts& all) {
  std::string out;
  for (auto& [kind, amount] : all) out += fmt::format("{}{} {}", out.empty() ? "" : ", ", kind, amount);
  return out.empty() ? "nothing" : out;
}
// Of users.
std::string text(const std::vector<std::string>& all) {
  std::string out;
  for (auto& one : all) out += (out.empty() ? "" : ", ") + one;
  return out.empty() ? "nobody" : out;
}
template <class T>
std::string text(const std::optional<T>& v) {
  return v ? text(*v) : "unset";
}

template <class T>
void value(details& out, const char* key, const T& before, const T& after) {
  if (before != after) out.push_back(fmt::format("{}: {} -> {}", key, text(before), text(after)));
}
// Of what has no short text.
template <class T>
void other(details& out, const char* key, const T& before, const T& after) {
  if (before != after) out.push_back(std::string(key) + " changed");
}

bool secret(const std::string& key) {
  return is_secret_name(key) || key.find("pass") != std::string::npos || key.find("key") != std::string::npos;
}

void parameters(details& out, const config::parameters& before, const config::parameters& after, bool told) {
  auto shown = [&](const std::string& key, const config::parameters& of) {
    auto found = of.find(key);
    if (found == of.end()) return std::string("unset");
    if (auto name = config::secret_in(found->second); !name.empty()) return "secret " + std::string(name);
    return found->second.size() > 64 ? "..." : text(found->second);
  };
  config::parameters all = before;
  all.insert(after.begin(), after.end());
  for (auto& [key, any] : all) {
    auto was = before.find(key), is = after.find(key);
    if (was != before.end() && is != after.end() && was->second == is->second) continue;
    if (told && !secret(key))
      out.push_back(fmt::format("params.{}: {} -> {}", key, shown(key, before), shown(key, after)));
    else
      out.push_back(fmt::format("params.{} changed", key));
  }
}

// Mostly there is one, and one of its times is another.
void monitors(details& out, std::vector<config::monitor> before, const std::vector<config::monitor>& after) {
  if (before.size() == 1 && after.size() == 1) {
    value(out, "monitor.interval", std::exchange(before[0].interval, after[0].interval), after[0].interval);
    value(out, "monitor.timeout", std::exchange(before[0].timeout, after[0].timeout), after[0].timeout);
  }
  other(out, "monitors", before, after);
}

details of(const config::node& a, const config::node& b) {
  details out;
  other(out, "key", a.key, b.key);
  other(out, "addresses", a.addresses, b.addresses);
  value(out, "voter", a.voter, b.voter);
  value(out, "witness", a.witness, b.witness);
  value(out, "light", a.light, b.light);
  value(out, "runs-in", a.runs_in.text, b.runs_in.text);
  value(out, "capacity", a.capacity, b.capacity);
  other(out, "attributes", a.attributes, b.attributes);
  return out;
}

details of(const config::resource& a, const config::resource& b) {
  details out;
  value(out, "agent", a.agent, b.agent);
  parameters(out, a.params, b.params, true);
  value(out, "start-timeout", a.start_timeout, b.start_timeout);
  value(out, "stop-timeout", a.stop_timeout, b.stop_timeout);
  value(out, "promote-timeout", a.promote_timeout, b.promote_timeout);
  value(out, "demote-timeout", a.demote_timeout, b.demote_timeout);
  monitors(out, a.monitors, b.monitors);
  other(out, "clone", a.clone, b.clone);
  other(out, "promotable", a.promotable, b.promotable);
  value(out, "target-role", a.target, b.target);
  value(out, "managed", a.managed, b.managed);
  value(out, "priority", a.priority, b.priority);
  value(out, "stickiness", a.stickiness, b.stickiness);
  value(out, "failure-threshold", a.failure_threshold, b.failure_threshold);
  value(out, "failure-timeout", a.failure_timeout, b.failure_timeout);
  other(out, "accepted proofs", a.accepts, b.accepts);
  other(out, "on-fail", a.on_fail, b.on_fail);
  value(out, "migrate", duration{a.migrate}, duration{b.migrate});
  value(out, "uses", a.uses, b.uses);
  value(out, "on-twice", a.on_twice, b.on_twice);
  value(out, "any-health", a.any_health, b.any_health);
  value(out, "critical", a.critical, b.critical);
  other(out, "numbers", a.numbered, b.numbered);
  return out;
}

details of(const config::alert& a, const config::alert& b) {
  details out;
  value(out, "program", a.program, b.program);
  other(out, "url", a.url, b.url); // it may hold a token
  other(out, "recipients", a.recipients, b.recipients);
  other(out, "events", a.events, b.events);
  parameters(out, a.params, b.params, false);
  value(out, "timestamp-format", a.timestamp_format, b.timestamp_format);
  value(out, "timeout", a.timeout, b.timeout);
  return out;
}

std::string names(const std::vector<resource_name>& all) {
  std::string out;
  for (auto& n : all) out += (out.empty() ? "" : ", ") + n.text;
  return out;
}

details of(const config::group& a, const config::group& b) {
  details out;
  if (a.members != b.members) out.push_back(fmt::format("members: {} -> {}", names(a.members), names(b.members)));
  other(out, "clone", a.clone, b.clone);
  return out;
}

details of(const config::fence_device& a, const config::fence_device& b) {
  details out;
  value(out, "agent", a.agent, b.agent);
  other(out, "targets", a.targets, b.targets);
  other(out, "plugs", a.plugs, b.plugs);
  parameters(out, a.params, b.params, false);
  other(out, "proves", config::shuts_out(a), config::shuts_out(b));
  value(out, "reboot", a.reboot, b.reboot);
  value(out, "level", a.level, b.level);
  value(out, "retries", a.retries, b.retries);
  value(out, "timeout", a.timeout, b.timeout);
  value(out, "budget", a.budget, b.budget);
  return out;
}

template <class Item>
void named(std::vector<change>& out, const char* kind, const std::vector<Item>& before,
           const std::vector<Item>& after) {
  std::map<std::string, std::pair<const Item*, const Item*>> all;
  for (auto& i : before) all[i.name.text].first = &i;
  for (auto& i : after) all[i.name.text].second = &i;
  for (auto& [name, both] : all) {
    auto subject = std::string(kind) + " " + name;
    if (!both.first)
      out.push_back({change::what::added, subject, {}, false});
    else if (!both.second)
      out.push_back({change::what::removed, subject, {}, false});
    else if (*both.first != *both.second)
      out.push_back({change::what::changed, subject, of(*both.first, *both.second), false});
  }
}

// Constraints have no names: each is its own text.
template <class Item, class Text>
void unnamed(std::vector<change>& out, const std::vector<Item>& before, const std::vector<Item>& after, Text as_text) {
  std::vector<std::string> was, is;
  for (auto& i : before) was.push_back(as_text(i));
  for (auto& i : after) is.push_back(as_text(i));
  std::sort(was.begin(), was.end());
  std::sort(is.begin(), is.end());
  std::vector<std::string> gone, fresh;
  std::set_difference(was.begin(), was.end(), is.begin(), is.end(), std::back_inserter(gone));
  std::set_difference(is.begin(), is.end(), was.begin(), was.end(), std::back_inserter(fresh));
  for (auto& t : gone) out.push_back({change::what::removed, t, {}, false});
  for (auto& t : fresh) out.push_back({change::what::added, t, {}, false});
}

void of_access(std::vector<change>& out, const config::access_rights& before, const config::access_rights& after) {
  details found;
  for (std::uint8_t i = 0; i <= static_cast<std::uint8_t>(config::last_right); ++i) {
    auto who = [what = config::right{i}](const config::access_rights& in) {
      auto at = in.find(what);
      return at == in.end() ? std::vector<std::string>{} : at->second;
    };
    value(found, std::string(name_of(config::right{i})).c_str(), who(before), who(after));
  }
  if (!found.empty()) out.push_back({change::what::changed, "access", std::move(found), false});
}

std::string order_text(const config::order& o) {
  auto first = o.at_least > 0 ? fmt::format("{} of {}", o.at_least, o.first) : o.first;
  for (auto& other : o.or_first) first += " or " + other;
  return fmt::format("order: {} {}, then {} {} ({}{})", name_of(o.first_action), first, name_of(o.then_action), o.then,
                     name_of(o.kind), o.symmetrical ? "" : ", not when stopping");
}

std::string ticket_text(const config::ticket& t) {
  return fmt::format("ticket {}: needed by {}{}, {} when it is lost", t.name, t.what, t.promoted ? " (promoted)" : "",
                     name_of(t.on_loss));
}

std::string location_text(const config::location& l) {
  auto where = !l.node.empty() ? "on " + l.node.text : "where " + l.where;
  return fmt::format("location: {}{} {}, {}{}", l.what, l.promoted ? " (promoted)" : "", where,
                     l.score_of.empty() ? text(l.weight) : "as its " + l.score_of, l.look ? "" : ", not looked for");
}

std::string colocation_text(const config::colocation& c) {
  auto role = [](const std::optional<config::role>& r) { return r ? " (" + text(*r) + ")" : std::string(); };
  return fmt::format("colocation: {}{} with {}{}, {}{}{}", c.what, role(c.what_role), c.with, role(c.with_role),
                     text(c.weight), c.by.empty() ? "" : ", by " + c.by,
                     c.influence ? ", influence " + text(*c.influence) : "");
}

details of_cluster(const config::cluster& a, const config::cluster& b) {
  details out;
  value(out, "name", a.name, b.name);
  value(out, "tolerate", a.tolerate, b.tolerate);
  value(out, "restart-grace", a.restart_grace, b.restart_grace);
  value(out, "boot-grace", a.boot_grace, b.boot_grace);
  value(out, "late-margin", a.late_margin, b.late_margin);
  value(out, "no-quorum", a.no_quorum, b.no_quorum);
  value(out, "mass-loss", a.mass_loss, b.mass_loss);
  value(out, "fencing", a.fencing, b.fencing);
  value(out, "stickiness", a.stickiness, b.stickiness);
  value(out, "placement", a.placement, b.placement);
  value(out, "shutdown-lock", a.shutdown_lock, b.shutdown_lock);
  value(out, "on-removal", a.on_removal, b.on_removal);
  other(out, "health", a.health, b.health);
  return out;
}

void mark_restarts(std::vector<change>& out, const config::cluster& before, const config::cluster& after) {
  std::map<std::string, const config::resource*> was;
  for (auto& a : before.resources) was["resource " + a.name.text] = &a;
  std::map<std::string, bool> restarts;
  for (auto& b : after.resources) {
    auto subject = "resource " + b.name.text;
    auto a = was.find(subject);
    if (a != was.end()) restarts[subject] = !config::is_same_service(*a->second, b);
  }
  for (auto& c : out) c.restarts = restarts.contains(c.subject) && restarts.at(c.subject);
}

void mark_releases(std::vector<change>& out) {
  for (auto& c : out)
    if (c.kind == change::what::removed && c.subject.starts_with("resource "))
      c.details.emplace_back("where it runs well it is not stopped, and nobody watches it any more (on-removal)");
}

} // namespace difference_detail

std::vector<change> difference(const config::cluster& before, const config::cluster& after) {
  using namespace difference_detail;
  std::vector<change> out;
  if (auto found = of_cluster(before, after); !found.empty())
    out.push_back({change::what::changed, "cluster", std::move(found), false});
  named(out, "node", before.nodes, after.nodes);
  named(out, "resource", before.resources, after.resources);
  mark_restarts(out, before, after);
  if (after.on_removal == config::removal_policy::release) mark_releases(out);
  named(out, "group", before.groups, after.groups);
  unnamed(out, before.locations, after.locations, location_text);
  unnamed(out, before.tickets, after.tickets, ticket_text);
  unnamed(out, before.colocations, after.colocations, colocation_text);
  unnamed(out, before.orders, after.orders, order_text);
  named(out, "fence", before.devices, after.devices);
  named(out, "alert", before.alerts, after.alerts);
  of_access(out, before.access, after.access);
  return out;
}

} // namespace troupe::conf
