#include "transport/path_monitor.hpp"

#include "transport/endpoint.hpp"
#include "transport/packet_sizes.hpp"
#include "transport/path_probe.hpp"

#include <algorithm>

namespace troupe::transport {

void path_monitor::check::end_round() {
  if (waiting) lost = std::min(lost + 1, rounds_to_report);
}

bool path_monitor::is_reachable(const node_name& peer) const {
  const auto* link = board_.link(peer);
  return link != nullptr && link->state().datagrams;
}

// A lost probe counts only beside an answered one. Otherwise the peer itself may be down.
void path_monitor::end_round() {
  for (const auto& [stream, result] : streams_) network_.close(stream);
  streams_.clear();
  datagrams_.clear();
  for (auto& [name, all] : peers_) {
    bool peer_replied = std::ranges::any_of(all, [](const auto& each) { return !each.second.small.waiting; });
    if (probed_.erase(name) > 0 && peer_replied) unanswered_.erase(name);
    if (!peer_replied) unanswered_.insert(name);
    for (auto& [address, p] : all) {
      if (peer_replied) p.small.end_round();
      for (auto* other : {&p.large, &p.full, &p.tcp}) {
        if (!p.small.waiting) other->end_round();
        other->waiting = false;
      }
      p.small.waiting = false;
    }
  }
}

void path_monitor::next_round(const std::set<node_name>& peers) {
  end_round();
  std::erase_if(peers_, [this](const auto& each) { return !is_reachable(each.first); });
  std::erase_if(unanswered_, [this](const auto& name) { return !peers_.contains(name); });
  auto next = peers.upper_bound(last_peer_);
  for (std::size_t seen = 0, probed = 0; seen < peers.size() && probed < max_peers_per_round; ++seen, ++next) {
    if (next == peers.end()) next = peers.begin();
    if (!is_reachable(*next)) continue;
    probe_peer(*board_.link(*next));
    last_peer_ = *next;
    ++probed;
  }
}

void path_monitor::probe_peer(const peer_link& link) {
  const auto& addresses = link.addresses().configured();
  auto& all = peers_[link.peer().name];
  probed_.insert(link.peer().name);
  std::erase_if(all, [&](const auto& each) { return std::ranges::count(addresses, each.first) == 0; });
  for (const auto& address : addresses) {
    auto& p = all[address];
    probe_udp(link, address, hello_size, p.small);
    if (p.small.failed()) continue;
    probe_tcp(link, address, p.tcp);
    probe_udp(link, address, is_v4(address) ? full_probe_v4 : full_probe_v6, p.full);
    if (p.full.lost > 0 || p.large.lost > 0) probe_udp(link, address, max_datagram, p.large);
  }
}

void path_monitor::probe_udp(const peer_link& link, const endpoint& address, std::size_t size, check& result) {
  if (++last_channel_ == 0) ++last_channel_;
  channel_id channel{last_channel_};
  result.waiting = true;
  datagrams_[channel] = &result;
  auto probe = encode_probe(board_.me(), link.peer().key, channel, size);
  const bool after_loss = result.lost > 0 || unanswered_.contains(link.peer().name);
  unsigned copies = after_loss && !result.failed() ? copies_after_loss : 1;
  for (unsigned i = 0; i < copies; ++i) network_.send(address, probe);
}

// An open stream is proof enough: TCP keep-alive ends it when its path is blocked.
void path_monitor::probe_tcp(const peer_link& link, const endpoint& address, check& result) {
  auto remote = link.stream().remote();
  if (remote && (remote->address == address.address || link.addresses().configured().size() == 1)) {
    result = {};
    return;
  }
  result.waiting = true;
  streams_[network_.connect(address)] = &result;
}

bool path_monitor::on_datagram(byte_view data) {
  if (data.size() != challenge_size) return false;
  auto reply = parse_challenge(data);
  if (!reply || link_number(reply->to) != 0) return false;
  if (auto probe = datagrams_.find(reply->to); probe != datagrams_.end()) *probe->second = {};
  return true;
}

bool path_monitor::consume(const network_event& event) {
  if (const auto* datagram = std::get_if<datagram_received>(&event)) return on_datagram(datagram->data);
  if (const auto* closed = std::get_if<stream_closed>(&event)) return streams_.erase(closed->stream) != 0;
  const auto* connected = std::get_if<stream_connected>(&event);
  auto probe = connected != nullptr ? streams_.find(connected->stream) : streams_.end();
  if (probe == streams_.end()) return false;
  *probe->second = {};
  network_.close(probe->first);
  streams_.erase(probe);
  return true;
}

bool path_monitor::is_unreached(const peer_link& link) const {
  const auto& name = link.peer().name;
  if (!link.state().datagrams || unanswered_.contains(name)) return true;
  const auto known = peers_.find(name);
  return !link.state().stream && known != peers_.end() && std::ranges::all_of(known->second, [](const auto& each) {
    return each.second.small.failed() || each.second.tcp.lost > 0;
  });
}

std::vector<path_problem> path_monitor::problems() const {
  std::vector<path_problem> found;
  for (const auto& [name, all] : peers_) {
    if (!is_reachable(name)) continue;
    auto working = std::ranges::count_if(all, [](const auto& each) { return !each.second.small.failed(); });
    bool network_missing = static_cast<std::size_t>(working) < own_networks_;
    for (const auto& [address, p] : all) {
      if (p.small.failed()) {
        if (network_missing) found.push_back({name, address, path_fault::unreachable});
        continue;
      }
      if (p.tcp.failed()) found.push_back({name, address, path_fault::tcp_blocked});
      if (p.large.failed())
        found.push_back({name, address, path_fault::datagrams_too_big});
      else if (p.full.failed() && p.large.lost == 0)
        found.push_back({name, address, path_fault::full_packets_lost});
    }
  }
  return found;
}

} // namespace troupe::transport
