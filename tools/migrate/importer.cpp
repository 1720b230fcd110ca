#include "tools/migrate/importer.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/config_patches.hpp"
#include "actors/cluster/operations/records.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/unreadable.hpp"
#include "actors/cluster/state_codec.hpp"
#include "messages/command/record_codec.hpp"
#include "messages/migrate/level_8.hpp"
#include "messages/wire_format.hpp"
#include "tools/migrate/conversions.hpp"
#include "tools/migrate/old_requests.hpp"
#include "tools/migrate/outcomes.hpp"

#include <fmt/format.h>

#include <stdexcept>
#include <utility>

namespace troupe::migrate {

namespace replay {

using cluster::state;

// The old rules have accepted a command that the current ones refuse. These say whether it can be applied even so,
// which needs the records that its effect reads.
bool can_apply(const state& s, const command::act& c, refusal /*why*/) {
  const auto* node = cluster::member_of(s, c.at.node);
  if (node == nullptr || (c.migrate_to && cluster::member_of(s, *c.migrate_to) == nullptr)) return false;
  if (c.action == config::action::start) return cluster::standing_of(s, c.at.resource) != nullptr;
  return s.find(cluster::holder_key{c.at.resource, c.at.ordinal, c.at.node, node->boot}) != nullptr;
}

bool can_apply(const state& /*s*/, const command::config_set& c, refusal /*why*/) {
  return !c.patch && cluster::rules::unsound(c.configuration).empty();
}

bool can_apply(const state& s, const command::operation_advanced& c, refusal why) {
  const auto* stored = cluster::find_operation(s, c.id);
  return stored != nullptr && !stored->result && why == refusal::stale_if;
}

template <class Body>
bool can_apply(const state& /*s*/, const Body& /*c*/, refusal why) {
  constexpr bool needs_only_names =
      std::is_same_v<Body, command::directive> || std::is_same_v<Body, command::attributes> ||
      std::is_same_v<Body, command::secret_copies> || std::is_same_v<Body, command::ticket_set> ||
      std::is_same_v<Body, command::node_joined> || std::is_same_v<Body, command::node_left> ||
      std::is_same_v<Body, command::detach> || std::is_same_v<Body, command::node_lost> ||
      std::is_same_v<Body, command::fence_attempt> || std::is_same_v<Body, command::fence_proof> ||
      std::is_same_v<Body, command::level_set>;
  return needs_only_names && why != refusal::unknown_node && why != refusal::unknown_resource;
}

// What nobody sends again, and no probe can find out.
bool must_not_be_lost(const command::body& what) {
  if (const auto* step = std::get_if<command::operation_advanced>(&what)) return step->configuration.has_value();
  if (const auto* request = std::get_if<command::directive>(&what)) return !request->lifted;
  return std::holds_alternative<command::config_set>(what) || std::holds_alternative<command::node_joined>(what) ||
         std::holds_alternative<command::fence_proof>(what) || std::holds_alternative<command::ticket_set>(what) ||
         std::holds_alternative<command::token_created>(what);
}

// Below level 10, the kernel itself took the steps of a restart. Now it would wait for a leader's.
bool is_old_restart(const state& s, const command::body& what) {
  const auto* request = std::get_if<command::directive>(&what);
  return request != nullptr && request->kind == command::directive_kind::restart && !request->lifted &&
         s.constitution().level < claims_level;
}

// A refused report would make all later ones of its session out of order.
void drop_unfit_items(const state& s, command::command& c) {
  auto* report = std::get_if<command::report>(&c.what);
  const auto* node = report != nullptr ? cluster::member_of(s, report->node) : nullptr;
  if (node == nullptr) return;
  report->number = node->reports + 1;
  std::erase_if(report->items, [&](const command::report_item& item) {
    const command::report single{report->node, report->session, report->number, {item}};
    return cluster::rules::check(s, c.from, single) != refusal::none;
  });
}

result<cluster::applied> apply_accepted(state& s, command::command& c, cluster::log_kind log) {
  drop_unfit_items(s, c);
  auto outcome = cluster::check(s, c);
  if (outcome != refusal::none && std::visit([&](const auto& body) { return can_apply(s, body, outcome); }, c.what))
    outcome = refusal::none;
  if (outcome != refusal::none && must_not_be_lost(c.what))
    return failure(
        fmt::format("the history lists it as applied, but it does not fit the state ({})", name_of(outcome)));
  return cluster::apply_decided(s, c, outcome, log);
}

class old_data final : public cluster::importer {
public:
  explicit old_data(std::vector<byte_buffer> history)
    : history_(std::move(history)) {}

  result<state> form(const genesis& old) override {
    if (!old.recovered) return cluster::form(old);
    auto read = read_snapshot(old.recovered->state);
    if (read && read->constitution().lineage != old.lineage)
      return failure("the recovered state belongs to another cluster");
    return read;
  }

  // Up to level 9, records were hashed in another way. The file around the snapshot has its own checksum.
  result<state> read_snapshot(byte_view old) override {
    auto read = cluster::restore_snapshot(old, has_canonical_marker(old) ? cluster::canonical::decode_entries
                                                                         : cluster::level_8::decode_entries);
    if (!read) return std::unexpected(read.error());
    if (read->content.constitution().level >= oldest_level) return cluster::decode_snapshot(old);
    convert_snapshot(read->content);
    return std::move(read->content);
  }

  result<cluster::applied> apply(state& provisional, result<command::command>& entry) override {
    if (!outcomes_) outcomes_.emplace(std::exchange(history_, {})); // most starts have a newer snapshot, and never ask
    const auto at = provisional.index().next();
    if (!entry && !outcomes_->has_skipped(at)) return std::unexpected(entry.error());
    if (!entry) return cluster::apply_unreadable(provisional, at, entry.error().text); // so did the old daemon
    try {
      return apply_command(provisional, *entry, outcomes_->of(at, entry->from));
    } catch (const std::logic_error& e) {
      return failure(e.what());
    }
  }

  // The deadlines of the first release were dates, and passed while the cluster was off.
  state finish(state provisional, stamp cluster_time, stamp date) override {
    const bool has_dates = provisional.constitution().level < cluster_time_level;
    convert_to_known_level(provisional, has_dates ? std::max(cluster_time, date) : cluster_time);
    return provisional;
  }

private:
  static result<cluster::applied> apply_command(state& s, command::command& c, std::optional<refusal> recorded) {
    cluster::expand_change(s, c.what);
    const auto level = s.constitution().level;
    const auto* raise = std::get_if<command::level_set>(&c.what);
    const bool has_outages = (raise != nullptr ? raise->level : level) >= outages_level;
    const auto log = has_outages ? cluster::log_kind::real : cluster::log_kind::planned;
    if (is_old_restart(s, c.what)) recorded = refusal::bad_level;
    if (recorded && *recorded != refusal::none) return cluster::apply_decided(s, c, *recorded, log);

    const old_requests requests(s, c);
    auto done = recorded ? apply_accepted(s, c, log) : cluster::apply(s, s.index().next(), c, log);
    if (!done || done->repeated || done->answer.refused != refusal::none) return done;
    done->touched.append_range(requests.restore(s));
    if (level < claims_level && s.constitution().level >= claims_level) done->touched.append_range(remove_leftovers(s));
    return done;
  }

  std::vector<byte_buffer> history_;
  std::optional<recorded_outcomes> outcomes_;
};

} // namespace replay

std::shared_ptr<cluster::importer> make_importer(std::vector<byte_buffer> history) {
  return std::make_shared<replay::old_data>(std::move(history));
}

} // namespace troupe::migrate
