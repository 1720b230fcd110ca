#include "tools/troupe/setup/node_files.hpp"

#include "actors/env/posix_basics.hpp"
#include "actors/node/charter_files.hpp"
#include "conf/membership/local_files.hpp"
#include "conf/membership/node_text.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <sys/file.h>

namespace troupe::cli::setup {

namespace fs = std::filesystem;

result<agents::descriptor> lock_node(const local_node& node) {
  auto home = fs::path(node.file).parent_path();
  std::error_code failed;
  fs::create_directories(home, failed);
  if (failed) return failure("cannot create " + home.string() + ": " + failed.message());
  agents::descriptor fd(::open(home.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (fd && ::flock(fd.get(), LOCK_EX | LOCK_NB) == 0) return fd;
  if (errno == EWOULDBLOCK) return failure("another `troupe setup` or `troupe join` is running. Wait until it ends.");
  return failure("cannot lock " + home.string() + ": " + std::strerror(errno));
}

result<node_key> ensure_key(const local_node& node) {
  const auto& path = node.settings.identity;
  std::error_code ignored;
  if (fs::symlink_status(path, ignored).type() != fs::file_type::not_found || node.is_member())
    return conf::read_identity(path).transform([](const conf::identity& found) { return node_key{found}; });
  transport::seed_bytes seed;
  env::posix_entropy().fill(seed.bytes());
  conf::identity made{seed.bytes()};
  return conf::replace_file(path, conf::identity_file_text(made), 0600).transform([&] { return node_key{made, true}; });
}

result<void> check_seeds_replaceable(const local_node& node) {
  if (conf::can_replace_seeds(node.text)) return {};
  return failure("cannot replace the seeds in " + node.file + ". Remove them, or write them as [seed.NAME] sections.");
}

result<void> write_node_file(local_node& node, const std::vector<conf::seed>& seeds) {
  node.text = conf::with_seeds(node.text, seeds);
  if (node.text == node.old_text) return {};
  struct stat old{};
  mode_t mode = ::stat(node.file.c_str(), &old) == 0 ? old.st_mode & 0777 : 0644;
  std::error_code absent;
  auto target = fs::canonical(node.file, absent); // keeps a symbolic link
  return conf::replace_file(absent ? node.file : target.string(), node.text, mode).transform([&] {
    node.old_text = node.text;
  });
}

result<void> clear_removal(const local_node& node, bool same_cluster) {
  fs::path data = node.settings.data, marker = conf::removal_marker(node.settings.data);
  try {
    if (!same_cluster) {
      if (fs::is_symlink(data / ".previous")) fs::remove(data / ".previous"); // the user of a witness may have made it
      fs::create_directory(data / ".previous");
      for (const auto& file : std::vector(fs::directory_iterator(data), fs::directory_iterator()))
        if (file.is_regular_file() && file.path() != marker)
          fs::rename(file, data / ".previous" / file.path().filename());
    }
    fs::remove(data / node::members_file); // it may list none of today's members
    fs::remove(marker);
  } catch (const fs::filesystem_error& e) {
    return failure("cannot clear " + data.string() + ": " + e.code().message());
  }
  return {};
}

} // namespace troupe::cli::setup
