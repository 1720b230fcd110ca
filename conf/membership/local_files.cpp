#include "conf/membership/local_files.hpp"

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <sstream>
#include <unistd.h>

namespace troupe::conf {

result<file_content> read_data_file(const std::string& path, std::size_t max) {
  const int file = ::open(path.c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC);
  if (file < 0) return failure(path + ": cannot be opened: " + std::strerror(errno));
  struct stat status{};
  const auto pinned = "/proc/self/fd/" + std::to_string(file);
  const auto with_real_path = [&](const error& e) { return error{path + e.text.substr(pinned.size())}; };
  result<file_content> out = failure(path + ": is not a regular file");
  if (::fstat(file, &status) == 0 && S_ISREG(status.st_mode))
    out = read_file(pinned, max).transform_error(with_real_path);
  ::close(file);
  return out;
}

// The cache has the modification time of node.toml, and then one name and its address per line.
std::optional<resolved_node_file> parse_with_host_cache(const file_content& file, diagnostics& out,
                                                        const host_resolver& resolve) {
  diagnostics reported_below;
  auto root = parse(file.text, reported_below);
  auto data = root ? read_node_tree(*root, reported_below).data : node_file{}.data;
  auto stored = read_data_file(host_cache(data), max_file).value_or(file_content{}).text;
  std::istringstream words(stored);
  std::string cached_for;
  words >> cached_for;
  std::map<std::string, std::string> cached;
  for (std::string name, ip; words >> name >> ip;)
    if (parse_node_address(ip)) cached[name] = ip;

  auto modified = std::to_string(file.status.st_mtim.tv_sec) + "." + std::to_string(file.status.st_mtim.tv_nsec);
  std::string lines;
  auto settings = parse_node_file(file.text, out, [&](const std::string& name) {
    bool known = cached.contains(name);
    auto found = known && cached_for == modified ? result<std::string>(cached[name]) : resolve(name);
    if (!found && known) found = cached[name];
    if (found) lines += name + " " + *found + "\n";
    return found;
  });
  if (!settings) return std::nullopt;
  auto next = modified + "\n" + lines;
  return resolved_node_file{std::move(*settings), lines.empty() || next == stored ? "" : next};
}

result<void> replace_file(const std::string& path, std::string_view content, mode_t mode) {
  auto temporary = path + ".troupe-new";
  ::unlink(temporary.c_str());
  if (auto made = make_private_file(temporary, content); !made) return std::unexpected(made.error());
  int directory = ::open(std::filesystem::path(path).parent_path().c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  bool done = directory >= 0 && ::chmod(temporary.c_str(), mode) == 0 &&
              ::rename(temporary.c_str(), path.c_str()) == 0 && ::fsync(directory) == 0;
  int cause = errno;
  if (directory >= 0) ::close(directory);
  if (done) return {};
  ::unlink(temporary.c_str());
  return failure("cannot write " + path + ": " + std::strerror(cause));
}

} // namespace troupe::conf
