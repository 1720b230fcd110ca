#include "tools/troupe/metadata_cache.hpp"

#include "actors/env/posix_basics.hpp"
#include "conf/file.hpp"
#include "conf/membership/local_files.hpp"
#include "messages/types/digest.hpp"
#include "tools/troupe/run_briefly.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

namespace troupe::cli {

static constexpr std::ptrdiff_t max_cached_agents = 512; // then all entries are dropped
static constexpr std::chrono::seconds unsettled_for{2};  // a file that new may change again within its timestamp

// Not $HOME, which under sudo may belong to another user.
metadata_cache::metadata_cache(const agents::command& call) {
  const passwd* user = ::getpwuid(::geteuid());
  struct stat program{};
  if (user == nullptr || ::stat(call.arguments.at(0).c_str(), &program) != 0 ||
      std::chrono::seconds{program.st_ctim.tv_sec} + unsettled_for > env::posix_calendar{}.now().time_since_epoch())
    return;
  auto key = fmt::format("{} {} {}.{}\n{}", program.st_dev, program.st_ino, program.st_ctim.tv_sec,
                         program.st_ctim.tv_nsec, call.input);
  for (const auto& each : call.arguments) key += '\0' + each;
  for (const auto& [name, value] : call.environment) key += '\0' + name + '=' + value;
  file_ = fmt::format("{}/.cache/troupe/metadata/{}", user->pw_dir, to_hex(digest_of({troupe::view_of(key)})));
}

std::optional<std::string> metadata_cache::read() const {
  auto text = conf::read_start(file_, max_brief_output);
  return text ? std::optional(std::move(*text)) : std::nullopt;
}

void metadata_cache::write(const std::string& metadata) const {
  namespace fs = std::filesystem;
  if (file_.empty()) return;
  const auto directory = fs::path(file_).parent_path();
  std::error_code ignored;
  if (std::ranges::distance(fs::directory_iterator(directory, ignored)) >= max_cached_agents)
    fs::remove_all(directory, ignored);
  fs::create_directories(directory, ignored);
  std::ignore = conf::replace_file(file_, metadata, 0600);
}

} // namespace troupe::cli
