#include "tools/keepalived/settings.hpp"

#include "conf/timers.hpp"
#include "conf/toml/units.hpp"
#include "tools/keepalived/unconverted.hpp"
#include "tools/keepalived/values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

namespace troupe::keepalived {

namespace reading {

constexpr int most_repeats = static_cast<int>(config::max_failures);

template <class T>
void append(std::vector<T>& list, T entry, const statement& s, notes& found) {
  if (list.size() < max_entries) return list.push_back(std::move(entry));
  found.add(note_kind::error, s.at, s.keyword,
            fmt::format("more than {} entries of this kind. Remove some", max_entries));
}

// For a block of the form KEYWORD NAME { ... }.
template <class T>
void define(std::vector<T>& list, T entry, const statement& s, notes& found) {
  if (s.arguments.size() != 1 || !s.has_block)
    return found.add(note_kind::error, s.at, s.keyword,
                     fmt::format("invalid syntax. Write {} NAME {{ ... }}", s.keyword));
  entry.at = s.at;
  entry.name = s.arguments.front();
  if (std::ranges::count(list, entry.name, &T::name) > 0)
    return found.add(note_kind::error, s.at, s.keyword, entry.name + " is defined twice. Remove or rename one");
  append(list, std::move(entry), s, found);
}

// For a block of the form KEYWORD { ... }.
const std::vector<statement>& entries_of(const statement& s, notes& found) {
  if (!s.arguments.empty() || !s.has_block)
    found.add(note_kind::error, s.at, s.keyword, fmt::format("invalid syntax. Write {} {{ ... }}", s.keyword));
  return s.block;
}

bool flag(const statement& s, const char* keyword, notes& found) {
  if (s.keyword == keyword) expect_at_most(0, s, found);
  return s.keyword == keyword;
}

// Returns whether `s` is a block of tracks.
bool read_tracks(const statement& s, const settings& known, std::vector<tracked>& tracks, notes& found) {
  static const std::map<std::string, track_kind> kinds{{"track_interface", track_kind::interface},
                                                       {"track_script", track_kind::script},
                                                       {"track_process", track_kind::process}};
  if (!kinds.contains(s.keyword)) return false;
  const auto kind = kinds.at(s.keyword);
  for (const auto& entry : entries_of(s, found)) {
    const auto ignore = [&](const char* definition) {
      found.add(note_kind::remark, entry.at, s.keyword,
                fmt::format("ignored, as in Keepalived, because no {} {} precedes it", definition, entry.keyword));
    };
    if (kind == track_kind::script && std::ranges::count(known.scripts, entry.keyword, &script::name) == 0)
      ignore("vrrp_script");
    else if (kind == track_kind::process && std::ranges::count(known.processes, entry.keyword, &process::name) == 0)
      ignore("vrrp_track_process");
    else
      append(tracks, {entry.at, entry.keyword, kind, weighting_of(entry, entry.arguments, kind, found)}, s, found);
  }
  return true;
}

// Returns whether `s` is a notify script that a hook can replace: KEYWORD COMMAND [USER [GROUP]].
bool read_notify(const statement& s, std::vector<notify_script>& scripts, notes& found) {
  using state = config::hook_state;
  static const std::map<std::string, std::optional<state>> states{{"notify", std::nullopt},
                                                                  {"notify_master", state::active},
                                                                  {"notify_backup", state::backup},
                                                                  {"notify_fault", state::fault},
                                                                  {"notify_stop", state::stopped}};
  constexpr std::size_t most_words = 3;
  if (!states.contains(s.keyword)) return false;
  if (s.arguments.empty()) {
    found.add(note_kind::error, s.at, s.keyword, "the script is missing. Add it");
  } else if (s.unmatched_quote) {
    found.add(note_kind::error, s.at, s.keyword, "a quote is not closed. Close it");
  } else if (std::ranges::count(scripts, s.keyword, &notify_script::keyword) > 0) {
    found.add(note_kind::remark, s.at, s.keyword, "ignored, as in Keepalived, because only the first one counts");
  } else {
    expect_at_most(most_words, s, found);
    std::vector<std::string> user(s.arguments.begin() + 1, s.arguments.end());
    user.resize(std::min(user.size(), most_words - 1));
    scripts.push_back({s.at, s.keyword, states.at(s.keyword), s.arguments.front(), std::move(user)});
  }
  return true;
}

// Returns whether `s` is the list of peers. The source address is also reported as not needed.
bool read_unicast(const statement& s, unicast_settings& out) {
  if (s.keyword == "unicast_src_ip" && !s.arguments.empty()) out.source = s.arguments.front();
  if (s.keyword != "unicast_peer") return false;
  out.at = s.at;
  for (const auto& entry : s.block)
    if (out.peers.size() < max_entries) out.peers.insert(entry.keyword);
  return true;
}

weighting read_weight(const statement& s, track_kind kind, notes& found) {
  auto words = s.arguments;
  words.insert(words.begin(), s.keyword);
  return weighting_of(s, words, kind, found);
}

process read_process(const statement& block, notes& found) {
  process out;
  for (const auto& s : block.block) {
    if (s.keyword == "process" && !s.arguments.empty()) {
      out.program = s.arguments.front();
      out.by_name_only = out.by_name_only && s.arguments.size() == 1;
    } else if (s.keyword == "weight") {
      out.weighted = read_weight(s, track_kind::process, found);
    } else if (s.keyword == "quorum") {
      out.by_name_only = word_of(s, found) == "1" && out.by_name_only;
    } else if (s.keyword == "quorum_max" || s.keyword == "param_match" || s.keyword == "full_command") {
      out.by_name_only = false;
    } else {
      report_unconverted(s, found);
    }
  }
  return out;
}

// Unset for 0.
std::optional<duration> script_time(const statement& s, notes& found) {
  const auto time = seconds_of(s, found);
  if (time % std::chrono::seconds{1} != duration{})
    found.add(note_kind::remark, s.at, s.keyword, "the value is used, although Keepalived 2.2 ignores a fraction");
  return time > duration{} ? std::optional(std::max<duration>(time, std::chrono::milliseconds{100})) : std::nullopt;
}

// A backup waits for three advertisements, and for less than one more (RFC 5798, 6.1).
void read_advertisement_interval(const statement& s, notes& found) {
  const auto wait = std::clamp(3 * seconds_of(s, found), conf::min_tolerate, conf::max_tolerate);
  const bool is_close = wait >= config::default_tolerate && wait <= 2 * config::default_tolerate;
  found.add(
      is_close ? note_kind::remark : note_kind::differs, s.at, s.keyword,
      fmt::format("Troupe fails over after `tolerate`, which is {} by default and applies to the whole cluster. For "
                  "Keepalived's time, run `troupe set cluster.tolerate {}`",
                  conf::text_of(config::default_tolerate), conf::text_of(wait)));
}

script read_script(const statement& block, notes& found) {
  script out;
  for (const auto& s : block.block) {
    if (s.keyword == "script") {
      out.command = word_of(s, found);
      if (s.unmatched_quote) found.add(note_kind::error, s.at, s.keyword, "a quote is not closed. Close it");
    } else if (s.keyword == "interval") {
      out.interval = script_time(s, found).value_or(std::chrono::seconds{1});
    } else if (s.keyword == "timeout") {
      out.timeout = script_time(s, found);
    } else if (s.keyword == "fall" || s.keyword == "rise") {
      (s.keyword == "fall" ? out.fall : out.rise) = number_of(s, 1, most_repeats, found);
    } else if (s.keyword == "weight") {
      out.weighted = read_weight(s, track_kind::script, found);
    } else if (s.keyword == "user") {
      out.user = user_of(s, found);
    } else {
      report_unconverted(s, found);
    }
  }
  return out;
}

struct initial_state {
  bool master = false;
  std::optional<int> priority{};
  place nopreempt{}, preempt_delay{};
};

// MASTER has lasting effects: it raises the default priority, and cancels nopreempt and preempt_delay.
void apply_state(instance& out, const initial_state& given, notes& found) {
  constexpr auto cancelled = "ignored, as in Keepalived, with state MASTER or priority 255";
  out.priority = given.priority.value_or(given.master ? owner_priority : out.priority);
  const bool begins_as_master = given.master || out.priority == owner_priority;
  if (begins_as_master && !std::exchange(out.preempts, true))
    found.add(note_kind::remark, given.nopreempt, "nopreempt", cancelled);
  if ((begins_as_master || !out.preempts) && std::exchange(out.preempt_delay, {}) != duration{})
    found.add(note_kind::remark, given.preempt_delay, "preempt_delay",
              begins_as_master ? cancelled : "ignored, as in Keepalived, with nopreempt");
}

duration read_preempt_delay(const statement& s, notes& found) {
  constexpr std::chrono::seconds longest{1000};
  const auto delay = seconds_of(s, found);
  if (delay <= longest) return delay;
  found.add(note_kind::remark, s.at, s.keyword, "ignored, as in Keepalived, because it is above 1000");
  return {};
}

instance read_instance(const statement& block, const settings& known, notes& found) {
  instance out;
  initial_state given;
  for (const auto& s : block.block) {
    if (s.keyword == "interface") {
      out.interface = word_of(s, found);
    } else if (s.keyword == "virtual_router_id") {
      out.router_id = number_of(s, 1, 255, found);
    } else if (s.keyword == "priority") {
      given.priority = number_of(s, 1, owner_priority, found);
    } else if (s.keyword == "advert_int") {
      read_advertisement_interval(s, found);
    } else if (s.keyword == "state") {
      given.master = word_of(s, found) == "MASTER";
    } else if (flag(s, "nopreempt", found) || flag(s, "preempt", found)) {
      out.preempts = s.keyword == "preempt";
      given.nopreempt = s.at;
    } else if (s.keyword == "preempt_delay") {
      out.preempt_delay = read_preempt_delay(s, found);
      given.preempt_delay = s.at;
    } else if (flag(s, "dont_track_primary", found)) {
      out.tracks_interface = false;
    } else if (s.keyword == "virtual_ipaddress" || s.keyword == "virtual_ipaddress_excluded") {
      for (const auto& entry : entries_of(s, found))
        if (auto read = address_of(entry, found)) append(out.addresses, std::move(*read), s, found);
    } else if (!read_tracks(s, known, out.tracks, found) && !read_notify(s, out.notifies, found) &&
               !read_unicast(s, out.unicast)) {
      report_unconverted(s, found);
    }
  }
  apply_state(out, given, found);
  return out;
}

sync_group read_group(const statement& block, const settings& known, notes& found) {
  sync_group out;
  for (const auto& s : block.block) {
    if (s.keyword == "group") {
      for (const auto& entry : entries_of(s, found)) {
        append(out.members, entry.keyword, s, found);
        for (const auto& name : entry.arguments) append(out.members, name, s, found);
        expect_at_most(entry.arguments.size(), entry, found);
      }
    } else if (flag(s, "sync_group_tracking_weight", found) || flag(s, "global_tracking", found)) {
      out.member_weights = true;
    } else if (!read_tracks(s, known, out.tracks, found) && !read_notify(s, out.notifies, found)) {
      report_unconverted(s, found);
    }
  }
  return out;
}

void complete_instances(settings& out, const std::string& default_interface, notes& found) {
  std::set<std::string> seen;
  for (auto& each : out.instances) {
    if (each.addresses.empty()) out.without_address.push_back(each);
    for (auto& [at, value] : each.addresses) {
      if (value.interface.empty()) value.interface = each.interface.empty() ? default_interface : each.interface;
      if (value.interface.size() > config::max_interface_name)
        found.add(note_kind::error, at, value.ip, "invalid interface name. Use at most 15 characters");
      if (!seen.insert(value.ip).second) found.add(note_kind::error, at, value.ip, "listed twice. Remove one");
    }
  }
  std::erase_if(out.instances, [](const instance& each) { return each.addresses.empty(); });
}

void complete_groups(settings& out, notes& found) {
  std::set<std::string> grouped;
  for (auto& group : out.groups) {
    std::erase_if(group.members, [&](const std::string& name) {
      if (std::ranges::count(out.instances, name, &instance::name) > 0 && grouped.insert(name).second) return false;
      found.add(note_kind::differs, group.at, "vrrp_sync_group",
                name + " is ignored: it is not an instance with an address, or it is in a group already");
      return true;
    });
    if (group.members.empty()) found.add(note_kind::differs, group.at, "vrrp_sync_group", "not converted: no member");
  }
}

} // namespace reading

settings read_settings(const std::string& node, const std::vector<statement>& file, notes& found) {
  settings out{.node = node};
  std::string default_interface = "eth0";
  for (const auto& s : file) {
    if (s.keyword == "vrrp_script") {
      reading::define(out.scripts, reading::read_script(s, found), s, found);
    } else if (s.keyword == "vrrp_track_process") {
      reading::define(out.processes, reading::read_process(s, found), s, found);
    } else if (s.keyword == "vrrp_instance") {
      reading::define(out.instances, reading::read_instance(s, out, found), s, found);
    } else if (s.keyword == "vrrp_sync_group") {
      reading::define(out.groups, reading::read_group(s, out, found), s, found);
    } else if (s.keyword != "global_defs") {
      report_unconverted(s, found);
    } else {
      for (const auto& global : reading::entries_of(s, found)) {
        if (global.keyword == "script_user")
          out.script_user = user_of(global, found);
        else if (global.keyword == "default_interface")
          default_interface = word_of(global, found);
        else
          report_unconverted(global, found);
      }
    }
  }
  reading::complete_instances(out, default_interface, found);
  reading::complete_groups(out, found);
  return out;
}

} // namespace troupe::keepalived
