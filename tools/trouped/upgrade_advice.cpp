#include "tools/trouped/upgrade_advice.hpp"

#include "actors/consensus/journal/snapshot_file.hpp"
#include "actors/consensus/records.hpp"
#include "actors/node/charter_files.hpp"
#include "conf/file.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/migrate/importer.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace troupe::daemon {

namespace upgrade_detail {

constexpr const char* rolling_steps = "For a rolling upgrade without stopping resources, run on one node at a time:\n"
                                      "    troupe maintenance on NODE --reason upgrade\n"
                                      "    systemctl restart trouped\n"
                                      "    troupe wait NODE\n"
                                      "    troupe maintenance off NODE\n";

constexpr const char* import_steps =
    "Do NOT restart the nodes one at a time. Resources keep running through these steps:\n"
    "    troupe maintenance on --reason upgrade    # once\n"
    "    systemctl stop trouped                    # on all nodes; then upgrade all of them\n"
    "    systemctl start trouped                   # on all nodes\n"
    "    troupe wait NODE...                       # once, with the names of all nodes\n"
    "    troupe maintenance off\n"
    "See docs/guide/upgrade.md.\n";

result<byte_buffer> read_if_present(const std::filesystem::path& path) {
  if (!std::filesystem::exists(path)) return byte_buffer{};
  const auto file = conf::read_file(path, formation::max_genesis);
  if (!file) return std::unexpected(file.error());
  const auto bytes = view_of(file->text);
  return byte_buffer(bytes.begin(), bytes.end());
}

result<node::charter_on_disk> read_charter(const std::filesystem::path& data) {
  env::disk_answer answer;
  for (const auto& step : node::read_charter()) {
    auto bytes = read_if_present(data / std::get<env::read_all>(step).file);
    if (!bytes) return std::unexpected(bytes.error());
    answer.found.push_back(!bytes->empty());
    answer.results.push_back(std::move(*bytes));
  }
  return node::parse_charter(answer);
}

// The level of the state that a replay would begin with.
result<std::uint32_t> stored_level(const std::filesystem::path& data, const genesis& formed) {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(data)) names.push_back(entry.path().filename());
  const auto name = consensus::newest_snapshot(names);
  if (!name) return formed.level;
  const auto level =
      read_if_present(data / *name)
          .and_then([](const byte_buffer& file) { return consensus::decode_snapshot(file); })
          .and_then([](const consensus::snapshot& s) {
            const std::array records{consensus::identity_record(journal_id{1}),
                                     consensus::journal_record{consensus::record_kind::snapshot, s.slot, s.state}};
            return consensus::recover(records);
          })
          .and_then([](const consensus::recovered& r) {
            return cluster::read_any_snapshot(*r.log.snapshot(), migrate::make_importer({}).get());
          })
          .transform([](const cluster::state& s) { return s.constitution().level; });
  if (!level) return failure(fmt::format("{}: {}", (data / *name).string(), level.error().text));
  return *level;
}

} // namespace upgrade_detail

result<upgrade_advice> advise_upgrade(const std::string& data, const node_name& self) {
  using namespace upgrade_detail;
  const auto charter = read_charter(data);
  if (!charter) return std::unexpected(charter.error());
  if (!charter->formed && !charter->damage.empty()) return failure(charter->damage);
  if (!charter->formed)
    return upgrade_advice{.text = "This node is not in a cluster. Run `systemctl restart trouped`.\n"};
  const auto level = stored_level(data, *charter->formed);
  if (!level) return std::unexpected(level.error());
  if (*level >= oldest_level) return upgrade_advice{.text = rolling_steps};
  if (config::is_light(charter->members ? charter->members->nodes : charter->formed->configuration, self))
    return upgrade_advice{true, "This light node stores no log. Upgrade the packages of a full node first, and follow "
                                "the steps that they print. See docs/guide/upgrade.md.\n"};
  return upgrade_advice{
      true, fmt::format("The data of this node has feature level {}, and must be imported.\n{}", *level, import_steps)};
}

} // namespace troupe::daemon
