#include "tools/client/views/forecast/danger_text.hpp"

#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/status/survival.hpp"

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

namespace vouch_detail {

// Without a leader nobody has found it lost, and nothing waits for a proof yet.
console::proof_line held_by(const console::cluster_status& c, const node_name& node) {
  console::proof_line out;
  for (auto& h : c.holders)
    if (h.node == node) out.held.size() < console::max_held_shown ? out.held.push_back(h.resource) : void(++out.more);
  return out;
}

std::string at_stake(const console::cluster_status& c, const node_name& node, log_index boot) {
  auto found =
      std::find_if(c.proofs.begin(), c.proofs.end(), [&](auto& p) { return p.node == node && p.boot == boot; });
  auto there = found != c.proofs.end() ? *found : held_by(c, node);
  if (there.held.empty()) return "No resources are known to run on this node.\n";
  auto held = join_names(there.held);
  if (there.more > 0) held += fmt::format(" and {} more", there.more);
  return fmt::format("{1} may still be running {0}.\n"
                     "If you confirm, these resources start on other nodes immediately.\n"
                     "If {1} is not really off, they run twice (split brain) and their data can be corrupted.\n",
                     held, node.text);
}

} // namespace vouch_detail

std::string vouch_text(const console::cluster_status& c, const console::member_line& m, log_index boot) {
  auto& n = m.node.text;
  auto seen = m.since ? fmt::format(" since {}", date_text(*m.since)) : std::string();
  auto evidence = m.evidence.empty() ? std::string() : " (" + m.evidence + ")";
  return fmt::format("Last known state of {}: {}{}{}.\n"
                     "{}Confirm only if {} is powered off, or has rebooted and runs no cluster resources.\n"
                     "No fence device verifies this.\n"
                     "Type the node's name to confirm: ",
                     n, last_state_text(m.here), seen, evidence, vouch_detail::at_stake(c, m.node, boot), n);
}

std::string word_for_half_text(const console::node_status& s, const node_name& target) {
  std::string others;
  for (const auto& n : s.unproved)
    if (n != target) others += (others.empty() ? "" : ", ") + n.text;
  return target.text + " is marked as fenced: you confirmed that it is off. The remaining nodes " +
         (others.empty() ? "can now regain quorum"
                         : "have no quorum yet. Fence " + others + " too, or run the confirmation on this same node");
}

// Empty: quorum does not depend on this voter, or there is none anyway. `here`: the nodes that answer.
static std::string cost_of_going(const std::vector<node_name>& voters, const std::vector<node_name>& here,
                                 const node_name& going) {
  auto is_here = [&](const node_name& v) { return std::find(here.begin(), here.end(), v) != here.end(); };
  if (std::find(voters.begin(), voters.end(), going) == voters.end()) return {};
  auto before = static_cast<std::size_t>(
      std::count_if(voters.begin(), voters.end(), [&](auto& v) { return v == going || is_here(v); }));
  auto needed = voters.size() / 2 + 1;
  if (before != needed) return {};
  return "without " + going.text + " only " + std::to_string(before - 1) + " of " + std::to_string(voters.size()) +
         " votes remain, so the cluster loses quorum and cannot start, move or recover resources";
}

// A voter that is being fenced may still answer, but its vote is about to go. Empty: the others have quorum.
static node_name needed_fence_target(const console::node_status& status, const std::vector<node_name>& voters) {
  auto staying = heard_by(status);
  std::erase_if(staying, [&](const auto& n) { return n == status.node || std::ranges::count(voters, n) == 0; });
  for (const auto& attempt : status.cluster->attempts)
    if (!attempt.failed && std::erase(staying, attempt.target) > 0 && 2 * staying.size() <= voters.size())
      return attempt.target;
  return {};
}

std::string why_not_leave(const console::node_status& status) {
  constexpr duration election_time = std::chrono::seconds{1}; // after this, a cluster with quorum has a new leader
  if (!status.cluster) return why_no_cluster(status);
  std::vector<node_name> voters;
  voters.reserve(status.cluster->voters.size());
  for (const auto& v : status.cluster->voters) voters.push_back(v.node);
  if (voters.size() % 2 == 0) std::erase(voters, status.node); // the node gives up its vote before it leaves
  if (auto cost = cost_of_going(voters, heard_by(status), status.node); !cost.empty())
    return "refused: " + cost +
           ". Run `troupe shutdown --all` to stop the whole cluster, or add --force to stop this node anyway.";
  if (auto target = needed_fence_target(status, voters); !target.empty())
    return "refused: " + target.text +
           " is being fenced, and the remaining nodes would have no quorum. Wait until it has rejoined, or add --force "
           "to stop this node anyway.";
  if (auto cost = cost_across_cut(*status.cluster, status.node); !cost.empty())
    return "refused: " + cost + ". Fix the link first, or add --force to stop this node anyway.";
  if (status.unled && *status.unled > election_time)
    return "refused: no quorum, so resources cannot be moved and the other nodes would treat this node as "
           "failed. Add --force to stop it anyway.";
  return {};
}

} // namespace troupe::cli
