#include "actors/alerts/news.hpp"

#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/reports/trouble_attributes.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/model.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/config/ticket.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/published.hpp"
#include "messages/outages/text.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::alerts {

namespace {

using facts = std::map<std::string, std::string>;

using agents::alert::event_type;
using command::call_end;

struct action_result {
  resource_name resource;
  std::string task;
  event_type type{};
  std::int32_t exit_code = 0;
  std::string note;
  command::call_details call;
};

// Pacemaker's `status` (enum pcmk_exec_status) says whether the agent ran to its end, not whether it succeeded.
facts outcome_of(const action_result& r) {
  bool good = r.type == event_type::action_succeeded;
  if (good) return {{"status", "0"}, {"rc", std::to_string(r.call.expected_exit_code)}, {"desc", "ok"}};
  if (r.call.end == call_end::timed_out) return {{"status", "2"}, {"rc", "1"}, {"desc", "Timed Out"}};
  const char* status = r.call.end == call_end::exited ? "0" : r.call.end == call_end::not_installed ? "7" : "4";
  return {{"status", status}, {"rc", std::to_string(r.exit_code)}, {"desc", agents::ocf::meaning_of(r.exit_code)}};
}

std::string with_note(std::string text, const std::string& note) {
  return note.empty() ? text : std::move(text) + ": " + note;
}

} // namespace

struct news::maker {
  const news& to;
  log_index at;
  const command::command& from;
  const cluster::kept_news& kept;
  outages::news effects;
  std::size_t acts_ended = 0;
  std::vector<event> out{};

  void add(event e) {
    e.at = at;
    e.part = out.size();
    e.when = from.from.at;
    if (traits_of(e.type).ends_fault) e.ends_fault = traits_of(e.type).severity;
    out.push_back(std::move(e));
  }
  void add(config::alert_event kind, event_type type, const node_name& node, std::string text, facts more) {
    add({.kind = kind, .node = node.text, .text = std::move(text), .facts = std::move(more), .type = type});
  }
  void add_node(event_type type, const node_name& node, const char* desc, const std::string& what) {
    add(to.about_node(type, node, desc, "Node " + node.text + " " + what));
  }
  void add_fencing(const node_name& target, bool good, const std::string& text) {
    const char* task = to.stay_off_.contains(target) ? "off" : "reboot";
    add(config::alert_event::fencing, good ? event_type::fenced : event_type::fence_failed, target, text,
        {{"task", task}, {"rc", good ? "0" : "1"}, {"desc", text}});
  }
  // The event has no node: a script must not conclude that the checking node was fenced.
  void add_device(const node_name& from_node, const console::finding& f, bool fails) {
    const auto& device = f.device.text;
    auto use =
        from_node.text + (f.kind == console::finding_kind::fence_target_failing ? " to fence " + f.node.text : "");
    auto text = fails ? fmt::format("Fence device {} cannot be used from {}: {}", device, use, f.cause)
                      : fmt::format("Fence device {} works again from {}", device, use);
    add(config::alert_event::fencing, fails ? event_type::device_unusable : event_type::device_usable, {}, text,
        {{"task", "monitor"},
         {"rc", fails ? "1" : "0"},
         {"desc", text},
         {"device", device},
         {"checked_from", from_node.text}});
  }
  void add_finding(const command::findings_changed& c, const command::published_finding& published, bool raised) {
    const auto f = describe(console::from_published(cluster::findings_key_of(c.node, c.source), published));
    if (c.source == command::finding_source::devices) return add_device(c.node, f, raised);
    add(to.about_finding(f, published.kind, published.level == command::finding_level::critical, raised));
  }
  void add_attribute(const command::attribute_item& item) {
    add(config::alert_event::attribute, event_type::attribute_changed, item.node,
        fmt::format("Attribute {} of {} {}", item.name, item.node.empty() ? "the cluster" : item.node.text,
                    item.value ? "set to " + *item.value : "removed"),
        {{"attribute_name", item.name}, {"attribute_value", item.value.value_or("")}});
  }
  void add_action(const node_name& node, const action_result& r) {
    bool good = r.type == event_type::action_succeeded;
    auto all = outcome_of(r);
    all.insert({{"rsc", r.resource.text},
                {"task", r.task},
                {"interval", std::to_string(r.call.interval.count())},
                {"target_rc", std::to_string(r.call.expected_exit_code)},
                {"exec_time", std::to_string(r.call.elapsed.count())}});
    auto text = fmt::format("{} of {} {} on {}", r.task, r.resource.text, good ? "succeeded" : "failed", node.text);
    text = with_note(text, good || !r.note.empty() ? r.note : all.at("desc"));
    add(config::alert_event::resource, r.type, node, std::move(text), std::move(all));
    out.back().repeats_outage = effects.lease_expired;
    if (good) mark_recovery(r, out.back());
  }
  void mark_recovery(const action_result& r, event& success) const {
    success.of_one_instance = to.cloned_.contains(r.resource);
    const auto found = std::ranges::find(effects.recoveries, r.resource, &outages::recovery::resource);
    if (found == effects.recoveries.end() || found->from_failed_stop != (r.task == name_of(config::action::stop)))
      return;
    success.ends_fault =
        traits_of(found->from_failed_stop ? event_type::stop_failed : event_type::action_failed).severity;
    success.repeats_outage = found->in_outage;
  }

  // An outage is a critical problem. If it begins with the loss of a node, one message says both.
  void add_outage(const outages::notice& n) {
    const auto& o = n.about.what;
    const bool is_brief = n.kind == outages::notice_kind::passed;
    const bool ended = is_brief || n.kind == outages::notice_kind::ended;
    const auto end = is_brief ? event_type::warning_cleared : event_type::problem_cleared;
    if (o.alert == outages::alert_state::node_loss && !out.empty() && out.front().outage == 0 &&
        out.front().type == event_type::node_lost) {
      out.front().text += ". " + outages::notice_text(n);
      return describe_outage(n, out.front());
    }
    add(to.about_node(ended ? end : event_type::problem_raised, o.why.node, ended ? "warning cleared" : "warning",
                      outages::notice_text(n)));
    out.back().facts.insert({{"finding", std::string(entry_of(console::finding_kind::resource_not_running).name)},
                             {"rsc", (o.why.resource.empty() ? o.resources.front().resource : o.why.resource).text},
                             {"device", ""},
                             {"name", ""}});
    describe_outage(n, out.back());
  }
  static void describe_outage(const outages::notice& n, event& e) {
    constexpr std::array states{"began", "overdue", "ended", "ended"};
    const auto& o = n.about.what;
    e.outage = o.id;
    for (const auto& each : o.resources) e.resources.push_back(each.resource.text);
    e.facts.insert({{"outage", std::to_string(o.id)},
                    {"outage_state", states.at(static_cast<std::size_t>(n.kind))},
                    {"outage_cause", std::string(name_of(o.why.kind))},
                    {"resources", join_names(e.resources, " ")},
                    {"downtime", std::to_string(n.about.downtime().count())}});
  }

  void operator()(const command::node_joined& c) {
    add_node(event_type::node_joined, c.node, "member", effects.node_returned ? "is online again" : "is online");
    if (effects.node_returned) out.back().ends_fault = traits_of(event_type::node_lost).severity;
  }
  void operator()(const command::node_left& c) { add_node(event_type::node_left, c.node, "lost", "left gracefully"); }
  void operator()(const command::node_lost& c) {
    auto text = with_note("is lost", c.evidence);
    if (kept.rests) text += ". This is its third loss within an hour, so resources avoid it for one hour";
    add_node(event_type::node_lost, c.node, "lost", text);
  }
  void operator()(const command::fence_failed& c) {
    add_fencing(c.target, false, with_note("Fencing of " + c.target.text + " failed", c.note));
  }
  void operator()(const command::fence_proof& c) {
    if (c.kind == config::proof_kind::operator_word)
      return add_fencing(c.target, true,
                         fmt::format("An operator confirmed that {} is off{}", c.target.text,
                                     c.note.empty() ? "" : " (reason: " + c.note + ")"));
    if (c.kind != config::proof_kind::assumed)
      return add_fencing(c.target, true, with_note("Fencing of " + c.target.text + " succeeded", c.note));
    add_node(event_type::node_assumed_off, c.target, "lost", "is assumed to be off, because fencing is disabled");
  }
  void operator()(const command::fork_report& c) {
    add(to.about_node(event_type::fork_resolved, c.node, "forked", cluster::fork_text(c.node, c.journal.value())));
  }
  void operator()(const command::ticket_set& c) {
    (*this)(command::attributes{
        {{{}, command::lifetime::forever, config::ticket_attribute(c.name), std::string(name_of(c.state))}}});
  }
  void operator()(const command::attributes& c) {
    for (const auto& item : c.items) {
      if (!item.name.starts_with(cluster::fence_trouble_attribute)) {
        add_attribute(item);
        continue;
      }
      const auto f = cluster::finding_from_attribute({item.node, item.lasts, item.name}, item.value.value_or(""));
      add_device(item.node, f, item.value.has_value());
    }
  }
  void operator()(const command::findings_changed& c) {
    for (const auto& f : c.cleared) add_finding(c, f, false);
    for (const auto& f : c.raised) add_finding(c, f, true);
  }
  void operator()(const command::report& c) {
    for (const auto& item : c.items) {
      if (const auto* done = std::get_if<command::act_done>(&item)) ended(c.node, *done);
      if (const auto* seen = std::get_if<command::monitored>(&item)) {
        auto type = seen->healthy ? event_type::action_succeeded : event_type::action_failed;
        add_action(c.node, {seen->resource, "monitor", type, seen->exit_code, seen->note, seen->call});
      }
      if (const auto* check = std::get_if<command::checked>(&item)) {
        auto action = cluster::action_of(check->after);
        auto type =
            check->result == command::check_result::passed ? event_type::action_succeeded : event_type::action_failed;
        add_action(c.node, {check->resource, action ? std::string(config::name_of(*action)) : "monitor", type,
                            check->exit_code, check->note, check->call});
      }
    }
  }
  void ended(const node_name& node, const command::act_done& d) {
    auto action = kept.actions.at(acts_ended++);
    auto failure = action == config::action::stop ? event_type::stop_failed : event_type::action_failed;
    auto type = d.end == command::act_end::ok ? event_type::action_succeeded : failure;
    action_result r{d.resource, std::string(config::name_of(action)), type, d.exit_code, d.note, d.call};
    if (d.end == command::act_end::stuck) r.call.end = call_end::timed_out;
    add_action(node, r);
  }
  template <class Other>
  void operator()(const Other&) {} // an operator's word, or a step on the way
};

void news::configure(const config::cluster& c) {
  numbers_.clear();
  for (const auto& n : c.nodes) numbers_.emplace(n.name, numbers_.size() + 1);
  cloned_.clear();
  const config::model m(c);
  for (const auto& r : m.resources())
    if (r.clone != nullptr) cloned_.insert(r.as_resource->name);
  stay_off_.clear();
  for (const auto& d : c.devices)
    if (!d.reboot && !config::shuts_out(d)) stay_off_.insert(d.targets.begin(), d.targets.end());
}

event news::about_node(event_type type, const node_name& node, const char* desc, std::string text) const {
  auto number = numbers_.find(node);
  return {.kind = config::alert_event::node,
          .node = node.text,
          .text = std::move(text),
          .facts = {{"desc", desc}, {"nodeid", number == numbers_.end() ? "0" : std::to_string(number->second)}},
          .type = type};
}

event news::about_finding(const console::finding& f, std::string_view kind, bool is_critical, bool raised) const {
  const auto type = is_critical ? (raised ? event_type::problem_raised : event_type::problem_cleared)
                                : (raised ? event_type::warning_raised : event_type::warning_cleared);
  auto e = about_node(type, f.node, raised ? "warning" : "warning cleared", raised ? text_of(f) : "Cleared: " + f.what);
  e.facts.insert(
      {{"finding", std::string(kind)}, {"rsc", f.resource.text}, {"device", f.device.text}, {"name", f.name}});
  return e;
}

std::vector<event> news::of(log_index at, const cluster::kept_news& kept) const {
  auto c = command::decode(kept.what);
  TROUPE_ASSERT(c, "the kernel keeps only what it can read");
  maker make{*this, at, *c, kept, cluster::effects_of(kept)};
  std::visit(make, c->what);
  for (const auto& notice : make.effects.notices) make.add_outage(notice);
  return std::move(make.out);
}

} // namespace troupe::alerts
