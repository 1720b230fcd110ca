#include "conf/file.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

namespace troupe::conf {

namespace file_detail {

class descriptor {
public:
  explicit descriptor(int number)
    : number_(number) {}
  ~descriptor() {
    if (number_ >= 0) ::close(number_);
  }
  descriptor(const descriptor&) = delete;
  descriptor& operator=(const descriptor&) = delete;
  [[nodiscard]] int number() const { return number_; }

private:
  int number_;
};

std::unexpected<error> failed(const std::string& path, std::string_view what) {
  return failure(path + ": " + std::string(what) + ": " + std::strerror(errno));
}

bool write_all(int to, std::string_view content) {
  while (!content.empty()) {
    auto n = ::write(to, content.data(), content.size());
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return false;
    content.remove_prefix(static_cast<std::size_t>(n));
  }
  return true;
}

// Appends until `text` has `size` bytes or the file ends.
bool read_up_to(int from, std::size_t size, std::string& text) {
  std::array<char, 16384> block;
  while (text.size() < size) {
    auto n = ::read(from, block.data(), std::min(block.size(), size - text.size()));
    if (n < 0 && errno == EINTR) continue;
    if (n <= 0) return n == 0;
    text.append(block.data(), static_cast<std::size_t>(n));
  }
  return true;
}

} // namespace file_detail

result<file_content> read_file(const std::string& path, std::size_t max, start_check check) {
  using namespace file_detail;
  file_content out{};
  // The type is checked first, because opening a device can have an effect: it starts a watchdog, for example.
  if (::stat(path.c_str(), &out.status) != 0) return failed(path, "cannot be opened");
  if (S_ISDIR(out.status.st_mode)) return failure(path + ": is a directory; name a file");
  if (!S_ISREG(out.status.st_mode) && !S_ISFIFO(out.status.st_mode)) return failure(path + ": is not a regular file");
  descriptor fd{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY)};
  if (fd.number() < 0 || ::fstat(fd.number(), &out.status) != 0) return failed(path, "cannot be opened");
  const auto too_long = failure(path + ": is longer than " + std::to_string(max) + " bytes");
  if (!read_up_to(fd.number(), std::min(checked_start, max + 1), out.text)) return failed(path, "cannot be read");
  if (out.text.size() == checked_start) {
    if (const auto judged = check ? check(out.text) : result<void>{}; !judged)
      return failure(path + ": " + judged.error().text);
    const auto size = static_cast<std::size_t>(out.status.st_size); // 0 for a pipe
    if (size > max) return too_long;
    // A growing string needs up to three times its size. The spare byte lets a caller add a line end.
    out.text.reserve((size > 0 ? size : max) + 1);
    if (!read_up_to(fd.number(), max + 1, out.text)) return failed(path, "cannot be read");
  }
  if (out.text.size() > max) return too_long;
  return out;
}

result<std::string> read_start(const std::string& path, std::size_t max) {
  using namespace file_detail;
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0) return failed(path, "cannot be opened");
  if (!S_ISREG(status.st_mode)) return failure(path + ": is not a regular file");
  descriptor fd{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK)};
  if (fd.number() < 0) return failed(path, "cannot be opened");
  std::string text;
  if (!read_up_to(fd.number(), max, text)) return failed(path, "cannot be read");
  return text;
}

result<std::string> make_private_file(const std::string& path, std::string_view content) {
  using namespace file_detail;
  descriptor fd{::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600)};
  if (fd.number() < 0 && errno == EEXIST) return failure(path + ": already exists and was not changed");
  if (fd.number() < 0) return failed(path, "cannot be created");
  // Set again: a default ACL of the folder may have widened it.
  bool good = ::fchmod(fd.number(), 0600) == 0 && write_all(fd.number(), content) && ::fsync(fd.number()) == 0;
  if (good) return path;
  auto why = failed(path, "cannot be written");
  ::unlink(path.c_str());
  return why;
}

} // namespace troupe::conf
