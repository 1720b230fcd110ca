#include "tools/client/views/status/survival.hpp"

#include "messages/level.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

namespace troupe::cli {

namespace {

using console::cluster_status;
using console::presence;

bool is_here(const cluster_status& c, const node_name& node) {
  auto m = std::ranges::find(c.members, node, &console::member_line::node);
  return m != c.members.end() && m->here == presence::joined;
}

// Of an even number of voters half may go on, once a fence device has proved the others dead.
bool halves_go_on(const cluster_status& c) {
  return has(c.level, feature::even_split) && c.fencing == config::fencing_policy::devices && c.voters.size() % 2 == 0;
}

template <class Which>
std::vector<std::string> members_that(const cluster_status& c, Which which) {
  std::vector<std::string> names;
  for (const auto& m : c.members)
    if (m.configured && which(m)) names.push_back(m.node.text);
  return names;
}

std::string named_few(const std::vector<std::string>& names) {
  auto shown = std::min(names.size(), console::max_held_shown);
  auto text = fmt::format("{}", fmt::join(std::span(names).first(shown), ", "));
  return shown == names.size() ? text : fmt::format("{} and {} more", text, names.size() - shown);
}

// An empty subject is the whole cluster.
bool is_in_maintenance(const cluster_status& c, std::string_view subject = {}) {
  return std::ranges::any_of(c.directives, [&](const auto& d) {
    return d.kind == command::directive_kind::maintenance && d.subject == subject;
  });
}

// Maintenance of a node, a group or a resource that affects a running resource.
std::string but_maintenance(const cluster_status& c) {
  for (const auto& d : c.directives) {
    if (d.kind != command::directive_kind::maintenance) continue;
    auto is_affected = [&](const console::holder_line& h) {
      if (h.node.text == d.subject || h.resource.text == d.subject) return true;
      auto line = std::ranges::find(c.services, h.resource, &console::service_line::resource);
      return line != c.services.end() && line->group == d.subject;
    };
    if (std::ranges::any_of(c.holders, is_affected))
      return fmt::format("; but {0} is in maintenance, which can block a failover; what helps: "
                         "`troupe maintenance off {0}`",
                         d.subject);
  }
  return {};
}

// The voters would go on, and what runs would not.
std::string but_services(const cluster_status& c) {
  if (is_in_maintenance(c)) return "; but no service would move; what helps: `troupe maintenance off`";
  auto holds = [&](const console::member_line& m) {
    return m.here == presence::joined && std::ranges::count(c.holders, m.node, &console::holder_line::node) > 0;
  };
  auto on_standby = [&](const console::member_line& m) {
    return std::ranges::any_of(c.directives, [&](const auto& d) {
      return d.kind == command::directive_kind::standby && d.subject == m.node.text;
    });
  };
  auto maintained = [&](const console::member_line& m) { return !m.witness && is_in_maintenance(c, m.node.text); };
  auto takes = [&](const auto& m) {
    return m.here == presence::joined && !m.witness && !on_standby(m) && !maintained(m);
  };
  if (auto only = members_that(c, takes); only.size() == 1 && !c.holders.empty()) {
    auto cure = [&](std::string_view verb, const std::string& node) {
      return fmt::format("; but services have no other node than {}; what helps: `troupe {} {}`", only.front(), verb,
                         node);
    };
    if (auto spared = members_that(c, on_standby); !spared.empty()) return cure("unstandby", spared.front());
    if (auto spared = members_that(c, [&](const auto& m) { return maintained(m) && !holds(m); }); !spared.empty())
      return cure("maintenance off", spared.front());
  }
  auto waits = members_that(c, [&](const auto& m) { return m.unprovable && holds(m); });
  if (waits.empty()) return but_maintenance(c);
  auto out = members_that(c, [](const auto& m) { return m.shut_out && m.here == presence::joined; });
  return fmt::format("; but what runs on {} would wait for your word; what helps: {}", named_few(waits),
                     out.empty() ? "a fence device that works" : "a reboot of " + out.front());
}

bool is_present_voter(const cluster_status& c, const console::member_line& m) {
  return m.here == presence::joined && std::ranges::count(c.voters, m.node, &console::voter_line::node) > 0;
}

std::vector<std::string> unprovable_voters(const cluster_status& c) {
  return members_that(c, [&](const auto& m) { return m.unprovable && is_present_voter(c, m); });
}

// Each as "n1 and n2".
std::vector<std::string> cut_links(const cluster_status& c) {
  std::vector<std::string> links;
  for (const auto& m : c.members)
    if (!m.cut_from.empty() && is_present_voter(c, m)) links.push_back(m.node.text + " and " + m.cut_from.text);
  return links;
}

} // namespace

std::size_t voters_needed(const console::cluster_status& c) {
  bool half = halves_go_on(c) && unprovable_voters(c).empty();
  return c.voters.size() / 2 + (half ? 0 : 1);
}

std::string cost_across_cut(const console::cluster_status& c, const node_name& going) {
  std::vector<node_name> left;
  for (const auto& m : c.members)
    if (is_present_voter(c, m) && m.node != going) left.push_back(m.node);
  for (const auto& m : c.members)
    if (left.size() == 2 && std::ranges::count(left, m.node) + std::ranges::count(left, m.cut_from) == 2)
      return fmt::format("the link between {} and {} is cut: without {} they have no majority, and one may switch the "
                         "other off",
                         m.node.text, m.cut_from.text, going.text);
  return {};
}

std::string survival_text(const console::node_status& s) {
  if (!s.cluster || s.replica.leader.empty()) return {};
  const auto& c = *s.cluster;
  auto votes = [&](const console::voter_line& v) { return v.as != console::standing::learner && is_here(c, v.node); };
  auto here = static_cast<std::size_t>(std::ranges::count_if(c.voters, votes));
  auto unproved = unprovable_voters(c);
  auto needed = voters_needed(c);
  if (here > needed && is_in_maintenance(c)) {
    needed = c.voters.size() / 2 + 1;
    if (here <= needed)
      return "one more loss stops it: nobody is proved dead in maintenance; what helps: `troupe maintenance off`";
  }
  if (auto cut = cut_links(c); here > needed && !cut.empty()) {
    if (here <= needed + cut.size())
      return fmt::format("one more loss can stop it: the link between {} is to be mended first", named_few(cut));
    here -= cut.size();
  }
  if (here > needed) {
    auto lost = c.members.size() == 2 ? std::string("either node")
                : here - needed == 1  ? std::string("any one node")
                                      : fmt::format("any {} nodes", here - needed);
    return "survives the loss of " + lost + but_services(c);
  }
  if (auto gone = members_that(c, [](const auto& m) { return m.given_up; }); !gone.empty())
    return fmt::format("one more loss stops it: {} {} to be replaced first", named_few(gone),
                       gone.size() == 1 ? "is" : "are");
  if (auto away = members_that(c, [](const auto& m) { return m.here != presence::joined; }); !away.empty())
    return fmt::format("one more loss stops it: {} {} to come back first", named_few(away),
                       away.size() == 1 ? "is" : "are");
  if (halves_go_on(c) && !unproved.empty())
    return fmt::format("does not survive the loss of {}, whose death nothing could prove; what helps: a fence device "
                       "that works",
                       named_few(unproved));
  if (c.voters.size() != 1) return "one more loss stops it";
  const auto& only = c.voters.front().node.text;
  if (c.members.size() == 1) return "does not survive the loss of " + only + ", its only node";
  auto way = !has(c.level, feature::even_split) ? "`troupe raise-level`, and a fence device for each node"
             : c.members.size() == 2            ? "a fence device for each node, or a third node"
                                                : "let three nodes vote";
  return fmt::format("does not survive the loss of {}, which alone has a vote; what helps: {}", only, way);
}

} // namespace troupe::cli
