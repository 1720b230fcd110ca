#include "actors/env/posix_disk_space.hpp"

#include "actors/env/posix_sampler.hpp"

#include <sys/statvfs.h>

namespace troupe::env {

namespace disk_space_detail {

std::optional<disk_space> measure(const std::string& directory) {
  struct statvfs found{};
  if (::statvfs(directory.c_str(), &found) != 0 || found.f_blocks == 0) return std::nullopt;
  disk_space space{found.f_blocks * found.f_frsize, found.f_bavail * found.f_frsize};
  if (found.f_files != 0) space.free_inodes = found.f_favail;
  return space;
}

} // namespace disk_space_detail

disk_space_reader watch_disk_space(std::string directory) {
  return sample_in_background<std::optional<disk_space>>(
      [path = std::move(directory)] { return disk_space_detail::measure(path); });
}

} // namespace troupe::env
