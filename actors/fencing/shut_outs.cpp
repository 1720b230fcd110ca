#include "actors/fencing/shut_outs.hpp"

#include "messages/config/storage_fencing.hpp"
#include "messages/console/console.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::fencing {

void shut_outs::begin(task t, orders::outputs& out) {
  auto id = t.attempt;
  auto& w = works_[id] = work{std::move(t)};
  for (const auto& d : w.what.devices)
    if (config::goes_by_keys(d) && std::ranges::find(d.targets, self_) == d.targets.end())
      w.why_not = fmt::format("{}: {} has no key on its disks", d.name.text, self_.text);
  if (!w.why_not.empty()) return go_on(w, out);
  out.emplace_back(
      orders::remark{false, fmt::format("revoking storage access of {} (attempt {})", w.what.target.text, id.value)});
  take(w, step::off, out);
}

void shut_outs::take(work& w, step next, orders::outputs& out) const {
  w.at = next;
  for (const auto& d : w.what.devices) {
    if (next == step::own_key && !config::goes_by_keys(d)) continue;
    auto what = next == step::off ? aim::off : next == step::still_off ? aim::confirm_off : aim::confirm_on;
    w.outstanding.insert(d.name);
    out.emplace_back(
        orders::order{d.name, {w.what.attempt, what, next == step::own_key ? self_ : w.what.target, true}});
  }
}

void shut_outs::over(const device_name& device, const job_over& how, orders::outputs& out) {
  auto found = works_.find(how.what.attempt);
  if (found == works_.end() || found->second.outstanding.erase(device) == 0) return;
  auto& w = found->second;
  if (!how.reached) {
    auto of_own = w.at == step::own_key ? fmt::format("reservation key of {}: ", self_.text) : std::string();
    give_up(how.what.attempt, fmt::format("{}: {}{}", device.text, of_own, how.note), out);
  }
  go_on(w, out);
}

void shut_outs::give_up(log_index attempt, const std::string& why, orders::outputs& out) {
  auto found = works_.find(attempt);
  if (found == works_.end() || !found->second.why_not.empty()) return;
  found->second.why_not = why;
  for (const auto& device : found->second.outstanding) out.emplace_back(orders::withdraw{device, attempt});
}

void shut_outs::closed(log_index attempt, orders::outputs& out) {
  give_up(attempt, "closed", out);
  if (auto found = works_.find(attempt); found != works_.end()) found->second.closed = true;
}

void shut_outs::go_on(work& w, orders::outputs& out) {
  if (!w.outstanding.empty()) return;
  if (w.why_not.empty() && w.at != step::own_key)
    take(w, w.at == step::off && w.what.devices.size() > 1 ? step::still_off : step::own_key, out);
  if (!w.outstanding.empty()) return;
  if (!w.closed) conclude(w, out);
  works_.erase(log_index{w.what.attempt});
}

void shut_outs::conclude(const work& w, orders::outputs& out) const {
  const auto& t = w.what;
  std::string by;
  for (const auto& d : t.devices) by += (by.empty() ? "" : ", ") + d.name.text;
  auto note = w.why_not.empty() ? by + " confirmed that access is revoked" : w.why_not;
  note = console::cut(t.before.empty() ? note : note + "; " + t.before, command::max_note);
  auto c = command::from_node(self_, {}, reason::result, {t.attempt});
  if (w.why_not.empty())
    c.what = command::fence_proof{t.target, t.boot, config::proof_kind::storage, t.attempt, note};
  else
    c.what = command::fence_failed{t.target, t.attempt, note};
  out.emplace_back(orders::say{std::move(c)});
}

} // namespace troupe::fencing
