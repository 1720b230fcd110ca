#include "conf/system_hosts.hpp"

#include <array>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <strings.h>
#include <unistd.h>

namespace troupe::conf {

static void append_ip(std::vector<std::string>& out, const sockaddr* address) {
  if (address == nullptr || (address->sa_family != AF_INET && address->sa_family != AF_INET6)) return;
  socklen_t size = address->sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
  std::array<char, NI_MAXHOST> text{};
  if (::getnameinfo(address, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) == 0)
    out.emplace_back(text.data());
}

std::string own_host_name() {
  std::array<char, 256> text{};
  ::gethostname(text.data(), text.size() - 1);
  std::string name = text.data();
  return name.substr(0, name.find('.'));
}

std::vector<std::string> own_addresses() {
  std::vector<std::string> out;
  ifaddrs* all = nullptr;
  if (::getifaddrs(&all) != 0) return out;
  for (const auto* each = all; each != nullptr; each = each->ifa_next)
    if ((each->ifa_flags & (IFF_RUNNING | IFF_LOOPBACK)) == IFF_RUNNING) append_ip(out, each->ifa_addr);
  ::freeifaddrs(all);
  return out;
}

result<std::string> resolve_host(const std::string& name) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* all = nullptr;
  bool is_own = ::strcasecmp(name.substr(0, name.find('.')).c_str(), own_host_name().c_str()) == 0;
  if (int code = ::getaddrinfo(name.c_str(), nullptr, &hints, &all); code != 0)
    return failure("cannot resolve '" + name + "' (" + ::gai_strerror(code) +
                   "). Add it to DNS or /etc/hosts, or write the IP address");
  std::vector<std::string> found;
  for (const auto* each = all; each != nullptr; each = each->ai_next) append_ip(found, each->ai_addr);
  ::freeaddrinfo(all);
  return choose_address(name, std::move(found), is_own ? own_addresses() : std::vector<std::string>{});
}

} // namespace troupe::conf
