// Adds up the time in which nobody has served one address, until the log has been told. Pure.
#pragma once

#include "messages/address/lease.hpp"

#include <optional>

namespace troupe::address {

class gap_meter {
public:
  void begin(instant at, bool is_estimated = false) {
    if (down_since_) return;
    down_since_ = at;
    if (!first_) first_ = at, is_estimated_ = is_estimated;
  }
  void end(instant at) {
    if (!down_since_) return;
    downtime_ += at - *down_since_;
    down_since_.reset();
    ended_ = at;
  }
  void clear() { *this = {}; }

  [[nodiscard]] bool is_empty() const { return !first_; }
  [[nodiscard]] bool lasts() const { return down_since_.has_value(); }
  [[nodiscard]] bool is_estimated() const { return is_estimated_; }
  [[nodiscard]] interruption as_of(instant now) const {
    if (!first_) return {};
    const auto span = [](duration d) { return std::chrono::floor<stamp::duration>(d); };
    return {span(now - *first_), span(downtime_ + (now - down_since_.value_or(now))),
            span(down_since_ ? duration{} : now - ended_), is_estimated_};
  }

private:
  std::optional<instant> first_, down_since_;
  instant ended_{};
  duration downtime_{}; // of the gaps that have ended
  bool is_estimated_ = false;
};

} // namespace troupe::address
