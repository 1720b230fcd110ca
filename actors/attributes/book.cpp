#include "actors/attributes/book.hpp"

#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/reports/trouble_attributes.hpp"
#include "actors/cluster/followed_rows.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/sites.hpp"
#include "messages/console/console.hpp"
#include "messages/findings/published.hpp"

#include <iterator>
#include <strings.h>

namespace troupe::attributes {

using cluster::attribute_key;

void book::take(const cluster::state& whole) {
  said_.clear();
  of_records_.clear();
  of_findings_.clear();
  configured_.clear();
  cluster::for_each_followed_row(whole, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  index_ = whole.index();
  forget_landed();
}

void book::take(const cluster::delta& news) {
  cluster::for_each_followed_row(news, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  index_ = news.at;
  forget_landed();
}

void book::row(const cluster::row_change<attribute_key>& c) {
  if (c.now)
    said_[c.key] = c.now->value.value;
  else
    said_.erase(c.key);
}

void book::row(const cluster::row_change<cluster::configuration_key>& c) {
  configured_.clear();
  nodes_.clear();
  if (!c.now) return;
  for (auto& n : c.now->value.value.nodes) nodes_.insert(n.name);
  for (auto& [name, value] : c.now->value.value.attributes) configured_[{{}, command::lifetime::forever, name}] = value;
  for (auto& n : c.now->value.value.nodes)
    for (auto& [name, value] : n.attributes) configured_[{n.name, command::lifetime::forever, name}] = value;
  for (auto& n : c.now->value.value.nodes)
    if (!n.site.empty()) configured_[{n.name, command::lifetime::forever, std::string(config::site_attribute)}] = n.site;
}

static std::string listed_text(const auto& record) { return attribute_forms::attribute_text(record); }
static std::string listed_text(const cluster::recovery_record& record) { return cluster::recovery_text(record); }

template <class Key>
static void list_record(std::map<attribute_key, std::string>& list, const cluster::row_change<Key>& c) {
  auto key = attribute_forms::attribute_key_of(c.key);
  if (c.now)
    list[key] = console::cut(listed_text(c.now->value), command::max_attribute_value);
  else
    list.erase(key);
}

void book::row(const cluster::row_change<cluster::storage_key>& c) { list_record(of_records_, c); }
void book::row(const cluster::row_change<cluster::ticket_key>& c) { list_record(of_records_, c); }
void book::row(const cluster::row_change<cluster::cleanup_key>& c) { list_record(of_records_, c); }
void book::row(const cluster::row_change<cluster::recovery_key>& c) { list_record(of_records_, c); }

void book::row(const cluster::row_change<cluster::findings_key>& c) {
  if (auto listed = of_findings_.extract(c.key))
    for (const auto& key : listed.mapped()) of_records_.erase(key);
  if (!c.now || c.key.node.empty()) return;
  for (const auto& each : c.now->value.items) {
    const auto f = console::from_published(c.key, each);
    const auto name = cluster::trouble_name(f);
    if (!name || name->size() > command::max_attribute_name) continue;
    const auto& key = of_findings_[c.key].emplace_back(attribute_key{c.key.node, command::lifetime::reboot, *name});
    of_records_[key] = console::cut(cluster::trouble_text(f), command::max_attribute_value);
  }
}

void book::forget_landed() {
  if (index_ >= landing_at_) landing_.clear();
}

attribute_key book::as_configured(attribute_key key) const {
  if (key.node.empty() || nodes_.contains(key.node)) return key;
  for (auto& n : nodes_)
    if (::strcasecmp(n.text.c_str(), key.node.text.c_str()) == 0) return key.node = n, key;
  return key;
}

std::optional<std::string> book::read(const attribute_key& asked) const {
  auto key = as_configured(asked);
  for (auto* known : {&waiting_, &on_its_way_, &singly_, &landing_})
    if (auto found = known->find(key); found != known->end()) return found->second.value;
  for (auto* known : {&said_, &of_records_, &configured_})
    if (auto found = known->find(key); found != known->end()) return found->second;
  return {};
}

std::optional<std::string> book::committed(const attribute_key& key) const {
  auto found = said_.find(key);
  return found == said_.end() ? std::nullopt : std::optional(found->second);
}

std::map<attribute_key, std::string> book::all(secrets copies) const {
  auto is_wanted = [copies](const attribute_key& key) {
    return copies == secrets::included || !key.name.starts_with(config::secret_attribute);
  };
  std::map<attribute_key, std::string> out;
  for (const auto& row : said_)
    if (is_wanted(row.first)) out.insert(out.end(), row);
  out.insert(of_records_.begin(), of_records_.end());
  out.insert(configured_.begin(), configured_.end());
  for (auto* changed : {&landing_, &singly_, &on_its_way_, &waiting_}) // the last word last
    for (auto& [key, change] : *changed)
      if (change.value && is_wanted(key))
        out[key] = *change.value;
      else
        out.erase(key);
  return out;
}

book::noted book::note(const command::attribute_item& item) {
  auto key = as_configured({item.node, item.lasts, item.name});
  if (!waiting_.contains(key)) {
    auto sent = on_its_way_.find(key), again = singly_.find(key);
    auto* last = sent != on_its_way_.end() ? &sent->second : again != singly_.end() ? &again->second : nullptr;
    if (!last && read(key) == item.value) return {taken::same, 0};
    if (last && last->value == item.value) {
      last->tickets.push_back(++last_);
      return {taken::pending, last_};
    }
  }
  if (!waiting_.contains(key) && waiting_.size() >= max_pending) return {taken::full, 0};
  auto& change = waiting_[key];
  change.value = item.value;
  change.tickets.push_back(++last_);
  return {taken::pending, last_};
}

std::optional<command::attributes> book::next() {
  if (!on_its_way_.empty() || (singly_.empty() && waiting_.empty())) return {};
  command::attributes out;
  auto most = singly_.empty() ? command::max_attribute_items : 1;
  auto& from = singly_.empty() ? waiting_ : singly_;
  while (!from.empty() && out.items.size() < most) {
    auto first = from.extract(from.begin());
    auto& key = first.key();
    out.items.push_back({key.node, key.lasts, key.name, first.mapped().value});
    on_its_way_.insert(std::move(first));
  }
  return out;
}

std::vector<ticket> book::answered(const outcome& what) {
  if (what.refused != refusal::none && on_its_way_.size() > 1) {
    singly_ = std::move(on_its_way_);
    on_its_way_.clear();
    return {};
  }
  std::vector<ticket> done;
  for (auto& [key, change] : on_its_way_) done.insert(done.end(), change.tickets.begin(), change.tickets.end());
  landing_.clear();
  if (what.refused == refusal::none) {
    landing_ = std::move(on_its_way_);
    landing_at_ = what.index;
    forget_landed();
  }
  on_its_way_.clear();
  return done;
}

void book::not_taken() {
  for (auto& [key, change] : on_its_way_) {
    auto [at, fresh] = waiting_.try_emplace(key, change);
    if (!fresh) at->second.tickets.insert(at->second.tickets.end(), change.tickets.begin(), change.tickets.end());
  }
  on_its_way_.clear();
}

} // namespace troupe::attributes
