#include "tools/postgresql/files.hpp"

#include <fmt/format.h>

#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sstream>
#include <unistd.h>

namespace troupe::postgresql {

std::string read_text(const fs::path& file) {
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return text.str();
}

bool replace_text(const fs::path& file, const std::string& text, durability how) {
  const bool exists = fs::exists(file);
  if (exists && read_text(file) == text) return false;
  const auto target = exists ? fs::canonical(file) : file;
  const fs::path draft = target.string() + ".troupe-new";
  std::ofstream out(draft, std::ios::binary);
  out << text;
  out.close();
  if (!out) throw fault(fmt::format("cannot write {}: {}", file.string(), std::strerror(errno)));
  if (exists) fs::permissions(draft, fs::status(target).permissions());
  if (how == durability::synced) sync_path(draft);
  fs::rename(draft, target);
  if (how == durability::synced) sync_path(target.parent_path());
  return true;
}

void sync_path(const fs::path& file_or_directory) {
  const int descriptor = ::open(file_or_directory.c_str(), O_RDONLY | O_CLOEXEC);
  const int error_number = descriptor < 0 || ::fsync(descriptor) != 0 ? errno : 0;
  if (descriptor >= 0) ::close(descriptor);
  if (error_number != 0)
    throw fault(fmt::format("cannot sync {}: {}", file_or_directory.string(), std::strerror(error_number)));
}

std::string size_text(std::uint64_t bytes) {
  return fmt::format("{} MiB", bytes >> 20U);
}

} // namespace troupe::postgresql
