#include "tools/pacemaker/cib/unreadable.hpp"

#include "tools/pacemaker/cib/known_attributes.hpp"
#include "tools/pacemaker/cib/values.hpp"

#include <fmt/format.h>

#include <set>
#include <span>

namespace troupe::pacemaker::cib {

using namespace known_attributes;

namespace {

using expectations = std::span<const expectation>;

class judge {
public:
  explicit judge(const contents& cib)
    : cib_(cib) {}

  std::vector<std::string> run() {
    attribute("the CIB:", {"have-quorum", boolean, "assuming no quorum"}, cib_.have_quorum);
    attribute("the CIB:", {"execution-date", notation::time, "using the current time"}, cib_.execution_date);
    values("cluster option", cib_.options, of_options);
    for (auto& n : cib_.nodes) node_values(n);
    values("rsc_defaults", cib_.resource_defaults, of_resources);
    values("op_defaults", cib_.operation_defaults, of_operations);
    for (auto& r : cib_.resources) resource_values(r);
    for (auto& c : cib_.locations) constraint_values(c, of_locations);
    for (auto& c : cib_.colocations) constraint_values(c, of_colocations);
    for (auto& c : cib_.orders) constraint_values(c, of_orders);
    for (auto& c : cib_.ticket_constraints) constraint_values(c, of_tickets);
    return std::move(sentences_);
  }

  std::vector<std::string> run(const node_state& s) {
    node_attributes(fmt::format("node {}:", s.uname), s.transient);
    return std::move(sentences_);
  }

private:
  void say(text whose, text name, text value, const std::string& what) {
    if (said_.insert(value.data()).second)
      sentences_.push_back(fmt::format("{} {}=\"{}\" {}", whose, name, value, what));
  }
  void value(text whose, const expectation& e, text name, text value) {
    if (auto wrong = fault(e, value); !wrong.empty()) say(whose, name, value, wrong);
  }
  void attribute(text whose, const expectation& e, text given) { // empty: not given
    if (!given.empty()) value(whose, e, e.name, given);
  }
  void named_value(text whose, expectations known, text name, text given) {
    if (same_text(given, "default")) return; // as if nothing were written
    for (auto& e : known)
      if (named(e, name)) return value(whose, e, name, given);
  }
  void node_attributes(text whose, const nv_sets& sets) {
    values(whose, sets, of_nodes);
    for (auto& set : sets)
      for (auto& [name, given] : set.values) {
        bool color = given == "red" || given == "yellow" || given == "green";
        bool health = name.starts_with("#health") && !color;
        bool count = name.starts_with("fail-count-") || name.starts_with("master-");
        if (health || count) value(whose, {"", notation::score, as_none}, name, given);
        if (name.starts_with("last-failure-")) value(whose, {"", notation::time, as_none}, name, given);
      }
  }
  void values(text whose, const nv_sets& sets, expectations known) {
    for (auto& set : sets) {
      for (auto& [name, given] : set.values) named_value(whose, known, name, given);
      if (set.when) rule_values(fmt::format("{}:", set.id), *set.when);
    }
  }
  void amounts(text whose, const nv_sets& sets) {
    for (auto& set : sets)
      for (auto& [name, given] : set.values) value(whose, an_amount, name, given);
  }

  void node_values(const node& n) {
    auto whose = fmt::format("node {}:", n.uname);
    attribute(whose, a_score, n.score_text);
    attribute(whose, {"type", word, "it runs nothing, like a ping node", "member|normal|remote|ping"}, n.type);
    node_attributes(whose, n.attributes);
    amounts(whose, n.utilization);
  }

  void resource_values(const resource& r) {
    auto whose = fmt::format("{}:", r.id);
    values(whose, r.meta, of_resources);
    bool remote = r.provider == "pacemaker" && r.agent == "remote";
    values(whose, r.params, remote ? expectations{of_remote_connections} : expectations{});
    amounts(whose, r.utilization);
    for (auto& o : r.operations) {
      auto of_it = fmt::format("{}, operation {}:", r.id, o.name);
      for (auto& [name, given] : o.attributes) named_value(of_it, of_operations, name, given);
      values(of_it, o.meta, of_operations);
    }
    for (auto& child : r.children) resource_values(child);
  }

  void condition_values(text whose, const condition& c) {
    constexpr const char* never = "never matches";
    if (c.kind == condition_kind::rule) return rule_values(whose, c);
    if (c.kind == condition_kind::attribute) {
      attribute(whose, {"operation", word, never, "eq|ne|lt|lte|gt|gte|defined|not_defined"}, c.operation);
      attribute(whose, {"type", word, "compared as text", "string|integer|number|version"}, c.type);
    } else if (c.kind == condition_kind::date) {
      attribute(whose, {"operation", word, never, "gt|lt|in_range|date_spec|eq|neq"}, c.operation);
      for (auto& [name, given] : c.date_spec)
        if (name == "moon")
          say(whose, name, given, "is not supported: treated as unset");
        else if (name != "id")
          value(whose, {"", notation::range, never}, name, given);
      for (auto& [name, given] : c.duration)
        if (name != "id") value(whose, {"", notation::number, as_none}, name, given);
    }
  }
  void rule_values(text whose, const condition& rule) {
    for (auto& part : rule.parts) condition_values(whose, part);
  }

  void constraint_values(const constraint& c, expectations known) {
    auto whose = fmt::format("{}:", c.id);
    for (auto& e : known)
      if (e.name != "score" || c["kind"].empty()) attribute(whose, e, c[e.name]); // with a kind it does not count
    for (auto& r : c.rules) {
      attribute(whose, a_score, r.score_text);
      attribute(whose, {"role", word, "the rule is ignored", roles}, r.role);
      rule_values(whose, r.when);
    }
    for (auto& s : c.sets) {
      attribute(whose, a_score, s.score_text);
      attribute(whose, a_role, s.role);
      attribute(whose, a_kind, s.kind);
      attribute(whose, an_action, s.action);
    }
  }

  const contents& cib_;
  std::vector<std::string> sentences_;
  std::set<const char*> said_; // a template's are met with each of its users
};

} // namespace

std::vector<std::string> unreadable_values(const contents& cib) {
  return judge{cib}.run();
}

std::vector<std::string> unreadable_values(const contents& cib, const node_state& state) {
  return judge{cib}.run(state);
}

} // namespace troupe::pacemaker::cib
