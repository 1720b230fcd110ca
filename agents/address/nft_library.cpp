#include "agents/address/nft_library.hpp"

#include "agents/address/netlink.hpp"

#include <fmt/format.h>

#include <dlfcn.h>
#include <filesystem>
#include <mutex>
#include <nftables/libnftables.h>
#include <set>
#include <sys/socket.h>

namespace troupe::agents::address {

namespace {

struct nft_functions {
  decltype(&nft_ctx_new) create = nullptr;
  decltype(&nft_ctx_free) destroy = nullptr;
  decltype(&nft_ctx_buffer_output) buffer_output = nullptr;
  decltype(&nft_ctx_buffer_error) buffer_error = nullptr;
  decltype(&nft_ctx_get_error_buffer) errors = nullptr;
  decltype(&nft_run_cmd_from_buffer) run = nullptr;
};

std::mutex nft_mutex; // the library has global state
nft_functions nft_api;

result<void> load_nft_api() {
  if (nft_api.run != nullptr) return {};
  void* library = ::dlopen("libnftables.so.1", RTLD_NOW | RTLD_LOCAL);
  const auto find = [&]<class F>(F& function, const char* name) {
    function = reinterpret_cast<F>(::dlsym(library, name));
    return function != nullptr;
  };
  if (library != nullptr && find(nft_api.create, "nft_ctx_new") && find(nft_api.destroy, "nft_ctx_free") &&
      find(nft_api.buffer_output, "nft_ctx_buffer_output") && find(nft_api.buffer_error, "nft_ctx_buffer_error") &&
      find(nft_api.errors, "nft_ctx_get_error_buffer") && find(nft_api.run, "nft_run_cmd_from_buffer"))
    return {};
  return failure(fmt::format("cannot load libnftables: {}. Install the package nftables", ::dlerror()));
}

// The library does not reveal its socket, and opens it without SOCK_CLOEXEC.
std::set<int> inheritable_netfilter_sockets() {
  std::set<int> out;
  std::error_code ignored;
  for (std::filesystem::directory_iterator each("/proc/self/fd", ignored), end; each != end; each.increment(ignored)) {
    const int fd = std::stoi(each->path().filename());
    const auto option = [fd](int name) {
      int value = -1;
      socklen_t size = sizeof value;
      ::getsockopt(fd, SOL_SOCKET, name, &value, &size);
      return value;
    };
    if (::fcntl(fd, F_GETFD) == 0 && option(SO_DOMAIN) == AF_NETLINK && option(SO_PROTOCOL) == NETLINK_NETFILTER)
      out.insert(fd);
  }
  return out;
}

} // namespace

void nft_library::closer::operator()(nft_ctx* context) const {
  const std::lock_guard lock(nft_mutex);
  nft_api.destroy(context);
}

result<nft_library> nft_library::open() {
  nft_library out; // declared before the lock, which its destructor takes
  const std::lock_guard lock(nft_mutex);
  if (auto loaded = load_nft_api(); !loaded) return tl::unexpected(loaded.error());
  const auto before = inheritable_netfilter_sockets();
  // The library ends the process if it cannot open its socket, so try that first.
  if (const auto trial = netlink::socket::open(NETLINK_NETFILTER); !trial)
    return netlink::cannot("open a socket for nftables", trial.error());
  out.context_.reset(nft_api.create(NFT_CTX_DEFAULT));
  if (!out.context_ || nft_api.buffer_output(out.context_.get()) != 0 || nft_api.buffer_error(out.context_.get()) != 0)
    return netlink::cannot("start libnftables", ENOMEM);
  for (const int fd : inheritable_netfilter_sockets())
    if (!before.contains(fd)) out.socket_ = fd;
  if (::fcntl(out.socket_, F_SETFD, FD_CLOEXEC) != 0)
    return failure("cannot find the socket of libnftables. Check that /proc is mounted");
  return out;
}

result<void> nft_library::run(const std::string& commands) {
  const std::lock_guard lock(nft_mutex);
  const int status = nft_api.run(context_.get(), commands.c_str());
  const std::string errors = nft_api.errors(context_.get()); // also rewinds the buffer
  if (status == 0) return {};
  // The first line has the cause, and the second the command.
  const auto first_end = errors.find('\n');
  if (first_end == std::string::npos) return failure(errors);
  const auto rest = errors.substr(first_end + 1);
  return failure(fmt::format("{} in `{}`", errors.substr(0, first_end), rest.substr(0, rest.find('\n'))));
}

std::uint32_t nft_library::port() const {
  return netlink::port_of(socket_);
}

} // namespace troupe::agents::address
