#include "messages/config/patch.hpp"

#include <algorithm>
#include <map>

namespace troupe::config {

namespace patching {

// Of the items with the same search key. An item that is not found is stored in full, which costs only space.
constexpr std::size_t max_candidates = 16;

struct list_rules {
  patched_list id;
  std::size_t max_items;
  bool sorted; // by name, without repeats
};

// The limits and orders are those of `Cluster` in schema/config.capnp.
template <class Visit>
void for_each_list(Visit visit) {
  visit(&cluster::nodes, list_rules{patched_list::nodes, max_nodes, true});
  visit(&cluster::resources, list_rules{patched_list::resources, max_resources, true});
  visit(&cluster::groups, list_rules{patched_list::groups, max_groups, true});
  visit(&cluster::locations, list_rules{patched_list::locations, max_constraints, false});
  visit(&cluster::colocations, list_rules{patched_list::colocations, max_constraints, false});
  visit(&cluster::orders, list_rules{patched_list::orders, max_constraints, false});
  visit(&cluster::devices, list_rules{patched_list::devices, max_devices, true});
  visit(&cluster::tickets, list_rules{patched_list::tickets, max_constraints, false});
}

template <class Named>
std::string search_key(const Named& item) {
  return item.name.text;
}
std::string search_key(const location& l) {
  return l.what + '/' + l.node.text;
}
std::string search_key(const colocation& c) {
  return c.what + '/' + c.with;
}
std::string search_key(const order& o) {
  return o.first + '/' + o.then;
}
std::string search_key(const ticket& t) {
  return t.name + '/' + t.what;
}

// Finds the items of a new list in the list of the base.
template <class Item>
class finder {
public:
  explicit finder(const std::vector<Item>& base)
    : base_(base) {}

  std::optional<std::uint32_t> find(const Item& item) {
    auto found = expected_ < base_.size() && base_[expected_] == item ? std::optional(expected_) : search(item);
    if (found) expected_ = *found + 1;
    return found;
  }

private:
  std::optional<std::uint32_t> search(const Item& item) {
    if (by_key_.empty())
      for (std::uint32_t i = 0; i < base_.size(); ++i) by_key_.emplace(search_key(base_[i]), i);
    const auto key = search_key(item);
    auto at = by_key_.lower_bound(key);
    for (std::size_t tried = 0; tried < max_candidates && at != by_key_.end() && at->first == key; ++tried, ++at)
      if (base_[at->second] == item) return at->second;
    return std::nullopt;
  }

  const std::vector<Item>& base_;
  std::uint32_t expected_ = 0; // the position after the last match
  std::multimap<std::string, std::uint32_t> by_key_;
};

// Returns the items of `next` that are not in `base`, and appends runs for the others.
template <class Item>
std::vector<Item> split(const std::vector<Item>& base, std::vector<Item> next, patched_list id,
                        std::vector<kept_run>& runs) {
  finder<Item> in_base(base);
  std::vector<Item> added;
  for (std::uint32_t at = 0; at < next.size(); ++at) {
    const auto from = in_base.find(next[at]);
    auto* last = runs.empty() || runs.back().list != id ? nullptr : &runs.back();
    if (!from)
      added.push_back(std::move(next[at]));
    else if (last != nullptr && last->at + last->count == at && last->from + last->count == *from)
      ++last->count;
    else
      runs.push_back({id, at, *from, 1});
  }
  return added;
}

// `items` has the added items before the call, and the whole list after it. False: the runs do not fit.
template <class Item>
bool merge(std::vector<Item>& items, const std::vector<Item>& base, const patch& change, const list_rules& rules) {
  const auto size = items.size() + kept_items(change, rules.id);
  if (size > rules.max_items) return false;
  std::vector<Item> out;
  out.reserve(size);
  auto added = items.begin();
  for (const auto& run : change.kept) {
    if (run.list != rules.id) continue;
    while (out.size() < run.at && added != items.end()) out.push_back(std::move(*added++));
    if (out.size() != run.at || std::size_t{run.from} + run.count > base.size()) return false;
    out.insert(out.end(), base.begin() + run.from, base.begin() + run.from + run.count);
  }
  while (added != items.end()) out.push_back(std::move(*added++));
  items = std::move(out);
  if constexpr (requires(const Item& item) { item.name; })
    return !rules.sorted || std::adjacent_find(items.begin(), items.end(), [](const Item& a, const Item& b) {
                              return !(a.name < b.name);
                            }) == items.end();
  else
    return true;
}

} // namespace patching

patch make_patch(const cluster& base, cluster next) {
  patch out{std::move(next), {}};
  patching::for_each_list([&](auto list, const patching::list_rules& rules) {
    out.rest.*list = patching::split(base.*list, std::move(out.rest.*list), rules.id, out.kept);
  });
  return out;
}

result<cluster> apply_patch(const cluster& base, const patch& change) {
  auto out = change.rest;
  bool fits = true;
  patching::for_each_list([&](auto list, const patching::list_rules& rules) {
    fits = fits && patching::merge(out.*list, base.*list, change, rules);
  });
  if (!fits) return failure("the difference does not fit the configuration that it replaces");
  return out;
}

std::size_t kept_items(const patch& change, patched_list list) {
  std::size_t sum = 0;
  for (const auto& run : change.kept)
    if (run.list == list) sum += run.count;
  return sum;
}

} // namespace troupe::config
