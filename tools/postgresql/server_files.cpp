#include "tools/postgresql/server_files.hpp"

#include "messages/types/text.hpp"
#include "tools/postgresql/files.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <sstream>
#include <sys/stat.h>
#include <unistd.h>

namespace troupe::postgresql {

static constexpr const char* access_file = "pg_hba.conf";
static constexpr const char* exported_file = "troupe-configuration"; // in CBOR: the mode and the text by path
static constexpr const char* replaced_suffix = ".before-troupe";

fs::path settings_file(const settings& set) {
  return set.runtime / "postgresql.conf";
}

fs::path password_file(const settings& set) {
  return set.runtime / "pgpass";
}

bool write_settings(const instance& self) {
  const auto& [set, record, known] = self;
  std::string password;
  for (const char c : set.password) password += std::string(c == ':' || c == '\\' ? "\\" : "") + c;
  replace_text(password_file(set), fmt::format("*:*:*:{}:{}\n", replication_role, password), durability::until_boot);
  return replace_text(settings_file(set),
                      fmt::format("wal_keep_size = 1GB\n"
                                  "wal_retrieve_retry_interval = 1s\n"
                                  "recovery_init_sync_method = syncfs\n"
                                  "include '{}'\n"
                                  "recovery_min_apply_delay = 0\n"
                                  "primary_conninfo = '{}'\n"
                                  "synchronous_standby_names = '{}'\n",
                                  (set.config / "postgresql.conf").string(), known.source,
                                  standby_names(known.promotion, known.named, known.waits)),
                      durability::until_boot);
}

bool remove_override(const settings& set, const std::string& name) {
  const auto file = set.data / "postgresql.auto.conf";
  std::istringstream lines(read_text(file));
  std::string rest;
  bool found = false;
  for (std::string line; std::getline(lines, line);) {
    const auto words = trimmed(line);
    const bool sets_it = lower_case(words.substr(0, words.find_first_of(" \t="))) == name;
    found = found || sets_it;
    if (!sets_it) rest += line + "\n";
  }
  return found && replace_text(file, rest, durability::synced);
}

static bool is_prepared(const std::string& access) {
  return access.contains(replication_role);
}

static bool admits_remote_clients(const std::string& access) {
  return std::ranges::any_of(split_fields(access, "\n"), [](std::string_view line) {
    auto words = split_fields(line.substr(0, line.find('#')), " \t");
    std::erase(words, "");
    return words.size() > 4 && words[0].starts_with("host") && words[1] != "replication" && words.back() != "reject" &&
           !std::ranges::contains(std::array{"127.0.0.1", "127.0.0.1/32", "::1/128", "localhost"}, words[3]);
  });
}

void prepare_configuration(const settings& set) {
  if (fs::exists(set.config / "start.conf"))
    replace_text(set.config / "start.conf", "# Troupe starts this server.\ndisabled\n", durability::synced);
  auto access = read_text(set.config / access_file);
  if (access.empty()) throw fault("cannot read " + (set.config / access_file).string());
  if (is_prepared(access)) return;
  if (!set.clients.empty() && !admits_remote_clients(access))
    access +=
        "\n# Added by Troupe, for the clients of the virtual IP\nhost all all " + set.clients + " scram-sha-256\n";
  const auto for_replicas = fmt::format(
      "# Added by Troupe, for the replicas\nhost replication,postgres {} all scram-sha-256\n\n", replication_role);
  replace_text(set.config / access_file, for_replicas + access, durability::synced);
}

void export_configuration(const settings& set) {
  constexpr std::size_t max_files = 200, max_size = 1 << 20;
  if (set.config == set.data) return;
  auto files = nlohmann::json::object();
  for (const auto& each : fs::recursive_directory_iterator(set.config, fs::directory_options::skip_permission_denied))
    if (each.is_directory() && files.size() < max_files)
      files[each.path().lexically_relative(set.config) / ""] = nullptr;
    else if (each.is_regular_file() && each.file_size() <= max_size && files.size() < max_files &&
             each.path().extension() != replaced_suffix && ::access(each.path().c_str(), R_OK) == 0)
      files[each.path().lexically_relative(set.config)] = {each.status().permissions(), read_text(each)};
  std::string encoded;
  nlohmann::json::to_cbor(files, encoded);
  replace_text(set.data / exported_file, encoded, durability::synced);
}

void import_configuration(const settings& set, const fs::path& copy) {
  if (set.config == set.data || is_prepared(read_text(set.config / access_file))) return;
  const auto files = nlohmann::json::from_cbor(read_text(copy / exported_file));
  const auto install = [&](const std::string& name) {
    const auto file = set.config / name;
    const auto usual_mask = ::umask(022); // Debian's tools read these directories as any user
    fs::create_directories(file.parent_path());
    ::umask(usual_mask);
    if (name.ends_with('/')) return;
    const auto text = files.at(name).at(1).get<std::string>();
    if (fs::exists(file) && read_text(file) != text)
      fs::copy_file(file, file.string() + replaced_suffix, fs::copy_options::skip_existing);
    if (replace_text(file, text, durability::synced)) fs::permissions(file, files.at(name).at(0).get<fs::perms>());
  };
  for (const auto& each : files.items())
    if (each.key() != access_file) install(each.key());
  install(access_file); // last, because it marks the configuration as prepared
}

} // namespace troupe::postgresql
