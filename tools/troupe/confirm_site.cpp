#include "tools/troupe/confirm_site.hpp"

#include "actors/console/health/quorum.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

namespace troupe::cli {

namespace site_confirmation {

using console::member_line, console::node_status, console::presence;
using boots = std::map<node_name, log_index>;

constexpr auto poll_interval = std::chrono::milliseconds{200};
constexpr std::size_t max_resources_named = 12;
// A request can lose a race against an election or a fence device. A refusal that repeats is final.
constexpr int max_refusals = 5;         // for one node
constexpr int tolerates_until_lost = 4; // an election, and the longest silence that a new leader permits

bool has_quorum(const node_status& s) {
  return !s.replica.leader.empty();
}

bool is_member(const member_line& m) {
  return m.here == presence::joined || m.here == presence::detached;
}

std::vector<std::string> names_in(const boots& nodes) {
  std::vector<std::string> names;
  for (const auto& [node, boot] : nodes) names.push_back(node.text);
  return names;
}

// Why nothing may be confirmed; empty if it may.
std::string objection(const node_status& s, const std::string& site, const boots& nodes) {
  for (const auto& m : s.cluster->members)
    if (nodes.contains(m.node) && (has_quorum(s) ? is_member(m) : is_reachable(s, m.node)))
      return fmt::format("{} is online, so site {} cannot be confirmed off. Power it off, wait until `troupe status` "
                         "no longer shows it online, then confirm again.",
                         m.node.text, site);
  if (has_quorum(s)) return {};
  if (s.unproved.empty())
    return fmt::format("no quorum, and a confirmation on {} cannot restore it now. That needs exactly half of the "
                       "votes, and must run on a voter. Run `troupe status` for the next step.",
                       s.node.text);
  for (const auto& node : s.unproved)
    if (!nodes.contains(node))
      return fmt::format("no quorum, and {0} is also unreachable. Bring {0} online or confirm that it is off, then "
                         "confirm site {1} again.",
                         node.text, site);
  return {};
}

std::string question(const console::cluster_status& c, const std::string& site, const boots& nodes) {
  std::set<std::string> held;
  for (const auto& h : c.holders)
    if (nodes.contains(h.node)) held.insert(h.resource.text);
  std::vector<std::string> named(held.begin(), held.end());
  if (named.size() > max_resources_named) {
    named.resize(max_resources_named);
    named.push_back(fmt::format("and {} more", held.size() - max_resources_named));
  }
  auto stake = held.empty() ? std::string("No resources are known to run there.")
                            : fmt::format("They may still be running {}.", fmt::join(named, ", "));
  return fmt::format(
      "Site {} has the nodes {}. {}\n"
      "If you confirm, the other nodes take over immediately.\n"
      "If the site is only cut off, resources can run twice (split brain) and their data can be corrupted.\n"
      "Confirm only if all these nodes are powered off. No fence device verifies this.\n"
      "Type the site's name to confirm: ",
      site, fmt::join(names_in(nodes), ", "), stake);
}

// Without quorum only the missing voters can be confirmed. The other nodes follow when the new leader has lost them.
class confirmation {
public:
  confirmation(const talk_options& o, std::string reason, boots nodes, const console::cluster_status& shown)
    : options_(o)
    , reason_(std::move(reason))
    , open_(std::move(nodes)) {
    for (const auto& m : shown.members) sessions_[m.node] = m.session;
  }

  // Returns why it did not finish; empty if it did.
  std::string run(duration patience) {
    for (duration waited{};; waited += poll_interval) {
      auto heard = ask(options_, console::ask_status{});
      if (const auto* none = std::get_if<no_answer>(&heard)) return none->why;
      const auto* s = std::get_if<node_status>(&std::get<console::answer>(heard));
      if (s != nullptr && s->cluster) {
        if (auto node = returned(*s)) return node->text + " is running again. Check `troupe status`.";
        advance(*s);
      }
      if (open_.empty()) return {};
      if (!final_refusal_.empty()) return final_refusal_;
      if (waited >= patience) return "timed out. Check `troupe status`, then confirm again.";
      std::this_thread::sleep_for(poll_interval);
    }
  }

  [[nodiscard]] const boots& open() const { return open_; }
  [[nodiscard]] log_index index() const { return index_; }

private:
  // One node that is alive disproves the confirmation for the whole site.
  [[nodiscard]] std::optional<node_name> returned(const node_status& s) const {
    for (const auto& m : s.cluster->members)
      if (open_.contains(m.node) && (m.session != sessions_.at(m.node) || (is_member(m) && is_reachable(s, m.node))))
        return m.node;
    return std::nullopt;
  }

  void advance(const node_status& s) {
    index_ = s.cluster->index;
    for (const auto& m : s.cluster->members) {
      if (!open_.contains(m.node)) continue;
      if (has_quorum(s) && (m.boot_is_dead || m.here == presence::left))
        open_.erase(m.node);
      else if (has_quorum(s) ? !is_member(m) : std::ranges::count(s.unproved, m.node) > 0)
        confirm(m.node);
    }
  }

  void confirm(const node_name& node) {
    auto why = ordered(options_, console::fence{node, open_.at(node), reason_});
    if (!why.empty() && ++refusals_[node] >= max_refusals) final_refusal_ = why;
  }

  const talk_options& options_;
  std::string reason_, final_refusal_;
  std::map<node_name, int> refusals_;
  boots open_;
  std::map<node_name, session_id> sessions_;
  log_index index_;
};

} // namespace site_confirmation

int confirm_site_off(const talk_options& o, const console::node_status& shown, const std::string& site,
                     const std::string& reason) {
  using namespace site_confirmation;
  const auto& c = *shown.cluster;
  boots nodes;
  for (const auto& m : c.members)
    if (m.site == site) nodes[m.node] = m.boot;
  if (auto why = objection(shown, site, nodes); !why.empty()) return fail(o, why);
  if (!typed(question(c, site, nodes), site)) return fail(o, "not confirmed; nothing was done");
  confirmation all(o, reason, nodes, c);
  if (auto why = all.run(std::chrono::seconds{o.wait} + tolerates_until_lost * c.limits.tolerate); !why.empty())
    return fail(o, fmt::format("site {} is not completely fenced (remaining: {}): {}", site,
                               fmt::join(names_in(all.open()), ", "), why));
  auto outcome = fmt::format("Site {} ({}) is marked as fenced: you confirmed that it is off", site,
                             fmt::join(names_in(nodes), ", "));
  if (o.json)
    print({{"applied", true},
           {"outcome", outcome},
           {"index", all.index().value},
           {"site", site},
           {"nodes", names_in(nodes)}});
  else
    std::puts(outcome.c_str());
  return good;
}

} // namespace troupe::cli
