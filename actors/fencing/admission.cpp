#include "actors/fencing/admission.hpp"

#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/console/console.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>
#include <utility>

namespace troupe::fencing {

using command::storage_step;

orders::outputs admission::look(instant now, const cluster::state& s, stamp time, session_id session) {
  using cluster::access;
  orders::outputs out;
  if (at_ != step::idle) return out;
  look_at_.reset();
  const auto* m = cluster::member_of(s, self_);
  auto is = cluster::access_of(s, self_).is;
  if (m == nullptr || m->session != session || !cluster::is_present(*m) || is == access::needless) return out;
  if (is == access::out && !asks_nobody_) return out;

  session_ = session;
  fingerprint_ = config::storage_fingerprint(s.config().value, self_);
  devices_.clear();
  for (const auto* d : config::storage_devices_of(s.config().value, self_)) devices_.push_back(d->name);
  if (auto version = s.version_of(cluster::configuration_key{}); std::exchange(configuration_, version) != version) {
    not_before_ = read_at_ = now; // it may have mended the devices
    pause_ = first_admission_pause;
  }

  if (is == access::in && !key_gone_) {
    look_at_ = read_at_;
    if (now >= read_at_) order_all(step::checking, aim::confirm_on, out);
    return out;
  }
  if (!cluster::probes_wait(is)) { // [K7] an `off` may still land
    const auto* shot = s.find(cluster::attempt_key{self_});
    if (shot != nullptr && shot->value.ended == cluster::attempt::end::open) return out;
    if (time < m->acts_from) not_before_ = std::max(not_before_, now + (m->acts_from - time));
  }
  look_at_ = not_before_;
  if (now < not_before_) return out;
  at_ = step::asking;
  out.emplace_back(report(storage_step::request, {}));
  return out;
}

orders::outputs admission::answered(instant now, bool taken) {
  orders::outputs out;
  if (at_ == step::asking && (taken || asks_nobody_)) {
    key_gone_ = false;
    order_all(step::switching, aim::on, out);
    return out;
  }
  if (!taken) not_before_ = std::max(not_before_, now + first_admission_pause);
  rest(now);
  return out;
}

orders::outputs admission::over(instant now, const device_name& device, const job_over& how) {
  orders::outputs out;
  if (outstanding_.erase(device) == 0) return out;
  if (!how.reached && why_not_.empty()) why_not_ = device.text + ": " + how.note;
  if (at_ == step::checking && how.opposite_state) {
    key_gone_ = true;
    out.emplace_back(orders::remark{true, device.text + " no longer grants this node storage access"});
  }
  if (!outstanding_.empty()) return out;
  read_at_ = now + read_access_every;
  if (at_ == step::checking)
    rest(now);
  else if (at_ == step::switching && why_not_.empty())
    order_all(step::reading, aim::confirm_on, out);
  else
    tell(now, out);
  return out;
}

void admission::tell(instant now, orders::outputs& out) {
  bool good = why_not_.empty();
  if (!good) not_before_ = now + pause_;
  pause_ = good ? first_admission_pause : next_backoff(pause_, longest_admission_pause);
  at_ = step::telling;
  out.emplace_back(orders::remark{!good, good ? "unfenced: storage access granted" : "unfencing failed: " + why_not_});
  out.emplace_back(
      report(good ? storage_step::granted : storage_step::failed, console::cut(why_not_, console::max_noted)));
}

void admission::order_all(step next, aim what, orders::outputs& out) {
  at_ = next;
  why_not_.clear();
  outstanding_ = {devices_.begin(), devices_.end()};
  for (const auto& device : devices_) out.emplace_back(orders::order{device, {log_index{}, what, self_, true}});
}

void admission::rest(instant until) {
  at_ = step::idle;
  look_at_ = until;
}

orders::say admission::report(storage_step step_done, std::string note) const {
  auto c =
      command::from_node(self_, command::storage_report{self_, session_, step_done, fingerprint_, std::move(note)});
  return {std::move(c)};
}

} // namespace troupe::fencing
