#include "tools/client/screens/actions.hpp"

#include "tools/client/screens/screen.hpp"

#include <algorithm>
#include <set>

namespace troupe::screens {

namespace action_detail {

using command::directive_kind;
using console::cluster_status;

std::string effect_of_lift(directive_kind kind) {
  switch (kind) {
  case directive_kind::standby: return "Allow the node to run resources again.";
  case directive_kind::maintenance: return "End maintenance mode. Failed resources are recovered again.";
  case directive_kind::target_role: return "Cancel the start or stop request.";
  case directive_kind::move: return "Cancel the move request. The resource may stay where it is.";
  case directive_kind::ban: return "Allow the resource on that node again.";
  default: return "Cancel the request.";
  }
}

action lift_of(const console::directive_line& d, std::string key = {}) {
  auto words = words_of(console::lifting(d.kind, d.subject)).value_or(std::vector<std::string>{});
  if (!words.empty()) words.erase(words.begin());
  if (d.kind == directive_kind::ban) words.push_back(d.node.text);
  return {std::move(words), effect_of_lift(d.kind), std::move(key)};
}

action start_of(const std::string& name) {
  return {{"start", name}, "Start the resource.", "s"};
}

class action_list {
public:
  action_list(const cluster_status& c, std::string subject)
    : cluster_(c)
    , subject_(std::move(subject)) {}

  void add(action a) { all_.push_back(std::move(a)); }
  // False if there is no such request.
  bool add_lifts(directive_kind kind, const std::string& key) {
    const auto before = all_.size();
    for (const auto& d : cluster_.directives)
      if (d.kind == kind && d.subject == subject_) add(lift_of(d, key));
    return all_.size() > before;
  }
  std::vector<action> take() { return std::move(all_); }

private:
  const cluster_status& cluster_;
  std::string subject_;
  std::vector<action> all_;
};

struct resource_summary { // of a resource, or of all members of a group
  bool exists = false, wanted = false, stopped = false;
  bool has_one_place = true;             // or one primary
  std::vector<std::string> here, others; // nodes; for a promotable resource, `here` has only the primary
};

resource_summary summary_of(const cluster_status& c, const std::string& name) {
  resource_summary out;
  std::set<node_name> active;
  for (const auto& s : c.services) {
    if (!console::is_named(s, name)) continue;
    out.exists = true;
    (s.wanted == config::role::stopped ? out.stopped : out.wanted) = true;
    out.has_one_place = out.has_one_place && (!s.cloned || s.promotable);
    for (const auto& h : c.holders)
      if (h.resource == s.resource && (!s.promotable || h.role == config::role::promoted)) active.insert(h.node);
  }
  for (const auto& n : c.members)
    if (n.configured && !n.witness) (active.contains(n.node) ? out.here : out.others).push_back(n.node.text);
  const auto is_available = [&](const std::string& node) {
    return std::ranges::find(c.members, node_name{node}, &console::member_line::node)->here ==
               console::presence::joined &&
           console::find_directive(c, directive_kind::standby, node) == nullptr;
  };
  std::stable_partition(out.others.begin(), out.others.end(), is_available);
  return out;
}

std::vector<action> resource_actions(const cluster_status& c, const std::string& name) {
  const auto r = summary_of(c, name);
  if (!r.exists) return {};
  action_list out(c, name);
  out.add_lifts(directive_kind::target_role, "s");
  if (r.wanted) out.add({{"stop", name}, "Stop the resource until it is started again.", "s"});
  if (r.stopped) out.add(start_of(name));
  if (r.wanted && !r.here.empty()) {
    out.add({{"restart", name}, "Stop and start the resource and its dependents."});
    if (r.has_one_place)
      out.add({{"switchover", name}, "Check another node, then move the resource there.", "", r.others});
  }
  out.add_lifts(directive_kind::move, "m");
  out.add({{"move", name},
           "Move the resource even if the node fails a check, and keep it there until `troupe unmove`.",
           "m",
           r.others});
  out.add_lifts(directive_kind::ban, "");
  auto all = r.here;
  all.insert(all.end(), r.others.begin(), r.others.end());
  out.add({{"ban", name}, "Keep the resource off a node until `troupe unban`.", "", std::move(all)});
  out.add({{"cleanup", name}, "Clear the fail counts and retry now. Fix the cause first.", "c"});
  if (!out.add_lifts(directive_kind::maintenance, "t"))
    out.add({{"maintenance", "on", name}, "Leave the resource as it is. It is not recovered if it fails.", "t"});
  return out.take();
}

std::vector<action> node_actions(const cluster_status& c, const std::string& name) {
  action_list out(c, name);
  if (!out.add_lifts(directive_kind::standby, "b"))
    out.add({{"standby", name}, "Drain the node: move its resources to other nodes.", "b"});
  if (!out.add_lifts(directive_kind::maintenance, "t"))
    out.add(
        {{"maintenance", "on", name}, "Leave its resources as they are. They are not recovered if they fail.", "t"});
  if (!out.add_lifts(directive_kind::fence, "F")) out.add({{"fence", name}, "Fence the node.", "F"});
  return out.take();
}

// The operator types the node after the space.
std::string command_of_key(const std::string& key, const std::vector<action>& all) {
  const auto found = std::ranges::find(all, key, &action::key);
  return found == all.end() ? "" : found->command() + (found->nodes ? " " : "");
}

std::string for_service(const std::string& key, const known& k, const std::string& name) {
  return k.status && k.status->cluster ? command_of_key(key, resource_actions(*k.status->cluster, name)) : "";
}

std::string for_node(const std::string& key, const known& k, const std::string& name) {
  return k.status && k.status->cluster ? command_of_key(key, node_actions(*k.status->cluster, name)) : "";
}

// The console runs only commands of troupe.
std::string way_out(const known& k, const std::string& key) {
  if (!k.status) return {};
  for (const auto& p : cli::view_of(*k.status).problems)
    if (key_of(p) == key && p.cause.next_command.starts_with("troupe ")) return p.cause.next_command;
  return {};
}

} // namespace action_detail

std::string action::command() const {
  std::string out = "troupe";
  for (const auto& word : words) out += " " + word;
  return out;
}

std::string action::subject() const {
  const std::size_t at = words.front() == "maintenance" ? 2 : 1; // after `on` or `off`
  return at < words.size() ? words[at] : "";
}

std::vector<action> actions_for(const console::cluster_status& c, const std::string& name) {
  const bool is_node = std::ranges::count(c.members, node_name{name}, &console::member_line::node) > 0;
  return is_node ? action_detail::node_actions(c, name) : action_detail::resource_actions(c, name);
}

std::optional<action> undo_action(const console::directive_line& request) {
  if (request.origin.kind != command::origin_kind::operator_request) return std::nullopt;
  if (request.kind == command::directive_kind::target_role && request.role == config::role::stopped)
    return action_detail::start_of(request.subject);
  auto lift = action_detail::lift_of(request);
  return lift.words.empty() ? std::nullopt : std::optional(std::move(lift));
}

std::optional<action> suggested_action(const console::cluster_status& c, const cli::problem& p) {
  const auto& f = p.cause;
  if (f.next_command.empty()) return std::nullopt;
  for (const auto& name : {f.resource.text, f.node.text, f.name})
    if (!name.empty())
      for (auto& a : actions_for(c, name))
        if (a.command() + (a.nodes ? " NODE" : "") == f.next_command) return std::move(a);
  for (const auto& d : c.directives)
    if (auto lift = action_detail::lift_of(d); lift.command() == f.next_command) return lift;
  return std::nullopt;
}

std::string command_for(const std::string& key, const screen& s, const known& k) {
  using namespace action_detail;
  const auto& p = s.here();
  auto kind = kind_of(p.chosen), subject = subject_of(p.chosen);
  if (p.at == page::service && kind != "service") return for_service(key, k, p.subject);
  if (p.at == page::node && (kind != "service" || key == "b" || key == "F")) return for_node(key, k, p.subject);
  if (kind == "service") return for_service(key, k, subject);
  if (kind == "node") return for_node(key, k, subject);
  if (kind == "finding" && key == "w") return way_out(k, subject);
  return {};
}

result<std::vector<std::string>> words_of(const std::string& text) {
  std::vector<std::string> out;
  std::string word;
  char quote = 0;
  bool any = false; // '' is a word, too
  for (char c : text) {
    if (quote != 0 ? c == quote : c == '\'' || c == '"') {
      quote = quote != 0 ? '\0' : c;
      any = true;
    } else if (c == ' ' && quote == 0) {
      if (any) out.push_back(std::move(word));
      word.clear();
      any = false;
    } else {
      word += c;
      any = true;
    }
  }
  if (quote != 0) return failure(std::string("Missing closing quote: ") + quote);
  if (any) out.push_back(std::move(word));
  return out;
}

} // namespace troupe::screens
