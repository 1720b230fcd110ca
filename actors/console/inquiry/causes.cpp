#include "actors/console/inquiry/causes.hpp"

#include <algorithm>
#include <functional>

namespace troupe::console {

const event* causes::find(log_index index) const {
  auto found = std::lower_bound(history_.begin(), history_.end(), index,
                                [](const event& e, log_index i) { return e.index < i; });
  return found != history_.end() && found->index == index ? &*found : nullptr;
}

// A report answers many acts: those of other resources led to their parts, not to this one's.
std::vector<log_index> causes::concerning(const event& e) const {
  std::set<log_index> ours, theirs;
  for (auto& p : e.parts)
    if (p.request != log_index{}) (p.resource.text == subject_ ? ours : theirs).insert(p.request);
  bool told = std::any_of(e.parts.begin(), e.parts.end(), [&](auto& p) { return p.resource.text == subject_; });
  std::vector<log_index> out;
  for (auto& c : e.causes)
    if (!told || ours.contains(c) || !theirs.contains(c)) out.push_back(c);
  return out;
}

std::pair<const event*, const event_data*> causes::unrecovered_monitor(const resource_name& r,
                                                                       const node_name& node) const {
  for (auto e = history_.rbegin(); e != history_.rend(); ++e)
    for (const auto& p : e->parts) {
      if (e->refused != refusal::none || p.resource != r || p.node != node) continue;
      const bool is_monitor = p.kind == event_kind::monitor_result;
      if (is_monitor && p.result == event_result::failed) return {&*e, &p};
      if (p.result == event_result::ok && (is_monitor || p.action == event_action::start)) return {};
    }
  return {};
}

void causes::follow(explanation& out) {
  std::size_t parts_bytes = 0;
  while (!ahead_.empty()) {
    auto newest = std::prev(ahead_.end());
    auto index = *newest;
    ahead_.erase(newest);
    auto* e = find(index);
    if (!e) {
      out.forgotten.push_back(index);
      continue;
    }
    if (out.chain.size() == max_chain) {
      out.longer = true;
      return;
    }
    auto told = *e;
    told.what = text_of(*e, subject_);
    auto is_asked = [&](const event_data& p) { return p.resource.text == subject_; };
    if (std::ranges::any_of(told.parts, is_asked)) std::erase_if(told.parts, std::not_fn(is_asked));
    limit_parts(told, parts_bytes);
    told.causes = concerning(*e);
    for (auto& c : told.causes)
      if (c < index) ahead_.insert(c); // a command cannot have been caused by a later one
    out.chain.push_back(std::move(told));
  }
}

} // namespace troupe::console
