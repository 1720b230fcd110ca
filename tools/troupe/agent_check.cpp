#include "tools/troupe/agent_check.hpp"

#include "agents/fence/ineffective.hpp"
#include "agents/fence/parameters.hpp"
#include "agents/fence/proof.hpp"
#include "agents/fence/protocol.hpp"
#include "agents/fence/shutting_out.hpp"
#include "agents/needs.hpp"
#include "agents/ocf/cluster_commands.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/parameter_check.hpp"
#include "agents/plain_command/settings.hpp"
#include "agents/systemd/boot_units.hpp"
#include "agents/traits.hpp"
#include "conf/agent_environment.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "conf/toml/nearest.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/types/printable.hpp"
#include "tools/troupe/metadata_cache.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/run_briefly.hpp"
#include "tools/troupe/unit_check.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <unistd.h>

namespace troupe::cli {

namespace agent_detail {

using described = result<agents::metadata>;

// `cache_hits`: counts them; nullptr: the agent is asked in any case.
described ask(const result<agents::command>& call, unsigned* cache_hits) {
  if (!call) return failure(call.error().text);
  const metadata_cache cache(*call);
  const auto cached = cache.read();
  if (cached && cache_hits != nullptr)
    if (auto read = agents::parse_metadata(*cached)) return ++*cache_hits, *read;
  auto said = run_briefly(*call, metadata_time);
  if (!said) return failure("cannot read its metadata: " + said.error().text);
  auto read = agents::parse_metadata(*said);
  if (!read) return failure("cannot read its metadata: " + read.error().text);
  if (cached != *said) cache.write(*said);
  return *read;
}

agents::ocf::installation resource_agents(const console::agent_folders& folders) {
  agents::ocf::installation where;
  if (!folders.resource.empty()) where.folders = folders.resource;
  return where;
}

agents::fence::installation fence_agents(const console::agent_folders& folders) {
  agents::fence::installation where;
  if (!folders.fence.empty()) where.folders = folders.fence;
  return where;
}

// What lies in this folder, sorted; nothing of one that cannot be read.
std::vector<std::string> names_in(const std::string& folder) {
  std::vector<std::string> out;
  std::error_code none;
  for (std::filesystem::directory_iterator at(folder, none), end; at != end && !none; at.increment(none))
    out.push_back(at->path().filename().string());
  std::sort(out.begin(), out.end());
  return out;
}

std::string nearest_in(const std::vector<std::string>& paths) {
  for (const auto& path : paths) {
    std::filesystem::path wanted(path);
    if (auto near = conf::nearest(wanted.filename().string(), names_in(wanted.parent_path().string())); !near.empty())
      return near;
  }
  return "";
}

// Where it is looked for; nothing if it is found.
std::vector<std::string> missed(const config::agent_ref& agent, const console::agent_folders& folders) {
  auto where = resource_agents(folders);
  auto paths = agents::ocf::candidates(where, agent);
  if (!paths || agents::ocf::find(where, agent)) return {};
  return *paths;
}

std::vector<std::string> missed(const std::string& fence_agent, const console::agent_folders& folders) {
  auto where = fence_agents(folders);
  auto paths = agents::fence::candidates(where, fence_agent);
  if (!paths || agents::fence::find(where, fence_agent)) return {};
  return *paths;
}

// What may be done about an agent that is not found in these places: of one that is there and cannot be started, or
// that is called almost like one which is there. An agent may be installed elsewhere alone: else nothing is said.
std::optional<conf::finding> way_out(const conf::key_path& key, const std::string& name,
                                     const std::vector<std::string>& paths) {
  for (const auto& path : paths)
    if (::access(path.c_str(), F_OK) == 0)
      return conf::finding{conf::severity::warning, key, name + " is not executable on this machine",
                           "chmod +x " + path};
  auto near = nearest_in(paths);
  if (near.empty()) return std::nullopt;
  return conf::finding{conf::severity::warning, key, name + " is not installed on this machine",
                       "did you mean '" + near + "'? Ignore this if it is installed on the nodes that will run it"};
}

described of(const config::agent_ref& agent, const console::agent_folders& folders, unsigned* cache_hits = nullptr) {
  auto where = resource_agents(folders);
  where.variables = conf::local_environment();
  agents::ocf::operation op;
  op.agent = agent;
  op.resource = "check";
  op.action = "meta-data";
  op.timeout = metadata_time;
  return ask(agents::ocf::call(where, op, metadata_time), cache_hits);
}

described of(const std::string& fence_agent, const console::agent_folders& folders, unsigned* cache_hits = nullptr) {
  auto program = agents::fence::find(fence_agents(folders), fence_agent);
  if (!program) return failure(program.error().text);
  agents::fence::call_of call;
  call.program = *program;
  call.what = agents::fence::action::metadata;
  call.timeout = call.grace = metadata_time;
  auto where = fence_agents(folders);
  where.variables = conf::local_environment();
  return ask(agents::fence::call(where, call), cache_hits);
}

// Each agent is asked once.
class asker {
public:
  asker(const console::agent_folders& folders, unsigned* cache_hits, std::set<std::string> uncached)
    : folders_(folders)
    , cache_hits_(cache_hits)
    , uncached_(std::move(uncached)) {}

  // `key`: where the file names it.
  template <class Agent>
  const agents::metadata* metadata_of(const Agent& agent, const std::string& name, const conf::key_path& key) {
    auto [at, fresh] = asked_.try_emplace(name, failure(""));
    if (fresh) {
      at->second = of(agent, folders_, uncached_.contains(name) ? nullptr : cache_hits_);
      if (at->second) agents::add_traits(out.traits, agent, *at->second);
      if (at->second)
        out.checked.push_back(name);
      else
        out.not_checked.push_back(name + ": " + at->second.error().text);
    }
    if (at->second) return &*at->second;
    if (auto found = way_out(key, name, missed(agent, folders_))) out.found.push_back(std::move(*found));
    return nullptr;
  }
  void judge(const agents::parameter_question& q) {
    auto more = agents::check_parameters(q);
    out.found.insert(out.found.end(), more.begin(), more.end());
  }
  // Promotable without these it would fail on every node: an agent answers "unimplemented".
  void judge_promotion(const config::resource& r, const agents::metadata& m, const std::string& name) {
    if (!r.promotable || (m.can("promote") && m.can("demote"))) return;
    out.found.push_back({conf::severity::error, conf::key_path{"resource", r.name.text, "promotable"},
                         name + " does not support promote and demote", "remove promotable, or use an agent that "
                                                                      "supports both"});
  }

  void judge_device(const config::fence_device& d, const agents::metadata* m, bool in_force) {
    conf::key_path at{"fence", d.name.text};
    auto level = in_force ? conf::severity::warning : conf::severity::error;
    auto why = agents::fence::unfit(d, m);
    if (!why.empty() && !config::shuts_out(d)) {
      const auto* other = agents::fence::shuts_nodes_out(d.agent, m) ? "; or set proves = \"storage\"" : "";
      out.found.push_back({level, at / "agent", why + ": this device cannot confirm that a node is off and is not used",
                           std::string(agents::fence::way_to_a_proof) + other});
      return;
    }
    if (!why.empty() && m != nullptr) {
      out.found.push_back({conf::severity::error, at / "proves", why,
                           "remove this key, or use an agent such as fence_scsi, fence_mpath or fence_brocade"});
      return;
    }
    for (const auto& p : agents::fence::ineffective_parameters(d, m))
      out.found.push_back({p.unsafe ? level : conf::severity::warning, at / "params" / p.name,
                           "this parameter is not honoured: " + p.cause, p.fix});
    if (m == nullptr) return;
    auto params = d.params;
    judge({*m, d.agent, params, at / "params", agents::fence::supplied_parameters()});
    judge_target(d, *m, at, level);
    judge_time(d, *m, at);
  }

  agent_check out;

private:
  // One name cannot mean several machines: another one would be switched off than the one that was lost.
  void judge_target(const config::fence_device& d, const agents::metadata& m, const conf::key_path& at,
                    conf::severity level) {
    if (d.targets.size() < 2) return;
    if (d.plugs.size() == d.targets.size()) return; // then no parameter names a machine
    for (const auto& name : agents::fence::target_names_of(&m).given_in(d.params)) {
      std::string all;
      for (const auto& t : d.targets) all += (all.empty() ? "" : ", ") + t.text + " = \"...\"";
      out.found.push_back({level, at / "params" / name,
                           "this parameter names one machine, but the device has " +
                           std::to_string(d.targets.size()) + " targets",
                           "give each target its own plug: plugs = { " + all + " }"});
    }
  }
  void judge_time(const config::fence_device& d, const agents::metadata& m, const conf::key_path& at) {
    auto asked = agents::fence::times_of(d.params, &m).call;
    if (asked <= d.timeout || asked < agents::fence::longest_asked) return;
    out.found.push_back({conf::severity::warning, at / "timeout",
                         conf::text_of(d.timeout) + "; " + d.agent + " may take " + conf::text_of(asked) +
                             " or longer to power off a node",
                         "set the timeout at least that high, because an interrupted attempt counts as failed"});
  }

  const console::agent_folders& folders_;
  unsigned* cache_hits_;
  std::set<std::string> uncached_; // agents that are asked in any case
  std::map<std::string, described> asked_;
};

// What the text of an agent shows. The caller adds the position, so that one scan serves all resources of the agent.
std::vector<conf::finding> scan_agent(const config::cluster& c, const config::agent_ref& agent,
                                      const console::agent_folders& folders) {
  std::vector<conf::finding> found;
  auto program = agents::ocf::find(resource_agents(folders), agent);
  if (!program) return found;
  auto warn = [&](const std::string& what, std::string fix) {
    found.push_back({conf::severity::warning, conf::key_path{}, conf::text_of(agent) + what, std::move(fix)});
  };
  auto called = folders.no_commands.empty() ? std::string{} : agents::ocf::command_called_by({*program});
  if (!called.empty())
    warn(" calls " + called + ", but the agent commands are missing on this machine, so the resource cannot start here",
         "reinstall trouped (package troupe-server), or set agent-commands in node.toml");
  for (auto& u : agents::ocf::unmet_calls_of({*program}))
    warn(" calls " + std::string(u.call) + ", which is not supported", std::string(u.why));
  if (!c.health && agents::ocf::reports_health({*program}))
    warn(" reports node health, but this cluster ignores node health", "set health = {} in [cluster]");
  return found;
}

bool is_ip_address(const std::string& text) {
  in6_addr room{};
  return ::inet_pton(AF_INET, text.c_str(), &room) == 1 || ::inet_pton(AF_INET6, text.c_str(), &room) == 1;
}

// Metadata has no type for addresses. This only warns, so that a stored value does not block other changes.
void check_address(const config::resource& r, std::vector<conf::finding>& found) {
  const auto given = r.params.find(std::string(conf::address_parameter(r.agent)));
  if (given == r.params.end() || is_ip_address(given->second) || !config::secret_in(given->second).empty()) return;
  const auto& [name, value] = *given;
  const bool has_prefix = is_ip_address(value.substr(0, value.find('/')));
  found.push_back({conf::severity::warning, conf::key_path{"resource", r.name.text, "params", name},
                   "'" + printable(value) + "' is not an IP address, so the resource cannot start",
                   has_prefix ? "write only the address, and the prefix length in cidr_netmask"
                              : "write an address such as 192.0.2.10 or 2001:db8::10"});
}

// A missing `command` is reported with the other required parameters.
void check_command(const config::resource& r, std::vector<conf::finding>& found) {
  if (conf::text_of(r.agent) != agents::plain_command::agent_name || !r.params.contains("command")) return;
  if (const auto read = agents::plain_command::read_settings(r.params); !read)
    found.push_back({conf::severity::error, conf::key_path{"resource", r.name.text, "params", read.error().parameter},
                     read.error().what, read.error().fix});
}

} // namespace agent_detail

static agent_check check_agents(const config::cluster& c, const console::agent_folders& folders,
                                const config::cluster* in_force, unsigned* cache_hits,
                                std::set<std::string> uncached = {}) {
  agent_detail::asker all(folders, cache_hits, std::move(uncached));
  std::map<config::agent_ref, std::vector<conf::finding>> scanned;
  const config::model resolved(c);
  const auto units = agents::systemd::units_of(c);
  for (auto& r : c.resources) {
    auto name = conf::text_of(r.agent);
    if (r.agent.standard == "systemd") check_unit(r, units, all.out);
    if (r.agent.standard != "ocf" || r.agent.type.empty()) continue;
    agent_detail::check_address(r, all.out.found);
    agent_detail::check_command(r, all.out.found);
    auto [scan, fresh] = scanned.try_emplace(r.agent);
    if (fresh) scan->second = agent_detail::scan_agent(c, r.agent, folders);
    for (auto found : scan->second) {
      found.key = conf::key_path{"resource", r.name.text, "agent"};
      all.out.found.push_back(std::move(found));
    }
    auto* m = all.metadata_of(r.agent, name, conf::key_path{"resource", r.name.text, "agent"});
    const auto& subject = resolved.resources().at(static_cast<std::size_t>(&r - c.resources.data()));
    for (auto& unmet : agents::unmet_needs(subject, m)) all.out.found.push_back(std::move(unmet));
    if (!m) continue;
    all.judge({*m, name, r.params, conf::key_path{"resource", r.name.text, "params"}, {}});
    all.judge_promotion(r, *m, name);
  }
  check_boot(c, cache_hits != nullptr ? in_force : nullptr, all.out);
  for (auto& f : find_copied_resources(c, all.out.traits, agent_detail::resource_agents(folders)))
    all.out.found.push_back(std::move(f));
  for (auto& d : c.devices) {
    if (d.agent.empty()) continue; // an error already
    auto is_fit = [](const config::fence_device& x) { return agents::fence::unfit_flag(x.agent, x.params).empty(); };
    auto had = [&](const config::fence_device& old) {
      return old.name == d.name && old.agent == d.agent && (is_fit(d) || !is_fit(old));
    };
    bool known = in_force != nullptr && std::any_of(in_force->devices.begin(), in_force->devices.end(), had);
    auto* m = all.metadata_of(d.agent, d.agent, conf::key_path{"fence", d.name.text, "agent"});
    all.judge_device(d, m, known);
  }
  return std::move(all.out);
}

agent_check check_agents(const config::cluster& c, const console::agent_folders& folders,
                         const config::cluster* in_force) {
  return check_agents(c, folders, in_force, nullptr);
}

agent_check check_agents_quickly(const config::cluster& c, const console::agent_folders& folders,
                                 const config::cluster* in_force) {
  if (in_force == nullptr) return check_agents(c, folders);
  const auto changed = changed_sections(*in_force, c);
  std::set<std::string> agents;
  for (const auto& r : changed.resources) agents.insert(conf::text_of(r.agent));
  for (const auto& d : changed.devices) agents.insert(d.agent);
  unsigned cache_hits = 0;
  auto out = check_agents(c, folders, in_force, &cache_hits, std::move(agents));
  const bool is_refused = std::ranges::contains(out.found, conf::severity::error, &conf::finding::level);
  return is_refused && cache_hits > 0 ? check_agents(c, folders, in_force) : out;
}

result<agents::metadata> read_metadata(const config::agent_ref& agent, const console::agent_folders& folders) {
  return agent_detail::of(agent, folders);
}

result<agents::metadata> read_metadata(const std::string& fence_agent, const console::agent_folders& folders) {
  return agent_detail::of(fence_agent, folders);
}

agents::fence::proof_ability no_proof_of(const std::string& fence_agent) {
  auto described = agent_detail::of(fence_agent, {});
  return agents::fence::ability_of(fence_agent, described ? &*described : nullptr);
}

} // namespace troupe::cli
