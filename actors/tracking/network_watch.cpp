#include "actors/tracking/network_watch.hpp"

#include "messages/types/assert.hpp"

#include <algorithm>
#include <utility>

namespace troupe::tracking {

using namespace std::chrono_literals;

duration network_watch::interval() const {
  return std::clamp<duration>(tolerate_ / 3, answer_wait, 1s);
}

instant network_watch::overdue_at(const peer& p) const {
  return p.answered + tolerate_ + answer_wait;
}

void network_watch::choose_peers(network& n, const surroundings& now_are, instant now) const {
  auto before = std::exchange(n.peers, {});
  auto next = now_are.peers.upper_bound(self_);
  for (auto left = now_are.peers.size(); left > 0 && n.peers.size() < address::max_asked_peers; --left, ++next) {
    if (next == now_are.peers.end()) next = now_are.peers.begin();
    const auto& [name, reports] = *next;
    const auto found = std::ranges::lower_bound(reports, n.own.link, {}, &address::neighbourhood::link);
    if (name == self_ || found == reports.end() || found->link != n.own.link || found->own_ip.empty()) continue;
    const auto known = before.find(name);
    auto& p = n.peers[name] =
        known != before.end() && known->second.ip == found->own_ip ? known->second : peer{found->own_ip, {}, now};
    p.mac = found->own_mac;
  }
}

void network_watch::follow(const surroundings& now_are, instant now) {
  tolerate_ = now_are.tolerate;
  auto before = std::exchange(networks_, {});
  for (const auto& own : now_are.networks) {
    const auto known = before.find(own.link);
    const bool continues = known != before.end() && known->second.own.interface == own.interface;
    auto& n = networks_[own.link] = continues ? std::move(known->second) : network{};
    n.own = own;
    // Without an IP address of its own, this node can be asked for an address that it holds on that interface.
    for (const auto& other : now_are.networks)
      if (n.own.own_ip.empty() && other.interface == own.interface && now_are.held.contains(other.ip))
        n.own.own_ip = other.ip;
    choose_peers(n, now_are, now);
    if (now_are.held.contains(own.ip)) {
      n.duplicate_due = n.duplicate_due.value_or(now);
    } else {
      n.duplicate_due.reset();
      n.streak = 0;
      n.other_mac.clear();
    }
  }
  if (has_reached_.size() > 2 * config::max_virtual_ips) has_reached_.clear(); // the reports restore it
  for (const auto& [name, reports] : now_are.peers)
    for (const auto& each : reports) {
      if (!each.has_reached) continue;
      if (name == self_) has_reached_.insert(each.own_mac);
      if (const auto same = networks_.find(each.link); same != networks_.end())
        has_reached_.insert(same->second.own.own_mac);
    }
}

// A peer that is new, or about to be overdue, is asked more often.
std::optional<instant> network_watch::next_deadline() const {
  if (!asked_.empty()) return std::nullopt;
  std::optional<instant> first;
  const auto consider = [&](instant at) { first = std::min(first.value_or(at), at); };
  for (const auto& [link, n] : networks_) {
    if (n.duplicate_due) consider(std::max(*n.duplicate_due, asked_at_ + interval()));
    for (const auto& [name, p] : n.peers) {
      consider(asked_at_ + interval());
      if (p.is == contact::unknown && p.misses == 0 && can_ask_) consider(asked_at_ + answer_wait);
      if (p.is != contact::silent && p.misses > 0 && can_ask_)
        consider(std::max(asked_at_ + answer_wait, overdue_at(p) - (misses_until_silent - 1) * answer_wait));
    }
  }
  return first;
}

std::vector<agents::address::neighbour_question> network_watch::start_round(instant now) {
  if (now < next_deadline().value_or(instant::max())) return {};
  std::set<question> all;
  std::vector<std::pair<instant, question>> held;
  for (const auto& [link, n] : networks_) {
    for (const auto& [name, p] : n.peers) all.insert({n.own.interface, p.ip, p.mac});
    if (n.duplicate_due && *n.duplicate_due <= now)
      held.emplace_back(*n.duplicate_due, question{n.own.interface, n.own.ip});
  }
  std::ranges::sort(held);
  held.resize(std::min(held.size(), max_duplicate_questions));
  for (const auto& [due, each] : held) all.insert(each);
  asked_.assign(all.begin(), all.end());
  asked_at_ = now;
  return asked_;
}

// If the whole network fails, its peers must become silent together. One that still counted as reached would show the
// others to be cut off.
void network_watch::judge_peers(network& n, const std::map<question, std::string>& answers, instant now) {
  for (auto& [name, p] : n.peers) {
    const auto answer = answers.find({n.own.interface, p.ip, p.mac});
    if (answer == answers.end()) continue;
    p.misses = answer->second.empty() ? std::min(p.misses + 1, misses_until_silent) : 0;
    if (p.misses > 0) continue;
    p.answered = asked_at_;
    p.is = contact::reached;
    has_reached_.insert(n.own.own_mac);
  }
  const auto is_overdue = [&](const peer& p) { return p.misses == misses_until_silent && now >= overdue_at(p); };
  const auto is_in_doubt = [&](const auto& each) {
    return each.second.is == contact::reached && each.second.misses > 0 && !is_overdue(each.second);
  };
  if (std::ranges::any_of(n.peers, is_in_doubt)) return;
  for (auto& [name, p] : n.peers)
    if (is_overdue(p)) p.is = contact::silent;
}

// One answer may be the last announcement of the previous holder.
void network_watch::judge_duplicate(network& n, const std::string& mac, instant now) {
  n.streak = mac.empty() == n.other_mac.empty() ? 0 : n.streak + 1;
  if (n.streak == rounds_until_duplicate) {
    n.other_mac = mac;
    n.streak = 0;
  }
  n.duplicate_due = n.streak > 0 ? instant{} : now + duplicate_interval;
}

void network_watch::round_ended(const result<agents::address::neighbour_answers>& answers, instant now) {
  const auto asked = std::exchange(asked_, {});
  can_ask_ = answers.has_value();
  if (!answers) return;
  TROUPE_ASSERT(answers->size() == asked.size(), "each question has an answer");
  std::map<question, std::string> by_question;
  for (std::size_t i = 0; i < asked.size(); ++i) by_question[asked[i]] = (*answers)[i];
  for (auto& [link, n] : networks_) {
    judge_peers(n, by_question, now);
    const auto answer = by_question.find({n.own.interface, n.own.ip});
    if (n.duplicate_due && answer != by_question.end()) judge_duplicate(n, answer->second, now);
  }
}

std::vector<address::neighbourhood> network_watch::report() const {
  std::vector<address::neighbourhood> out;
  if (!can_ask_) return out;
  for (const auto& [link, n] : networks_) {
    auto& each = out.emplace_back(address::neighbourhood{link, n.own.own_ip, n.own.own_mac});
    for (const auto& [name, p] : n.peers)
      if (p.is != contact::unknown) (p.is == contact::reached ? each.reached : each.silent).push_back(name);
    each.has_reached = has_reached_.contains(n.own.own_mac);
    each.other_mac = n.other_mac;
  }
  return out;
}

} // namespace troupe::tracking
