// Orders override the lease record: a node of a pair serves an address that the record lacks, or keeps one away that
// the record has.
//
// All gates share one timer. A timer that no voter has granted must not serve any other address, so it becomes the
// active one only in a step that closes their gates.
#include "actors/address/holder.hpp"

namespace troupe::address {

static constexpr duration add_retry_pause = std::chrono::seconds{1};

order_kind holder::order_for(const std::string& ip) const {
  const auto found = orders_.by_ip.find(ip);
  return found != orders_.by_ip.end() ? found->second.what : order_kind::leave;
}

bool holder::lists(const std::string& ip) const {
  return lease_ && std::ranges::any_of(lease_->addresses, [&](const held_address& held) { return held.ip.ip == ip; });
}

void holder::obey(orders given, instant now) {
  const bool has_changed = given != orders_;
  const auto before = std::exchange(orders_, std::move(given));
  for (const auto& [ip, was] : before.by_ip) {
    if (!has_changed || was.what == order_kind::leave || order_for(ip) != order_kind::leave) continue;
    const bool is_pinned = orders_.by_ip.contains(ip) && !applied_;
    if (lists(ip) && was.what != order_kind::serve)
      resuming_[ip] = was;
    else if (!lists(ip) && !is_pinned && gates_ && gates_->contains(ip))
      leftovers_.insert(ip);
  }
  std::erase_if(resuming_, [this](const auto& each) {
    const auto* held = entry_of(each.second.resource);
    return held == nullptr || held->how == protection::surplus || stopped_.contains(held->resource) ||
           order_for(each.first) != order_kind::leave;
  });
  std::erase_if(cannot_add_, [this](const std::string& ip) {
    return order_for(ip) != order_kind::serve && !resuming_.contains(ip);
  });
  find_withdrawn();
  if (has_changed && applied_) open_pinned_gates(now);
}

void holder::find_withdrawn() {
  std::erase_if(withdrawn_, [this](const std::string& ip) {
    return order_for(ip) == order_kind::serve || order_for(ip) == order_kind::leave;
  });
  for (const auto& [ip, each] : orders_.by_ip) {
    if (each.what == order_kind::serve) leftovers_.erase(ip);
    if (each.what == order_kind::hold_back) announcer_.is_gone(ip); // so that it is added and announced again
    const bool goes =
        each.what == order_kind::withdraw || (each.what == order_kind::hold_back && applied_ && !lists(ip));
    if (goes && gates_ && gates_->contains(ip) && withdrawn_.insert(ip).second) leftovers_.insert(ip);
  }
}

void holder::apply_orders(gates& wanted, swap swaps, instant now) const {
  const bool is_granted = swaps == swap::granted || (swaps == swap::none && renewal_.is_running(now));
  const auto installed = [this](const std::string& ip) {
    const auto found = gates_->find(ip);
    return found != gates_->end() ? std::optional(found->second) : std::nullopt;
  };
  // An earlier daemon may have left a timer of its own, so a closed gate opens only with a granted one.
  for (auto& [ip, how] : wanted)
    if (!is_granted && (swaps == swap::own || own_timer_ > now || installed(ip) == gate::closed)) how = gate::closed;
  for (const auto& [ip, each] : orders_.by_ip) {
    if (each.what == order_kind::serve) wanted[ip] = gate::leased;
    if (each.what != order_kind::hold_back && each.what != order_kind::withdraw) continue;
    const bool runs_out = each.what == order_kind::hold_back && swaps == swap::none && installed(ip) == gate::leased;
    if (wanted.contains(ip) || installed(ip)) wanted[ip] = runs_out ? gate::leased : gate::closed;
  }
}

// --- the own timer ---

bool holder::has_timer_for(const std::string& ip, instant at) const {
  const auto ordered = order_for(ip);
  if (ordered == order_kind::hold_back || ordered == order_kind::withdraw) return false;
  // A served address needs no lease, so its timer counts also when the lease has ended.
  return ordered == order_kind::serve ? std::max(own_timer_, renewal_.runs_until()) > at : renewal_.is_running(at);
}

// A granted timer is replaced only when its renewal is overdue, because that closes the other gates.
std::optional<instant> holder::own_timer_due() const {
  const auto serves = [](const auto& each) { return each.second.what == order_kind::serve; };
  if (std::ranges::none_of(orders_.by_ip, serves)) return std::nullopt;
  if (own_timer_) return *own_timer_ - orders_.length + renewal_interval(orders_.length);
  return renewal_.overdue_at().value_or(instant{});
}

bool holder::begin_own_renewal(instant now) {
  const auto due = own_timer_due();
  const auto spare = std::exchange(own_spare_, std::nullopt);
  if (!due) return false;
  if (spare > now) {
    own_timer_ = std::max(own_timer_, renewal_.runs_until());
    renewal_.timer_replaced(now);
    gates_ = wanted_gates(swap::own, now);
    gates_in_doubt_ = false;
    busy_ = swapping_own_timer{*spare};
    out_.emplace_back(set_gates{*gates_, true, places()});
    return true;
  }
  if (now < *due) return false;
  renewal_.fail(now); // its spare timer would count from after the request
  busy_ = starting_own_timer{now + orders_.length};
  out_.emplace_back(start_timer{orders_.length});
  return true;
}

void holder::own_timer_done(const host_call& ended, const result<void>& outcome) {
  if (const auto* started = std::get_if<starting_own_timer>(&ended)) {
    if (outcome) own_spare_ = started->until;
    return;
  }
  gates_in_doubt_ = gates_in_doubt_ || !outcome;
  if (!outcome) return;
  firewall_error_.clear();
  firewall_failures_ = 0;
  own_timer_ = std::get<swapping_own_timer>(ended).until;
}

// --- adding ---

bool holder::begin_order(instant now) {
  std::vector<order> unknown;
  std::vector<config::virtual_ip> addresses;
  for (const auto& [ip, each] : orders_.by_ip)
    if (!known_.contains(each.resource)) unknown.push_back(each), addresses.push_back(each.address);
  if (!unknown.empty()) {
    busy_ = looking{std::move(unknown)};
    out_.emplace_back(inspect{{.addresses = std::move(addresses)}});
    return true;
  }
  const auto begins = [&](const std::pair<const std::string, order>& each) {
    const auto& ip = each.first;
    const auto installed = gates_->find(ip);
    const bool is_open = installed != gates_->end() && installed->second == gate::leased && has_timer_for(ip, now);
    if (!is_open || announcer_.has(ip) || leftovers_.contains(ip) || (add_retry_ && cannot_add_.contains(ip)))
      return false;
    busy_ = adding{each.second};
    out_.emplace_back(add_address{each.second.address});
    return true;
  };
  const auto is_served = [&](const auto& each) { return each.second.what == order_kind::serve && begins(each); };
  return !gates_in_doubt_ && (std::ranges::any_of(orders_.by_ip, is_served) || std::ranges::any_of(resuming_, begins));
}

void holder::adding_done(const order& what, const result<void>& outcome, instant now) {
  const auto& ip = what.address.ip;
  if (!outcome) {
    cannot_add_.insert(ip);
    add_retry_ = now + add_retry_pause;
    return;
  }
  cannot_add_.erase(ip);
  resuming_.erase(ip);
  present_.insert(ip);
  announcer_.is_present(what.address, true, {}, now);
  must_survey_ = true; // for the MAC address
}

void holder::looking_done(const looking& asked, const result<agents::address::survey>& found) {
  for (std::size_t i = 0; i < asked.at.size(); ++i) {
    const auto& ip = asked.at[i].address.ip;
    known_[asked.at[i].resource] = ip;
    if (found && found->addresses.at(i).present) present_.insert(ip);
  }
}

void holder::is_gone(const std::string& ip) {
  announcer_.is_gone(ip);
  present_.erase(ip);
  inherited_.erase(ip);
}

// --- what others are told ---

// The log learns of an order's effect only from addresses_served. So an address that is kept away has not failed, and
// one that is served outside the log is no stray instance. Unset: the interface decides.
std::optional<bool> holder::ordered_result(const call& c) const {
  const auto& ip = c.address.ip;
  if ((order_for(ip) == order_kind::leave && !resuming_.contains(ip)) || cannot_add_.contains(ip)) return std::nullopt;
  if (entry_of(c.resource) != nullptr) return stopped_.contains(c.resource) ? std::nullopt : std::optional(true);
  return gates_ && gates_->contains(ip) ? std::optional(false) : std::nullopt;
}

service holder::service_of(const resource_name& resource, const std::string& ip, instant now) const {
  service out{.is_stopped = stopped_.contains(resource)};
  if (!gates_) return out;
  const auto installed = gates_->find(ip);
  out.is_gated = installed != gates_->end() && !getting_gates_.contains(ip);
  const bool passes = !out.is_gated || (installed->second == gate::leased && has_timer_for(ip, now));
  const bool is_added = order_for(ip) != order_kind::serve || announcer_.has(ip);
  out.is_active = passes && is_added && present_.contains(ip) && !leftovers_.contains(ip);
  return out;
}

std::map<resource_name, std::string> holder::known_addresses(instant now) const {
  auto known = known_;
  std::erase_if(known, [&](const auto& each) {
    const bool may_adopt = !gates_ || (inherited_.contains(each.second) && now < adopts_until_);
    return may_adopt && present_.contains(each.second) && !service_of(each.first, each.second, now).is_active;
  });
  return known;
}

void holder::forget_all_but(const std::set<resource_name>& configured) {
  std::erase_if(known_,
                [&](const auto& each) { return !configured.contains(each.first) && entry_of(each.first) == nullptr; });
  std::erase_if(present_, [this](const std::string& ip) {
    return std::ranges::none_of(known_, [&](const auto& each) { return each.second == ip; });
  });
}

} // namespace troupe::address
