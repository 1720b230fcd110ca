#include "tools/trouped/late_addresses.hpp"

#include "agents/runner/descriptor.hpp"
#include "transport/endpoint.hpp"
#include "transport/loop/addresses.hpp"

#include <cerrno>

namespace troupe::daemon {

namespace {

// Only who may bind to it has it: an IPv6 address may be listed by the kernel and still be examined.
bool is_here(transport::endpoint at) {
  at.port = 0;
  auto address = loop::to_sockaddr(at);
  socklen_t size = transport::is_v4(at) ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
  agents::descriptor probe{::socket(address.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0)};
  return !probe || ::bind(probe.get(), reinterpret_cast<const sockaddr*>(&address), size) == 0 ||
         errno != EADDRNOTAVAIL;
}

} // namespace

late_addresses::late_addresses(loop::event_loop& on, const std::vector<transport::endpoint>& listen, env::log_sink& log)
  : loop_(on)
  , log_(log) {
  for (const auto& at : listen)
    if (!is_here(at)) missing_.push_back(at);
  for (const auto& at : missing_)
    log_.write(env::log_level::warning, "trouped",
               "listen address " + to_text(at) + " from node.toml is not configured on any interface yet");
  if (!missing_.empty()) loop_.call([this] { look(); });
}

late_addresses::~late_addresses() {
  loop_.call([this] { timer_.reset(); });
}

void late_addresses::look() {
  std::erase_if(missing_, [this](const auto& at) {
    if (!is_here(at)) return false;
    log_.write(env::log_level::info, "trouped", "listen address " + to_text(at) + " is now available");
    return true;
  });
  timer_.reset();
  if (!missing_.empty()) timer_ = std::make_unique<loop::timer>(loop_, look_again, [this] { look(); });
}

} // namespace troupe::daemon
