#include "tools/client/conversation.hpp"

#include "actors/env/posix_basics.hpp"
#include "tools/client/api_token.hpp"
#include "tools/client/ask.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace troupe::cli {

namespace conversation_detail {

std::string reach(int fd, const std::string& path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (path.empty() || path.size() >= sizeof address.sun_path) return "a socket path must be 1 to 107 bytes long";
  std::memcpy(address.sun_path, path.c_str(), path.size());
  if (fd < 0 || ::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return errno == EAGAIN ? "the daemon is not accepting connections and may be hung" : std::strerror(errno);
  return {};
}

} // namespace conversation_detail

std::string conversation::open(const std::string& socket, const console::request& r, bool read_only) {
  close();
  reader_ = console::frame_reader{console::max_answer};
  fd_ = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  auto why = conversation_detail::reach(fd_, socket);
  const auto bytes = console::encode(r, {}, read_only, api_token_of_environment());
  if (why.empty() && !send_all(fd_, console::frame(bytes))) why = std::strerror(errno);
  if (const auto* w = std::get_if<console::watch>(&r); w != nullptr && !w->node) silence_.emplace(env::posix_now());
  if (why.empty()) return {};
  close();
  return "cannot reach the daemon at " + socket + ": " + why;
}

void conversation::close() {
  if (fd_ >= 0) ::close(fd_);
  fd_ = -1;
  silence_.reset();
}

int conversation::patience(int otherwise) const {
  auto due = silence_ ? silence_->deadline() : std::nullopt;
  if (!due) return otherwise;
  auto left = std::clamp(*due - env::posix_now(), duration{}, max_silence);
  auto milliseconds = static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(left).count());
  return otherwise < 0 ? milliseconds : std::min(otherwise, milliseconds);
}

std::vector<console::answer> conversation::read(std::string& ended) {
  std::vector<console::answer> out;
  std::array<std::byte, 65536> room{};
  auto end = [&](std::string why) {
    ended = std::move(why);
    close();
  };
  while (fd_ >= 0) {
    auto got = ::recv(fd_, room.data(), room.size(), MSG_DONTWAIT);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) break;
    if (got <= 0) {
      end("the daemon closed the connection");
      break;
    }
    reader_.feed(byte_view(room).first(static_cast<std::size_t>(got)));
    for (auto next = reader_.next(); fd_ >= 0 && (!next || *next); next = reader_.next()) {
      auto read = next ? console::decode_answer(**next) : result<console::answer>(std::unexpected(next.error()));
      if (!read) {
        end("invalid response from the daemon: " + read.error().text);
        break;
      }
      out.push_back(std::move(*read));
    }
  }
  if (silence_) return silence_->hear(std::move(out), env::posix_now());
  return out;
}

} // namespace troupe::cli
