// I18: a resource with `promotable.by-position` loses no confirmed commit.
//
// - A promoted instance has every confirmed commit.
// - The last confirmed commit is on the last primary's disk. If the synchronous set has other members, one of them has
//   it too, or has acknowledged it and knows that it may have lost it.
// - A promotion leaves its winner as the only member. After that, members are removed only by a request that the
//   primary has made for the current generation.
// - After the faults, a primary confirms commits, and its replicas are members.
//
// `troupe promote --lose-data` gives up the commits until then. So does a server that the cluster takes for dead while
// it works: I3 and I4 judge whether the cluster may believe that.
#include "tools/sim/judges/user/situation.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace commit_judge {

using replication::sync_set;

constexpr duration confirms_within = std::chrono::seconds{10};

std::string text_of(const std::vector<node_name>& members) {
  std::string text;
  for (const auto& node : members) text += (text.empty() ? "" : " ") + node.text;
  return "{" + text + "}";
}

bool has_current_request(const command::body& what, const sync_set& before) {
  const auto* sent = std::get_if<command::report>(&what);
  return sent != nullptr && sent->node == before.primary && std::ranges::any_of(sent->items, [&](const auto& item) {
           const auto* about = std::get_if<replication::report>(&item);
           const auto* asked = about != nullptr ? std::get_if<replication::primary_report>(&about->what) : nullptr;
           return asked != nullptr && about->resource == before.resource && asked->generation == before.generation;
         });
}

class commit_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    const auto* database = world_.database(event.slice);
    if (database == nullptr) return;
    excuse_unknown_servers(event.slice, *database);
    if (event.kind != truth_kind::promoted || !is_owed(event.slice, *database)) return;
    count_case();
    if (!contains(database->on(event.machine).log, database->last_confirmed()))
      report(event.at, "I18",
             fmt::format("{} is promoted on {} without the confirmed commit {}", event.slice,
                         name_of(event.machine).text, database->last_confirmed().position));
  }

  void each_second(instant at) override {
    for (const auto& [resource, set] : sets_) judge_copies(at, set);
  }

  void at_end(instant end) override {
    for (const auto& [resource, set] : sets_) {
      const auto* database = world_.database(resource.text);
      if (database == nullptr || set.primary.empty() || !database->on(machine_of(set.primary)).is_primary) continue;
      if (database->confirmed_at() + confirms_within < end)
        report(end, "I18", fmt::format("the primary of {} confirms no commits", resource.text));
      if (set.members != set.instances)
        report(end, "I18",
               fmt::format("{} runs on {}, but its synchronous set stays {}", resource.text, text_of(set.instances),
                           text_of(set.members)));
    }
  }

private:
  void fact(instant at, const command::command& c, const cluster::state& after) override {
    if (const auto* accepted = std::get_if<command::loss_accepted>(&c.what)) give_up(accepted->resource.text);
    auto before = std::exchange(sets_, {});
    for (const auto& [key, found] : after.all<cluster::sync_set_key>()) {
      sets_[key.resource] = found.value;
      if (before.contains(key.resource)) judge_change(at, c.what, before.at(key.resource), found.value);
      judge_copies(at, found.value);
    }
  }

  void give_up(const std::string& resource) {
    if (const auto* database = world_.database(resource)) given_up_[resource] = database->newest_id();
  }

  [[nodiscard]] bool is_owed(const std::string& resource, const replicated_database& database) {
    return database.last_confirmed().id > given_up_[resource];
  }

  void excuse_unknown_servers(const std::string& resource, const replicated_database& database) {
    const auto is_unknown = [&](machine_index m) {
      return std::ranges::none_of(world_.log().all<cluster::holder_key>(), [&](const auto& h) {
        return h.first.resource.text == resource && h.first.node == name_of(m);
      });
    };
    const auto works_unknown = [&](machine_index primary) {
      return is_unknown(primary) || std::ranges::any_of(database.connected_to(primary), is_unknown);
    };
    // Such a server may have confirmed commits since the last look.
    const bool any = std::ranges::any_of(database.primaries(), works_unknown);
    if (std::exchange(had_unknown_[resource], any) || any) give_up(resource);
  }

  void judge_change(instant at, const command::body& what, const sync_set& before, const sync_set& set) {
    if (set.promotion == log_index{}) return;
    const auto& resource = set.resource.text;
    if (set.promotion != before.promotion) {
      if (set.members != std::vector{set.last_primary})
        report(at, "I18",
               fmt::format("{} is promoted on {} with the synchronous set {}", resource, set.last_primary.text,
                           text_of(set.members)));
      return;
    }
    const bool only_grows = before.members.size() > 1 && std::ranges::includes(set.members, before.members);
    if (set.members != before.members && !only_grows && !has_current_request(what, before))
      report(at, "I18",
             fmt::format("the synchronous set of {} changes from {} to {} without a current request", resource,
                         text_of(before.members), text_of(set.members)));
  }

  void judge_copies(instant at, const sync_set& set) {
    const auto& resource = set.resource.text;
    const auto* database = world_.database(resource);
    if (database == nullptr) return;
    excuse_unknown_servers(resource, *database);
    if (set.last_primary.empty() || !is_owed(resource, *database)) return;
    count_case();
    const auto& confirmed = database->last_confirmed();
    const auto has_acknowledged = [&](const node_name& node) {
      const auto& server = database->on(machine_of(node));
      return node != set.last_primary && (contains(server.log, confirmed) || contains(server.acknowledged, confirmed));
    };
    if (!contains(database->on(machine_of(set.last_primary)).log, confirmed))
      report(at, "I18",
             fmt::format("{} is the last primary of {}, and lacks the confirmed commit {}", set.last_primary.text,
                         resource, confirmed.position));
    else if (set.members.size() > 1 && std::ranges::none_of(set.members, has_acknowledged))
      report(at, "I18",
             fmt::format("of the synchronous set {} of {}, only {} has the confirmed commit {}", text_of(set.members),
                         resource, set.last_primary.text, confirmed.position));
  }

  std::map<resource_name, sync_set> sets_;
  std::map<std::string, std::uint64_t> given_up_; // the commits up to this id
  std::map<std::string, bool> had_unknown_;
};

} // namespace commit_judge

std::unique_ptr<observer> commits_survive(const situation& w) {
  return std::make_unique<commit_judge::commit_observer>(w);
}

} // namespace troupe::sim
