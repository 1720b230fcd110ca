#include "actors/cluster/ledger/calendar_watch.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/cluster_clock.hpp"

#include <algorithm>

namespace troupe::cluster {

using std::chrono::milliseconds;

namespace {

// Where the middle one of the voters' calendars is, ahead of cluster time; as near to `before` as that leaves open.
std::optional<milliseconds> middle_of(const state& s, const std::map<node_name, milliseconds>& ahead,
                                      milliseconds before) {
  std::vector<milliseconds> voters;
  for (auto& v : s.constitution().voters)
    if (auto found = ahead.find(v.node); found != ahead.end()) voters.push_back(found->second);
  if (2 * voters.size() <= s.constitution().voters.size()) return std::nullopt;
  std::ranges::sort(voters);
  return std::clamp(before, voters[(voters.size() - 1) / 2], voters[voters.size() / 2]);
}

} // namespace

bool contradicts_record(const state& s, stamp cluster_time, const consensus::calendar_shown& own) {
  auto ahead = troupe::span(cluster_time, own.shows);
  if (const auto* found = s.find(calendars_key{})) {
    ahead -= found->value.ahead;
    for (const auto& off : found->value.off)
      if (off.node == own.node) ahead -= off.by;
  }
  return std::chrono::abs(ahead) > calendar_noted;
}

bool has_most_voters(const state& s, std::span<const consensus::calendar_shown> shown) {
  const auto& voters = s.constitution().voters;
  auto known = std::ranges::count_if(voters, [&](auto& v) {
    return std::ranges::find(shown, v.node, &consensus::calendar_shown::node) != shown.end();
  });
  return 2 * known > std::ssize(voters);
}

std::optional<command::calendars> other_calendars(const state& s, stamp cluster_time,
                                                  std::span<const consensus::calendar_shown> shown) {
  auto* found = s.find(calendars_key{});
  auto before = found ? found->value : command::calendars{};
  std::map<node_name, milliseconds> ahead, noted;
  for (auto& c : shown) ahead[c.node] = troupe::span(cluster_time, c.shows);
  for (auto& off : before.off) noted[off.node] = off.by;

  auto middle = middle_of(s, ahead, before.ahead);
  if (!middle) return std::nullopt;
  command::calendars next{std::chrono::abs(*middle - before.ahead) > calendar_noted ? *middle : before.ahead, {}};
  for (auto& [key, m] : s.all<member_key>()) {
    auto now = ahead.find(key.node);
    auto then = noted.find(key.node);
    bool was_off = then != noted.end();
    if (now == ahead.end()) { // a new leader may not have heard it yet
      if (was_off && is_present(m.value)) next.off.push_back({key.node, then->second});
      continue;
    }
    auto by = now->second - *middle;
    if (std::chrono::abs(by) <= (was_off ? calendar_noted / 2 : calendar_noted)) continue;
    bool same = was_off && std::chrono::abs(by - then->second) <= calendar_noted;
    next.off.push_back({key.node, same ? then->second : by});
  }
  return next == before ? std::nullopt : std::optional(std::move(next));
}

} // namespace troupe::cluster
