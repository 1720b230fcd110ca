#include "actors/node/succession.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/fold.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/state_codec.hpp"
#include "messages/config/trust.hpp"
#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::node {

namespace {

bool named(const std::vector<cluster::gone_node>& gone, const node_name& n) {
  return std::ranges::find(gone, n, &cluster::gone_node::node) != gone.end();
}

} // namespace

result<estate> read_estate(const charter_on_disk& charter, const std::vector<std::string>& names,
                           const std::map<std::string, byte_buffer>& files, cluster::importer* old_data) {
  if (!charter.formed)
    return failure(charter.damage.empty() ? "the directory contains no cluster data" : charter.damage);
  const auto& formed = *charter.formed;
  if (auto why = cluster::why_not(formed); !why.empty()) return failure(std::move(why));
  auto seen = consensus::store::look(names, files);
  if (!seen) return std::unexpected(seen.error());
  if (seen->whose.lineage != formed.lineage) {
    bool waits = formed.recovered && std::ranges::count(formed.recovered->after, seen->whose.lineage) > 0;
    return failure(waits ? "the cluster has already been recovered. Start trouped."
                         : "the journal and the genesis file belong to different clusters (lineages)");
  }
  auto& log = seen->start.log;
  log.begin_with(consensus::make_configuration(formed.voters));

  auto from = log.snapshot()                            ? cluster::read_any_snapshot(*log.snapshot(), old_data)
              : old_data && formed.level < oldest_level ? old_data->form(formed)
                                                        : cluster::form(formed);
  if (!from) return std::unexpected(from.error());
  if (from->constitution().level >= oldest_level) old_data = nullptr;
  cluster::fold all(std::move(*from), old_data);
  auto take = [&](const consensus::replica_log::entry& e) { return all.add(e.value->commands); };
  for (auto at = log.from(log.snapshot_slot().next()); at != log.end() && at->first <= log.chosen(); ++at)
    if (auto why = take(at->second); !why.empty()) return failure(std::move(why));
  auto voters = log.voters().voters;
  // What lies behind a hole was not decided by anybody who had the hole.
  while (const auto* next = log.find(log.chosen().next())) {
    if (next->number.era != log.voters().era) break;
    if (auto why = take(log.choose_next()); !why.empty()) return failure(std::move(why));
  }
  all.finish();
  return estate{formed, seen->whose, all.content(), log.chosen(), std::move(voters), seen->told};
}

std::string why_not_recover(const estate& e, const cluster::heir& h, const std::vector<cluster::gone_node>& gone) {
  const auto& c = e.state.config().value;
  auto is_configured = [&](const node_name& n) {
    return std::ranges::find(c.nodes, n, &config::node::name) != c.nodes.end();
  };
  for (const auto& g : gone)
    if (!is_configured(g.node)) return "there is no node '" + g.node.text + "' in cluster " + c.name;
  if (!is_configured(h.node)) return "this node, " + h.node.text + ", is not in cluster " + c.name;
  if (config::is_witness(c, h.node))
    return h.node.text +
           " is a witness and cannot run resources. Recover on another node. If this node has the highest log entry, "
           "copy its data directory there and use --data COPY.";
  if (config::is_restricted(c, h.node))
    return h.node.text + " is a restricted node and cannot lead a cluster. Recover on an unrestricted node.";
  bool its_own = e.whose.node == h.node && e.whose.machine == h.machine;
  if (its_own && named(gone, h.node)) return h.node.text + " is this node. Remove its --gone option.";
  if (!its_own && !named(gone, e.whose.node))
    return "this data belongs to " + e.whose.node.text +
           " on another machine. Confirm that the original is lost with "
           "--gone " +
           e.whose.node.text + "=WHY";
  if (!its_own && e.whose.node != h.node && !named(gone, h.node))
    return h.node.text + " had its own data directory in this cluster. Confirm that it is lost with --gone " +
           h.node.text + "=WHY";

  bool votes = its_own && !e.is_copy && std::ranges::find(e.voters, voter{h.node, e.whose.journal}) != e.voters.end();
  if (votes && e.voters.size() == 1)
    return h.node.text + " has the only vote, so no recovery is needed. Start trouped on this node.";
  std::vector<node_name> left; // of those who vote, beside this node
  for (const auto& v : e.voters)
    if (v.node != h.node && !named(gone, v.node)) left.push_back(v.node);
  if (2 * (left.size() + (votes ? 1 : 0)) > e.voters.size())
    return "Enough voting nodes remain for quorum: " + join_names(left) + (votes ? " and this node" : "") +
           ". Start trouped on them; no recovery is needed. If a node's data is wiped or permanently lost, confirm "
           "that with --gone NODE=WHY.";
  std::vector<node_name> others; // voters or not: they may have been elected since
  for (const auto& n : c.nodes)
    if (n.name != h.node && !named(gone, n.name)) others.push_back(n.name);
  if (!others.empty())
    return join_names(others) + " may have newer data. Recover there if the log entry there is higher. Otherwise stop "
                                "trouped there, wipe the data directory, and add --gone NODE=WHY.";
  return {};
}

std::string why_not_replace(const estate& own, const estate& copy) {
  if (own.state.index() <= copy.state.index()) return {};
  return "this node's data directory is newer than the copy (log entry " + std::to_string(own.state.index().value) +
         "). Omit --data, or empty the data directory first.";
}

bool must_reboot(const estate& e, const cluster::heir& h, const std::vector<cluster::gone_node>& gone,
                 const boot_id& boot) {
  const auto* m = cluster::member_of(e.state, h.node);
  if (m == nullptr || m->machine != h.machine) return false;
  return std::ranges::count(m->dead_marks, boot) > 0 || (named(gone, h.node) && m->boot_mark == boot);
}

result<genesis> begin_anew(estate e, const cluster::heir& h, const std::vector<cluster::gone_node>& gone,
                           const operator_word& by) {
  if (auto why = cluster::begin_lineage(e.state, by.fresh, h, gone, by.user, by.at); !why.empty())
    return failure(std::move(why));
  genesis g;
  g.lineage = by.fresh;
  g.at = by.at;
  g.level = e.state.constitution().level; // nodes that still run an older version must be able to follow
  g.configuration = e.state.config().value;
  g.voters = {{h.node, h.journal}};
  g.recovered = genesis::recovery{e.formed.recovered ? e.formed.recovered->after : std::vector<lineage_id>{},
                                  cluster::encode_snapshot(e.state)};
  g.recovered->after.push_back(e.formed.lineage);
  if (g.recovered->after.size() > max_ancestors) g.recovered->after.erase(g.recovered->after.begin());
  if (g.recovered->state.size() > cluster::max_snapshot)
    return failure(
        "the cluster state is too large to recover. Save the configuration with `troupe config` on the node with the "
        "newest data, then create a new cluster with `troupe init`.");
  if (auto why = cluster::why_not(g); !why.empty()) return failure(std::move(why));
  return g;
}

} // namespace troupe::node
