#include "agents/address/link_watch.hpp"

#include <linux/rtnetlink.h>

namespace troupe::agents::address {

result<link_watch> link_watch::open(interfaces& source) {
  auto opened = netlink::socket::open(NETLINK_ROUTE, {RTNLGRP_LINK, RTNLGRP_IPV4_IFADDR, RTNLGRP_IPV6_IFADDR});
  if (!opened) return netlink::cannot("watch the interfaces", opened.error());
  link_watch out;
  out.socket_ = std::move(*opened);
  out.reload(source);
  return out;
}

// If the dump fails, the next new lifetime of each address is reported as a change, which does no harm.
void link_watch::reload(interfaces& source) {
  links_.clear();
  addresses_.clear();
  for (const auto& one : source.addresses().value_or(assigned_addresses{}))
    addresses_.emplace(one.link_index, one.ip, one.prefix);
}

bool link_watch::apply(const nlmsghdr& notification) {
  const auto type = notification.nlmsg_type;
  if (type == RTM_NEWLINK) {
    const auto now = link_in(notification);
    return std::exchange(links_[now.index], now) != now;
  }
  if (type == RTM_DELLINK) {
    links_.erase(link_in(notification).index);
    return true;
  }
  const auto one = type == RTM_NEWADDR || type == RTM_DELADDR ? address_in(notification) : std::nullopt;
  if (!one) return false;
  const address_key key{one->link_index, one->ip, one->prefix};
  if (type == RTM_NEWADDR) return addresses_.insert(key).second;
  addresses_.erase(key);
  return true;
}

bool link_watch::has_changed(interfaces& source) {
  bool changed = false;
  if (socket_.drain([&](const nlmsghdr& one) { changed = apply(one) || changed; })) return changed;
  reload(source);
  return true;
}

} // namespace troupe::agents::address
