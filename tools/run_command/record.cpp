#include "tools/run_command/record.hpp"

#include "agents/runner/descriptor.hpp"
#include "agents/runner/small_files.hpp"

#include <fmt/format.h>

#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <sys/stat.h>

namespace troupe::run_command {

namespace record_detail {

std::unexpected<error> file_failure(const char* verb, const std::string& path) {
  return failure(fmt::format("cannot {} {}: {}", verb, path, std::strerror(errno)));
}

// A reader sees all of the text, or no file.
result<void> replace_file(const std::string& path, const std::string& text) {
  const auto temporary = path + ".new";
  const agents::descriptor file{::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600)};
  errno = file ? ENOSPC : errno; // for a short write
  if (file && ::write(file.get(), text.data(), text.size()) == static_cast<ssize_t>(text.size()) &&
      ::rename(temporary.c_str(), path.c_str()) == 0)
    return {};
  auto why = file_failure("write", path);
  ::unlink(temporary.c_str());
  return why;
}

} // namespace record_detail

record::record(std::string directory, const std::string& resource)
  : directory_(std::move(directory))
  , process_file_(directory_ + "/" + resource + ".process")
  , exit_file_(directory_ + "/" + resource + ".exit") {}

// A stop kills the processes that the record names.
result<void> record::check_owner() const {
  struct stat found{};
  if (::lstat(directory_.c_str(), &found) != 0) return record_detail::file_failure("read", directory_);
  if (found.st_uid == ::geteuid()) return {};
  return failure(directory_ + " belongs to another user; remove it");
}

result<void> record::create_directory() const {
  std::error_code reported_below;
  std::filesystem::create_directories(std::filesystem::path(directory_).parent_path(), reported_below);
  if (::mkdir(directory_.c_str(), 0700) != 0 && errno != EEXIST)
    return record_detail::file_failure("create", directory_);
  return check_owner();
}

result<void> record::write(const processes& started) const {
  return agents::kernel_boot_id().and_then([&](const std::string& boot) {
    return record_detail::replace_file(process_file_, fmt::format("{}\n{} {}\n{} {}\n", boot, started.supervisor.pid,
                                                                  started.supervisor.started, started.program.pid,
                                                                  started.program.started));
  });
}

result<void> record::write(const program_exit& ended) const {
  return record_detail::replace_file(exit_file_, fmt::format("{}\n{}", ended.wait_status, ended.last_lines));
}

result<std::optional<processes>> record::read_processes() const {
  const auto text = agents::read_small_file(process_file_);
  if (!text) return std::unexpected(text.error());
  if (!*text) return std::nullopt;
  const auto this_boot = check_owner().and_then(agents::kernel_boot_id);
  if (!this_boot) return std::unexpected(this_boot.error());
  std::istringstream words(**text);
  std::string boot;
  processes out;
  words >> boot >> out.supervisor.pid >> out.supervisor.started >> out.program.pid >> out.program.started;
  if (boot != *this_boot) return std::nullopt;
  if (!words || out.supervisor.pid <= 1 || out.program.pid <= 1) return failure(process_file_ + " is damaged");
  return out;
}

std::optional<program_exit> record::read_exit() const {
  std::ifstream file(exit_file_);
  program_exit out;
  if (!(file >> out.wait_status) || file.get() != '\n') return std::nullopt;
  out.last_lines.assign(std::istreambuf_iterator<char>(file), {});
  return out;
}

result<void> record::remove() const {
  for (const auto& path : {exit_file_, process_file_})
    if (::unlink(path.c_str()) != 0 && errno != ENOENT) return record_detail::file_failure("remove", path);
  return {};
}

bool is_running(const process_stat& p) {
  const auto now = agents::stat_of(p.pid);
  if (!now) return true;
  if (!*now || !(*now)->same_process(p)) return false;
  if ((*now)->alive()) return true;
  // A process whose first thread has ended is shown as a zombie, although its other threads run.
  const auto threads = agents::folders_in(fmt::format("/proc/{}/task", p.pid));
  return !threads || (*threads && (*threads)->size() > 1);
}

} // namespace troupe::run_command
