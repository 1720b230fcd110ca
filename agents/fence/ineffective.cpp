#include "agents/fence/ineffective.hpp"

#include "agents/fence/parameters.hpp"
#include "agents/fence/protocol.hpp"
#include "messages/config/secret_reference.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::agents::fence {

namespace ineffective_detail {

using parameter_list = std::vector<ineffective_parameter>;

constexpr const char* no_reset = "Troupe powers a node off and confirms that before it powers the node on. It never "
                                 "uses the agent's reset, even if a power-off is slower";

bool lists(const parameter_list& list, const std::string& name) {
  return std::ranges::count(list, name, &ineffective_parameter::name) > 0;
}

bool is_set_to(const config::parameters& params, std::string_view flag, bool state) {
  const auto* value = value_of(params, flag);
  return value != nullptr && flag_value(*value) == state;
}

// The agents of fence-agents 4.12 that compare the value of a flag that is on by default.
bool can_be_turned_off(const config::fence_device& d, const std::string& flag) {
  return flag == "lanplus" || (flag == "ssl" && d.agent == "fence_zvmip");
}

void check_flag(const config::fence_device& d, const std::string& name, const parameter& p, parameter_list& out) {
  const auto& value = d.params.at(name);
  const auto state = flag_value(value);
  if (!config::secret_in(value).empty())
    out.push_back({name, "the agent reads a flag from a secret as true, even if it is false", "use true or false"});
  else if (!state)
    out.push_back({name, "fence agents ignore this value of a flag", "use true or false"});
  else if (!*state && is_on_by_default(p) && !can_be_turned_off(d, p.name))
    out.push_back({name, fmt::format("it is on by default, and {} may read false as true", d.agent),
                   "remove it, or use another agent", p.name == "missing_as_off"});
  else if (*state && (name == "help" || name == "version"))
    out.push_back({name, "Troupe omits it, because the agent would only print a text", "remove it"});
}

// check_input() of fencing.py derives these flags from each other.
void check_tls(const config::fence_device& d, parameter_list& out) {
  const bool insecure = is_set_to(d.params, "ssl_insecure", true);
  if (is_set_to(d.params, "ssl", false)) {
    if (!lists(out, "ssl") && !can_be_turned_off(d, "ssl") && (insecure || is_set_to(d.params, "ssl_secure", true)))
      out.push_back({"ssl", "ssl_secure and ssl_insecure turn TLS on", "remove one of them"});
  } else if (is_set_to(d.params, "ssl_secure", false) && !insecure) {
    out.push_back({"ssl_secure", "the agent still verifies the certificate", "set ssl_insecure = true instead"});
  }
}

// The turns of an even split cover only the waits that all nodes can read from the configuration.
void check_delay(const config::fence_device& d, const metadata* described, parameter_list& out) {
  const auto* given = value_of(d.params, "delay");
  const auto* p = described_as(described, "delay");
  const bool by_default = given == nullptr && p != nullptr && p->usual && seconds_in(*p->usual) > duration{};
  if (by_default || (given != nullptr && !config::secret_in(*given).empty()))
    out.push_back({"delay", "Troupe cannot allow for a delay that is not in the configuration",
                   "set delay to a number of seconds"});
  else if (given != nullptr && seconds_in(*given) == longest_asked)
    out.push_back({"delay", "Troupe allows only for a delay below 5 minutes", "lower it, or remove it"});
}

// With a single target, the first of these parameters is the plug. `check` refuses them for several targets.
void check_target(const config::fence_device& d, const metadata* described, parameter_list& out) {
  const auto given = target_names_of(described).given_in(d.params);
  for (const auto& name : given) {
    if (lists(out, name)) continue;
    auto is_plug = [&](const auto& plug) { return plug.second == d.params.at(name); };
    if (d.plugs.size() == d.targets.size() && !std::ranges::all_of(d.plugs, is_plug))
      out.push_back({name, "`plugs` overrides it", "remove it"});
    else if (d.plugs.empty() && d.params.at(name) != d.params.at(given.front()))
      out.push_back({name, fmt::format("the parameter {} overrides it", given.front()), "remove one of them"});
  }
}

void check_old_names(const config::fence_device& d, const parameter& p, parameter_list& out) {
  for (const auto& old : p.replaces)
    if (d.params.contains(old) && d.params.at(old) != d.params.at(p.name) && !lists(out, old))
      out.push_back({old, fmt::format("it is an older name of {}, which has another value", p.name), "remove it"});
}

} // namespace ineffective_detail

std::vector<ineffective_parameter> overridden_parameters(const config::fence_device& d) {
  std::vector<ineffective_parameter> out;
  for (const auto& [name, value] : d.params) {
    if (name == "action" && canonical_value(value) != (d.reboot ? "reboot" : "off"))
      out.push_back({name, "the key `action` of the device decides whether a node is powered on again",
                     "remove it from params, and set the key"});
    else if (name == "method" && canonical_value(value) == "cycle")
      out.push_back({name, ineffective_detail::no_reset, "remove it, and time a power-off with `troupe fence NODE`"});
    else if (canonical_name(name).starts_with("pcmk_"))
      out.push_back({name, "only Pacemaker reads it", "remove it, and use the keys of [fence.NAME]"});
  }
  return out;
}

std::vector<ineffective_parameter> ineffective_parameters(const config::fence_device& d, const metadata* described) {
  using namespace ineffective_detail;
  auto out = overridden_parameters(d);
  check_target(d, described, out);
  for (const auto& each : d.params) {
    const auto* p = described_as(described, each.first);
    if (p == nullptr) continue;
    if (p->type == value_type::boolean) check_flag(d, each.first, *p, out);
    if (p->name == each.first) check_old_names(d, *p, out);
  }
  check_tls(d, out);
  check_delay(d, described, out);
  const auto* method = described_as(described, "method");
  if (method != nullptr && method->usual == "cycle" && !d.params.contains("method"))
    out.push_back({"method", fmt::format("its default is cycle, but {}", no_reset),
                   "set method = \"onoff\", and time a power-off with `troupe fence NODE`"});
  return out;
}

std::vector<ineffective_parameter> unknown_parameters(const config::fence_device& d, const metadata& described) {
  const auto overridden = overridden_parameters(d);
  std::vector<ineffective_parameter> out;
  if (described.parameters.empty()) return out;
  for (const auto& [name, value] : d.params)
    if (described_as(&described, name) == nullptr && !supplied_parameters().contains(name) &&
        !ineffective_detail::lists(overridden, name))
      out.push_back({name, fmt::format("{} has no such parameter", d.agent), "remove it, or correct its name"});
  return out;
}

} // namespace troupe::agents::fence
