#include "agents/parameter_check.hpp"

#include "agents/text.hpp"
#include "conf/toml/nearest.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <array>
#include <cctype>

namespace troupe::agents {

namespace parameter_check_detail {

// Understood by the shell functions that OCF agents share, hence in no metadata.
constexpr std::array common{"trace_ra", "trace_file", "trace_dir"};

bool is_boolean(std::string value) {
  value = lower_case(value);
  constexpr std::array words{"yes", "true", "1", "on", "ja", "no", "false", "0", "off", "nein"};
  return std::find(words.begin(), words.end(), value) != words.end();
}

bool is_integer(std::string_view value) {
  if (value.starts_with('-') || value.starts_with('+')) value.remove_prefix(1);
  return !value.empty() && std::all_of(value.begin(), value.end(), [](char c) { return c >= '0' && c <= '9'; });
}

bool fits(const parameter& p, const std::string& value) {
  if (!config::secret_in(value).empty()) return true; // nobody here knows it
  switch (p.type) {
  case value_type::text: return true;
  case value_type::integer: return is_integer(value);
  case value_type::boolean: return is_boolean(value);
  case value_type::seconds: return value == "-1" || parse_time(value).has_value();
  case value_type::choice:
    return p.choices.empty() || std::find(p.choices.begin(), p.choices.end(), value) != p.choices.end();
  }
  return true;
}

// Pacemaker does not check types, and agents often accept more than they declare: a unit, a list or a range of numbers.
bool may_be_understood(const parameter& p, const std::string& value) {
  if (value.empty()) return true;
  if (p.type == value_type::choice) return false;
  constexpr std::array switches{"y", "n", "Y", "N", "enable", "enabled", "disable", "disabled", "none"};
  return std::isdigit(static_cast<unsigned char>(value.front())) != 0 ||
         std::find(switches.begin(), switches.end(), value) != switches.end();
}

// The long description speaks of this value, as a word of its own.
bool is_explained(const parameter& p, const std::string& value) {
  auto in_word = [&](std::size_t at) {
    return at < p.explained.size() && (std::isalnum(static_cast<unsigned char>(p.explained[at])) != 0 ||
                                       p.explained[at] == '_' || p.explained[at] == '-');
  };
  if (value.empty()) return false;
  for (auto at = p.explained.find(value); at != std::string::npos; at = p.explained.find(value, at + 1))
    if ((at == 0 || !in_word(at - 1)) && !in_word(at + value.size())) return true;
  return false;
}

std::string wanted(const parameter& p) {
  switch (p.type) {
  case value_type::text: break;
  case value_type::integer: return "use an integer";
  case value_type::boolean: return "use true or false";
  case value_type::seconds: return "use a number of seconds";
  case value_type::choice: {
    std::string out = "one of:";
    for (const auto& each : p.choices) out += " '" + each + "'";
    return out;
  }
  }
  return "use a string";
}

std::vector<std::string> names_of(const metadata& agent) {
  std::vector<std::string> names;
  for (const auto& p : agent.parameters)
    if (!p.deprecated) names.push_back(p.name);
  std::sort(names.begin(), names.end());
  return names;
}

// Given under its name, or under one that it had before.
bool is_given(const parameter& p, const config::parameters& given) {
  return given.contains(p.name) ||
         std::any_of(p.replaces.begin(), p.replaces.end(), [&](const auto& old) { return given.contains(old); });
}

// What a deprecated name is called now; empty: the metadata does not say.
std::string successor_of(const metadata& agent, std::string_view old) {
  for (const auto& p : agent.parameters)
    if (std::find(p.replaces.begin(), p.replaces.end(), old) != p.replaces.end()) return p.name;
  return {};
}

std::string instead_of(const metadata& agent, std::string_view old, const std::string& summary) {
  if (auto now = successor_of(agent, old); !now.empty()) return "use the new name '" + now + "'; both work";
  return summary.empty() ? "see the agent's metadata for a replacement" : "the agent's metadata says: " + summary;
}

} // namespace parameter_check_detail

using namespace parameter_check_detail;

std::vector<conf::finding> check_parameters(const parameter_question& q) {
  std::vector<conf::finding> found;
  auto add = [&](conf::severity level, const conf::key_path& key, std::string what, std::string fix) {
    found.push_back({level, key, std::move(what), std::move(fix)});
  };
  for (const auto& [name, value] : q.given) {
    const auto* p = q.agent.called(name);
    if (p == nullptr) {
      if (std::find(common.begin(), common.end(), name) == common.end())
        add(conf::severity::error, q.key / name, "not a parameter of " + q.agent_name,
            conf::suggestion(name, names_of(q.agent), "its parameters"));
      continue;
    }
    if (p->deprecated || (p->name != name && !p->name.ends_with('*')))
      add(conf::severity::warning, q.key / name, q.agent_name + " has deprecated this parameter",
          instead_of(q.agent, name, p->summary));
    bool honest = !p->usual || p->usual->empty() || fits(*p, *p->usual);
    if (honest && !fits(*p, value))
      add(is_explained(*p, value) || may_be_understood(*p, value) ? conf::severity::warning : conf::severity::error, q.key / name, "'" + readable(value) + "' is not a valid value for " + q.agent_name,
          wanted(*p));
  }
  for (const auto& p : q.agent.parameters) {
    bool filled = is_given(p, q.given) || q.supplied.contains(p.name) || (p.usual && !p.usual->empty());
    if (p.required && !p.deprecated && !filled)
      add(conf::severity::error, q.key, q.agent_name + " requires '" + p.name + "'",
          "set " + p.name + (p.summary.empty() ? "" : " (" + p.summary + ")"));
  }
  return found;
}

} // namespace troupe::agents
