#include "tools/troupe/container_check.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/ocf/output.hpp"
#include "agents/plain_command/container_client.hpp"
#include "agents/plain_command/settings.hpp"
#include "conf/agent_environment.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "tools/troupe/run_briefly.hpp"

#include <algorithm>
#include <array>

namespace troupe::cli {

namespace container_detail {

constexpr duration max_image_check_time = std::chrono::seconds{20}; // of one container
constexpr std::size_t max_image_checks = 32;

bool is_container(const config::resource& r) {
  return conf::text_of(r.agent) == "ocf:troupe:container";
}

std::string parameter(const config::resource& r, const std::string& name) {
  const auto found = r.params.find(name);
  return found == r.params.end() ? std::string() : found->second;
}

std::string client_of(const config::resource& r) {
  if (conf::text_of(r.agent) != agents::plain_command::agent_name) return {};
  return agents::plain_command::container_client_in(parameter(r, "command"));
}

bool repeats_an_instance(const config::resource& r) {
  return r.numbered && r.numbered->number > 0;
}

// Null if the resource is new, or had another agent.
const config::resource* stored(const config::resource& r, const config::cluster* active) {
  if (active == nullptr) return nullptr;
  const auto found = std::ranges::find(active->resources, r.name, &config::resource::name);
  return found != active->resources.end() && found->agent == r.agent ? &*found : nullptr;
}

conf::key_path params_key(const config::resource& r) {
  return {"resource", config::written_name(r), "params"};
}

// A file may come from anyone, so `engine` must not name a program of its choice. Only the daemon can read secrets.
bool can_be_validated(const config::resource& r) {
  const auto engine = parameter(r, "engine");
  const auto is_secret = [&](const char* name) { return !config::secret_in(parameter(r, name)).empty(); };
  return (engine.empty() || engine == "podman" || engine == "docker") && r.params.contains("image") &&
         std::ranges::none_of(std::array{"image", "storage", "options", "inside", "open_files"}, is_secret);
}

// The agent's reason, if it finds the parameters wrong on any node. Otherwise empty. An error: it has not answered.
result<std::string> configuration_fault(const config::resource& r, const console::agent_folders& folders) {
  constexpr auto timeout = max_image_check_time;
  agents::ocf::installation where;
  if (!folders.resource.empty()) where.folders = folders.resource;
  where.variables = conf::local_environment();
  agents::ocf::operation op;
  op.agent = r.agent;
  op.resource = config::written_name(r);
  op.action = "validate-all";
  op.timeout = timeout;
  op.params = r.params;
  std::erase_if(op.params, [](const auto& each) { return !config::secret_in(each.second).empty(); });
  const auto ended =
      agents::ocf::call(where, op, timeout).and_then([&](const auto& call) { return run_to_exit(call, timeout); });
  if (!ended) return std::unexpected(ended.error());
  if (ended->status != static_cast<int>(agents::ocf::code::configured)) return std::string();
  return agents::ocf::read_error_output(ended->error_output).reason;
}

} // namespace container_detail

bool involves_containers(const config::cluster& c) {
  using namespace container_detail;
  return std::ranges::any_of(c.resources, [](const auto& r) { return is_container(r) || !client_of(r).empty(); });
}

std::vector<conf::finding> check_containers(const config::cluster& c, const config::cluster* active) {
  using namespace container_detail;
  std::vector<conf::finding> out;
  for (const auto& r : c.resources) {
    if (repeats_an_instance(r)) continue;
    const auto* before = stored(r, active);
    const auto add = [&](const std::string& name, bool is_known, std::string what, std::string fix) {
      out.push_back({is_known ? conf::severity::warning : conf::severity::error, params_key(r) / name, std::move(what),
                     std::move(fix)});
    };
    if (const auto client = client_of(r); !client.empty())
      add("command", before != nullptr && !client_of(*before).empty(),
          "the container of `" + client + "` belongs to the engine's daemon, and can keep running after a stop",
          "use the agent ocf:troupe:container for each container; see `troupe agent describe ocf:troupe:container`");
    if (!is_container(r)) continue;
    for (const auto& [name, value] : r.params)
      if (const auto fault = agents::plain_command::check_shared_parameter(name, value))
        add(name, before != nullptr && before->params.contains(name) && before->params.at(name) == value, fault->what,
            fault->fix);
  }
  return out;
}

std::vector<conf::finding> check_images(const config::cluster& c, const config::cluster* active,
                                        const console::agent_folders& folders) {
  using namespace container_detail;
  std::vector<conf::finding> out;
  std::size_t checked = 0;
  for (const auto& r : c.resources) {
    if (!is_container(r) || repeats_an_instance(r) || !can_be_validated(r)) continue;
    if (const auto* before = stored(r, active); before != nullptr && before->params == r.params) continue;
    if (++checked > max_image_checks) break;
    const auto answer = configuration_fault(r, folders);
    if (!answer) break; // an engine that hangs would delay each check
    const auto& reason = *answer;
    if (reason.empty()) continue;
    const auto end = reason.find("; "); // the agent's remedy follows
    out.push_back({conf::severity::error, params_key(r), reason.substr(0, end),
                   end == std::string::npos ? "correct the parameter" : reason.substr(end + 2)});
  }
  return out;
}

} // namespace troupe::cli
