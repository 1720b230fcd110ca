#include "actors/cluster/ledger/front_desk.hpp"

#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::cluster {

// Instead of the time at which it was sent, where it is to be brought again now.
static constexpr instant may_be_lost = instant::min();
static constexpr int share_of_wait = 16; // between two proofs that it is brought again for

std::optional<ticket> front_desk::submit(const std::string& name, command::command c, client_id fresh,
                                         std::optional<instant> until) {
  auto found = lanes_.find(name);
  if (found == lanes_.end()) {
    if (lanes_.size() >= max_lanes) return std::nullopt;
    found = lanes_.emplace(name, lane{}).first;
    found->second.client = fresh;
    by_client_[fresh] = name;
  }
  auto& l = found->second;
  if (l.items.size() >= max_waiting) return std::nullopt;
  last_ = last_.next();
  l.items.push_back({last_, std::move(c), until});
  return last_;
}

bool front_desk::has_lapsed(const item& i) {
  auto* word = std::get_if<command::denied>(&i.what.what);
  return word != nullptr && word->lapsed;
}

std::size_t front_desk::lapsed() const {
  std::size_t sum = 0;
  for (auto& [name, l] : lanes_) sum += static_cast<std::size_t>(std::ranges::count_if(l.items, has_lapsed));
  return sum;
}

// All in the lane, or what is waited for until `due_by` and no longer. What comes after it in the lane has the next
// number: a copy that arrives later is refused.
void front_desk::give_up(lane& from, std::optional<instant> due_by, const naming& name, std::vector<given_up>& out) {
  for (auto at = from.items.begin(); at != from.items.end();) {
    if (has_lapsed(*at) || (due_by && (!at->until || *at->until > *due_by))) {
      ++at;
      continue;
    }
    bool in_flight = at == from.items.begin() && from.sent;
    out.push_back({at->number, at->what, in_flight});
    auto called = name && at->what.from.by.user && lapsed() < max_lapsed ? name(at->what.what) : std::string{};
    if (called.empty()) {
      if (in_flight) from.sent.reset();
      at = from.items.erase(at);
      continue;
    }
    at->what.what = command::denied{std::move(called), true};
    at->until.reset();
    if (in_flight) from.sent = may_be_lost;
  }
}

// Whoever comes again is a new client.
void front_desk::erase_if_empty(const std::string& name) {
  auto at = lanes_.find(name);
  if (!at->second.items.empty()) return;
  by_client_.erase(at->second.client);
  lanes_.erase(at);
}

std::vector<front_desk::given_up> front_desk::close(const std::string& lane_name, const naming& name) {
  std::vector<given_up> out;
  auto found = lanes_.find(lane_name);
  if (found == lanes_.end()) return out;
  give_up(found->second, {}, name, out);
  erase_if_empty(lane_name);
  return out;
}

std::vector<front_desk::given_up> front_desk::expire(instant now, const naming& name) {
  std::vector<given_up> out;
  std::vector<std::string> touched;
  for (auto& [lane_name, l] : lanes_) {
    give_up(l, now, name, out);
    if (l.items.empty()) touched.push_back(lane_name);
  }
  for (auto& lane_name : touched) erase_if_empty(lane_name);
  return out;
}

void front_desk::leader_is(const node_name& leader) {
  if (leader_ == leader) return;
  leader_ = leader;
  send_again();
}

void front_desk::stream_lost(const node_name& peer) {
  if (leader_ == peer) send_again();
}

void front_desk::send_again() {
  for (auto& [name, l] : lanes_)
    if (l.sent) l.sent = may_be_lost;
}

void front_desk::proof_read() {
  for (auto& [name, l] : lanes_)
    if (l.sent && l.items.front().what.from.by.user) l.has_new_proof = true;
}

instant front_desk::next_delivery(const lane& l) const {
  if (!l.sent || *l.sent == may_be_lost) return instant::min();
  if (!l.has_new_proof) return *l.sent + l.wait;
  const bool was_sent_once = l.wait <= retry_;
  return was_sent_once ? instant::min() : *l.sent + l.wait / share_of_wait;
}

std::optional<ticket> front_desk::answered(client_id client, std::uint64_t sequence) {
  auto found = by_client_.find(client);
  if (found == by_client_.end()) return std::nullopt;
  auto at = lanes_.find(found->second);
  auto& l = at->second;
  if (!l.sent || l.sequence != sequence) return std::nullopt;
  auto whose = l.items.front().number;
  l.items.pop_front();
  l.sent.reset();
  erase_if_empty(at->first);
  return whose;
}

std::vector<front_desk::delivery> front_desk::due(instant now) {
  std::vector<delivery> out;
  if (leader_.empty()) return out;
  for (auto& [name, l] : lanes_) {
    if (l.items.empty() || now < next_delivery(l)) continue;
    auto& first = l.items.front();
    if (!l.sent) {
      first.what.from.client = l.client;
      first.what.from.sequence = ++l.sequence;
    }
    bool again = l.sent && *l.sent > may_be_lost;
    l.wait = again ? next_backoff(l.wait, longest_wait * retry_) : retry_;
    l.sent = now;
    l.has_new_proof = false;
    out.push_back({leader_, first.what});
    // At least one: 0 would be without a limit.
    if (first.until)
      out.back().what.from.patience =
          std::max(std::chrono::floor<std::chrono::milliseconds>(*first.until - now), std::chrono::milliseconds{1});
  }
  return out;
}

std::optional<instant> front_desk::next_deadline() const {
  std::optional<instant> first;
  for (auto& [name, l] : lanes_)
    for (auto& i : l.items)
      if (i.until) first = std::min(first.value_or(*i.until), *i.until);
  if (leader_.empty()) return first;
  for (auto& [name, l] : lanes_) {
    if (l.items.empty()) continue;
    auto at = next_delivery(l);
    first = first ? std::min(*first, at) : at;
  }
  return first;
}

std::size_t front_desk::waiting() const {
  std::size_t sum = 0;
  for (auto& [name, l] : lanes_) sum += l.items.size();
  return sum;
}

} // namespace troupe::cluster
