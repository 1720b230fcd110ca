// Follows changes of the interfaces. An address that another program has removed is added again, behind its gate, and
// one whose carrier returns or whose MAC address changes is announced. If the address cannot be added, the next monitor
// fails.
#include "actors/address/holder.hpp"

namespace troupe::address {

// So that a program which removes the address at once cannot keep the daemon busy.
static constexpr duration survey_pause = std::chrono::milliseconds{100};

// The host also reports each change of an address at once.
static constexpr duration survey_renewed_after = std::chrono::milliseconds{1500};
static constexpr duration survey_valid_for = 2 * survey_renewed_after;

bool holder::passes_by_survey(const call& c, instant now) const {
  if (c.what != action::monitor || c.as_of == log_index{} || applied_ < c.as_of) return false;
  if (now >= surveyed_at_ + survey_valid_for || !renewal_.is_running(now)) return false;
  const auto& ip = c.address.ip;
  const auto known = known_.find(c.resource);
  const auto* busy = std::get_if<open_call>(&busy_);
  const auto is_its = [&](const open_call& other) { return other.what.address.ip == ip; };
  return announcer_.has(c.address) && known != known_.end() && known->second == ip && !missing_.contains(c.address) &&
         !leftovers_.contains(ip) && !stopped_.contains(c.resource) && order_for(ip) == order_kind::leave &&
         !resuming_.contains(ip) && (busy == nullptr || !is_its(*busy)) && std::ranges::none_of(calls_, is_its);
}

bool holder::renews_survey(instant now) {
  if (now < surveyed_at_ + survey_renewed_after || std::holds_alternative<surveying>(busy_)) return false;
  return !std::exchange(must_survey_, true);
}

bool holder::may_restore(const std::string& ip) const {
  if (!lease_ || !gates_ || !announcer_.has(ip) || leftovers_.contains(ip) || bugs_.leaves_removed) return false;
  const auto installed = gates_->find(ip);
  const auto is_stopping = [&](const open_call& c) { return c.what.what == action::stop && c.what.address.ip == ip; };
  const auto is_guarded = [&](const held_address& held) { return held.ip.ip == ip && held.how == protection::guarded; };
  return installed != gates_->end() && installed->second == gate::leased && std::ranges::none_of(calls_, is_stopping) &&
         std::ranges::any_of(lease_->addresses, is_guarded);
}

// The lease is running. Returns whether a call of the host has begun.
bool holder::begin_upkeep(instant now) {
  while (!missing_.empty() && !gates_in_doubt_) {
    const auto address = missing_.extract(missing_.begin()).value();
    if (!may_restore(address.ip)) continue;
    busy_ = restoring{address};
    out_.emplace_back(add_address{address});
    return true;
  }
  if (survey_pause_ || !std::exchange(must_survey_, false)) return false;
  auto addresses = announcer_.addresses();
  if (addresses.empty()) return false;
  survey_pause_ = now + survey_pause;
  busy_ = surveying{addresses};
  out_.emplace_back(inspect{{.addresses = std::move(addresses)}});
  return true;
}

void holder::saw(const config::virtual_ip& address, const agents::address::address_status& status, instant now) {
  if (status.present) {
    announcer_.is_present(address, status.link.state == agents::address::link_state::up, status.mac, now);
    present_.insert(address.ip);
  } else if (order_for(address.ip) == order_kind::leave) {
    missing_.insert(address);
  } else {
    is_gone(address.ip); // the order adds it again
  }
}

void holder::survey_done(const surveying& asked, const result<agents::address::survey>& found, instant now) {
  if (!found) return; // the monitors will tell
  surveyed_at_ = now;
  for (std::size_t i = 0; i < asked.addresses.size(); ++i)
    if (announcer_.has(asked.addresses[i].ip)) saw(asked.addresses[i], found->addresses.at(i), now);
}

void holder::restore_done(const config::virtual_ip& address, const result<void>& outcome, instant now) {
  is_gone(address.ip);
  if (!outcome) return;
  present_.insert(address.ip);
  announcer_.is_present(address, true, {}, now);
  must_survey_ = true;
  restored_.push_back(address.ip);
}

} // namespace troupe::address
