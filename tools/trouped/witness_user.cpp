#include "tools/trouped/witness_user.hpp"

#include "agents/alert/witness_user.hpp"
#include "agents/runner/descriptor.hpp"
#include "conf/node_file.hpp"
#include "messages/types/digest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <grp.h>
#include <linux/capability.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace troupe::daemon {

namespace witness_detail {

namespace fs = std::filesystem;

constexpr std::size_t max_user_name = 31; // of systemd-sysusers
constexpr std::size_t name_digest_bytes = 10;
constexpr std::uint16_t first_unprivileged_port = 1024;

struct account {
  std::string name;
  uid_t user;
  gid_t group;
};

std::unexpected<error> cannot(const std::string& what) {
  return failure(fmt::format("cannot {}: {}", what, std::strerror(errno)));
}

fs::path data_directory(const std::string& instance) {
  return fs::path(conf::node_file{}.data) / instance;
}

fs::path runtime_directory(const std::string& instance) {
  return fs::path(conf::node_file{}.control).parent_path() / instance;
}

// A full node on the same machine closes the parent directory to other users. Its files have mode 0600.
result<void> allow_passage(const fs::path& directory) {
  struct stat status{};
  if (::stat(directory.c_str(), &status) == 0 &&
      ((status.st_mode & S_IXOTH) != 0 || ::chmod(directory.c_str(), status.st_mode | S_IXOTH) == 0))
    return {};
  return cannot("make " + directory.string() + " searchable");
}

result<void> give_directory(const fs::path& directory, uid_t user, gid_t group, mode_t mode) {
  if (::chown(directory.c_str(), user, group) != 0 || ::chmod(directory.c_str(), mode) != 0)
    return cannot("change the owner of " + directory.string());
  return allow_passage(directory.parent_path());
}

// Root has written these files, as an older daemon or with `troupe recover`. If the directory is not root's, a link in
// it may lead to another cluster's file.
result<void> give_files(const fs::path& directory, const account& to) {
  struct stat status{};
  if (::stat(directory.c_str(), &status) != 0) return cannot("read " + directory.string());
  const bool may_have_foreign_links = status.st_uid != 0;
  std::error_code unreadable;
  for (const auto& entry : fs::directory_iterator(directory, unreadable)) {
    const agents::descriptor file(::open(entry.path().c_str(), O_PATH | O_NOFOLLOW | O_CLOEXEC));
    if (!file || ::fstat(file.get(), &status) != 0) return cannot("read " + entry.path().string());
    if (!S_ISREG(status.st_mode) || status.st_uid == to.user || (may_have_foreign_links && status.st_nlink > 1))
      continue;
    if (::fchownat(file.get(), "", to.user, to.group, AT_EMPTY_PATH) != 0)
      return cannot("change the owner of " + entry.path().string());
  }
  if (unreadable) return failure("cannot read " + directory.string() + ": " + unreadable.message());
  return {};
}

std::uint32_t needed_capabilities(const settings& what) {
  const bool has_low_port =
      std::ranges::any_of(what.node.listen, [](const auto& at) { return at.port < first_unprivileged_port; });
  return 1U << CAP_IPC_LOCK | 1U << CAP_SYS_NICE | (has_low_port ? 1U << CAP_NET_BIND_SERVICE : 0U);
}

// The capabilities are not inheritable, so execve() drops them. They also keep the user's other processes from tracing
// the daemon.
result<void> switch_to(const account& to, std::uint32_t capabilities) {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> before{}, after{};
  if (::syscall(SYS_capget, &header, before.data()) != 0) return cannot("read the capabilities");
  after[0].permitted = after[0].effective = before[0].permitted & capabilities; // a container may lack some
  // Unless the daemon is dumpable, its children cannot write their oom_score_adj, and would keep its OOM protection.
  if (::prctl(PR_SET_KEEPCAPS, 1) != 0 || ::initgroups(to.name.c_str(), to.group) != 0 ||
      ::setresgid(to.group, to.group, to.group) != 0 || ::setresuid(to.user, to.user, to.user) != 0 ||
      ::syscall(SYS_capset, &header, after.data()) != 0 || ::prctl(PR_SET_DUMPABLE, 1) != 0)
    return cannot("switch to user " + to.name);
  return {};
}

} // namespace witness_detail

std::string witness_user(const std::string& instance) {
  using namespace witness_detail;
  const std::string prefix(agents::alert::witness_user_prefix);
  const auto is_allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
  };
  if (prefix.size() + instance.size() <= max_user_name && std::ranges::all_of(instance, is_allowed))
    return prefix + instance;
  const auto hash = digest_of({view_of(instance)});
  return prefix + to_hex(byte_view(hash).first(name_digest_bytes));
}

result<void> create_witness_user(const std::string& instance) {
  const auto name = witness_user(instance);
  if (::getpwnam(name.c_str()) != nullptr) return {};
  const auto line = "u " + name + " - \"Troupe witness\"";
  ::execlp("systemd-sysusers", "systemd-sysusers", "--inline", line.c_str(), nullptr);
  return witness_detail::cannot("run systemd-sysusers to create user " + name);
}

result<void> create_witness_directories(const std::string& instance) {
  using namespace witness_detail;
  const auto create = [](const fs::path& directory, mode_t mode) -> result<void> {
    if (::mkdir(directory.c_str(), mode) == 0 || errno == EEXIST) return {};
    return cannot("create " + directory.string());
  };
  const auto data = data_directory(instance), runtime = runtime_directory(instance);
  return create(data.parent_path(), 0755)
      .and_then([&] { return create(data, 0700); })
      .and_then([&] { return create(runtime.parent_path(), 0755); })
      .and_then([&] { return create(runtime, 0755); });
}

std::string why_witness_stays_root(const settings& what) {
  using namespace witness_detail;
  const auto data = data_directory(what.instance), runtime = runtime_directory(what.instance);
  std::error_code missing;
  if (fs::equivalent(what.data, data, missing) &&
      fs::equivalent(fs::path(what.control).parent_path(), runtime, missing))
    return {};
  return fmt::format("this witness runs as root, and is not isolated from other clusters: node.toml does not use the "
                     "directories of the instance. Stop it, move its data, and set data = \"{}\" and control = \"{}\".",
                     data.string(), (runtime / "control.sock").string());
}

result<void> become_witness_user(const settings& what, std::optional<std::uint32_t> viewers) {
  using namespace witness_detail;
  const auto name = witness_user(what.instance);
  const passwd* found = ::getpwnam(name.c_str());
  if (found == nullptr)
    return failure(
        fmt::format("user {} does not exist. Run `trouped --instance {} --create-user`.", name, what.instance));
  const account own{name, found->pw_uid, found->pw_gid};
  const auto data = data_directory(what.instance);
  // The socket inherits the group of its directory, so the user need not be a member.
  return give_files(data, own)
      .and_then([&] { return give_directory(data, own.user, own.group, 0700); })
      .and_then([&] {
        return give_directory(runtime_directory(what.instance), own.user, viewers.value_or(own.group), S_ISGID | 0750);
      })
      .and_then([&] { return switch_to(own, needed_capabilities(what)); });
}

} // namespace troupe::daemon
