#include "tools/pacemaker/cib/own_rules.hpp"

#include "tools/pacemaker/cib/pattern.hpp"
#include "tools/pacemaker/cib/rules.hpp"

#include <cctype>

namespace troupe::pacemaker::cib {

own_rules::own_rules(const contents& from, const constraint& location, text resource_id, stamp now)
  : from_(from)
  , pattern_(location["rsc-pattern"])
  , id_(resource_id)
  , now_(now)
  , rules_(location.rules) {
  for (auto& rule : rules_) {
    rule.score_attribute = with_matches(rule.score_attribute);
    fill_in(rule.when);
  }
}

void own_rules::fill_in(condition& c) {
  for (auto& part : c.parts) fill_in(part);
  c.attribute = with_matches(c.attribute);
  if (c.value_source != "param" && c.value_source != "meta") return;
  rule_context context{.now = now_, .attribute = {}, .standard = {}, .provider = {}, .agent = {}, .op_name = {}};
  std::optional<text> said;
  for (const auto* r : with_parents(from_, id_))
    if (!said) said = evaluate_one(c.value_source == "param" ? r->params : r->meta, c.value, context);
  if (!said && c.value_source == "meta") said = evaluate_one(from_.resource_defaults, c.value, context);
  c.value = said.value_or(text{});
  c.has_value = said.has_value();
}

text own_rules::with_matches(text name) {
  if (name.find('%') == text::npos || pattern_.empty() || pattern_.starts_with('!')) return name;
  if (std::max(pattern_.size(), id_.size()) > simulate::max_pattern) return name;
  std::match_results<text::const_iterator> found;
  try {
    if (!std::regex_search(id_.begin(), id_.end(), found, simulate::pattern_of(pattern_))) return name;
  } catch (const std::regex_error&) {
    return name; // it is told where the pattern is read
  }
  auto& whole = names_.emplace_back();
  for (std::size_t i = 0; i < name.size(); ++i) {
    bool refers = name[i] == '%' && i + 1 < name.size() && std::isdigit(static_cast<unsigned char>(name[i + 1])) != 0;
    whole += refers ? found.str(static_cast<std::size_t>(name[++i] - '0')) : std::string(1, name[i]);
  }
  return whole;
}

} // namespace troupe::pacemaker::cib
