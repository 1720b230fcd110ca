#include "tools/postgresql/data_directory.hpp"

#include "messages/types/text.hpp"
#include "tools/postgresql/files.hpp"

#include <algorithm>
#include <cstring>
#include <map>
#include <ranges>
#include <sstream>

namespace troupe::postgresql {

static constexpr const char* origin_file = "troupe-origin"; // the node, the promotion and the last break

// A copy that was made by hand has the file of its source, which says nothing about it.
std::optional<origin> origin_of(const settings& set) {
  std::istringstream words(read_text(set.data / origin_file));
  std::string node;
  origin found;
  if (!(words >> node >> found.promotion >> found.last_break)) return std::nullopt;
  return node == set.node ? found : origin{};
}

void record_origin(const settings& set, const fs::path& data, const origin& followed) {
  replace_text(data / origin_file, set.node + " " + followed.promotion + " " + followed.last_break + "\n",
               durability::synced);
}

fs::path rewind_marker(const settings& set) {
  return set.beside_data("rewinding");
}

bool has_data(const settings& set) {
  return fs::exists(set.data / "PG_VERSION");
}

bool has_user_data(const settings& set) {
  constexpr std::uint64_t first_user_oid = 16384, large_objects = 2613;
  if (!fs::exists(set.data / "base")) return false;
  return std::ranges::any_of(fs::recursive_directory_iterator(set.data / "base"),
                             [&](const fs::directory_entry& each) {
                               const auto oid = parse_integer(each.path().filename().string());
                               return oid >= first_user_oid || (oid == large_objects && each.file_size() > 0);
                             }) ||
         (fs::exists(set.data / "pg_tblspc") && !fs::is_empty(set.data / "pg_tblspc"));
}

// A recovery replaces the file of such a relation with its "init fork".
bool has_unlogged_data(const settings& set) {
  constexpr std::string_view suffix = "_init";
  return std::ranges::any_of(fs::recursive_directory_iterator(set.data / "base"), [&](const fs::directory_entry& each) {
    const auto path = each.path().string();
    return path.ends_with(suffix) && fs::file_size(path.substr(0, path.size() - suffix.size())) > each.file_size();
  });
}

std::uint64_t system_identifier(const settings& set) {
  const auto control = read_text(set.data / "global/pg_control");
  std::uint64_t out = 0;
  if (control.size() >= sizeof out) std::memcpy(&out, control.data(), sizeof out);
  return out;
}

std::uint32_t newest_timeline(const settings& set) {
  std::uint32_t out = 1;
  for (const auto& each : fs::directory_iterator(set.data / "pg_wal"))
    if (each.path().extension() == ".history")
      out = std::max(out, parse_integer<std::uint32_t>(each.path().stem().string(), 16).value_or(0));
  return out;
}

std::uint64_t free_room(const settings& set) {
  auto existing = set.data.parent_path();
  while (!fs::exists(existing)) existing = existing.parent_path();
  return fs::space(existing).available;
}

static std::map<std::uint64_t, fs::path> kept_by_number(const settings& set, const std::string& kind) {
  const auto prefix = set.beside_data(kind + "-").string();
  std::map<std::uint64_t, fs::path> out;
  if (!fs::exists(set.data.parent_path())) return out;
  for (const auto& each : fs::directory_iterator(set.data.parent_path()))
    if (const auto path = each.path().string(); path.starts_with(prefix))
      if (const auto number = parse_integer(std::string_view(path).substr(prefix.size()))) out.emplace(*number, each);
  return out;
}

std::vector<fs::path> kept_paths(const settings& set, const std::string& kind) {
  return kept_by_number(set, kind) | std::views::values | std::ranges::to<std::vector>();
}

fs::path next_kept_path(const settings& set, const std::string& kind) {
  const auto all = kept_by_number(set, kind);
  return set.beside_data(kind + "-" + std::to_string(all.empty() ? 1 : all.rbegin()->first + 1));
}

} // namespace troupe::postgresql
