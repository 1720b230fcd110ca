#include "conf/agent_environment.hpp"

#include "conf/file.hpp"
#include "conf/password_patterns.hpp"
#include "conf/toml/toml_text.hpp"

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

// Also hides fractions and dates, which toml_text() cannot write. No key of node.toml takes one.
void hide_variables(value& v, bool is_variable) {
  if (auto* entries = std::get_if<table>(&v.content))
    for (auto& each : *entries) hide_variables(each.held, is_variable || each.key == "environment");
  else if (auto* items = std::get_if<list>(&v.content))
    for (auto& each : *items) hide_variables(each, is_variable);
  else if (is_variable || std::holds_alternative<double>(v.content) ||
           std::holds_alternative<calendar_value>(v.content))
    v.content = std::string(mask);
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

converter<std::uint32_t> as_umask() {
  return [](const slot& s) -> std::optional<std::uint32_t> {
    const auto* text = std::get_if<std::string>(&s.held.content);
    if (text == nullptr || text->size() != 3 || text->find_first_not_of("01234567") != std::string::npos)
      return s.wrong("is not a umask", "write three octal digits in quotes, for example \"027\"");
    return static_cast<std::uint32_t>(std::stoul(*text, nullptr, 8));
  };
}

std::optional<std::map<std::string, std::string>> environment_in(std::string_view node_text) {
  diagnostics faults;
  const auto root = parse(node_text, faults);
  if (!root) return std::nullopt;
  table_reader in(*root, {}, faults);
  std::map<std::string, std::string> out;
  in.read("environment", out, as_environment());
  return faults.good() ? std::optional(out) : std::nullopt;
}

std::map<std::string, std::string> local_environment() {
  const auto file = read_file(default_node_file, max_file);
  return (file ? environment_in(file->text) : std::nullopt).value_or(std::map<std::string, std::string>{});
}

std::string without_environment_values(const std::string& node_text) {
  if (node_text.find("environment") == std::string::npos) return node_text;
  diagnostics faults;
  auto root = parse(node_text, faults);
  if (!root) return toml_comment("Left out: the file is not valid TOML, and [environment] may contain passwords.");
  agent_environment_detail::hide_variables(*root, false);
  std::string out;
  for (const auto& each : std::get<table>(root->content))
    out += toml_key(each.key) + " = " + toml_text(each.held) + "\n";
  return out;
}

} // namespace troupe::conf
