// The times in which nobody has served one address, until the log has been told. Pure.
#pragma once

#include "messages/address/lease.hpp"

#include <optional>

namespace troupe::address {

class gap_meter {
public:
  // A gap that follows another one at once continues it.
  void begin(instant at, gap_cause why) {
    if (!gaps_.empty() && at <= gaps_.back().to.value_or(at)) return gaps_.back().to.reset();
    gaps_.push_back({at, std::nullopt, why});
    if (gaps_.size() <= max_service_gaps) return;
    gaps_[2].from -= *gaps_[1].to - gaps_[1].from;
    gaps_.erase(gaps_.begin() + 1);
  }
  void end(instant at) {
    if (lasts()) gaps_.back().to = at;
  }
  void clear() { gaps_.clear(); }

  [[nodiscard]] bool is_empty() const { return gaps_.empty(); }
  [[nodiscard]] bool lasts() const { return !gaps_.empty() && !gaps_.back().to; }
  [[nodiscard]] bool is_estimated() const { return !gaps_.empty() && gaps_.front().why == gap_cause::unknown; }
  // This node has served outside the log, between two gaps or before its daemon ended.
  [[nodiscard]] bool tells_of_service() const {
    return gaps_.size() > 1 || (!gaps_.empty() && gaps_.front().why == gap_cause::restart);
  }

  [[nodiscard]] std::vector<service_gap> gaps_as_of(instant now) const {
    const auto ago = [&](instant at) { return std::chrono::floor<stamp::duration>(now - at); };
    std::vector<service_gap> out;
    for (const auto& each : gaps_) out.push_back({ago(each.from), ago(each.to.value_or(now)), each.why});
    return out;
  }
  [[nodiscard]] interruption as_of(instant now) const {
    const auto all = gaps_as_of(now);
    if (all.empty()) return {};
    interruption out{all.front().since, {}, all.back().ended_ago, is_estimated()};
    for (const auto& each : all) out.downtime += each.since - each.ended_ago;
    return out;
  }

private:
  struct gap {
    instant from;
    std::optional<instant> to;
    gap_cause why;
  };
  std::vector<gap> gaps_;
};

} // namespace troupe::address
