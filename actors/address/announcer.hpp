// When to send gratuitous ARP or a neighbour advertisement for each address that this node has. Pure.
#pragma once

#include "actors/address/timing.hpp"
#include "messages/config/virtual_ip.hpp"

#include <array>
#include <map>
#include <vector>

namespace troupe::address {

class announcer {
public:
  // Announcements can be lost, so each is repeated. The last pause recurs, for partitions that this node cannot notice.
  static constexpr std::array<duration, 5> pauses{std::chrono::milliseconds{100}, std::chrono::milliseconds{400},
                                                  std::chrono::milliseconds{1500}, std::chrono::seconds{3},
                                                  std::chrono::minutes{1}};

  // `mac` is empty if it is not known.
  void is_present(const config::virtual_ip& address, bool has_carrier, const std::string& mac, instant now) {
    auto& e = entries_.try_emplace(address.ip, entry{address, now}).first->second;
    if ((has_carrier && !e.has_carrier) || (!e.mac.empty() && mac != e.mac)) e = {address, now};
    e.has_carrier = has_carrier;
    e.mac = mac;
  }
  [[nodiscard]] std::vector<config::virtual_ip> addresses() const {
    std::vector<config::virtual_ip> all;
    for (const auto& [ip, e] : entries_) all.push_back(e.address);
    return all;
  }
  [[nodiscard]] bool has(const std::string& ip) const { return entries_.contains(ip); }
  [[nodiscard]] bool has(const config::virtual_ip& address) const {
    const auto found = entries_.find(address.ip);
    return found != entries_.end() && found->second.address == address;
  }
  void is_gone(const std::string& ip) { entries_.erase(ip); }
  template <class Predicate>
  void keep_only(Predicate keeps) {
    std::erase_if(entries_, [&](const auto& each) { return !keeps(each.first); });
  }
  void begin_again(instant now) {
    for (auto& [ip, e] : entries_) e = {e.address, now, 0, e.has_carrier, e.mac};
  }

  [[nodiscard]] std::vector<config::virtual_ip> due(instant now) {
    std::vector<config::virtual_ip> addresses;
    for (auto& [ip, e] : entries_) {
      if (now < e.at) continue;
      addresses.push_back(e.address);
      e.at = now + pauses.at(e.step);
      e.step = std::min(e.step + 1, pauses.size() - 1);
    }
    return addresses;
  }
  [[nodiscard]] std::optional<instant> next_deadline() const {
    std::optional<instant> earliest;
    for (const auto& [ip, e] : entries_) keep_earlier(earliest, e.at);
    return earliest;
  }

private:
  struct entry {
    config::virtual_ip address;
    instant at{};
    std::size_t step = 0;
    bool has_carrier = true;
    std::string mac{};
  };
  std::map<std::string, entry> entries_;
};

} // namespace troupe::address
