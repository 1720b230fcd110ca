#include "messages/types/text.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/views/fence_history.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

namespace {

struct fence_call {
  std::string target;
  duration timeout{}, tolerance{};
  std::optional<stamp> failed_at{}; // by this node's clock
};

bool is_to_be_fenced(session& s, const std::string& node) {
  return s.directive(command::directive_kind::fence, node) != nullptr ||
         std::ranges::any_of(s.cluster().attempts, [&](auto& a) { return !a.failed && a.target.text == node; });
}

stamp cluster_date(session& s, stamp local) {
  for (const auto& clock : s.cluster().calendars)
    if (clock.node.text == s.from.node) return local - std::chrono::floor<std::chrono::milliseconds>(clock.ahead);
  return local;
}

// True if the request is about an earlier boot of the node. Without evidence in the history, the node is fenced.
bool is_outdated(session& s, const fence_call& c, const console::member_line& m) {
  using kind = console::event_kind;
  if (!c.failed_at && c.tolerance == duration{}) return false;
  auto since =
      cluster_date(s, c.failed_at.value_or(s.now() - std::chrono::floor<std::chrono::milliseconds>(c.tolerance)));
  bool had_earlier_boot = false;
  for (const auto& e : s.history()) {
    if (e.data.node != m.node || e.refused != refusal::none || e.index > m.boot) continue;
    if (e.data.kind == kind::fenced && e.data.result != console::event_result::assumed && e.at >= since) return true;
    // Troupe may fence a node before Corosync notices its failure. The time of the failure is rounded down to seconds.
    if (e.index == m.boot) return c.failed_at && had_earlier_boot && e.at >= since + std::chrono::seconds{1};
    had_earlier_boot |=
        e.data.kind == kind::fenced || e.data.kind == kind::node_lost || e.data.kind == kind::node_joined;
  }
  return false;
}

// The caller continues as if the node were off, so success needs a proof that the caller's resource accepts.
void fence_node(session& s, const fence_call& c) {
  if (s.called_by_agent()) s.focus_on(s.from.resource);
  auto target = s.node_named(c.target);
  const auto* found = find_member(s.cluster(), target);
  if (found == nullptr) throw command_error(no_such, "there is no node " + target.text + " in this cluster");
  const auto before = *found;
  if (s.cluster().fencing == config::fencing_policy::off) throw command_error(error, "fencing is off");
  auto is_fenced = [&] {
    const auto* m = find_member(s.cluster(), target);
    bool held = std::ranges::any_of(s.cluster().holders, [&](auto& h) {
      return h.node == target && (!s.called_by_agent() || h.resource.text == s.from.resource);
    });
    return m != nullptr && (m->boot != before.boot || (m->here == console::presence::down && !held));
  };
  if (is_fenced() || is_outdated(s, c, before)) return;
  if (before.here != console::presence::down && !is_to_be_fenced(s, target.text)) {
    // Two nodes that ask to fence each other must not both succeed.
    if (is_to_be_fenced(s, s.from.node)) throw command_error(error, s.from.node + " is itself about to be fenced");
    s.submit(console::fence{.target = target});
  }
  if (!s.poll(c.timeout, is_fenced))
    throw command_error(timed_out,
                        target.text + " is not fenced yet. The request stays active; check `troupe status`.");
}

fence_call read_fence_call(options& in, const std::string& target) {
  fence_call c{target, in.time("timeout", std::chrono::minutes{2}), in.time("tolerance", {})};
  in.accept({"tag"});
  if (auto text = in.value("failed-at")) {
    const auto seconds = parse_integer<std::uint32_t>(*text).value_or(0);
    if (seconds == 0) throw command_error(usage, "--failed-at needs seconds since 1970");
    c.failed_at = stamp{std::chrono::seconds{seconds}};
  }
  return c;
}

std::vector<fence_event> history_of(session& s, const std::string& node, bool only_last_success) {
  auto all = fence_history(s);
  auto target = node == "*" ? node_name{} : s.node_named(node);
  std::erase_if(all, [&](auto& e) {
    return (!target.empty() && e.target != target) || (only_last_success && e.state != fence_state::successful);
  });
  if (all.empty() && s.may_lack_fencing())
    throw command_error(no_such, "no recent fencing was found, and older events are not available");
  if (only_last_success && all.size() > 1) all.resize(1);
  return all;
}

void show_history(session& s, const std::string& node, bool verbose, bool quiet, pugi::xml_node xml) {
  auto events = history_of(s, node, quiet || !verbose);
  auto list = add_element(xml, "list", {{"name", "fencing history"}, {"count", std::to_string(events.size())}});
  for (const auto& e : events) {
    add_fence_event(list, e);
    s.print(quiet ? epoch_text(e.at) : fence_event_details(e, verbose));
  }
  if (!quiet) s.print(fmt::format("{} event{} found", events.size(), events.size() == 1 ? "" : "s"));
}

void show_last(session& s, const std::string& node, pugi::xml_node xml) {
  auto events = history_of(s, node, true);
  if (events.empty()) return s.print("Node " + node + " has never been fenced");
  add_element(xml, "last-fenced", {{"target", node}, {"when", iso_date_text(events.front().at)}});
  s.print("Node " + node + " last fenced at: " + date_text(events.front().at));
}

void list_devices(session& s, const std::string& node, bool quiet) {
  int count = 0;
  for (const auto& d : s.configuration().devices) {
    if (!node.empty() && std::ranges::count(d.targets, s.node_named(node)) == 0) continue;
    s.print(d.name.text);
    ++count;
  }
  if (!quiet) s.print(fmt::format("{} fence device{} found", count, count == 1 ? "" : "s"));
}

} // namespace

call stonith_admin(const word_list& words, const surroundings&) {
  options in({{'F', "fence", takes::value},
              {'B', "reboot", takes::value},
              {'H', "history", takes::value},
              {'h', "last", takes::value},
              {'l', "list", takes::value},
              {'L', "list-registered"},
              {'t', "timeout", takes::value},
              {0, "tolerance", takes::value},
              {0, "failed-at", takes::value},
              {'T', "tag", takes::value},
              {'b', "broadcast"},
              {'q', "quiet"},
              {0, "output-as", takes::value}},
             words);
  auto chosen = in.command({"fence", "reboot", "history", "last", "list", "list-registered"});
  if (chosen.name.empty())
    throw command_error(usage, "one of --fence, --reboot, --history, --last, --list or --list-registered is required");
  bool quiet = in.flag("quiet"), verbose = in.flag("verbose");
  call out{.run = {}, .as_xml = !chosen.name.starts_with("list") && in.wants_xml()};
  if (chosen.name == "fence" || chosen.name == "reboot") {
    out.run = [c = read_fence_call(in, in.required(chosen.name))](session& s, pugi::xml_node) { fence_node(s, c); };
  } else {
    in.accept({"timeout", "broadcast"}); // every daemon has the history, and answers at once
    out.run = [=](session& s, pugi::xml_node xml) {
      if (chosen.name == "history") return show_history(s, chosen.value, verbose, quiet, xml);
      if (chosen.name == "last") return show_last(s, chosen.value, xml);
      list_devices(s, chosen.value, quiet);
    };
  }
  in.refuse_unread();
  return out;
}

} // namespace troupe::agent_commands
