#include "tools/client/views/forecast/danger_text.hpp"

#include "messages/types/text.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace troupe::cli {

namespace danger_detail {

std::set<std::string> running(const console::cluster_status& c, const node_name* on = nullptr) {
  std::set<std::string> out;
  for (auto& h : c.holders)
    if (h.now == console::phase::running && (on == nullptr || h.node == *on)) out.insert(h.resource.text);
  return out;
}

bool is_left_alone(const console::cluster_status& c, const resource_name& r, const node_name& on) {
  auto of_the_node = [&](auto& d) { return d.kind == command::directive_kind::maintenance && d.subject == on.text; };
  return std::ranges::any_of(c.services, [&](auto& s) { return s.resource == r && !s.managed; }) ||
         std::ranges::any_of(c.directives, of_the_node);
}

std::string seconds(duration d) {
  return fmt::format("{} s", std::chrono::ceil<std::chrono::seconds>(d).count());
}

} // namespace danger_detail

using namespace danger_detail;

std::string shot_text(const console::cluster_status& c, const node_name& node, command::fence_mode mode) {
  auto m = std::find_if(c.members.begin(), c.members.end(), [&](auto& each) { return each.node == node; });
  if (m == c.members.end() || m->here != console::presence::joined) return {};
  auto held = join_names(running(c, &node));
  const bool drains = mode == command::fence_mode::test && has(c.level, feature::single_fence_tests);
  return fmt::format("{0} is online. {1}\n{2}\nType the node's name to fence it: ", node.text,
                     held.empty() ? "It runs no resources." : "It runs " + held + ".",
                     drains ? "Fencing drains it, and then powers it off."
                            : "Fencing powers it off without stopping its resources first.\n"
                              "To move the resources gracefully, run `troupe standby " +
                                  node.text + "` instead.");
}

std::string losses_text(const console::plan_answer& p) {
  std::vector<std::string> lines;
  for (auto& c : p.changes)
    if (c.kind == console::change_kind::removed) lines.push_back("removes " + c.subject);
  for (auto& s : p.steps)
    if (s.action == console::step_action::stop) lines.push_back("stops " + s.resource.text + " on " + s.node.text);
  for (const auto& r : p.deferred_stops) lines.push_back("stops " + r.text + " when it is managed again");
  std::string out;
  for (std::size_t i = 0; i < lines.size() && i < max_dangers; ++i) out += "  " + lines[i] + "\n";
  if (lines.size() > max_dangers) out += fmt::format("  and {} more; see `troupe plan`\n", lines.size() - max_dangers);
  return out;
}

// It has put itself on standby, and goes when its services have moved.
static bool leaves(const console::cluster_status& c, const node_name& n) {
  return std::ranges::any_of(c.directives, [&](auto& d) {
    return d.kind == command::directive_kind::standby && d.subject == n.text &&
           d.origin.kind == command::origin_kind::node_shutdown;
  });
}

std::vector<node_name> heard_by(const console::node_status& s) {
  std::vector<node_name> out{s.node};
  for (auto& l : s.links)
    for (auto& m : s.cluster->members) // the link to one that has just left may still seem good
      if (l.datagrams && m.node == l.peer && m.here == console::presence::joined && !leaves(*s.cluster, m.node))
        out.push_back(l.peer);
  return out;
}

std::string shutdown_text(const console::node_status& s) {
  auto& c = *s.cluster;
  std::set<std::string> away;
  for (auto& m : c.members)
    if (m.configured && m.here != console::presence::joined) away.insert(m.node.text);
  std::set<std::string> services, kept;
  for (auto& h : c.holders)
    if (h.now == console::phase::running)
      (is_left_alone(c, h.resource, h.node) ? kept : services).insert(h.resource.text);
  std::string out = fmt::format("This shuts down cluster {}. Resources to stop: {}.\n", c.name,
                                services.empty() ? "none" : join_names(services));
  if (!kept.empty()) out += "These unmanaged resources keep running without monitoring: " + join_names(kept) + ".\n";
  if (!away.empty()) out += join_names(away) + " will not receive the request: not online.\n";
  return out;
}

std::string unled_refusal(const console::node_status& s, const node_name& about) {
  auto& c = *s.cluster;
  std::string voters, known;
  for (auto& v : c.voters) voters += (voters.empty() ? "" : ", ") + v.node.text;
  for (auto& m : c.members)
    if (m.node == about)
      known = fmt::format(". Last state that {} recorded for {}: {}", s.node.text, about.text, last_state_text(m.here));
  return fmt::format("no quorum{}, so the confirmation cannot be recorded{}. Restore quorum first: start and connect a "
                     "majority of {}. A minority cannot continue, even if the other nodes are off. If they are lost "
                     "permanently, see `troupe recover --help`.",
                     s.unled ? " for " + seconds(*s.unled) : "", known, voters);
}

} // namespace troupe::cli
