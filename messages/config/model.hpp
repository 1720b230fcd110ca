// A configuration with all names resolved. Code that decides reads groups, orders and colocations through this model.
//
// The state has one model for each configuration (cluster::state::model()), which all copies and threads share. Only
// the names are resolved at once. The rest is computed on first use, because most nodes never plan.
//
// The configuration need not be valid: an undefined name is a subject without members.
#pragma once

#include "messages/config/config.hpp"

#include <functional>
#include <memory>

namespace troupe::config {

class ordering;
struct follower;
struct resolved_order;
struct resolved_colocation;

// What a constraint can name: a resource or a group.
struct subject {
  std::string_view name{};
  const resource* as_resource = nullptr;
  const group* as_group = nullptr;
  std::size_t position = 0;              // in the configuration's list of resources, or of groups
  std::vector<const subject*> members{}; // a resource is its own only member
  const subject* parent = nullptr;       // the group of a resource
  std::size_t rank = 0;                  // among the members of `parent`
  const clone_options* clone = nullptr;  // its own, its group's, or those that `promotable` implies
  bool numbered = false;                 // the group of a numbered clone
  // The constraints that name this subject itself, and not its group, in file order.
  std::vector<const resolved_order*> as_first{}, as_then{};
  std::vector<const resolved_colocation*> as_what{}, as_with{};

  [[nodiscard]] bool promotable() const { return as_resource != nullptr && as_resource->promotable; }
  // All members, or only the promotable ones.
  [[nodiscard]] std::vector<const subject*> members_in(bool promotable_role) const;
  // The colocations that place it: its own and those of its group, in file order.
  [[nodiscard]] std::vector<const resolved_colocation*> colocations() const;
};

struct resolved_order {
  const order& rule;
  std::vector<const subject*> firsts; // `first`, then its alternatives
  const subject& then;

  [[nodiscard]] const subject& first() const { return *firsts.front(); }
  [[nodiscard]] bool is_mandatory() const { return rule.kind == order_kind::mandatory; }
  [[nodiscard]] bool has_alternatives() const { return firsts.size() > 1; }
};

struct resolved_colocation {
  const colocation& rule;
  const subject& what;
  const subject& with;
};

class model {
public:
  explicit model(std::shared_ptr<const cluster> c);
  explicit model(const cluster& c); // keeps the reference
  explicit model(cluster&&) = delete;
  model(const model&) = delete;
  model& operator=(const model&) = delete;
  ~model();

  [[nodiscard]] const cluster& config() const { return *config_; }
  [[nodiscard]] const subject& named(std::string_view name) const;
  [[nodiscard]] std::vector<resource_name> members(std::string_view name) const;
  [[nodiscard]] const std::string& group_of(const resource_name& r) const; // empty: it is in no group
  // These four have the positions of the configuration's lists.
  [[nodiscard]] const std::vector<subject>& resources() const { return resources_; }
  [[nodiscard]] const std::vector<subject>& groups() const { return groups_; }
  [[nodiscard]] const std::vector<resolved_order>& orders() const { return orders_; }
  [[nodiscard]] const std::vector<resolved_colocation>& colocations() const { return colocations_; }

  [[nodiscard]] const ordering& action_order() const;
  [[nodiscard]] const std::vector<follower>& followers() const;
  // The highest `priority` among the resource and those that are ordered after it, because these wait for it.
  [[nodiscard]] std::int32_t priority_of(const resource_name& r) const;
  [[nodiscard]] bool has_priorities() const { return has_priorities_; }

private:
  struct derived;
  void add_subjects();
  void add_constraints();

  std::shared_ptr<const cluster> config_;
  std::vector<subject> resources_, groups_;
  std::map<std::string_view, subject*> by_name_;
  subject undefined_;
  std::vector<resolved_order> orders_;
  std::vector<resolved_colocation> colocations_;
  bool has_priorities_ = false;
  std::unique_ptr<derived> derived_;
};

// Which dependencies count for a question. A member of a group always depends on the one before it.
struct dependency_rules {
  std::function<bool(const resolved_order&)> order{};  // unset: none counts
  std::function<bool(const colocation&)> colocation{}; // likewise
  bool alternatives = true;                            // the names in `or` count like `first`
  bool instances = true;                               // one instance of a numbered clone stands for the clone
  bool whole_groups = false;                           // the members of a group all depend on each other
  bool promotions = false;                             // a promotable member depends on its whole group
};

// Follows dependencies, directly and through others. All calls together take linear time.
class dependency_walk {
public:
  enum direction : std::uint8_t { to_dependents, to_dependencies };
  dependency_walk(direction to, dependency_rules rules);

  // Returns the resources that no earlier call has reached, including the members of `from`.
  std::vector<const subject*> add(const subject& from);
  [[nodiscard]] bool has(const subject& s) const { return reached_.contains(&s); }

private:
  void follow_constraints(const subject& from);
  void follow_group(const subject& member);

  direction to_;
  dependency_rules rules_;
  std::vector<const subject*> open_;
  std::set<const subject*> reached_, entered_groups_;
};

// The resources in `of`, and all that depend on them.
[[nodiscard]] std::set<resource_name> with_dependents(const model& m, std::set<resource_name> of,
                                                      dependency_rules rules);

} // namespace troupe::config
