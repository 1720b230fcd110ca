#include "tools/keepalived/tracks.hpp"

#include "messages/types/utf8.hpp"
#include "tools/keepalived/process_track.hpp"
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
    return e.value.tcp == t.tcp && e.value.command == t.command && e.value.user == t.user &&
           e.value.interface == t.interface;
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
    const auto& node = *candidate_.of;
    switch (t.kind) {
    case track_kind::interface: return add_interface(t, of, weights_count);
    case track_kind::script: {
      const auto& s = *std::ranges::find(node.scripts, t.name, &script::name);
      return add_test(t, "track_script", s.weighted, weights_count,
                      [&](bool reversed) { return script_track(s, node, reversed, found_); });
    }
    case track_kind::process: {
      const auto& p = *std::ranges::find(node.processes, t.name, &process::name);
      return add_test(t, "track_process", p.weighted, weights_count,
                      [&](bool reversed) { return process_track(p, reversed, found_); });
    }
    }
  }

  template <class Convert>
  void add_test(const tracked& t, const char* keyword, const weighting& defaults, bool weights_count, Convert convert) {
    const int weight = t.weighted.weight.value_or(defaults.weight.value_or(0));
    const bool reversed = t.weighted.reverse.value_or(defaults.reverse.value_or(false));
    if (weight != 0 && !weights_count)
      return found_.add(note_kind::remark, t.at, keyword,
                        "ignored, as in Keepalived: it has a weight, and its instance is in a sync group or has "
                        "priority 255");
    if (auto track = convert(reversed)) keep({t.at, keyword, std::move(*track)}, reversed ? -weight : weight);
  }

  void add_interface(const tracked& t, const instance& of, bool weights_count) {
    const auto* keyword = "track_interface";
    const int weight = t.weighted.weight.value_or(0);
    if (t.weighted.reverse.value_or(false))
      return found_.add(note_kind::differs, t.at, keyword, "not converted: reverse");
    if (t.name.size() > config::max_interface_name)
      return found_.add(note_kind::error, t.at, keyword, "invalid interface name. Use at most 15 characters");
    if (!valid_utf8(t.name) || t.name.find('\0') != std::string::npos)
      return found_.add(note_kind::error, t.at, keyword, "invalid interface name. Write it in ASCII");
    if (weight != 0 && (of.priority == owner_priority || (t.name == of.interface && of.tracks_interface)))
      return found_.add(note_kind::remark, t.at, keyword, "ignored with this weight, as in Keepalived");
    if (weight != 0 && !weights_count)
      found_.add(note_kind::remark, t.at, keyword,
                 "the weight counts, as in Keepalived 2.2, although that logs that it ignores one in a sync group");
    if (has_address_on(t.name)) return; // an address follows its own interface's carrier
    config::track track;
    track.interface = t.name;
    keep({t.at, keyword, std::move(track)}, weight);
  }

  // The instances of a sync group usually repeat the same tracks.
  void keep(entry e, int weight) {
    e.value.weight = weight * score_per_priority;
    e.value.required = weight == 0; // Keepalived enters its FAULT state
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
  std::vector<config::track> out;
  std::vector<std::vector<node_name>> testers;
  for (const auto& c : s.candidates)
    for (const auto& e : track_lists::collector(c, found).run()) {
      const auto at = static_cast<std::size_t>(std::ranges::find(out, e.value) - out.begin());
      if (at == config::max_tracks) {
        found.add(note_kind::error, e.at, e.keyword,
                  fmt::format("more than {} tracks for one service. Combine some scripts", config::max_tracks));
        continue;
      }
      if (at == out.size()) out.push_back(e.value);
      testers.resize(out.size());
      testers[at].emplace_back(c.of->node);
    }
  for (std::size_t i = 0; i < out.size(); ++i) {
    std::ranges::sort(testers[i]);
    if (testers[i].size() < s.candidates.size()) out[i].nodes = testers[i];
  }
  return out;
}

bool is_tracked(const settings& node, track_kind kind, const std::string& name) {
  const auto tracks_it = [&](const auto& owner) {
    return std::ranges::any_of(owner.tracks, [&](const tracked& t) { return t.kind == kind && t.name == name; });
  };
  return std::ranges::any_of(node.instances, tracks_it) || std::ranges::any_of(node.groups, tracks_it);
}

void report_untracked(const settings& node, notes& found) {
  for (const auto& s : node.scripts)
    if (!is_tracked(node, track_kind::script, s.name))
      found.add(note_kind::not_needed, s.at, "vrrp_script", "nothing tracks it");
  for (const auto& p : node.processes)
    if (!is_tracked(node, track_kind::process, p.name))
      found.add(note_kind::not_needed, p.at, "vrrp_track_process", "nothing tracks it");
}

} // namespace troupe::keepalived
