#include "actors/cluster/ledger/wishes.hpp"

#include <algorithm>

namespace troupe::cluster {

bool wishes::brought(const order& o, instant now) {
  auto [at, fresh] = waiting_.try_emplace({o.client, o.sequence}, wish{++came_, last_ + 1, {}});
  if (fresh) {
    if (waiting_.size() > max_wishes)
      waiting_.erase(std::min_element(waiting_.begin(), waiting_.end(),
                                      [](auto& a, auto& b) { return a.second.came < b.second.came; }));
    return false;
  }
  auto& w = at->second;
  if (w.has.number == 0) return false;
  bool says = o.read_to != log_index{};
  if (says && o.read_to < w.has.at) return false; // an old copy, or its desk has yet to read the proof
  if (o.patience > duration{} && now >= w.has.proposed + o.patience) {
    w.needs = last_ + 1; // too late by our clock; if it came slowly, its caller may wait all the same
    w.has = {};
    return false;
  }
  waiting_.erase(at);
  return true;
}

void wishes::applied(client_id client, std::uint64_t sequence) {
  waiting_.erase({client, sequence});
}

bool wishes::proof_wanted() const {
  return std::any_of(waiting_.begin(), waiting_.end(), [](auto& each) { return each.second.has.number == 0; });
}

std::optional<std::uint64_t> wishes::next_proof(instant now) {
  if (under_way_.number != 0 || !proof_wanted()) return std::nullopt;
  under_way_ = {++last_, now, {}};
  return last_;
}

void wishes::proof_chosen(std::uint64_t number, log_index at) {
  if (under_way_.number != number) return;
  auto chosen = std::exchange(under_way_, {});
  chosen.at = at;
  for (auto& [key, w] : waiting_)
    if (w.has.number == 0 && w.needs <= number) w.has = chosen;
}

void wishes::proof_lost() {
  under_way_ = {};
}

void wishes::forget() {
  waiting_.clear();
  under_way_ = {};
}

} // namespace troupe::cluster
