#include "actors/env/posix_disk_space.hpp"

#include "actors/env/posix_thread.hpp"

#include <condition_variable>
#include <memory>
#include <mutex>
#include <sys/statvfs.h>

namespace troupe::env {

namespace disk_space_detail {

std::optional<disk_space> measure(const std::string& directory) {
  struct statvfs found {};
  if (::statvfs(directory.c_str(), &found) != 0 || found.f_blocks == 0) return std::nullopt;
  disk_space space{found.f_blocks * found.f_frsize, found.f_bavail * found.f_frsize};
  if (found.f_files != 0) space.free_inodes = found.f_favail;
  return space;
}

class sampler {
public:
  void run(const std::string& directory) {
    std::unique_lock lock(guard_);
    while (!stopped_) {
      lock.unlock();
      auto space = measure(directory);
      lock.lock();
      latest_ = space;
      changed_.wait(lock, [this] { return stopped_ || std::exchange(requested_, false); });
    }
  }

  std::optional<disk_space> read() {
    std::lock_guard lock(guard_);
    requested_ = true;
    changed_.notify_one();
    return latest_;
  }

  void stop() {
    std::lock_guard lock(guard_);
    stopped_ = true;
    changed_.notify_one();
  }

private:
  std::mutex guard_;
  std::condition_variable changed_;
  std::optional<disk_space> latest_;
  bool requested_ = false;
  bool stopped_ = false;
};

} // namespace disk_space_detail

disk_space_reader watch_disk_space(std::string directory) {
  using disk_space_detail::sampler;
  auto shared = std::make_shared<sampler>();
  start_detached([shared, path = std::move(directory)] { shared->run(path); });
  std::shared_ptr<sampler> handle(shared.get(), [shared](sampler*) { shared->stop(); });
  return [handle] { return handle->read(); };
}

} // namespace troupe::env
