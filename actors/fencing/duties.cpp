#include "actors/fencing/duties.hpp"

#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/trust.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::fencing {

// --- what comes in ---

duties::outputs duties::session_is(session_id session) {
  session_ = session;
  outputs out;
  reconsider(out);
  return out;
}

void duties::configure(const config::cluster& c) {
  devices_ = c.devices;
  nodes_ = c.nodes;
  tolerate_ = c.tolerate;
  executors_.clear();
  for (const auto& node : c.nodes)
    if (config::may_fence(c, node.name)) executors_.insert(node.name);
}

duties::outputs duties::whole(const cluster::state& s, bool more) {
  more_ = more;
  configure(s.config().value);
  plugs_.clear();
  for (const auto& [key, found] : s.all<cluster::plug_key>()) plugs_[key] = found.value;
  voters_ = s.constitution().voters;
  followed_from_ = s.index();
  members_.clear();
  attempts_.clear();
  for (const auto& [key, found] : s.all<cluster::member_key>()) members_[key.node] = found.value;
  for (const auto& [key, found] : s.all<cluster::attempt_key>()) attempts_[key.target] = found;
  for (const auto& [key, found] : s.all<cluster::storage_key>()) to_shut_out_[key.node] = found.value.status.attempt;
  outputs out;
  reconsider(out);
  return out;
}

duties::outputs duties::changed(const cluster::delta& d, bool more) {
  bool concerns_us = std::exchange(more_, more) && !more;
  auto keep = [&concerns_us](auto& rows, const auto& key, const auto& value) {
    concerns_us = true;
    if (value)
      rows[key] = *value;
    else
      rows.erase(key);
  };
  for (const auto& one : d.changes) {
    if (const auto* c = std::get_if<cluster::row_change<cluster::configuration_key>>(&one)) {
      if (c->now) configure(c->now->value.value);
    } else if (const auto* p = std::get_if<cluster::row_change<cluster::plug_key>>(&one)) {
      keep(plugs_, p->key, p->now ? std::optional(p->now->value) : std::nullopt);
      if (p->now && p->now->value.distrust) off_.erase(p->key.target);
    } else if (const auto* h = std::get_if<cluster::row_change<cluster::charter_key>>(&one)) {
      if (!h->now || h->now->value.voters == voters_) continue;
      voters_ = h->now->value.voters;
      concerns_us = true;
    } else if (const auto* m = std::get_if<cluster::row_change<cluster::member_key>>(&one)) {
      keep(members_, m->key.node, m->now ? std::optional(m->now->value) : std::nullopt);
    } else if (const auto* a = std::get_if<cluster::row_change<cluster::attempt_key>>(&one)) {
      keep(attempts_, a->key.target, a->now);
    } else if (const auto* noted = std::get_if<cluster::row_change<cluster::storage_key>>(&one)) {
      to_shut_out_[noted->key.node] = noted->now ? noted->now->value.status.attempt : log_index{};
    }
  }
  outputs out;
  if (concerns_us) reconsider(out);
  return out;
}

duties::outputs duties::over(const device_name& device, const job_over& said) {
  outputs out;
  auto how = said;
  how.reached |= trusts_failures_ && how.proves;
  if (how.what.storage) {
    shut_outs_.over(device, how, out);
    return out;
  }
  if (how.what.survey) {
    if (auto open = surveys_.find(how.what.target); open != surveys_.end()) open->second.readings.over(device, how);
    declare_loss(device, how.what.target, out);
    take_readings(how.what.target, out);
    return out;
  }
  auto found = duties_.find(how.what.attempt);
  if (found == duties_.end()) return out;
  auto& [id, d] = *found;
  auto& p = d.parts.at(device);
  p.outstanding = false;
  p.reached = how.reached;
  p.proves = p.proves && how.proves;
  p.note = how.note;
  if (how.what.what == aim::off) {
    d.may_have_sent_off = d.may_have_sent_off || (how.called && !how.only_read);
    p.tried = how.called;
    p.off = how.reached;
    p.was_off = how.was_off;
    p.off_took = how.off_took;
  }
  if (!how.reached && d.at == phase::restoring)
    out.push_back(remark{true, fmt::format("failed to power {} on again: {}: {}", d.target.text, device.text, how.note)});
  // One that fails fails the attempt; the others need not go on.
  bool failed = !how.reached && how.proves && (d.at == phase::off || d.at == phase::confirming);
  if (failed && !d.closed && !d.given_up) give_up(id, d, out);
  if (!busy(d)) all_over(id, d, out);
  forget_closed(out);
  return out;
}

const cluster::plug_distrust* duties::distrust_of(const device_name& device, const node_name& target) const {
  auto record = plugs_.find({target, device});
  auto configured = std::ranges::find(devices_, device, &config::fence_device::name);
  if (record == plugs_.end() || configured == devices_.end()) return nullptr;
  return cluster::distrust_in(record->second, *configured, target);
}

std::optional<log_index> duties::online_boot(const node_name& target) const {
  return is_here(target) ? std::optional(members_.at(target).boot) : std::nullopt;
}

bool duties::may_have_switched(const device_name& device, const node_name& target) const {
  auto attempt = attempts_.find(target);
  auto record = plugs_.find({target, device});
  return (attempt != attempts_.end() && attempt->second.value.ended == cluster::attempt::end::open) ||
         (record != plugs_.end() && record->second.power_on);
}

std::map<std::uint32_t, std::uint64_t> duties::proven_levels(const node_name& target) const {
  return cluster::proven_levels(devices_, target, [this](const cluster::plug_key& key) {
    const auto record = plugs_.find(key);
    return record != plugs_.end() ? &record->second : nullptr;
  });
}

std::string duties::distrust_text(const node_name& target) {
  return fmt::format("the plug of {} is known to be wrong", target.text);
}

std::string duties::distrusted_plugs(const duty& d) const {
  for (const auto& [name, p] : d.parts)
    if (const auto* distrust = distrust_of(name, d.target); distrust && !(d.of.tests_plugs && distrust->since < d.of.id))
      return name.text + ": " + distrust_text(d.target);
  return {};
}

duties::outputs duties::vouched(const node_name& target, word w) {
  words_.insert_or_assign(target, std::move(w));
  outvoted_.insert(target);
  return {};
}

void duties::tell_losses(outputs& out) {
  std::erase_if(outvoted_, [&](const node_name& target) {
    auto m = members_.find(target);
    if (m == members_.end() || !cluster::is_present(m->second)) return true;
    if (std::holds_alternative<cluster::detached>(m->second.here)) return true; // its time counts, as it was promised
    bool read = off_.contains(target) && off_.at(target) == m->second.boot;
    bool vouched = words_.contains(target) && words_.at(target).boot == m->second.boot;
    if (!read && !vouched) return true;
    if (std::ranges::count(voters_, target, &voter::node) > 0) return false;
    command::command c;
    c.from.why = read ? reason::result : reason::operator_request;
    c.from.by = {self_, read ? std::nullopt : std::optional(words_.at(target).user)};
    c.what = command::node_lost{target, m->second.session,
                                read ? off_evidence_.at(target) : "an operator confirmed it is off"};
    out.push_back(say{std::move(c)});
    return true;
  });
}

void duties::pass_on_words(outputs& out) {
  std::erase_if(words_, [&](const auto& each) {
    const auto& [target, w] = each;
    auto m = members_.find(target);
    if (m == members_.end() || m->second.boot != w.boot) return true;
    if (!std::holds_alternative<cluster::lost>(m->second.here)) return cluster::is_away(m->second);
    command::command c;
    c.from.why = reason::operator_request;
    c.from.by = {self_, w.user};
    c.what = command::fence_proof{target, w.boot, config::proof_kind::operator_word, {}, w.note};
    out.push_back(say{std::move(c)});
    return true;
  });
}

// --- from the state ---

void duties::reconsider(outputs& out) {
  for (auto& [id, d] : duties_) {
    if (!d.closed && !still_open(id, d)) close(id, d, out);
    if (needless(d) && !d.closed && !d.given_up && d.at == phase::off) give_up(id, d, out);
    if (needless(d) && !d.closed && d.at == phase::reading) fail(id, d, "the node has rejoined", out);
    if (needless(d)) shut_outs_.give_up(id, "the node has rejoined", out);
  }
  forget_closed(out);
  end_surveys(out);
  if (more_) return;
  power_on_failed_routes(out);
  tell_losses(out);
  pass_on_words(out);
  for (const auto& [target, row] : attempts_) {
    const auto& a = row.value;
    bool ours = a.executor == self_ && session_.value != 0 && a.session == session_ &&
                a.level != cluster::by_its_machine;
    if (ours && a.ended == cluster::attempt::end::open && !duties_.contains(a.id)) begin(target, row, out);
  }
}

bool duties::still_open(log_index id, const duty& d) const {
  auto row = attempts_.find(d.target);
  return row != attempts_.end() && row->second.value.id == id && row->second.value.ended == cluster::attempt::end::open;
}

bool duties::is_here(const node_name& target) const {
  auto found = members_.find(target);
  return found != members_.end() && std::holds_alternative<cluster::joined>(found->second.here);
}

// It came back in the boot that was to be proved dead: what runs there will be told by its own inventory.
bool duties::needless(const duty& d) const {
  return !d.asked_for && is_here(d.target) && members_.at(d.target).boot == d.of.boot;
}

void duties::begin(const node_name& target, const cluster::entry<cluster::attempt>& row, outputs& out) {
  const auto& a = row.value;
  duty d;
  d.target = target;
  d.of = a;
  d.asked_for = row.origin.why != reason::fence_unclean;
  d.is_test = row.origin.why == reason::operator_request && is_here(target);
  d.may_have_sent_off = a.id <= followed_from_ || (off_.contains(target) && off_.at(target) == a.boot);
  if (const auto node = std::ranges::find(nodes_, target, &config::node::name); d.is_test && node != nodes_.end())
    d.level_identity = cluster::level_identity(devices_, *node, a.level);
  for (const auto& device : devices_) {
    if (!std::binary_search(device.targets.begin(), device.targets.end(), target)) continue;
    if (!config::shuts_out(device) && device.level == a.level) {
      d.parts[device.name].reboot = device.reboot;
      d.parts[device.name].identity = cluster::plug_identity(device, target);
    }
    if (config::shuts_out(device) && to_shut_out_[target] == a.id) d.shutters.push_back(device);
  }
  auto& kept = duties_[a.id] = std::move(d);
  if (kept.parts.empty() && !kept.shutters.empty())
    return fail(a.id, kept, needless(kept) ? "the node has rejoined" : "", out);
  if (kept.parts.empty())
    return fail(a.id, kept, fmt::format("no fence device of level {} targets {}", a.level, target.text), out);
  if (needless(kept)) return fail(a.id, kept, "the node has rejoined", out);
  if (auto why = distrusted_plugs(kept); !why.empty()) return fail(a.id, kept, why, out);
  if (auto known = off_.find(target); known != off_.end() && known->second == a.boot) {
    if (auto why = proved_at_other_level(kept); !why.empty()) return fail(a.id, kept, why, out);
    for (auto& [name, p] : kept.parts) p.tried = true; // and may have to come on again
    return is_here(target) ? listen(a.id, kept, out) : prove(a.id, kept, out);
  }
  const bool reads_first = routes_to(target) > 1 || kept.is_test;
  reads_first ? read_power(a.id, kept, out) : power_off(a.id, kept, out);
}

// The log records the level of the attempt, and that level is powered on again. So the leader has to move on to the
// level that gave the proof.
std::string duties::proved_at_other_level(const duty& d) const {
  auto proof = off_levels_.find(d.target);
  if (proof == off_levels_.end() || proof->second.level == d.of.level) return {};
  auto prover = std::ranges::find_if(devices_, [&](const config::fence_device& device) {
    return device.level == proof->second.level && config::switches_power_of(device, d.target);
  });
  if (prover == devices_.end()) return {};
  for (const auto& [device, why] : proof->second.failures)
    if (d.parts.contains(device)) return device.text + ": " + why;
  return fmt::format("{}: not used, because {} has already reported the power as off", names_of(d), prover->name.text);
}

void duties::close(log_index id, duty& d, outputs& out) {
  d.closed = true;
  shut_outs_.closed(id, out);
  if (d.at == phase::off || d.at == phase::confirming) give_up(id, d, out);
}

// An attempt that another node has closed also closes the target's gate. Reports if no `off` was sent.
void duties::forget_closed(outputs& out) {
  std::erase_if(duties_, [&](const auto& each) {
    const auto& [id, d] = each;
    if (!d.closed || busy(d)) return false;
    const auto last = attempts_.find(d.target);
    const auto target = members_.find(d.target);
    if (d.may_have_sent_off || d.parts.empty() || last == attempts_.end() || target == members_.end()) return true;
    const auto& a = last->second.value;
    if (a.id == id && a.gate_without_off != stamp{} && target->second.acts_from > a.gate_without_off)
      out.emplace_back(
          say{spoken(id, command::plug_report{d.parts.begin()->first, d.target, command::plug_event::no_off_sent, id})});
    return true;
  });
}

} // namespace troupe::fencing
