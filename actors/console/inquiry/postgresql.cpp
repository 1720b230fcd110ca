#include "actors/console/inquiry/postgresql.hpp"

#include "actors/cluster/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace troupe::console {

namespace postgresql_detail {

constexpr score not_connected{-1000};                        // as pgsqlms marks a replica
constexpr std::string_view crashed_primary = "(returned 9)"; // in the reason of its failed stop

struct instances {
  std::optional<node_name> primary;
  std::set<node_name> replicas;
};

instances running(const cluster::state& s, const resource_name& r) {
  instances out;
  cluster::for_each_holder_of(s, r, [&](const cluster::holder_key& at, const cluster::holder& h) {
    const auto* runs = std::get_if<cluster::running>(&h.now);
    const auto* m = cluster::member_of(s, at.node);
    if (runs == nullptr || !runs->healthy || h.open || m == nullptr || !cluster::is_present(*m)) return;
    if (h.role == config::role::promoted)
      out.primary = at.node;
    else
      out.replicas.insert(at.node);
  });
  return out;
}

// As the last primary's pgsql has seen that node.
bool has_data_status(const cluster::state& s, const resource_name& r, const node_name& n, std::string_view status) {
  const auto* said = cluster::attribute_of(s, n, command::lifetime::forever, r.text + "-data-status");
  return said != nullptr && *said == status;
}

bool has_failed_with(const cluster::state& s, const resource_name& r, const node_name& n, std::string_view words) {
  const auto* failed = s.find(cluster::failure_key{r, n});
  return failed != nullptr && failed->value.note.find(words) != std::string::npos;
}

bool is_disconnected(const cluster::state& s, const config::resource& r, const node_name& n) {
  return r.agent.type == "pgsqlms" ? cluster::promotion_score(s, r.name, n) == not_connected
                                   : has_data_status(s, r.name, n, "DISCONNECT");
}

// A replica that each commit has waited for takes over by itself, as soon as it runs.
bool takes_over(const cluster::state& s, const resource_name& r, const node_name& n) {
  const auto* m = cluster::member_of(s, n);
  return m != nullptr && cluster::is_present(*m) && has_data_status(s, r, n, "STREAMING|SYNC") &&
         s.find(cluster::directive_key{command::directive_kind::standby, n.text}) == nullptr;
}

std::optional<finding> locked_primary(const cluster::state& s, const resource_name& r, const node_name& n) {
  const auto& nodes = s.config().value.nodes;
  if (!has_data_status(s, r, n, "LATEST") || !has_failed_with(s, r, n, "PGSQL.lock") ||
      std::ranges::any_of(nodes, [&](const auto& each) { return takes_over(s, r, each.name); }))
    return {};
  // A new primary takes that word from the old one only at its first monitor.
  if (std::ranges::count_if(nodes, [&](const auto& each) { return has_data_status(s, r, each.name, "LATEST"); }) > 1)
    return finding{.kind = finding_kind::primary_locked,
                   .node = n,
                   .resource = r,
                   .what = fmt::format("{} is one of several that were the primary of {}", n.text, r.text),
                   .way_out =
                       fmt::format("remove the lock file only on the one with the newest timeline in pg_wal, then "
                                   "`troupe cleanup {}`",
                                   r.text)};
  return finding{
      .kind = finding_kind::primary_locked,
      .node = n,
      .resource = r,
      .what = fmt::format("{} was the last primary of {}, and no replica here has all of its data", n.text, r.text),
      .way_out = fmt::format("remove the lock file on {} alone, then `troupe cleanup {}`", n.text, r.text)};
}

finding lone_replica(const std::string& r, const std::string& n, const std::string& primary) {
  return {.kind = finding_kind::replica_disconnected,
          .node = node_name{n},
          .resource = resource_name{r},
          .what = fmt::format("{} runs on {}, but does not follow its primary on {}", r, n, primary),
          .way_out =
              fmt::format("if that stays so, read the server's log there. Where it says \"forked off\", or misses WAL: "
                          "`troupe standby {0}`, copy its data anew, `troupe unstandby {0}`",
                          n)};
}

// The state does not keep which role went with a node.
std::optional<finding> former_primary(const cluster::state& s, const resource_name& r, const node_name& n) {
  const auto* m = cluster::member_of(s, n);
  if (has_failed_with(s, r, n, crashed_primary))
    return finding{
        .kind = finding_kind::former_primary,
        .node = n,
        .resource = r,
        .what = fmt::format("{} has died as the primary of {}, and the agent cannot stop such a one", n.text, r.text),
        .way_out = fmt::format("copy its data anew, and only then `troupe cleanup {}`", r.text)};
  if (m == nullptr || !std::holds_alternative<cluster::down>(m->here)) return {};
  return finding{
      .kind = finding_kind::former_primary,
      .node = n,
      .resource = r,
      .how = severity::remark,
      .what = fmt::format("if {} has died as the primary of {}, it is fenced again when it is back", n.text, r.text),
      .way_out = "before trouped starts there, copy its data anew if `pg_controldata` calls them \"in production\""};
}

} // namespace postgresql_detail

void add_postgresql_steps(cluster_status& out, const cluster::state& s) {
  using namespace postgresql_detail;
  const auto& c = s.config().value;
  for (const auto& r : c.resources) {
    if (!r.promotable || (r.agent.type != "pgsql" && r.agent.type != "pgsqlms")) continue;
    auto [primary, replicas] = running(s, r.name);
    for (const auto& n : c.nodes) {
      if (n.name == primary || n.witness || out.findings.size() >= max_findings) continue;
      std::optional<finding> found;
      bool runs = replicas.contains(n.name);
      if (!primary && !runs)
        found = locked_primary(s, r.name, n.name);
      else if (primary && runs && is_disconnected(s, r, n.name))
        found = lone_replica(r.name.text, n.name.text, primary->text);
      else if (primary && !runs && r.agent.type == "pgsqlms")
        found = former_primary(s, r.name, n.name);
      if (found) add(out.findings, std::move(*found));
    }
  }
}

} // namespace troupe::console
