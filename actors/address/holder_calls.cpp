// The operations of the agent troupe:address. Their results are those that an OCF agent would give.
#include "actors/address/holder.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "agents/ocf/operation.hpp"

#include <csignal>

namespace troupe::address {

static agents::exited result_of(agents::ocf::code code, const std::string& reason = {}) {
  return {static_cast<int>(code),
          false,
          {},
          reason.empty() ? reason : std::string(agents::ocf::exit_reason_prefix) + reason + "\n"};
}

static agents::exited failed_with(const std::string& reason) {
  return result_of(agents::ocf::code::generic, reason);
}

void holder::reply(const open_call& c, agents::exited how) {
  if (!c.answered) out_.emplace_back(call_result{c.id, std::move(how)});
}

void holder::request(std::uint64_t id, call what, instant now) {
  std::erase_if(calls_, [&](const open_call& c) {
    if (c.what.resource != what.resource) return false;
    reply(c, failed_with("a newer operation has replaced this one"));
    return true;
  });
  if (what.what == action::start) stopped_.erase(what.resource);
  const auto deadline = now + what.timeout;
  calls_.push_back({id, std::move(what), deadline});
}

const held_address* holder::entry_of(const resource_name& resource) const {
  if (!lease_) return nullptr;
  const auto found = std::ranges::find(lease_->addresses, resource, &held_address::resource);
  return found != lease_->addresses.end() ? &*found : nullptr;
}

bool holder::is_being_removed(const std::string& ip) const {
  const auto* c = std::get_if<open_call>(&busy_);
  return leftovers_.contains(ip) || (c != nullptr && c->what.what == action::stop && c->what.address.ip == ip);
}

bool holder::can_begin(const call& c, instant now) const {
  if (c.what == action::stop || (c.what == action::monitor && c.as_of == log_index{})) return true;
  if (!applied_ || *applied_ < c.as_of || leftovers_.contains(c.address.ip)) return false;
  if (c.what == action::monitor) return gates_.has_value() || !firewall_error_.empty();
  const auto* held = entry_of(c.resource);
  if (held == nullptr || !gates_ || gates_in_doubt_) return false;
  const auto installed = gates_->find(c.address.ip);
  if (installed == gates_->end()) return held->how == protection::pinned;
  return installed->second == gate::leased && has_timer_for(c.address.ip, now);
}

std::optional<std::string> holder::cannot_succeed(const call& c) const {
  if (c.what != action::start || !applied_ || *applied_ < c.as_of) return {};
  if (entry_of(c.resource) == nullptr) return "the lease of this node has expired";
  if (firewall_failures_ >= max_firewall_failures) return firewall_error_;
  return {};
}

void holder::end_hopeless_calls(instant now) {
  auto timed_out = [&](const open_call& c) {
    const auto ordered = order_for(c.what.address.ip);
    if (c.what.what == action::start && (ordered == order_kind::hold_back || ordered == order_kind::withdraw))
      return failed_with("another machine still serves " + c.what.address.ip);
    if (c.what.what == action::start && !renewal_.is_running(now))
      return failed_with(firewall_error_.empty() ? "too few voters have granted the lease" : firewall_error_);
    return agents::exited{128 + SIGTERM, true, {}, {}};
  };
  std::erase_if(calls_, [&](const open_call& c) {
    const auto why = cannot_succeed(c.what);
    if (!why && now < c.deadline) return false;
    reply(c, why ? failed_with(*why) : timed_out(c));
    return true;
  });
  if (auto* c = std::get_if<open_call>(&busy_); c != nullptr && now >= c->deadline) {
    reply(*c, timed_out(*c));
    c->answered = true;
  }
}

void holder::begin_call(instant now) {
  const auto ready = std::ranges::find_if(calls_, [&](const open_call& c) { return can_begin(c.what, now); });
  if (ready == calls_.end()) return;
  const auto& c = busy_.emplace<open_call>(std::move(*ready)).what;
  calls_.erase(ready);
  switch (c.what) {
  case action::start: return out_.push_back(add_address{c.address});
  case action::stop: return out_.push_back(remove_address{c.address});
  case action::monitor: return out_.push_back(inspect{{.addresses = {c.address}}});
  }
}

void holder::call_done(const open_call& c, const result<void>& outcome, instant now) {
  if (!outcome) return reply(c, failed_with(outcome.error().text));
  is_gone(c.what.address.ip);
  known_[c.what.resource] = c.what.address.ip;
  resuming_.erase(c.what.address.ip);
  if (c.what.what == action::start) {
    announcer_.is_present(c.what.address, true, {}, now);
    present_.insert(c.what.address.ip);
  }
  must_survey_ = true; // for the MAC address
  const auto restarts = [&](const open_call& next) {
    return next.what.resource == c.what.resource && next.what.what == action::start;
  };
  if (c.what.what == action::stop && entry_of(c.what.resource) != nullptr && std::ranges::none_of(calls_, restarts))
    stopped_.insert(c.what.resource);
  reply(c, result_of(agents::ocf::code::success));
}

// A dead carrier is no failure: the tracker moves the address if another node is better off.
void holder::monitor_done(const open_call& c, const result<agents::address::survey>& found, instant now) {
  if (!found) return reply(c, failed_with(found.error().text));
  const auto& status = found->addresses.at(0);
  const auto& address = c.what.address;
  known_[c.what.resource] = address.ip;
  if (const auto runs = ordered_result(c.what))
    return reply(c, result_of(*runs ? agents::ocf::code::success : agents::ocf::code::not_running));
  const bool returns = !status.present && may_restore(address.ip) && renewal_.is_running(now);
  if (returns || (status.present && !leftovers_.contains(address.ip))) {
    stopped_.erase(c.what.resource);
    saw(address, status, now);
    return reply(c, result_of(agents::ocf::code::success));
  }
  is_gone(address.ip);
  const bool expected = entry_of(c.what.resource) != nullptr;
  reply(c, result_of(agents::ocf::code::not_running, expected ? address.ip + " is not on its interface" : ""));
}

} // namespace troupe::address
