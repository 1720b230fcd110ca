#include "actors/address/holder.hpp"

#include "messages/types/assert.hpp"

#include <utility>

namespace troupe::address {

static constexpr duration host_retry_pause = std::chrono::seconds{1};

void holder::follow(const lease_record* lease, log_index version, log_index applied, instant now) {
  applied_ = applied;
  lease_ = lease != nullptr ? std::optional(*lease) : std::nullopt;
  kept_.clear();
  if (lease_)
    for (const auto& held : lease_->addresses)
      if (held.how != protection::surplus) kept_.insert(held.ip.ip);
  version_ = version;
  renewal_.follow(lease, now);
  firewall_retry_.reset();
  firewall_failures_ = 0;
  std::erase_if(stopped_, [this](const resource_name& r) { return entry_of(r) == nullptr; });
  find_unlisted_gates();
  find_leftovers();
  open_pinned_gates(now);
}

void holder::give_up_addresses() {
  if (!gates_) return;
  for (const auto& [ip, how] : *gates_)
    if (order_for(ip) != order_kind::serve) leftovers_.insert(ip);
}

void holder::find_leftovers() {
  if (lease_ && lease_->expired && !bugs_.keeps_freed_addresses) give_up_addresses();
}

// An upgrade stops the daemon right after maintenance has begun, so this does not wait for the call in progress.
void holder::open_pinned_gates(instant now) {
  if (!gates_ || is_idle()) return;
  const auto wanted = wanted_gates(swap::none, now);
  if (std::erase_if(*gates_, [&](const auto& each) { return !wanted.contains(each.first); }) == 0) return;
  out_.emplace_back(open_gates{*gates_, places()});
  gates_in_doubt_ = true; // its result is not awaited
}

// Two resources can have the same address, for example during a rename. The later rules here override the earlier ones.
gates holder::leased_gates(bool has_timer) const {
  gates wanted;
  auto for_each = [&](protection how, auto apply) {
    if (!lease_) return;
    for (const auto& held : lease_->addresses)
      if (held.how == how && !stopped_.contains(held.resource)) apply(held.ip.ip);
  };
  for_each(protection::surplus, [&](const auto& ip) {
    if (gates_->contains(ip)) wanted[ip] = gate::closed;
  });
  // It is being served, so a gate without a timer would interrupt it.
  for_each(protection::unguarded, [&](const auto& ip) {
    if (has_timer || gates_->contains(ip)) wanted[ip] = gate::leased;
  });
  for_each(protection::pinned, [&](const auto& ip) {
    wanted.erase(ip);
    if (bugs_.gates_in_maintenance) wanted[ip] = gate::leased;
  });
  for_each(protection::guarded, [&](const auto& ip) { wanted[ip] = gate::leased; });
  return wanted;
}

gates holder::wanted_gates(swap swaps, instant now) const {
  auto wanted = applied_ ? leased_gates(swaps == swap::granted || renewal_.is_running(now)) : *gates_;
  apply_orders(wanted, swaps, now);
  for (const auto& ip : leftovers_) wanted[ip] = gate::closed;
  return wanted;
}

std::vector<config::virtual_ip> holder::places() const {
  std::vector<config::virtual_ip> all;
  if (lease_)
    for (const auto& held : lease_->addresses) all.push_back(held.ip);
  for (const auto& [ip, each] : orders_.by_ip)
    if (!lists(ip)) all.push_back(each.address);
  return all;
}

void holder::answered(const node_name& voter, const lease_answer& answer, instant now) {
  if (renewal_.answered(voter, answer, now)) announcer_.begin_again(now);
}

// --- calls of the host ---

void holder::begin_host_call(instant now) {
  auto is_over = [&](std::optional<instant>& pause) {
    if (pause && *pause <= now) pause.reset();
    return !pause;
  };
  const bool has_orders =
      std::ranges::any_of(orders_.by_ip, [](const auto& each) { return each.second.what != order_kind::leave; });
  const bool may_use_firewall = is_over(firewall_retry_) && (applied_.has_value() || has_orders);
  const bool may_clean = is_over(cleanup_retry_);
  is_over(add_retry_);
  if (!gates_) {
    if (!may_use_firewall || (!firewall_error_.empty() && !lease_ && !has_orders)) return begin_call(now);
    busy_ = reading_gates{};
    return out_.push_back(inspect{{.with_gates = true}});
  }
  if (!leftovers_.empty() && may_clean) {
    busy_ = cleaning{*leftovers_.begin()};
    return out_.push_back(remove_address{config::parse_virtual_ip(*leftovers_.begin()).value()});
  }
  const bool swaps = renewal_.is_granted();
  if (!swaps && may_use_firewall && begin_own_renewal(now)) return;
  auto wanted = wanted_gates(swaps ? swap::granted : swap::none, now);
  if (swaps || (may_use_firewall && (wanted != *gates_ || gates_in_doubt_))) {
    if (swaps) renewal_.swap_begun();
    for (const auto& [ip, how] : wanted)
      if (!gates_->contains(ip)) getting_gates_.insert(ip);
    gates_ = wanted;
    gates_in_doubt_ = false;
    busy_ = set_gates{wanted, swaps};
    return out_.push_back(set_gates{std::move(wanted), swaps, places()});
  }
  if (begin_order(now)) return;
  // On a slow host a round is always due, so a waiting call goes first while the timer has time left.
  if (renewal_.is_running(now + renewal_margin()) && !begin_upkeep(now)) begin_call(now);
  if (is_idle() && own_timer_ > now) begin_upkeep(now);
  if (!is_idle()) return;
  if (auto length = renewal_.begin(now)) {
    own_spare_.reset();
    busy_ = start_timer{*length};
    return out_.push_back(start_timer{*length});
  }
  begin_call(now);
}

void holder::firewall_done(const result<void>& outcome, instant now) {
  if (outcome) return;
  firewall_error_ = outcome.error().text;
  firewall_failures_ = std::min(firewall_failures_ + 1, max_firewall_failures);
  const auto pause = firewall_failures_ < max_firewall_failures ? duration{} : host_retry_pause;
  renewal_.fail(now + pause);
  firewall_retry_ = now + pause;
}

void holder::host_done(const result<void>& outcome, instant now) {
  const auto ended = std::exchange(busy_, std::monostate{});
  getting_gates_.clear();
  if (const auto* c = std::get_if<open_call>(&ended)) return call_done(*c, outcome, now);
  if (const auto* c = std::get_if<restoring>(&ended)) return restore_done(c->address, outcome, now);
  if (const auto* c = std::get_if<adding>(&ended)) return adding_done(c->what, outcome, now);
  if (const auto* c = std::get_if<cleaning>(&ended)) {
    if (!outcome) return void(cleanup_retry_ = now + host_retry_pause);
    leftovers_.erase(c->ip);
    is_gone(c->ip);
    gates_in_doubt_ = gates_->erase(c->ip) > 0 || gates_in_doubt_;
    return;
  }
  firewall_done(outcome, now);
  if (std::holds_alternative<starting_own_timer>(ended) || std::holds_alternative<swapping_own_timer>(ended))
    return own_timer_done(ended, outcome);
  if (const auto* set = std::get_if<set_gates>(&ended)) {
    gates_in_doubt_ = gates_in_doubt_ || !outcome;
    if (!outcome) return;
    firewall_error_.clear();
    firewall_failures_ = 0;
    if (!set->swap_timers) return;
    if (!renewal_.is_running(now)) announcer_.begin_again(now);
    own_timer_.reset();
    return renewal_.swapped();
  }
  TROUPE_ASSERT(std::holds_alternative<start_timer>(ended), "the host answers only the call in progress");
  if (outcome) renewal_.timer_started(now);
}

void holder::inspected(const result<agents::address::survey>& found, instant now) {
  const auto ended = std::exchange(busy_, std::monostate{});
  if (const auto* c = std::get_if<open_call>(&ended)) return monitor_done(*c, found, now);
  if (const auto* c = std::get_if<surveying>(&ended)) return survey_done(*c, found, now);
  if (const auto* c = std::get_if<looking>(&ended)) return looking_done(*c, found);
  TROUPE_ASSERT(std::holds_alternative<reading_gates>(ended), "the host answers only the call in progress");
  gates_read(found, now);
}

void holder::gates_read(const result<agents::address::survey>& found, instant now) {
  firewall_done(found.transform([](const auto&) {}), now);
  if (!found) return;
  gates_ = found->installed;
  firewall_error_.clear();
  firewall_failures_ = 0;
  for (const auto& [ip, how] : *gates_) inherited_.insert(ip);
  adopts_until_ = now + 3 * std::max(grant_time(orders_.length), 2 * renewal_margin());
  has_unlisted_gates_ = true;
  find_unlisted_gates();
  find_leftovers();
}

// An earlier daemon served these, and nothing says that they were released on purpose.
void holder::find_unlisted_gates() {
  if (!applied_ || !std::exchange(has_unlisted_gates_, false)) return;
  for (const auto& [ip, how] : *gates_)
    if (!bugs_.keeps_freed_addresses && !lists(ip) && order_for(ip) != order_kind::serve) leftovers_.insert(ip);
}

// --- confirmations ---

bool holder::may_confirm(instant now) const {
  if (!lease_ || lease_->revoked || confirming_ || confirm_retry_ || confirmed_ == version_) return false;
  if (!gates_ || gates_in_doubt_ || !leftovers_.empty() || std::holds_alternative<set_gates>(busy_)) return false;
  if (lease_->expired) return renewal_.reaches_voters() && !bugs_.never_confirms_expiry;
  bool needed = lease_->terms.size() > 1;
  for (const auto& held : lease_->addresses) {
    if (held.how != protection::unguarded) continue;
    const auto installed = gates_->find(held.ip.ip);
    if (installed == gates_->end() || installed->second != gate::leased) return false;
    needed = true;
  }
  return needed && renewal_.uses_newest_terms(now);
}

void holder::confirmation_ended(bool accepted, instant now) {
  confirming_ = false;
  if (accepted) return;
  confirmed_ = {};
  confirm_retry_ = now + renewal_margin() / 5;
}

// --- outputs ---

duration holder::renewal_margin() const {
  return lease_ ? round_limit(lease_->terms.back().length) : host_retry_pause;
}

std::vector<output> holder::next(instant now) {
  end_hopeless_calls(now);
  announcer_.keep_only(
      [this](const std::string& ip) { return kept_.contains(ip) || order_for(ip) == order_kind::serve; });
  for (auto& address : announcer_.due(now))
    if (!bugs_.skips_announcements && !is_being_removed(address.ip)) out_.emplace_back(announce{std::move(address)});
  if (auto asked = renewal_.to_send(now)) out_.emplace_back(std::move(*asked));
  if (confirm_retry_ && *confirm_retry_ <= now) confirm_retry_.reset();
  if (survey_pause_ && *survey_pause_ <= now) survey_pause_.reset();
  if (may_confirm(now)) {
    confirming_ = true;
    confirmed_ = version_;
    out_.emplace_back(lease_confirmed{version_});
  }
  if (is_idle()) begin_host_call(now);
  return std::exchange(out_, {});
}

std::optional<instant> holder::next_deadline() const {
  auto earliest = renewal_.next_deadline(is_idle() && gates_.has_value());
  keep_earlier(earliest, announcer_.next_deadline());
  keep_earlier(earliest, confirm_retry_);
  if (must_survey_) keep_earlier(earliest, survey_pause_);
  for (const auto& c : calls_) keep_earlier(earliest, c.deadline);
  if (const auto* c = std::get_if<open_call>(&busy_); c != nullptr && !c->answered) keep_earlier(earliest, c->deadline);
  if (!is_idle()) return earliest;
  keep_earlier(earliest, firewall_retry_);
  keep_earlier(earliest, cleanup_retry_);
  keep_earlier(earliest, add_retry_);
  if (!firewall_retry_ && gates_) keep_earlier(earliest, own_timer_due());
  return earliest;
}

bool holder::is_starved(instant now) const {
  if (!gates_ || renewal_.is_running(now) || renewal_.reaches_voters()) return false;
  return std::ranges::any_of(*gates_, [this](const auto& each) { return order_for(each.first) == order_kind::leave; });
}

} // namespace troupe::address
