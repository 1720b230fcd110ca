#include "actors/attributes/dampening.hpp"

#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::attributes {

static bool can_be_delayed(const cluster::attribute_key& key) {
  return key.lasts == command::lifetime::reboot && !key.node.empty() && !key.name.empty() &&
         cluster::find_reserved_attribute(key.name) == nullptr;
}

void dampening::take(const cluster::state& whole, const book& notes, instant now) {
  const auto before = std::exchange(records_, {});
  for (const auto& [key, record] : whole.all<cluster::delayed_key>()) records_[key] = record.value;
  for (const auto* records : {&before, &std::as_const(records_)})
    for (const auto& each : *records) refresh(each.first, notes, now);
  advance(whole.index());
}

void dampening::take(const cluster::delta& news, const book& notes, instant now) {
  std::set<cluster::delayed_key> changed;
  for (const auto& c : news.changes) {
    if (const auto* row = std::get_if<cluster::row_change<cluster::delayed_key>>(&c)) {
      records_.erase(row->key);
      if (row->now) records_[row->key] = row->now->value;
      changed.insert(row->key);
    }
    if (const auto* row = std::get_if<cluster::row_change<cluster::attribute_key>>(&c))
      changed.insert({row->key.node, row->key.name});
  }
  for (const auto& key : changed) refresh(key, notes, now);
  advance(news.at);
}

void dampening::advance(log_index index) {
  index_ = index;
  if (!sent_at_ || index_ < *sent_at_) return;
  sent_.reset();
  sent_at_.reset();
}

void dampening::refresh(const cluster::delayed_key& key, const book& notes, instant now) {
  const auto record = records_.find(key);
  if (record == records_.end()) {
    auto a = attributes_.find(key.name);
    if (a != attributes_.end() && a->second.nodes.erase(key.node) > 0 && a->second.nodes.empty()) attributes_.erase(a);
    return;
  }
  const auto& wanted = record->second;
  auto& a = attributes_[key.name];
  auto [at, is_new] = a.nodes.try_emplace(key.node);
  auto& p = at->second;
  bool differs = wanted.value != notes.committed({key.node, command::lifetime::reboot, key.name});
  bool new_value = is_new || p.value != wanted.value;
  if (new_value || (differs && !p.differs)) a.last_change = now;
  if (is_new || differs != p.differs) p.since = now;
  if (p.differs && !differs && !new_value) retry_ = {}, retry_at_ = {};
  p = {wanted.value, wanted.delay, differs, p.since};
}

const dampening::published* dampening::find(const cluster::delayed_key& key) const {
  auto a = attributes_.find(key.name);
  if (a == attributes_.end()) return nullptr;
  auto p = a->second.nodes.find(key.node);
  return p == a->second.nodes.end() ? nullptr : &p->second;
}

std::optional<command::delayed_value> dampening::newest(const cluster::delayed_key& key) const {
  if (const auto waiting = unsent_.find(key); waiting != unsent_.end()) return waiting->second;
  if (sent_ && sent_->node == key.node && sent_->name == key.name) return sent_->change;
  const auto record = records_.find(key);
  return record != records_.end() ? std::optional(record->second) : std::nullopt;
}

book::noted dampening::note(book& notes, const command::attribute_item& item, duration delay) {
  const auto key = notes.as_configured({item.node, item.lasts, item.name});
  if (!can_be_delayed(key) || !notes.has_node(key.node)) return notes.note(item);
  const cluster::delayed_key record{key.node, key.name};
  const command::delayed_value change{
      item.value, std::clamp(std::chrono::ceil<std::chrono::milliseconds>(delay), {}, command::max_attribute_delay)};
  const bool at_once = change.delay.count() == 0;
  const auto before = newest(record);
  if (!before && (at_once || notes.read(key) == item.value)) return notes.note(item);
  if (before != change) {
    if (unsent_.size() >= max_pending && !unsent_.contains(record)) return {taken::full, 0};
    unsent_[record] = change;
  }
  if (own_.size() < cluster::max_attributes) own_.insert(record);
  return at_once ? notes.note(item) : book::noted{taken::same, 0};
}

std::optional<std::string> dampening::read(const book& notes, const cluster::attribute_key& key) const {
  const auto wanted = can_be_delayed(key) ? newest({notes.as_configured(key).node, key.name}) : std::nullopt;
  return wanted ? wanted->value : notes.read(key);
}

std::optional<command::attribute_delayed> dampening::next() {
  if (sent_ || unsent_.empty()) return std::nullopt;
  auto first = unsent_.extract(unsent_.begin());
  sent_ = {first.key().node, first.key().name, std::move(first.mapped())};
  return sent_;
}

void dampening::answered(std::optional<outcome> result) {
  TROUPE_ASSERT(sent_, "only a command that was sent is answered");
  if (!result) unsent_.try_emplace({sent_->node, sent_->name}, sent_->change);
  sent_at_ = result ? result->index : index_;
  advance(index_);
}

std::optional<instant> dampening::write_at(const attribute& a) {
  std::optional<instant> latest;
  duration delay{};
  for (const auto& [node, p] : a.nodes) {
    if (!p.differs) continue;
    delay = std::max(delay, p.delay);
    latest = std::min(latest.value_or(instant::max()), p.since + max_postponements * p.delay);
  }
  return latest ? std::optional(std::min(*latest, a.last_change + delay)) : std::nullopt;
}

std::vector<command::attributes> dampening::due_writes(instant now) {
  if (now < retry_at_) return {};
  // After a second failure each value goes alone, so that one which the kernel refuses does not block the others.
  auto max_items = retry_ > first_write_retry ? 1 : command::max_attribute_items;
  std::vector<command::attributes> out;
  for (const auto& [name, a] : attributes_) {
    if (write_at(a).value_or(instant::max()) > now) continue;
    for (const auto& [node, p] : a.nodes) {
      if (!p.differs || now < p.since + p.delay) continue;
      if (out.empty() || out.back().items.size() == max_items) out.emplace_back();
      out.back().items.push_back({node, command::lifetime::reboot, name, p.value});
    }
  }
  retry_ = out.empty() ? duration{} : std::max(first_write_retry, next_backoff(retry_, max_write_retry));
  retry_at_ = now + retry_;
  return out;
}

void dampening::clean_up(instant now) {
  std::erase_if(own_, [&](const cluster::delayed_key& key) {
    const auto* p = find(key);
    if (p == nullptr || p->differs || now < p->since + keep_published) return false;
    if (newest(key) != records_.at(key)) {
      attributes_.at(key.name).nodes.at(key.node).since = now; // try again later
      return false;
    }
    unsent_[key] = std::nullopt;
    return true;
  });
}

std::optional<instant> dampening::next_deadline(bool leads) const {
  std::optional<instant> first;
  auto consider = [&](instant at) { first = std::min(first.value_or(at), at); };
  for (const auto& key : own_)
    if (const auto* p = find(key); p != nullptr && !p->differs) consider(p->since + keep_published);
  if (!leads) return first;
  for (const auto& a : attributes_)
    if (auto at = write_at(a.second)) consider(std::max(*at, retry_at_));
  return first;
}

} // namespace troupe::attributes
