// Fence devices, which with us are no resources.
#include "agents/fence/parameters.hpp"
#include "agents/fence/proof.hpp"
#include "conf/cluster/defaults.hpp"
#include "conf/own_agent.hpp"
#include "conf/pacemaker_words.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/storage_fencing.hpp"
#include "tools/pacemaker/cib/pattern.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/notation.hpp"
#include "tools/pacemaker/import/plugins.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::pacemaker::import_cib {

using namespace std::chrono_literals;

namespace devices_detail {

constexpr duration longest_time = 1h; // of a device

std::vector<std::string> words(std::string_view list, std::string_view separators) {
  std::vector<std::string> all(1);
  for (char c : list) {
    if (separators.find(c) != std::string_view::npos)
      all.emplace_back();
    else
      all.back() += c;
  }
  std::erase(all, "");
  return all;
}

// What is not taken over, with what to do in its place.
std::string without_counterpart(std::string_view id, const std::string& name, const std::string& value) {
  const auto* word = conf::find_pacemaker_word(name);
  return fmt::format("{}: {}={}: not supported{}", id, name, value,
                     word ? "; " + std::string(word->instead) : std::string());
}

// Of the peer's agents for SBD ours takes these. The others are taken out, and returned.
config::parameters keep_those_of_sbd(config::parameters& params) {
  config::parameters kept, others;
  for (auto& [name, value] : params) {
    if (name == "sbd_device" || name == "devices")
      kept["devices"] = value;
    else
      (name == "plug" || name == "port" ? kept : others)[name] = value;
  }
  params = std::move(kept);
  return others;
}
bool is_one_of(const std::vector<node_name>& sorted, const node_name& n) {
  return std::binary_search(sorted.begin(), sorted.end(), n);
}

bool is_board(std::string_view agent) {
  constexpr std::string_view boards[] = {"fence_amt",  "fence_idrac",   "fence_ilo", "fence_imm",
                                         "fence_ipmi", "fence_redfish", "fence_rsa", "fence_rsb"};
  return agent != "fence_ilo_moonshot" && std::ranges::any_of(boards, [&](auto b) { return agent.starts_with(b); });
}

// What a level is of: a node, or what describes some.
bool same_target(const cib::fencing_level& a, const cib::fencing_level& b) {
  return cib::same_text(a.target, b.target) && a.target_pattern == b.target_pattern &&
         a.target_attribute == b.target_attribute && a.target_value == b.target_value;
}

} // namespace devices_detail

using namespace devices_detail;

agents::fence::proof_ability known_by_name(const std::string& agent) {
  return agents::fence::ability_of(agent, nullptr);
}

// --- each by itself ---

void drafter::device(const cib::resource& from) {
  auto own_name = name_for(from, device_names_);
  if (!own_name) return;
  auto& r = known(from.id);
  std::string agent{from.agent};
  bool of_sbd = agent == "external/sbd" || agent == "fence_sbd";
  if (of_sbd)
    agent = conf::own_fence_agent;
  else if (auto next = successor_of(agent, {}))
    agent = next->agent;
  else if (!agent.starts_with("fence_") || !conf::name_fault(agent).empty())
    return leave_out(from, "fence agent", fmt::format("'{}' is not a fence_* agent", agent));
  auto unused = [&](const char* feature, const char* why) { // there neither
    left_out_.emplace(from.id);
    remark(feature, fmt::format("{}: {}; left out", from.id, why));
  };
  if (r.target == sched::role::stopped)
    return unused("disabled device", "the device is disabled by target-role=Stopped");
  if (in_.nodes.size() > 0 && nodes_that_ban(from).size() == in_.nodes.size())
    return unused("disabled device", "the device is banned from all nodes");
  if (!in_.settings.fencing) return unused("fencing is off", "the device is unused because stonith-enabled=false");
  if (replaced_by_evacuation(from)) return;
  auto ability = no_proof_(agent);
  auto why = ability.no_proof;
  bool shuts_out = ability.shuts_nodes_out;
  if (!why.empty() && !shuts_out) {
    proves_nothing_.emplace(from.id);
    return leave_out(from, "unusable fence device", why);
  }
  met_device met{&from, {}, out_.sections.size()};
  auto& d = met.is;
  d.name = device_name{*own_name};
  d.agent = agent;
  d.reboot = !in_.settings.fence_off;
  auto given = parameters(from);
  if (auto next = successor_of(from.agent, given)) {
    given = std::move(next->params);
    for (auto& name : next->lost)
      differs("fence agent", fmt::format("{}: parameter {} has no equivalent in {}", from.id, name, agent));
    for (auto& left : next->to_do)
      differs("fence agent", fmt::format("{}: {} replaces {}: {}", from.id, agent, from.agent, left));
  }
  if (auto problem = agents::fence::unfit_flag(agent, given); !problem.empty()) {
    proves_nothing_.emplace(from.id);
    return leave_out(from, "unusable fence device", problem);
  }
  device_parameters(from, given, d);
  // Such an agent recognizes Pacemaker by PCMK_service. For other callers it gives up on a device after a few seconds.
  if (ability.has_own_timeouts && !of_sbd && !d.params.contains("disable-timeout") &&
      d.params.emplace("disable_timeout", "true").second)
    remark("fence timeout",
           fmt::format("{}: disable_timeout added, so that the agent waits for a slow device as it does "
                       "under Pacemaker",
                       from.id));
  if (of_sbd) {
    remark("sbd", fmt::format("{}: on each node /etc/default/sbd needs SBD_PACEMAKER=no, SBD_SYNC_RESOURCE_STARTUP=no "
                              "and SBD_DELAY_START=yes, and trouped.service BindsTo=sbd.service",
                              from.id));
    for (auto& [name, value] : keep_those_of_sbd(d.params))
      remark("sbd parameter", without_counterpart(from.id, name, value));
    if (!std::exchange(d.reboot, true))
      differs("fencing action", fmt::format("{}: SBD always reboots the node and cannot keep it off", from.id));
  }
  bool names_none = d.targets.empty();
  if (names_none)
    for (auto& n : out_.cluster.nodes) d.targets.push_back(n.name);
  std::sort(d.targets.begin(), d.targets.end());
  d.targets.erase(std::unique(d.targets.begin(), d.targets.end()), d.targets.end());
  one_machine(from, d);
  if (names_none && !own_board(from, d)) return;
  if (names_none && d.targets.size() == out_.cluster.nodes.size())
    remark("targets", fmt::format("{}: no targets are configured; using all nodes", from.id));
  if (shuts_out) shutter(from, d);
  if (r.unfences && !shuts_out)
    differs("unfencing", fmt::format("{}: unfencing is not supported for this device", from.id));
  devices_.push_back(std::move(met));
}

void drafter::device_parameters(const cib::resource& from, const config::parameters& given, config::fence_device& d) {
  auto option = [&](cib::text name) { return cib::evaluate_one(from_.options, name, at(in_.now)); };
  auto time_in = [](std::string_view text) { return cib::to_interval_ms(text).value_or(0); };
  std::int64_t longest = 0, longest_query = 0, tries = 0;
  for (auto& [name, value] : given) {
    auto lost = [&, &name = name, &value = value] {
      remark("pcmk_ parameter", without_counterpart(from.id, name, value));
    };
    bool of_reboot = name.starts_with("pcmk_reboot_"), of_off = name.starts_with("pcmk_off_");
    if (name == "pcmk_host_list" || name == "hostlist")
      for (auto& w : words(value, " ,;\t\n")) add_target(from, w, d);
    if (name == "pcmk_host_map") {
      host_map(from, value, d);
    } else if (name == "action" || name == "pcmk_reboot_action") { // the peer takes the one for the other
      if (value == "off")
        d.reboot = false;
      else if (value != "reboot")
        differs("pcmk_ parameter",
                fmt::format("{}: {}={}: Pacemaker did not power off the node, but Troupe does", from.id, name, value));
    } else if (name == "pcmk_off_timeout" || (name == "pcmk_reboot_timeout" && !in_.settings.fence_off)) {
      longest = std::max(longest, time_in(value));
    } else if (name == "pcmk_monitor_timeout" || name == "pcmk_status_timeout") {
      longest_query = std::max(longest_query, time_in(value));
    } else if ((of_reboot || of_off) && name.ends_with("_retries")) {
      tries = std::max(tries, cib::to_number(value).value_or(0));
    } else if (name == "pcmk_off_action" && value != "off") {
      differs("pcmk_ parameter", without_counterpart(from.id, name, value));
    } else if (name == "method" && agents::fence::canonical_value(value) == "cycle") {
      differs("fencing method",
              fmt::format("{}: method={} left out: Troupe powers a node off and confirms that, which can take longer "
                          "than a reset",
                          from.id, value));
    } else if (!name.starts_with("pcmk_")) {
      if (name == "delay" && agents::fence::seconds_in(value) > duration{})
        remark("fence delay", fmt::format("{}: delay={} slows down each fencing, and does not choose the survivor of "
                                          "two nodes. Troupe needs no delay against a fence race; remove it",
                                          from.id, value));
      d.params.emplace(name, value);
    } else if (name != "pcmk_host_list" && name != "pcmk_off_action") {
      lost();
    }
  }
  for (auto name : {"fencing-timeout", "stonith-timeout", "stonith_timeout"})
    if (auto said = option(name); said && longest == 0) longest = time_in(*said);
  // One limit applies to all calls of a device.
  if (longest > 0 || longest_query > conf::fence_timeout(conf::fence_budget) / 1ms)
    longest = std::max(longest, longest_query);
  auto timeout = within(longest, 100ms, longest_time).value_or(conf::fence_timeout(conf::fence_budget));
  if (longest > longest_time / 1ms)
    remark("fencing timeout", fmt::format("{}: timeout {}ms changed to {}", from.id, longest, conf::text_of(timeout)));
  d.budget = std::max(conf::fence_budget, timeout);
  d.timeout = timeout;
  if (tries > 0) d.retries = static_cast<std::uint32_t>(std::min<std::int64_t>(tries - 1, config::max_fence_retries));
}

// Pacemaker's fencer compares node names without case.
node_name drafter::target_named(const std::string& name) const {
  node_name given{usable_name(name)};
  auto& nodes = out_.cluster.nodes;
  if (std::ranges::count(nodes, given, &config::node::name) > 0) return given;
  auto found = std::ranges::find_if(nodes, [&](auto& n) { return cib::same_text(n.name.text, given.text); });
  return found == nodes.end() ? given : found->name;
}

void drafter::add_target(const cib::resource& from, const std::string& name, config::fence_device& d) {
  auto n = target_named(name);
  auto& nodes = out_.cluster.nodes;
  if (std::any_of(nodes.begin(), nodes.end(), [&](auto& x) { return x.name == n; }))
    d.targets.push_back(std::move(n));
  else
    remark("targets", fmt::format("{}: there is no node {}; left out", from.id, name));
}

// "n1:1;n2:2,3" or "n1=1 n2=2": '\' takes its meaning from what follows. Several plugs of a node stay together.
void drafter::host_map(const cib::resource& from, const std::string& text, config::fence_device& d) {
  std::string name, piece;
  bool named = false;
  auto close = [&] {
    if (named && !name.empty() && !piece.empty()) {
      add_target(from, name, d); // also beside those of pcmk_host_list
      d.plugs[target_named(name)] = piece;
    } else if (named || !piece.empty()) {
      differs("pcmk_host_map",
              fmt::format("{}: '{}{}' is not a NODE:PLUG mapping; left out", from.id, named ? name + ":" : "", piece));
    }
    name.clear(), piece.clear(), named = false;
  };
  for (std::size_t i = 0; i < text.size(); ++i) {
    char c = text[i];
    if (c == '\\' && i + 1 < text.size())
      piece += text[++i];
    else if ((c == ':' || c == '=') && !named)
      name = std::exchange(piece, {}), named = true;
    else if (c == ';' || c == ' ' || c == '\t' || c == '\n')
      close();
    else
      piece += c;
  }
  close();
  std::erase_if(d.plugs, [&](auto& each) { // of what is no node
    return std::find(d.targets.begin(), d.targets.end(), each.first) == d.targets.end();
  });
}

// The peer calls whatever node by the parameter, if there is one. So do we, for a device of one target; which it is,
// the parameter may say.
void drafter::one_machine(const cib::resource& from, config::fence_device& d) {
  bool of_a_guest = d.agent == "fence_xvm" || d.agent == "fence_virt";
  for (const char* name : {"plug", "port", "domain"}) {
    auto given = d.params.find(name);
    if (given == d.params.end() || (name == std::string_view{"domain"} && !of_a_guest)) continue;
    if (auto named = target_named(given->second); is_one_of(d.targets, named)) d.targets = {named};
    if (given->second != "dynamic" && d.targets.size() == 1) {
      d.plugs.clear();
      continue;
    }
    if (given->second != "dynamic")
      differs("port", fmt::format("{}: {}={} names one machine, but the device has {} targets; left out: set `plugs` "
                                  "instead",
                                  from.id, name, given->second, d.targets.size()));
    d.params.erase(given);
  }
}

std::set<std::string> drafter::nodes_that_ban(const cib::resource& device) const {
  std::set<std::string> out;
  auto own = ids_.find(device.id)->second;
  for (auto& l : in_.locations)
    if (l.weight.must_not() && (l.what == own || l.what == in_.resources[own].parent))
      out.insert(usable_name(in_.nodes[l.where].name));
  return out;
}

// A management board switches the machine that it is in, whichever is asked for: its "off" must count for no other one.
// Where the CIB does not name that machine, levels may, or the ban that keeps the device away from it. False: it is
// left out.
bool drafter::own_board(const cib::resource& from, config::fence_device& d) {
  if (d.targets.size() < 2 || !d.plugs.empty() || !is_board(d.agent)) return true;
  auto whose = d.targets;
  std::erase_if(whose, [&](auto& n) {
    return std::ranges::none_of(levels_of(n), [&](auto* l) { return std::ranges::count(l->devices, from.id) > 0; });
  });
  if (whose.empty())
    for (auto& n : nodes_that_ban(from)) whose.emplace_back(n);
  if (whose.size() != 1 || !is_one_of(d.targets, whose.front())) {
    leave_out(from, "targets",
              fmt::format("{} controls one machine, but the CIB does not say which: define the device with `targets`",
                          d.agent));
    return false;
  }
  d.targets = whose;
  remark("targets", fmt::format("{}: controls one machine, assumed to be {}", from.id, whose.front().text));
  return true;
}

// --- who fences whom, in which order ---

bool drafter::is_meant(const cib::fencing_level& level, const sched::node& n) const {
  if (!level.target_pattern.empty()) {
    if (std::max(level.target_pattern.size(), n.name.size()) > simulate::max_pattern) return false;
    try {
      return std::regex_search(n.name, simulate::pattern_of(level.target_pattern));
    } catch (const std::regex_error&) {
      return false;
    }
  }
  if (level.target_attribute.empty()) return false;
  for (auto& known : from_.nodes)
    if (known.uname == n.name)
      return cib::evaluate_one(known.attributes, level.target_attribute, at(in_.now)) == level.target_value;
  return false;
}

// By index. Who is named counts before who is described.
std::vector<const cib::fencing_level*> drafter::levels_of(const node_name& target) const {
  const sched::node* n = nullptr;
  for (auto& each : in_.nodes)
    if (usable_name(each.name) == target.text) n = &each;
  if (!n) return {};
  const cib::fencing_level* first = nullptr;
  for (auto& l : from_.fencing_levels)
    if (!l.target.empty() && cib::same_text(l.target, n->name)) first = first ? first : &l;
  for (auto& l : from_.fencing_levels)
    if (!first && l.target.empty() && is_meant(l, *n)) first = &l;
  std::vector<const cib::fencing_level*> out;
  for (auto& l : from_.fencing_levels)
    if (first && same_target(l, *first)) out.push_back(&l);
  std::stable_sort(out.begin(), out.end(), [](auto* a, auto* b) { return a->index < b->index; });
  return out;
}

// Without levels the peer is content with one device, and tries that of the highest priority first. Ours of one level
// belong together.
drafter::steps drafter::any_of_them(const node_name& target) const {
  std::vector<std::size_t> able;
  for (std::size_t i = 0; i < devices_.size(); ++i)
    if (is_one_of(devices_[i].is.targets, target)) able.push_back(i);
  auto priority = [&](std::size_t i) { return known(devices_[i].from->id).priority; };
  std::stable_sort(able.begin(), able.end(), [&](auto a, auto b) { return priority(a) > priority(b); });
  steps out;
  for (auto i : able) out.push_back({i});
  return out;
}

drafter::steps drafter::steps_of(const node_name& target) {
  auto levels = levels_of(target);
  if (levels.empty()) return any_of_them(target);
  steps out;
  for (auto* level : levels) {
    std::vector<std::size_t> together;
    cib::text missing;
    for (auto id : level->devices) {
      auto found = std::find_if(devices_.begin(), devices_.end(), [&](auto& d) { return d.from->id == id; });
      if (found != devices_.end() && is_one_of(found->is.targets, target))
        together.push_back(static_cast<std::size_t>(found - devices_.begin()));
      else if (!proves_nothing_.contains(id))
        missing = id;
    }
    // The others alone might leave it half of its power.
    if (!missing.empty())
      differs("fencing level", fmt::format("{}: level {} needs {}, which cannot fence this node; the level is left out",
                                           target.text, level->index, missing));
    else if (!together.empty())
      out.push_back(std::move(together));
  }
  return out;
}

void drafter::devices() {
  for (auto& n : out_.cluster.nodes) {
    auto is_guest = [&](auto& each) { return each.kind == sched::node_kind::guest && each.name == n.name.text; };
    if (std::ranges::any_of(in_.nodes, is_guest)) continue; // its machine is stopped
    std::uint32_t level = 0, of_storage = 0;                // those that shut it out act together
    for (auto& together : steps_of(n.name)) {
      if (++level > config::max_fence_level) {
        differs("fencing level",
                fmt::format("{}: more than {} levels; the rest is left out", n.name.text, config::max_fence_level));
        break;
      }
      for (auto i : together) {
        bool shuts_out = config::shuts_out(devices_[i].is);
        if (shuts_out && of_storage == 0) of_storage = level;
        auto& targets = devices_[i].levels[shuts_out ? of_storage : level];
        if (!shuts_out || targets.empty() || targets.back() != n.name) targets.push_back(n.name);
      }
    }
  }
  std::size_t written = 0;
  for (auto& d : devices_) {
    auto place = d.section + written;
    if (d.levels.empty()) leave_out(*d.from, "fencing level", "not used in any fencing level");
    write_device(d, place);
    written = place - d.section;
  }
}

// Once for each level that it has.
void drafter::write_device(const met_device& d, std::size_t& place) {
  for (auto& [level, targets] : d.levels) {
    auto to = d.is;
    to.level = level;
    to.targets = targets;
    std::sort(to.targets.begin(), to.targets.end());
    std::erase_if(to.plugs, [&](auto& each) { return !is_one_of(to.targets, each.first); });
    if (level != d.levels.begin()->first) {
      auto stem = to.name.text.substr(0, config::max_name - 8);
      for (auto n = level; !device_names_.insert(to.name.text = fmt::format("{}-{}", stem, n)).second;) ++n;
    }
    out_.sections.insert(out_.sections.begin() + static_cast<std::ptrdiff_t>(place++),
                         {conf::named_kind::device, to.name.text});
    out_.cluster.devices.push_back(std::move(to));
  }
  if (d.levels.size() > 1)
    remark("fencing level", fmt::format("{}: its level differs between nodes, so it was split into {} devices",
                                        d.from->id, d.levels.size()));
}

} // namespace troupe::pacemaker::import_cib
