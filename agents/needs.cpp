#include "agents/needs.hpp"

#include "conf/toml/units.hpp"
#include "messages/config/numbered.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sstream>

namespace troupe::agents {

namespace needs_detail {

// `notify` and `ordered` apply only to a clone, and the last three only to a promotable one.
enum class need_kind : std::uint8_t {
  clone,
  no_clone,
  promotable,
  notify,
  ordered,
  one_primary,
  all_members_promoted,
  replication_mode,
};

struct need {
  need_kind kind;
  std::string_view otherwise; // what happens without it
};

// The agent that manages the service. For a container, this is the one inside.
struct service {
  std::string agent;
  config::parameters params;

  [[nodiscard]] std::string value(const std::string& name) const {
    const auto found = params.find(name);
    return found == params.end() ? std::string() : found->second;
  }
  [[nodiscard]] bool is_one_of(const std::string& name, std::initializer_list<std::string_view> values) const {
    return std::ranges::count(values, lower_case(value(name))) > 0;
  }
  [[nodiscard]] bool is_true(const std::string& name) const { return is_one_of(name, {"true", "yes", "on", "1"}); }
};

bool replicates(const service& pgsql) {
  return pgsql.is_one_of("rep_mode", {"sync", "async"});
}
bool requires_notifications(const service& drbd) {
  return !drbd.is_true("ignore_missing_notifications");
}
bool is_local_filesystem(const service& mount) {
  return mount.is_one_of("fstype", {"ext3", "ext4", "jfs", "reiserfs", "xfs"}) && !mount.is_true("force_clones");
}
bool has_shared_state(const service& nfs) {
  return !nfs.value("nfs_shared_infodir").empty();
}
std::uint32_t member_count(const service& galera) {
  const auto address = galera.value("wsrep_cluster_address");
  return static_cast<std::uint32_t>(std::ranges::count(address.substr(0, address.find('?')), ',')) + 1;
}

struct known_need {
  std::string_view agent;
  need what;
  bool (*applies)(const service&) = nullptr; // null: always
};

constexpr std::string_view no_start = "it refuses to start";
constexpr std::string_view no_replication = "its replicas never learn which node is the primary";

// From the source of resource-agents 4.12, PAF 2.3 and drbd-utils 9.22. Rows for `notify` repeat the metadata, because
// an agent in a container image cannot be asked.
constexpr known_need known_needs[] = {
    {"ocf:heartbeat:Filesystem", {need_kind::no_clone, "it refuses to mount this fstype"}, is_local_filesystem},
    {"ocf:heartbeat:galera", {need_kind::promotable, no_start}},
    {"ocf:heartbeat:galera", {need_kind::all_members_promoted, "the database runs only on the promoted nodes"}},
    {"ocf:heartbeat:galera", {need_kind::ordered, "several nodes join at once, and a donor serves only one"}},
    {"ocf:heartbeat:mariadb", {need_kind::promotable, no_start}},
    {"ocf:heartbeat:mariadb", {need_kind::notify, no_replication}},
    {"ocf:heartbeat:nfsserver", {need_kind::no_clone, "it refuses nfs_shared_infodir"}, has_shared_state},
    {"ocf:heartbeat:pgsql", {need_kind::promotable, no_start}, replicates},
    {"ocf:heartbeat:pgsql", {need_kind::notify, no_replication}, replicates},
    {"ocf:heartbeat:pgsql", {need_kind::replication_mode, "it refuses to promote"}},
    {"ocf:heartbeat:pgsqlms", {need_kind::promotable, no_start}},
    {"ocf:heartbeat:pgsqlms", {need_kind::notify, no_start}},
    {"ocf:heartbeat:pgsqlms", {need_kind::one_primary, no_start}},
    {"ocf:heartbeat:rabbitmq-cluster", {need_kind::notify, "the brokers keep waiting for a fenced member"}},
    {"ocf:heartbeat:rabbitmq-cluster", {need_kind::ordered, "brokers that start together form separate clusters"}},
    {"ocf:heartbeat:redis", {need_kind::notify, no_replication}},
    {"ocf:linbit:drbd", {need_kind::promotable, "the cluster makes no node the primary"}},
    {"ocf:linbit:drbd", {need_kind::notify, no_start}, requires_notifications},
    {"ocf:pacemaker:ping", {need_kind::clone, "only one node gets the attribute"}},
    {"ocf:troupe:dlm", {need_kind::clone, "only one node has a lock manager"}},
    {"ocf:troupe:galera-evict", {need_kind::clone, no_start}},
    {"ocf:troupe:galera-evict", {need_kind::notify, no_start}},
};

// Their metadata has actions that do nothing, or that they only pass on.
constexpr std::string_view metadata_overstates[] = {"ocf:heartbeat:kamailio", "ocf:pacemaker:Stateful",
                                                    "ocf:troupe:container"};

service service_of(const config::resource& r) {
  service outer{conf::text_of(r.agent), r.params};
  if (outer.agent != "ocf:troupe:container") return outer;
  service inner{outer.value("inside"), {}};
  std::istringstream lines(outer.value("inside_params"));
  for (std::string line; std::getline(lines, line);)
    if (const auto at = line.find('='); at != std::string::npos) inner.params[line.substr(0, at)] = line.substr(at + 1);
  return inner;
}

const metadata* reliable(const config::resource& r, const metadata* described) {
  return std::ranges::count(metadata_overstates, conf::text_of(r.agent)) > 0 ? nullptr : described;
}

std::vector<need> needs_of(const service& s, const metadata* described) {
  std::vector<need> out;
  for (const auto& row : known_needs)
    if (row.agent == s.agent && (row.applies == nullptr || row.applies(s))) out.push_back(row.what);
  const bool is_known = std::ranges::count(known_needs, s.agent, &known_need::agent) > 0;
  if (!is_known && described != nullptr && described->can("notify"))
    out.push_back({need_kind::notify, "its instances do not learn what happens to the others"});
  return out;
}

// `clone` is the resource's own or its group's, or null.
bool is_met(need_kind kind, const service& s, const config::resource& r, const config::clone_options* clone) {
  switch (kind) {
  case need_kind::clone: return clone != nullptr || r.numbered;
  case need_kind::no_clone: return clone == nullptr && !r.numbered;
  case need_kind::promotable: return r.promotable.has_value();
  case need_kind::notify: return clone == nullptr || clone->notify;
  case need_kind::ordered: return clone == nullptr || clone->ordered;
  case need_kind::one_primary: return !r.promotable || r.promotable->max == 1;
  case need_kind::all_members_promoted: return !r.promotable || r.promotable->max >= member_count(s);
  case need_kind::replication_mode: return !r.promotable || replicates(s);
  }
  return true;
}

conf::finding warning_of(const need& unmet, const service& s, const config::subject& of) {
  const conf::key_path own{"resource", config::written_name(*of.as_resource)};
  const bool group_is_cloned = of.parent != nullptr && !of.parent->numbered && of.parent->as_group->clone;
  const auto clone = (group_is_cloned ? conf::key_path{"group", std::string(of.parent->name)} : own) / "clone";
  const auto warning = [&](const conf::key_path& key, std::string_view demand, std::string fix) {
    return conf::finding{conf::severity::warning, key,
                         fmt::format("{} {}; otherwise {}", s.agent, demand, unmet.otherwise), std::move(fix)};
  };
  switch (unmet.kind) {
  case need_kind::clone: return warning(clone, "must be cloned", "set clone = {}");
  case need_kind::no_clone: return warning(clone, "must not be cloned here", "remove clone");
  case need_kind::promotable: return warning(own / "promotable", "must be promotable", "set promotable = {}");
  case need_kind::notify: return warning(clone / "notify", "needs notifications", "set clone.notify = true");
  case need_kind::ordered:
    return warning(clone / "ordered", "must start one instance at a time", "set clone.ordered = true");
  case need_kind::one_primary:
    return warning(own / "promotable" / "max", "must have one primary", "set promotable.max = 1");
  case need_kind::all_members_promoted:
    return warning(own / "promotable" / "max", "must be promoted on each member",
                   fmt::format("set promotable.max = {}", member_count(s)));
  case need_kind::replication_mode: break;
  }
  return warning(own / "params", "needs a replication mode", R"(set rep_mode to "sync" or "async")");
}

// No instance would ever be promoted.
conf::finding position_mismatch(const config::resource& r) {
  const bool is_set = r.promotable->by_position;
  return {conf::severity::error,
          {"resource", config::written_name(r), "promotable"},
          conf::text_of(r.agent) + (is_set ? " does not have the action position" : " is promoted by position"),
          is_set ? "remove promotable.by-position" : "set promotable.by-position = true"};
}

// Such an agent uses notifications to follow its primary.
bool has_roles(const metadata& described) {
  return described.can("promote") && described.can("notify");
}

} // namespace needs_detail

std::vector<conf::finding> unmet_needs(const config::subject& resource, const metadata* described) {
  using namespace needs_detail;
  const auto& r = *resource.as_resource;
  std::vector<conf::finding> out;
  if (r.numbered && r.numbered->number > 0) return out;
  const auto s = service_of(r);
  const auto* own = reliable(r, described);
  const auto needs = needs_of(s, own);
  // Without promotion, such an agent ignores notifications, and the advice to enable them would mislead.
  const bool lacks_primary = own != nullptr && has_roles(*own) && resource.clone != nullptr && !r.promotable;
  for (const auto& each : needs)
    if (!is_met(each.kind, s, r, resource.clone) && !(lacks_primary && each.kind == need_kind::notify))
      out.push_back(warning_of(each, s, resource));
  if (lacks_primary && out.empty() && !s.is_one_of("rep_mode", {"slave"}))
    out.push_back({conf::severity::warning,
                   {"resource", config::written_name(r), "promotable"},
                   s.agent + " runs as a clone without promotion, so the cluster chooses no primary",
                   "set promotable = {} and clone.notify = true, unless the instances are independent"});
  if (own != nullptr && r.promotable && r.promotable->by_position != own->can("position"))
    out.push_back(position_mismatch(r));
  if (described != nullptr && r.migrate > duration{} &&
      !(described->can("migrate_to") && described->can("migrate_from")))
    out.push_back({conf::severity::warning,
                   {"resource", config::written_name(r), "migrate"},
                   conf::text_of(r.agent) + " does not support live migration, so each move begins with a failure",
                   "remove migrate"});
  return out;
}

void meet_needs(config::resource& r, config::group* group, const metadata& described) {
  using namespace needs_detail;
  if (group != nullptr && !group->clone) return; // cloning it would change its other members
  auto& clone = group != nullptr ? group->clone : r.clone;
  const auto s = service_of(r);
  const auto* own = reliable(r, &described);
  const auto needs = needs_of(s, own);
  const auto is_needed = [&](need_kind kind) { return std::ranges::count(needs, kind, &need::kind) > 0; };
  const bool has_positions = own != nullptr && own->can("position");
  if ((is_needed(need_kind::promotable) || has_positions) && !r.promotable) r.promotable.emplace();
  if (has_positions) r.promotable->by_position = true;
  if ((is_needed(need_kind::clone) || r.promotable) && !clone) clone.emplace();
  if (!clone) return;
  // Notifications do no harm to a promotable agent that offers them, and the agent in a container may need them.
  if (r.promotable ? is_needed(need_kind::notify) || described.can("notify")
                   : is_needed(need_kind::notify) && !(own != nullptr && has_roles(*own)))
    clone->notify = true;
  if (is_needed(need_kind::ordered)) clone->ordered = true;
  if (is_needed(need_kind::all_members_promoted) && r.promotable)
    r.promotable->max = std::min(member_count(s), config::max_instances);
}

// From the source of resource-agents 4.12. mariadb compares the GTIDs in the replicas' monitor, once no node has a
// score. redis gives its primary 1000 and each replica 1, whatever its lag.
replica_scoring scoring_of(const config::resource& r) {
  if (!r.promotable) return {};
  const auto agent = needs_detail::service_of(r).agent;
  if (agent == "ocf:heartbeat:mariadb") return {.elects = true, .shows_lag = false, .needs_all_but_one = true};
  const bool elects = r.promotable->agent_elects;
  return {.elects = elects, .shows_lag = !elects && agent != "ocf:heartbeat:redis"};
}

} // namespace troupe::agents
