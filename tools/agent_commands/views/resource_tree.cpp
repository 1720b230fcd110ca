#include "tools/agent_commands/views/resource_tree.hpp"

#include "messages/config/clone_id.hpp"
#include "messages/findings/queries.hpp"
#include "tools/agent_commands/cluster_text.hpp"

#include <algorithm>
#include <map>

namespace troupe::agent_commands {

// Agents must not rely on an unconfirmed instance, for example as a primary to join.
bool resource_view::is_active() const {
  return !holders.empty() && !unconfirmed && holders.front().now != console::phase::starting;
}

bool resource_view::is_blocked() const {
  return std::ranges::count(holders, console::phase::stop_failed, &console::holder_line::now) > 0;
}

bool resource_view::is_failed() const {
  return is_blocked() || std::ranges::count(holders, console::phase::failed, &console::holder_line::now) > 0;
}

// A lost primary keeps its role until it is fenced: the pgsql agent elects a successor as soon as it sees none.
std::string resource_view::role() const {
  if (holders.empty()) return "Stopped";
  if (holders.front().now == console::phase::unknown) return "Unknown";
  return is_promoted(holders.front()) ? "Promoted" : promotable ? "Unpromoted" : "Started";
}

std::string resource_view::pending() const {
  if (holders.empty() || !holders.front().open) return {};
  switch (*holders.front().open) {
  case config::action::start: return "Starting";
  case config::action::stop: return "Stopping";
  case config::action::promote: return "Promoting";
  case config::action::demote: break;
  }
  return "Demoting";
}

bool resource_view::is_on(const node_name& node) const {
  return std::ranges::any_of(holders, [&](auto& h) { return node.empty() || h.node == node; }) ||
         std::ranges::any_of(children, [&](auto& child) { return child.is_on(node); });
}

namespace {

class tree_builder {
  using directive_kind = command::directive_kind;

public:
  explicit tree_builder(session& s)
    : s_(s)
    , state_(s.cluster())
    , c_(s.configuration()) {
    if (state_.left_out > 0 &&
        std::max({state_.holders.size(), state_.directives.size(), state_.failures.size()}) >= console::max_rows)
      throw command_error(error, "the cluster has too many resource instances for one response");
    for (const auto& h : state_.holders) holders_[h.resource].push_back(h);
    for (const auto& r : c_.resources) defined_[r.name] = &r;
  }

  resource_tree build() {
    resource_tree tree;
    std::set<resource_name> grouped;
    for (const auto& d : c_.devices) tree.push_back(device(d));
    for (const auto& g : c_.groups) {
      grouped.insert(g.members.begin(), g.members.end());
      tree.push_back(g.clone ? cloned_group(g) : g.numbered ? numbered_clone(g) : group(g, {}));
    }
    for (const auto& r : c_.resources)
      if (!grouped.contains(r.name))
        tree.push_back(r.clone || r.promotable ? cloned_primitive(r) : primitive(r, {}, {}));
    for (const auto& [name, holders] : holders_)
      if (!defined_.contains(name))
        tree.push_back({.id = name.text,
                        .name = name.text,
                        .agent = {"ocf", "unknown", "unknown"},
                        .holders = holders,
                        .orphaned = true,
                        .unconfirmed = is_unconfirmed(state_, holders.front())});
    return tree;
  }

private:
  bool in_maintenance(const std::string& subject) {
    return s_.directive(directive_kind::maintenance, subject) != nullptr;
  }

  // `node` selects an instance of a clone. An empty name gives a stopped instance.
  resource_view primitive(const config::resource& r, const std::string& parent, const std::optional<node_name>& node) {
    resource_view v{.id = r.name.text, .name = r.name.text, .promotable = r.promotable.has_value(), .agent = r.agent};
    const auto* request = s_.directive(directive_kind::target_role, v.name);
    if (request == nullptr) request = s_.directive(directive_kind::target_role, parent);
    auto wanted = request != nullptr ? request->role : r.target;
    if (request != nullptr || wanted != (v.promotable ? config::role::promoted : config::role::started))
      v.target_role = target_role_text(wanted, v.promotable);
    v.disabled = wanted == config::role::stopped;
    v.managed = r.managed && !in_maintenance({}) && !in_maintenance(v.name) && !in_maintenance(parent);
    for (const auto& h : holders_[r.name]) {
      if (node && h.node != *node) continue;
      v.holders.push_back(h);
      v.managed = v.managed && !in_maintenance(h.node.text);
      v.unconfirmed = v.unconfirmed || is_unconfirmed(state_, h);
    }
    return v;
  }

  resource_view group(const config::group& g, const std::optional<node_name>& node) {
    resource_view v{.kind = resource_kind::group, .id = g.name.text, .name = g.name.text};
    for (const auto& m : g.members) v.children.push_back(primitive(*defined_.at(m), v.name, node));
    v.managed = !in_maintenance({}) && !in_maintenance(v.name) &&
                std::ranges::any_of(g.members, [&](auto& m) { return defined_.at(m)->managed; });
    v.disabled = std::ranges::all_of(v.children, &resource_view::disabled);
    v.promotable = std::ranges::any_of(v.children, &resource_view::promotable);
    return v;
  }

  template <class MakeInstance>
  resource_view clone(const std::vector<resource_name>& members, const config::clone_options& limits,
                      const std::string& id, MakeInstance instance_on) {
    auto stopped = instance_on(node_name{});
    resource_view v{.kind = resource_kind::clone,
                    .id = config::clone_id_of(stopped.name, id),
                    .name = stopped.name,
                    .managed = stopped.managed,
                    .disabled = stopped.disabled,
                    .promotable = stopped.promotable};
    std::set<node_name> used;
    for (const auto& m : members)
      for (const auto& h : holders_[m]) used.insert(h.node);
    for (const auto& node : used) v.children.push_back(instance_on(node));
    auto candidates =
        std::ranges::count_if(c_.nodes, [&](auto& n) { return used.contains(n.name) || (!n.witness && !n.opt_in); });
    auto wanted = limits.max.value_or(std::max(1U, static_cast<std::uint32_t>(candidates)));
    while (v.children.size() < wanted) v.children.push_back(stopped);
    return v;
  }

  resource_view cloned_primitive(const config::resource& r) {
    return clone({r.name}, r.clone.value_or(config::clone_options{}), r.clone_id,
                 [&](const node_name& n) { return primitive(r, {}, n); });
  }

  resource_view cloned_group(const config::group& g) {
    auto v = clone(g.members, *g.clone, g.clone_id, [&](const node_name& n) { return group(g, n); });
    for (std::size_t i = 0; i < v.children.size(); ++i) v.children[i].id += ":" + std::to_string(i);
    return v;
  }

  resource_view numbered_clone(const config::group& g) {
    auto v = group(g, {});
    v.kind = resource_kind::clone;
    v.id = outer_id(c_, v.name);
    v.unique = true;
    return v;
  }

  // A device runs nowhere in Troupe. It is shown on a node that can use it, and as stopped if no node can.
  resource_view device(const config::fence_device& d) {
    resource_view v{
        .id = d.name.text, .name = d.name.text, .managed = !in_maintenance({}), .agent = {"stonith", "", d.agent}};
    auto fails_on = [&](const node_name& node) {
      return std::ranges::any_of(state_.findings, [&](auto& f) { return rules_out_device(f, d.name, node); });
    };
    for (const auto& m : state_.members) {
      if (m.here != console::presence::joined || m.light || m.witness || fails_on(m.node)) continue;
      if (s_.directive(directive_kind::standby, m.node.text) != nullptr) continue;
      v.holders = {{.resource = resource_name{v.name},
                    .node = m.node,
                    .now = console::phase::running,
                    .role = config::role::started}};
      v.managed = !in_maintenance({}) && !in_maintenance(m.node.text);
      if (d.targets != std::vector{m.node}) break;
    }
    return v;
  }

  session& s_;
  const console::cluster_status& state_;
  const config::cluster& c_;
  std::map<resource_name, std::vector<console::holder_line>> holders_;
  std::map<resource_name, const config::resource*> defined_;
};

} // namespace

resource_tree resources_of(session& s) {
  return tree_builder(s).build();
}

std::vector<const resource_view*> primitives_of(const resource_view& r) {
  return r.kind == resource_kind::primitive ? std::vector{&r} : primitives_of(r.children);
}

std::vector<const resource_view*> primitives_of(const resource_tree& tree) {
  std::vector<const resource_view*> out;
  for (const auto& r : tree)
    for (const auto* each : primitives_of(r)) out.push_back(each);
  return out;
}

resource_tree select_resource(resource_tree tree, const std::string& id) {
  resource_tree out;
  for (auto& r : tree) {
    bool matches = r.id == id || r.name == id;
    if (!matches) r.children = select_resource(std::move(r.children), id);
    if (matches || !r.children.empty()) out.push_back(std::move(r));
  }
  return out;
}

std::string target_role_text(config::role wanted, bool promotable) {
  if (wanted == config::role::stopped) return "Stopped";
  return promotable && wanted != config::role::promoted ? "Unpromoted" : "Started";
}

} // namespace troupe::agent_commands
