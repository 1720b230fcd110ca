#include "actors/attributes/dampening.hpp"

#include <algorithm>
#include <charconv>

namespace troupe::attributes {

namespace dampening_detail {

using cluster::attribute_key;
using std::chrono::milliseconds;

struct delayed_value {
  std::optional<std::string> value;
  duration delay{};
};

attribute_key published_key(attribute_key key) {
  key.name.insert(0, cluster::dampen_attribute);
  return key;
}

// "5000ms=VALUE", or "5000ms" for a deletion.
std::string encode(const delayed_value& v) {
  return std::to_string(std::chrono::ceil<milliseconds>(v.delay).count()) + "ms" + (v.value ? "=" + *v.value : "");
}

std::optional<delayed_value> decode(const std::optional<std::string>& text) {
  if (!text) return std::nullopt;
  std::uint32_t count = 0;
  const auto* last = text->data() + text->size();
  auto [end, error] = std::from_chars(text->data(), last, count);
  std::string_view rest(end, static_cast<std::size_t>(last - end));
  if (error != std::errc{} || (rest != "ms" && !rest.starts_with("ms="))) return std::nullopt;
  delayed_value out{std::nullopt, std::min<duration>(milliseconds{count}, max_delay)};
  if (rest != "ms") out.value = rest.substr(3);
  return out;
}

bool can_be_delayed(const attribute_key& key) {
  return key.lasts == command::lifetime::reboot && !key.node.empty() && !key.name.empty() &&
         key.name.size() + cluster::dampen_attribute.size() <= command::max_attribute_name &&
         cluster::find_reserved_attribute(key.name) == nullptr;
}

} // namespace dampening_detail

void dampening::take(const cluster::state& whole, const book& notes, instant now) {
  supported_ = whole.has(cluster::attribute_dampening);
  std::vector<cluster::attribute_key> known;
  for (const auto& [name, a] : attributes_)
    for (const auto& p : a.nodes) known.push_back({p.first, command::lifetime::reboot, name});
  for (const auto& key : known) refresh(key, notes, now);
  for (const auto& row : whole.all<cluster::attribute_key>()) refresh(row.first, notes, now);
}

void dampening::take(const cluster::delta& news, const book& notes, instant now) {
  for (const auto& c : news.changes) {
    if (const auto* row = std::get_if<cluster::row_change<cluster::attribute_key>>(&c)) refresh(row->key, notes, now);
    if (const auto* row = std::get_if<cluster::row_change<cluster::charter_key>>(&c); row != nullptr && row->now)
      supported_ = has(row->now->value.level, cluster::attribute_dampening);
  }
}

void dampening::refresh(const cluster::attribute_key& changed, const book& notes, instant now) {
  using namespace dampening_detail;
  auto key = changed;
  if (key.name.starts_with(cluster::dampen_attribute)) key.name.erase(0, cluster::dampen_attribute.size());
  if (!can_be_delayed(key)) return;
  auto wanted = decode(notes.committed(published_key(key)));
  if (!wanted) {
    auto a = attributes_.find(key.name);
    if (a != attributes_.end() && a->second.nodes.erase(key.node) > 0 && a->second.nodes.empty()) attributes_.erase(a);
    return;
  }
  auto& a = attributes_[key.name];
  auto [at, is_new] = a.nodes.try_emplace(key.node);
  auto& p = at->second;
  bool differs = wanted->value != notes.committed(key);
  bool new_value = is_new || p.value != wanted->value;
  if (new_value || (differs && !p.differs)) a.last_change = now;
  if (is_new || differs != p.differs) p.since = now;
  if (p.differs && !differs && !new_value) retry_ = {}, retry_at_ = {};
  p = {std::move(wanted->value), wanted->delay, differs, p.since};
}

const dampening::published* dampening::find(const cluster::attribute_key& key) const {
  auto a = attributes_.find(key.name);
  if (a == attributes_.end()) return nullptr;
  auto p = a->second.nodes.find(key.node);
  return p == a->second.nodes.end() ? nullptr : &p->second;
}

book::noted dampening::note(book& notes, const command::attribute_item& item, duration delay) {
  using namespace dampening_detail;
  auto key = notes.as_configured({item.node, item.lasts, item.name});
  if (!supported_ || !can_be_delayed(key)) return notes.note(item);
  auto record = published_key(key);
  delay = std::clamp(delay, duration{}, max_delay);
  if (!notes.read(record) && (delay == duration{} || notes.read(key) == item.value)) return notes.note(item);
  command::attribute_item publish{record.node, record.lasts, record.name, encode({item.value, delay})};
  if (publish.value->size() > command::max_attribute_value) publish.value.reset();
  auto taken_in = notes.note(publish);
  if (taken_in.how == taken::full) return taken_in;
  if (own_.size() < cluster::max_attributes) own_.insert(key);
  return publish.value && delay != duration{} ? taken_in : notes.note(item);
}

std::optional<std::string> dampening::read(const book& notes, const cluster::attribute_key& key) {
  using namespace dampening_detail;
  auto wanted = can_be_delayed(key) ? decode(notes.read(published_key(key))) : std::nullopt;
  return wanted ? wanted->value : notes.read(key);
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
  if (!supported_ || now < retry_at_) return {};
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
  retry_ = out.empty() ? duration{} : std::clamp(2 * retry_, first_write_retry, max_write_retry);
  retry_at_ = now + retry_;
  return out;
}

void dampening::clean_up(book& notes, instant now) {
  std::erase_if(own_, [&](const cluster::attribute_key& key) {
    const auto* p = find(key);
    if (p == nullptr || p->differs || now < p->since + keep_published) return false;
    auto record = dampening_detail::published_key(key);
    bool is_newest = notes.read(record) == notes.committed(record);
    if (is_newest && notes.note({record.node, record.lasts, record.name, {}}).how != taken::full) return true;
    attributes_.at(key.name).nodes.at(key.node).since = now; // try again later
    return false;
  });
}

std::optional<instant> dampening::next_deadline(bool leads) const {
  std::optional<instant> first;
  auto consider = [&](instant at) { first = std::min(first.value_or(at), at); };
  for (const auto& key : own_)
    if (const auto* p = find(key); p != nullptr && !p->differs) consider(p->since + keep_published);
  if (!leads || !supported_) return first;
  for (const auto& a : attributes_)
    if (auto at = write_at(a.second)) consider(std::max(*at, retry_at_));
  return first;
}

} // namespace troupe::attributes
