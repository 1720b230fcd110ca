#include "tools/pacemaker/import/conditions.hpp"

#include "tools/pacemaker/cib/rules.hpp"
#include "tools/pacemaker/cib/values.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <iterator>

namespace troupe::pacemaker::import_cib {

using config::condition;
using config::measure;
using config::relation;
using what = condition::what;

namespace {

struct operation {
  cib::text name;
  relation is;
};
constexpr operation operations[] = {{"eq", relation::equal},    {"ne", relation::unequal}, {"lt", relation::less},
                                    {"lte", relation::at_most}, {"gt", relation::greater}, {"gte", relation::at_least}};

constexpr std::pair<cib::text, cib::text> fields[] = {
    {"seconds", "second"},   {"minutes", "minute"},    {"hours", "hour"},   {"monthdays", "monthday"},
    {"weekdays", "weekday"}, {"yeardays", "yearday"},  {"months", "month"}, {"weeks", "week"},
    {"years", "year"},       {"weekyears", "weekyear"}};

bool is_number(cib::text t) {
  return !t.empty() && t.find_first_not_of("0123456789.-") == cib::text::npos && cib::to_number(t).has_value();
}

condition all_of(std::vector<condition> parts, what how = what::all) {
  if (parts.size() == 1) return std::move(parts.front());
  condition c;
  c.kind = how;
  c.parts = std::move(parts);
  return c;
}

condition about(const std::string& attribute, what how) {
  condition c;
  c.kind = how;
  c.name = attribute;
  return c;
}

std::optional<condition> of_attribute(const cib::condition& e) {
  bool of_agents = e.attribute.starts_with("#health"); // they tell it by that name here, too
  if (e.attribute.starts_with('#') && !of_agents && e.attribute != "#uname" && e.attribute != "#kind")
    return std::nullopt;
  std::string name{e.attribute == "#uname" ? config::node_itself : e.attribute};
  if (name.empty() || (name == config::node_itself && e.attribute != "#uname")) return std::nullopt;
  if (e.operation == "defined") return about(name, what::set);
  if (e.operation == "not_defined") return about(name, what::unset);
  auto known = std::ranges::find(operations, e.operation, &operation::name);
  if (known == std::end(operations)) return std::nullopt;
  bool by_order = known->is != relation::equal && known->is != relation::unequal;
  if (!e.has_value) { // nothing equals nothing
    if (by_order) return all_of({}, what::any);
    return about(name, known->is == relation::equal ? what::unset : what::set);
  }
  auto c = about(name, what::compared);
  c.is = known->is;
  c.value = e.value;
  bool number = e.type.empty() ? by_order : cib::same_text(e.type, "integer") || cib::same_text(e.type, "number");
  c.as = cib::same_text(e.type, "version") ? measure::version
         : number && is_number(e.value)    ? measure::number
                                           : measure::text;
  return c;
}

condition date(relation is, stamp at) {
  condition c;
  c.kind = what::date;
  c.is = is;
  c.date = at;
  return c;
}

std::optional<int> end_of(cib::text t) {
  auto n = cib::to_number(t);
  return n && *n >= 0 && *n < 100'000 ? std::optional(static_cast<int>(*n)) : std::nullopt;
}

std::optional<condition> of_date_spec(const std::vector<cib::name_value>& spec) {
  std::vector<condition> parts;
  for (auto& [name, range] : spec) {
    auto field = std::ranges::find(fields, name, &std::pair<cib::text, cib::text>::first);
    if (name == "id") continue;
    if (field == std::end(fields)) return std::nullopt;
    auto c = about(std::string{field->second}, what::calendar);
    auto dash = range.find('-');
    c.from = end_of(range.substr(0, dash));
    c.to = dash == cib::text::npos ? c.from : end_of(range.substr(dash + 1));
    if (!c.from && !c.to) return std::nullopt;
    parts.push_back(std::move(c));
  }
  return all_of(std::move(parts));
}

std::optional<condition> of_date(const cib::condition& e) {
  if (e.operation == "date_spec") return of_date_spec(e.date_spec);
  auto start = cib::to_date(e.start), end = cib::end_of(e);
  if (e.operation == "gt") return start ? date(relation::greater, *start) : all_of({}, what::any);
  if (e.operation == "lt") return end ? date(relation::less, *end) : all_of({}, what::any);
  if (!start && !end) return all_of({}, what::any);
  std::vector<condition> parts;
  if (start) parts.push_back(date(relation::at_least, *start));
  if (end) parts.push_back(date(relation::at_most, *end));
  return all_of(std::move(parts));
}

relation inverse(relation is) {
  switch (is) {
  case relation::equal: return relation::unequal;
  case relation::unequal: return relation::equal;
  case relation::less: return relation::at_least;
  case relation::at_most: return relation::greater;
  case relation::greater: return relation::at_most;
  case relation::at_least: return relation::less;
  }
  return is;
}

} // namespace

std::optional<condition> condition_of(const cib::condition& rule) {
  switch (rule.kind) {
  case cib::condition_kind::attribute: return of_attribute(rule);
  case cib::condition_kind::date: return of_date(rule);
  case cib::condition_kind::resource_type:
  case cib::condition_kind::operation: return std::nullopt;
  case cib::condition_kind::rule: break;
  }
  std::vector<condition> parts;
  for (auto& part : rule.parts) {
    auto c = condition_of(part);
    if (!c) return std::nullopt;
    parts.push_back(std::move(*c));
  }
  return all_of(std::move(parts), rule.all ? what::all : what::any);
}

condition is_node(const std::string& name, relation is) {
  auto c = about(std::string{config::node_itself}, what::compared);
  c.is = is;
  c.value = name;
  return c;
}

condition and_is_set(condition c, const std::string& attribute) {
  return all_of({std::move(c), about(attribute, what::set)});
}

condition negated(condition c) {
  switch (c.kind) {
  case what::all:
  case what::any:
    c.kind = c.kind == what::all ? what::any : what::all;
    for (auto& part : c.parts) part = negated(std::move(part));
    return c;
  case what::set: c.kind = what::unset; return c;
  case what::unset: c.kind = what::set; return c;
  case what::date: c.is = inverse(c.is); return c;
  case what::compared: {
    auto other = c;
    other.is = inverse(c.is);
    bool exact = c.is == relation::equal || c.is == relation::unequal;
    return exact ? other : all_of({other, about(c.name, what::unset)}, what::any); // of what is unset neither holds
  }
  case what::calendar: {
    std::vector<condition> sides;
    auto side = c;
    if (c.from) side.from.reset(), side.to = *c.from - 1, sides.push_back(side);
    if (c.to) side.from = *c.to + 1, side.to.reset(), sides.push_back(side);
    return all_of(std::move(sides), what::any);
  }
  }
  return c;
}

std::optional<condition> of_known_nodes(const condition& c, const std::set<std::string>& nodes) {
  bool compares = c.kind == what::compared && c.name == config::node_itself;
  if (compares && !nodes.contains(c.value))
    return c.is == relation::unequal ? std::optional<condition>(condition{}) : std::nullopt;
  if (c.kind != what::all && c.kind != what::any) return c;
  std::vector<condition> parts;
  for (auto& part : c.parts) {
    auto known = of_known_nodes(part, nodes);
    if (!known && c.kind == what::all) return std::nullopt;
    if (known && *known == condition{} && c.kind == what::any) return condition{}; // anywhere
    if (known && *known != condition{}) parts.push_back(std::move(*known));
  }
  if (parts.empty() && c.kind == what::any) return std::nullopt;
  return all_of(std::move(parts), c.kind);
}

// --- back ---

namespace {

void put(pugi::xml_node e, const char* name, const std::string& value) {
  e.append_attribute(name) = value.c_str();
}

std::string text_of(stamp at) {
  return fmt::format("{:%Y-%m-%dT%H:%M:%SZ}",
                     fmt::gmtime(std::chrono::floor<std::chrono::seconds>(at).time_since_epoch().count()));
}

void add_date(pugi::xml_node parent, const condition& c) {
  if (c.is == relation::unequal)
    return void(add_rule(parent, all_of({date(relation::less, c.date), date(relation::greater, c.date)}, what::any)));
  auto e = parent.append_child("date_expression");
  bool begins = c.is == relation::greater || c.is == relation::at_least || c.is == relation::equal;
  bool ends = c.is == relation::less || c.is == relation::at_most || c.is == relation::equal;
  put(e, "operation", c.is == relation::greater ? "gt" : c.is == relation::less ? "lt" : "in_range");
  if (begins) put(e, "start", text_of(c.date));
  if (ends) put(e, "end", text_of(c.date));
}

void add_range(pugi::xml_node parent, const condition& c) {
  auto e = parent.append_child("date_expression");
  put(e, "operation", "date_spec");
  auto field = std::ranges::find(fields, cib::text{c.name}, &std::pair<cib::text, cib::text>::second);
  auto end = [](auto& n) { return n ? std::to_string(*n) : std::string{}; };
  put(e.append_child("date_spec"), std::string{field->first}.c_str(),
      c.from == c.to ? end(c.from) : end(c.from) + "-" + end(c.to));
}

void add_expression(pugi::xml_node parent, const condition& c) {
  auto e = parent.append_child("expression");
  put(e, "attribute", c.name == config::node_itself ? "#uname" : c.name);
  if (c.kind != what::compared) return put(e, "operation", c.kind == what::set ? "defined" : "not_defined");
  put(e, "operation", std::string{std::ranges::find(operations, c.is, &operation::is)->name});
  put(e, "value", c.value);
  put(e, "type", c.as == measure::number ? "number" : c.as == measure::version ? "version" : "string");
}

void add_part(pugi::xml_node parent, const condition& c) {
  if (c.kind == what::all || c.kind == what::any)
    add_rule(parent, c);
  else if (c.kind == what::date)
    add_date(parent, c);
  else
    c.kind == what::calendar ? add_range(parent, c) : add_expression(parent, c);
}

} // namespace

pugi::xml_node add_rule(pugi::xml_node parent, const condition& c) {
  auto rule = parent.append_child("rule");
  put(rule, "boolean-op", c.kind == what::any ? "or" : "and");
  if (c.kind != what::all && c.kind != what::any)
    add_part(rule, c);
  else
    for (auto& part : c.parts) add_part(rule, part);
  return rule;
}

} // namespace troupe::pacemaker::import_cib
