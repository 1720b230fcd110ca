#include "tools/keepalived/tracks.hpp"

#include "messages/types/utf8.hpp"
#include "tools/keepalived/script_track.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::keepalived {

namespace track_lists {

struct entry {
  place at;
  std::string keyword;
  config::track value;
};

auto same_target_as(const config::track& t) {
  return [&t](const entry& e) {
    return e.value.tcp == t.tcp && e.value.command == t.command && e.value.interface == t.interface;
  };
}

// Collects the tracks that Keepalived really uses on one node.
class collector {
public:
  collector(const candidate& c, notes& found)
    : candidate_(c)
    , found_(found) {}

  std::vector<entry> run() && {
    for (const auto* each : candidate_.instances) {
      const auto* group = group_of(*candidate_.of, *each);
      const bool owner = each->priority == owner_priority;
      if (each->tracks_interface && !each->interface.empty()) add_interface({each->at, each->interface}, *each, true);
      if (!each->tracks_interface && has_address_on(each->interface))
        found_.add(note_kind::differs, each->at, "dont_track_primary",
                   "an address always follows its interface's carrier");
      for (const auto& t : each->tracks) add(t, *each, !owner && (group == nullptr || group->member_weights));
      if (group == nullptr || group->members.front() != each->name) continue;
      for (const auto& t : group->tracks) add(t, *each, !owner);
    }
    return std::move(out_);
  }

private:
  [[nodiscard]] bool has_address_on(const std::string& interface) const {
    return std::ranges::any_of(candidate_.instances, [&](const instance* each) {
      return std::ranges::any_of(each->addresses, [&](const address& a) { return a.value.interface == interface; });
    });
  }

  void add(const tracked& t, const instance& of, bool weights_count) {
    if (out_.size() > max_entries) return; // max_tracks is exceeded, which is reported
    t.is_script ? add_script(t, weights_count) : add_interface(t, of, weights_count);
  }

  void add_script(const tracked& t, bool weights_count) {
    const auto& s = *std::ranges::find(candidate_.of->scripts, t.name, &script::name);
    const int weight = t.weighted.weight.value_or(s.weighted.weight.value_or(0));
    const bool reversed = t.weighted.reverse.value_or(s.weighted.reverse.value_or(false));
    if (weight != 0 && !weights_count)
      return found_.add(note_kind::remark, t.at, "track_script",
                        "ignored, as in Keepalived: it has a weight, and its instance is in a sync group or has "
                        "priority 255");
    if (auto track = script_track(s, *candidate_.of, reversed, found_))
      keep({t.at, "track_script", std::move(*track)}, reversed ? -weight : weight);
  }

  void add_interface(const tracked& t, const instance& of, bool weights_count) {
    const auto* keyword = "track_interface";
    int weight = t.weighted.weight.value_or(0);
    if (t.weighted.reverse.value_or(false))
      return found_.add(note_kind::differs, t.at, keyword, "not converted: reverse");
    if (t.name.size() > config::max_interface_name)
      return found_.add(note_kind::error, t.at, keyword, "invalid interface name. Use at most 15 characters");
    if (!valid_utf8(t.name) || t.name.find('\0') != std::string::npos)
      return found_.add(note_kind::error, t.at, keyword, "invalid interface name. Write it in ASCII");
    if (weight != 0 && (!weights_count || (t.name == of.interface && of.tracks_interface))) {
      found_.add(note_kind::remark, t.at, keyword, "the weight is ignored, as in Keepalived");
      weight = 0;
    }
    if (has_address_on(t.name)) return; // an address follows its own interface's carrier
    config::track track;
    track.interface = t.name;
    keep({t.at, keyword, std::move(track)}, weight);
  }

  // The instances of a sync group usually repeat the same tracks.
  void keep(entry e, int weight) {
    e.value.weight = weight * score_per_priority;
    const auto known = std::ranges::find_if(out_, same_target_as(e.value));
    if (known == out_.end())
      out_.push_back(std::move(e));
    else if (known->value != e.value)
      found_.add(note_kind::differs, e.at, e.keyword,
                 "tracked twice. The settings of " + to_text(known->at) + " are used");
  }

  const candidate& candidate_;
  notes& found_;
  std::vector<entry> out_;
};

} // namespace track_lists

std::vector<config::track> tracks_of(const service& s, notes& found) {
  using track_lists::same_target_as;
  std::vector<std::vector<track_lists::entry>> lists;
  for (const auto& c : s.candidates) lists.push_back(track_lists::collector(c, found).run());
  std::vector<config::track> out;
  for (const auto& list : lists)
    for (const auto& e : list) {
      const auto has_it = [&](const auto& other) { return std::ranges::any_of(other, same_target_as(e.value)); };
      const auto first = std::ranges::find_if(lists.front(), same_target_as(e.value));
      if (!std::ranges::all_of(lists, has_it))
        found.add(note_kind::differs, e.at, e.keyword,
                  "not converted, because it is not the same on all nodes. Track one script that exists on every node");
      else if (first->value != e.value)
        found.add(note_kind::differs, e.at, e.keyword,
                  "the nodes have different settings. Those of " + to_text(first->at) + " are used");
      else if (&list == &lists.front() && out.size() == config::max_tracks)
        found.add(note_kind::error, e.at, e.keyword,
                  fmt::format("more than {} tracks for one service. Combine some scripts", config::max_tracks));
      else if (&list == &lists.front())
        out.push_back(e.value);
    }
  return out;
}

void report_unused_scripts(const settings& node, notes& found) {
  std::set<std::string> used;
  const auto collect = [&](const auto& owners) {
    for (const auto& owner : owners)
      for (const auto& t : owner.tracks)
        if (t.is_script) used.insert(t.name);
  };
  collect(node.instances);
  collect(node.groups);
  for (const auto& s : node.scripts)
    if (!used.contains(s.name)) found.add(note_kind::not_needed, s.at, "vrrp_script", "nothing tracks it");
}

} // namespace troupe::keepalived
