#include "tools/pacemaker/import/cib_of.hpp"

#include "messages/actions.hpp"
#include "messages/config/clone_id.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/numbered.hpp"
#include "tools/pacemaker/cib/read.hpp"
#include "tools/pacemaker/cib/rules.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/conditions.hpp"
#include "tools/pacemaker/import/containers.hpp"
#include "tools/pacemaker/import/taken_status.hpp"

#include <algorithm>
#include <functional>

namespace troupe::pacemaker::cib {

file_order order_of(const conf::value& root) {
  file_order order;
  for (auto& kind : std::get<conf::table>(root.content))
    if (auto* named = std::get_if<conf::table>(&kind.held.content))
      for (auto& e : *named) order.emplace(kind.key + "." + e.key, std::size_t{e.at.line} << 20 | e.at.column);
  return order;
}

namespace {

using named_values = std::vector<std::pair<const char*, std::string>>;

pugi::xml_node add(pugi::xml_node to, const char* tag, const named_values& attributes) {
  auto e = to.append_child(tag);
  for (auto& [name, value] : attributes)
    if (!value.empty()) e.append_attribute(name) = value.c_str();
  return e;
}

template <class Values>
void add_set(pugi::xml_node to, const char* tag, const Values& values) {
  auto set = add(to, tag, {});
  for (auto& [name, value] : values) {
    auto pair = set.append_child("nvpair");
    pair.append_attribute("name") = std::string{name}.c_str();
    pair.append_attribute("value") = std::string{value}.c_str();
  }
}

void add_amounts(pugi::xml_node to, const config::amounts& all) {
  config::parameters said;
  for (auto& [kind, amount] : all) said[kind] = std::to_string(amount);
  if (!said.empty()) add_set(to, "utilization", said);
}

std::string of(score s) {
  return s.must() ? "INFINITY" : s.must_not() ? "-INFINITY" : std::to_string(s.value());
}
std::string ms(duration d) {
  if (d % std::chrono::seconds{1} == duration{}) return std::to_string(d / std::chrono::seconds{1}) + "s";
  return std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(d).count()) + "ms";
}

enum class containers : std::uint8_t { as_bundles, as_primitives };

class builder {
public:
  builder(const config::cluster& c, const file_order& order, pugi::xml_node configuration, containers form)
    : c_(c)
    , order_(order)
    , to_(configuration)
    , bundles_(form == containers::as_bundles) {}

  void build() {
    add_set(to_.append_child("crm_config"), "cluster_property_set", properties());
    add_set(to_.child("crm_config"), "cluster_property_set", placement());
    add_set(to_.append_child("rsc_defaults"), "meta_attributes",
            named_values{{"resource-stickiness", of(c_.stickiness)}});
    auto nodes = to_.append_child("nodes");
    for (auto* n : sorted(c_.nodes, "node")) {
      auto to = add(nodes, "node", {{"id", n->name.text}, {"uname", n->name.text}});
      if (!n->attributes.empty()) add_set(to, "instance_attributes", n->attributes);
      add_amounts(to, n->capacity);
    }
    tops(to_.append_child("resources"));
    constraints(to_.append_child("constraints"));
  }

  [[nodiscard]] named_values properties() const {
    bool off = !c_.devices.empty() && std::ranges::none_of(c_.devices, [](auto& d) { return d.reboot; });
    return {{"cluster-name", c_.name},
            {"stonith-enabled", c_.fencing == config::fencing_policy::off ? "false" : "true"},
            {"no-quorum-policy", c_.no_quorum == config::no_quorum_policy::freeze ? "freeze" : "stop"},
            {"stop-orphan-resources", c_.on_removal == config::removal_policy::stop ? "true" : "false"},
            {"shutdown-lock", c_.shutdown_lock ? "true" : "false"},
            {"shutdown-lock-limit", ms(c_.shutdown_lock.value_or(duration{}))},
            {"stonith-action", off ? "off" : "reboot"}};
  }

  [[nodiscard]] named_values placement() const {
    bool used = std::ranges::any_of(c_.resources, [](auto& r) { return !r.uses.empty(); });
    named_values said{{"placement-strategy", c_.placement == config::placement_policy::balanced ? "balanced"
                                             : c_.placement == config::placement_policy::packed ? "minimal"
                                             : used                                             ? "utilization"
                                                                                                : "default"}};
    if (auto& h = c_.health)
      said.insert(said.end(), {{"node-health-strategy", "progressive"},
                               {"node-health-red", of(h->red)},
                               {"node-health-yellow", of(h->yellow)},
                               {"node-health-green", of(h->green)},
                               {"node-health-base", of(h->base)}});
    return said;
  }

private:
  [[nodiscard]] std::size_t place(const std::string& kind, const std::string& name) const {
    auto at = order_.find(kind + "." + name);
    return at == order_.end() ? static_cast<std::size_t>(-1) : at->second;
  }
  template <class Item>
  std::vector<const Item*> sorted(const std::vector<Item>& items, const char* kind) const {
    std::vector<const Item*> list;
    for (auto& i : items) list.push_back(&i);
    std::ranges::stable_sort(list, {}, [&](auto* i) { return place(kind, i->name.text); });
    return list;
  }

  // Groups, devices and what is in no group, as they stand in the file.
  void tops(pugi::xml_node to) {
    std::multimap<std::size_t, std::function<void()>> all;
    std::set<std::string> grouped;
    std::map<resource_name, const config::resource*> by_name;
    for (auto& r : c_.resources) by_name[r.name] = &r;
    auto named = [&](auto& name) -> auto& { return *by_name.at(name); };
    for (auto& g : c_.groups) {
      for (auto& m : g.members) grouped.insert(m.text);
      all.emplace(place(g.numbered ? "resource" : "group", g.name.text), [&, this] {
        auto priority = std::to_string(named(g.members.front()).priority);
        if (g.numbered) {
          auto r = config::as_written(named(g.members.front()));
          if (bundles_ && import_cib::is_container(r)) return bundle(to, r);
          return primitive(clone(to, r, *r.clone, {}, priority, true), r);
        }
        std::optional<config::promotable_options> promotable;
        for (auto& m : g.members)
          if (!promotable) promotable = named(m).promotable;
        auto group =
            add(g.clone ? clone(to, g, *g.clone, promotable, priority) : to, "group", {{"id", g.name.text}});
        for (auto& m : g.members) primitive(group, named(m));
        add_set(group, "meta_attributes", named_values{{"priority", priority}});
      });
    }
    for (auto& r : c_.resources)
      if (!grouped.contains(r.name.text))
        all.emplace(place("resource", r.name.text), [&, this] {
          if (bundles_ && import_cib::is_container(r)) return bundle(to, r);
          auto options = r.clone.value_or(config::clone_options{});
          bool many = r.clone || r.promotable;
          primitive(many ? clone(to, r, options, r.promotable, std::to_string(r.priority)) : to, r);
        });
    for (auto& d : c_.devices)
      all.emplace(place("fence", d.name.text), [&, to] {
        add(to, "primitive", {{"id", d.name.text}, {"class", "stonith"}, {"type", d.agent}});
      });
    for (auto& [at, write] : all) write();
  }

  void bundle(pugi::xml_node parent, const config::resource& r) {
    outer_[r.name.text] = import_cib::bundle_name(r);
    import_cib::add_bundle(parent, r);
  }

  static void primitive(pugi::xml_node parent, const config::resource& r) {
    auto to =
        add(parent, "primitive",
            {{"id", r.name.text}, {"class", r.agent.standard}, {"provider", r.agent.provider}, {"type", r.agent.type}});
    add_set(to, "instance_attributes", r.params);
    named_values meta{{"priority", std::to_string(r.priority)}};
    if (!r.managed) meta.emplace_back("is-managed", "false");
    if (r.target == config::role::stopped) meta.emplace_back("target-role", "Stopped");
    if (r.promotable && r.target == config::role::started) meta.emplace_back("target-role", "Unpromoted");
    if (r.stickiness) meta.emplace_back("resource-stickiness", of(*r.stickiness));
    if (r.failure_threshold > 0) meta.emplace_back("migration-threshold", std::to_string(r.failure_threshold));
    if (r.failure_timeout) meta.emplace_back("failure-timeout", ms(*r.failure_timeout));
    if (r.migrate.count() > 0) meta.emplace_back("allow-migrate", "true");
    if (r.any_health) meta.emplace_back("allow-unhealthy-nodes", "true");
    if (!r.critical) meta.emplace_back("critical", "false");
    if (r.on_twice)
      meta.emplace_back("multiple-active", r.on_twice == config::twice_policy::block  ? "block"
                                           : r.on_twice == config::twice_policy::stop ? "stop_only"
                                           : r.on_twice == config::twice_policy::keep ? "stop_unexpected"
                                                                                      : "stop_start");
    add_set(to, "meta_attributes", meta);
    add_amounts(to, r.uses);
    auto operations = to.append_child("operations");
    for (auto& m : r.monitors) {
      auto role = !m.only_in                             ? ""
                  : *m.only_in == config::role::promoted ? "Promoted"
                  : r.promotable                         ? "Unpromoted"
                                                         : "Started";
      add(operations, "op",
          {{"name", "monitor"},
           {"interval", ms(m.interval)},
           {"timeout", ms(m.timeout)},
           {"role", role},
           {"on-fail", on_fail(m.on_fail)}});
    }
    using config::action;
    for (auto a : {action::start, action::stop, action::promote, action::demote})
      if (auto then = on_fail(config::on_fail(r, a)); a <= action::stop || r.promotable || !then.empty())
        add(operations, "op",
            {{"name", std::string{name_of(a)}},
             {"interval", "0"},
             {"timeout", ms(config::timeout_of(r, a))},
             {"on-fail", then}});
  }

  static std::string on_fail(config::consequence c) {
    return c == config::consequence::usual ? "" : std::string{name_of(c)};
  }

  template <class ResourceOrGroup>
  pugi::xml_node clone(pugi::xml_node parent, const ResourceOrGroup& content, const config::clone_options& c,
                       const std::optional<config::promotable_options>& p, const std::string& priority,
                       bool numbered = false) {
    const std::string& inner = content.name.text;
    outer_[inner] = config::clone_id_of(inner, content.clone_id);
    auto to = add(parent, "clone", {{"id", outer_[inner]}});
    named_values meta{{"priority", priority}}; // "false" would be said of what is inside, too
    for (auto& [name, said] : {std::pair{"interleave", c.interleave}, {"ordered", c.ordered}, {"notify", c.notify}})
      if (said) meta.emplace_back(name, "true");
    if (c.max) meta.emplace_back("clone-max", std::to_string(*c.max));
    for (auto& o : c_.orders)
      if (o.first == inner && o.at_least > 1) meta.emplace_back("clone-min", std::to_string(o.at_least));
    if (numbered || c.node_max > 1)
      meta.insert(meta.end(), {{"clone-node-max", std::to_string(c.node_max)}, {"globally-unique", "true"}});
    if (p)
      meta.insert(meta.end(), {{"promotable", "true"},
                               {"promoted-max", std::to_string(p->max)},
                               {"promoted-node-max", std::to_string(p->node_max)}});
    add_set(to, "meta_attributes", meta);
    return to;
  }

  // What a constraint means by a name is the clone of it, if there is one.
  [[nodiscard]] std::string outer(const std::string& name) const {
    auto other = outer_.find(name);
    return other == outer_.end() ? name : other->second;
  }
  static std::string role_text(const std::optional<config::role>& r) {
    return !r || *r == config::role::started ? "" : *r == config::role::promoted ? "Promoted" : "Unpromoted";
  }

  void constraints(pugi::xml_node to) {
    std::size_t n = 0;
    auto id = [&](const char* kind) { return std::string(kind) + "-" + std::to_string(++n); };
    for (auto& l : c_.locations) {
      named_values said{{"id", id("location")}, {"rsc", outer(l.what)}, {"resource-discovery", l.look ? "" : "never"}};
      auto role = l.promoted ? std::string{"Promoted"} : std::string{};
      auto weight =
          l.score_of.empty() ? named_values{{"score", of(l.weight)}} : named_values{{"score-attribute", l.score_of}};
      weight.emplace_back("role", role);
      if (!l.node.empty()) {
        said.emplace_back("node", l.node.text);
        said.insert(said.end(), weight.begin(), weight.end());
      }
      auto e = add(to, "rsc_location", said);
      if (!l.node.empty()) continue;
      auto rule = import_cib::add_rule(e, *config::read_condition(l.where)); // the file was checked
      for (auto& [name, value] : weight)
        if (!value.empty()) rule.append_attribute(name) = value.c_str();
    }
    for (auto& t : c_.tickets)
      add(to, "rsc_ticket",
          {{"id", id("ticket")},
           {"rsc", outer(t.what)},
           {"rsc-role", t.promoted ? "Promoted" : ""},
           {"ticket", t.name},
           {"loss-policy",
            t.promoted && t.on_loss == config::ticket_loss::stop ? "demote" : std::string{name_of(t.on_loss)}}});
    for (auto& l : c_.colocations)
      add(to, "rsc_colocation",
          {{"id", id("colocation")},
           {"rsc", outer(l.what)},
           {"with-rsc", outer(l.with)},
           {"rsc-role", role_text(l.what_role)},
           {"with-rsc-role", role_text(l.with_role)},
           {"node-attribute", l.by},
           {"influence", !l.influence   ? ""
                         : *l.influence ? "true"
                                        : "false"},
           {"score", of(l.weight)}});
    for (auto& o : c_.orders) order(to, id("order"), o);
  }

  void order(pugi::xml_node to, const std::string& id, const config::order& o) const {
    bool serial = o.kind == config::order_kind::serial;
    bool reverse = o.symmetrical && !serial && brings_up(o.first_action) && brings_up(o.then_action);
    named_values said{{"id", id},
                      {"kind", serial                                    ? "Serialize"
                               : o.kind == config::order_kind::mandatory ? "Mandatory"
                                                                         : "Optional"},
                      {"symmetrical", reverse ? "true" : "false"}};
    std::string first_action{name_of(o.first_action)}, then_action{name_of(o.then_action)};
    if (o.or_first.empty()) {
      said.insert(said.end(), {{"first", outer(o.first)},
                               {"first-action", first_action},
                               {"then", outer(o.then)},
                               {"then-action", then_action},
                               {"require-all", o.at_least == 1 ? "false" : ""}});
      return void(add(to, "rsc_order", said));
    }
    auto e = add(to, "rsc_order", said);
    auto any = add(e, "resource_set",
                   {{"id", id + "-any"}, {"action", first_action}, {"sequential", "false"}, {"require-all", "false"}});
    add(any, "resource_ref", {{"id", outer(o.first)}});
    for (auto& other : o.or_first) add(any, "resource_ref", {{"id", outer(other)}});
    add(add(e, "resource_set", {{"id", id + "-then"}, {"action", then_action}}), "resource_ref",
        {{"id", outer(o.then)}});
  }

  const config::cluster& c_;
  const file_order& order_;
  pugi::xml_node to_;
  bool bundles_;
  std::map<std::string, std::string> outer_; // the clone or the bundle of a name
};

} // namespace

void write_configuration(pugi::xml_node configuration, const config::cluster& c) {
  builder{c, {}, configuration, containers::as_primitives}.build();
}

std::map<std::string, std::string> properties_of(const config::cluster& c) {
  const file_order any_order;
  const builder from{c, any_order, {}, containers::as_primitives};
  std::map<std::string, std::string> out;
  for (const auto& values : {from.properties(), from.placement()}) out.insert(values.begin(), values.end());
  return out;
}

contents cib_of(const config::cluster& c, const file_order& order, const contents* status) {
  auto built = std::make_shared<document>();
  auto cib = built->xml.append_child("cib");
  builder{c, order, cib.append_child("configuration"), containers::as_bundles}.build();
  contents out;
  reader{out}.read(cib);
  out.warnings.clear();
  out.have_quorum = "1";
  if (status)
    take_status(out, c, *status);
  else
    for (auto& n : out.nodes) {
      node_state up;
      up.id = n.id;
      up.uname = n.uname;
      up.in_membership = "true";
      up.process = "online";
      up.join = up.expected = "member";
      out.states.push_back(std::move(up));
    }
  built->beside = status ? status->owner : nullptr;
  out.owner = std::move(built);
  return out;
}

} // namespace troupe::pacemaker::cib
