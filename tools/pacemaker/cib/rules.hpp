// What a rule says at a time and for a node, and what a list of nvpair blocks yields under it.
#pragma once

#include "messages/types/time.hpp"
#include "tools/pacemaker/cib/cib.hpp"

#include <functional>
#include <map>

namespace troupe::pacemaker::cib {

// What a rule may ask. Whatever is absent makes the expressions that ask for it false.
struct rule_context {
  stamp now{};
  // A node attribute (also #uname, #id, #kind ...); nothing if undefined. Null: no node is in question.
  std::function<std::optional<text>(text)> attribute;
  // The resource a default applies to.
  text standard, provider, agent;
  // The operation a default applies to.
  text op_name;
  std::int64_t op_interval_ms = 0;
};

bool holds(const condition& rule, const rule_context& context);
// Of an expression with dates: as it says, or after its duration.
std::optional<stamp> end_of(const condition& date);

// The first block that applies and defines a name wins.
std::map<text, text> evaluate(const nv_sets& sets, const rule_context& context);
text value_in(const std::map<text, text>& values, text name, text otherwise = {});
// The same for one name.
std::optional<text> evaluate_one(const nv_sets& sets, text name, const rule_context& context);

// The resource of that id, then what it is in: each has the values of those behind it, unless it says others. Empty:
// there is none.
std::vector<const resource*> with_parents(const contents& from, text id);

} // namespace troupe::pacemaker::cib
