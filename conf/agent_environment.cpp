#include "conf/agent_environment.hpp"

#include <algorithm>
#include <array>

namespace troupe::conf {

namespace agent_environment_detail {

constexpr std::array reserved_names{
    "HA_SBIN_DIR",       "LC_ALL",   "OCF_CHECK_LEVEL",           "OCF_EXIT_REASON_PREFIX",
    "OCF_OUTPUT_FORMAT", "OCF_ROOT", "OCF_RESKEY_crm_feature_set"};
constexpr std::array reserved_prefixes{"CRM_alert_",           "CRM_notify_",   "OCF_RA_VERSION_",
                                       "OCF_RESKEY_CRM_meta_", "OCF_RESOURCE_", "TROUPE_"};

bool is_variable_name(std::string_view name) {
  const auto is_letter = [](char c) { return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  return !name.empty() && name.size() <= max_variable_name && is_letter(name.front()) &&
         std::ranges::all_of(name, [&](char c) { return is_letter(c) || (c >= '0' && c <= '9'); });
}

bool is_reserved(std::string_view name) {
  return std::ranges::any_of(reserved_names, [&](const char* each) { return name == each; }) ||
         std::ranges::any_of(reserved_prefixes, [&](const char* each) { return name.starts_with(each); });
}

// An empty entry means the working directory.
bool has_only_absolute_entries(std::string_view path) {
  if (!path.starts_with('/')) return false;
  for (auto at = path.find(':'); at != std::string_view::npos; at = path.find(':', at + 1))
    if (!path.substr(at + 1).starts_with('/')) return false;
  return true;
}

} // namespace agent_environment_detail

std::optional<variable_fault> check_variable(std::string_view name, std::string_view text) {
  using namespace agent_environment_detail;
  if (!is_variable_name(name))
    return variable_fault{"is not a variable name", "use up to " + std::to_string(max_variable_name) +
                                                        " letters, digits and '_', and do not begin with a digit"};
  if (is_reserved(name)) return variable_fault{"Troupe sets this variable itself", "remove it"};
  if (text.size() > max_variable_value)
    return variable_fault{"the value has " + std::to_string(text.size()) + " bytes",
                          "at most " + std::to_string(max_variable_value) + " are allowed"};
  if (name == "PATH" && !has_only_absolute_entries(text))
    return variable_fault{"has an entry that is not an absolute path",
                          "list all directories, separated by ':'; variables such as $PATH are not expanded"};
  return std::nullopt;
}

converter<std::map<std::string, std::string>> as_environment() {
  return [](const slot& s) -> std::optional<std::map<std::string, std::string>> {
    const auto* entries = std::get_if<table>(&s.held.content);
    if (entries == nullptr) return s.wrong_kind("a table", "write [environment], and below it NAME = \"value\"");
    if (entries->size() > max_variables)
      return s.wrong(std::to_string(entries->size()) + " variables",
                     "at most " + std::to_string(max_variables) + " are allowed");
    std::map<std::string, std::string> out;
    for (const auto& each : *entries) {
      const auto item = s.item(each);
      const auto text = as_text(max_variable_value)(item);
      if (!text) continue;
      if (const auto fault = check_variable(each.key, *text))
        item.wrong(fault->what, fault->fix);
      else
        out[each.key] = *text;
    }
    return out;
  };
}

} // namespace troupe::conf
