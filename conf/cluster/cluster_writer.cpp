#include "conf/cluster/cluster_writer.hpp"

#include "conf/cluster/defaults.hpp"
#include "conf/keys.hpp"
#include "conf/toml/toml_text.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/storage_fencing.hpp"

#include <map>

namespace troupe::conf {

namespace writer_detail {

using content = decltype(value::content);

// Keys in the order in which they are put.
class table_writer {
public:
  table_writer& put(std::string key, content what) {
    out_.push_back({std::move(key), {}, {{}, std::move(what)}});
    return *this;
  }
  table_writer& put_if(bool said, std::string key, content what) {
    return said ? put(std::move(key), std::move(what)) : *this;
  }
  table take() { return std::move(out_); }

private:
  table out_;
};

template <class Items, class Convert>
list list_of(const Items& items, Convert convert) {
  list out;
  for (const auto& i : items) out.push_back({{}, convert(i)});
  return out;
}

std::string text(std::string_view word) {
  return std::string(word);
}
std::string name_text(const auto& name) {
  return name.text;
}

content of(score s) {
  if (s.must()) return text("infinity");
  if (s.must_not()) return text("-infinity");
  return std::int64_t{s.value()};
}

table of(const config::parameters& params) {
  table_writer out;
  for (const auto& [name, what] : params) {
    auto secret = std::string(config::secret_in(what));
    secret.empty() ? out.put(name, what) : out.put(name, table_writer{}.put("secret", secret).take());
  }
  return out.take();
}

table of(const config::amounts& amounts) {
  table_writer out;
  for (const auto& [kind, amount] : amounts) out.put(kind, std::int64_t{amount});
  return out.take();
}

table health(const config::health_scores& h) {
  table_writer out;
  out.put("red", of(h.red));
  for (auto [key, worth] : {std::pair{"yellow", h.yellow}, {"green", h.green}, {"base", h.base}})
    out.put_if(worth != score{}, key, of(worth));
  return out.take();
}

table cluster(const config::cluster& c) {
  const config::cluster unsaid;
  table_writer out;
  out.put("name", c.name);
  out.put_if(c.tolerate != unsaid.tolerate, "tolerate", text_of(c.tolerate));
  out.put_if(c.restart_grace != unsaid.restart_grace, "restart-grace", text_of(c.restart_grace));
  out.put_if(c.boot_grace != unsaid.boot_grace, "boot-grace", text_of(c.boot_grace));
  out.put_if(c.late_margin != unsaid.late_margin, "late-margin", text_of(c.late_margin));
  out.put_if(c.no_quorum == config::no_quorum_policy::freeze, "no-quorum", text("freeze"));
  out.put_if(c.mass_loss == config::mass_loss_policy::fence, "mass-loss", text("fence"));
  out.put("stickiness", of(c.stickiness));
  out.put_if(c.fencing == config::fencing_policy::off, "fencing", text("off"));
  out.put_if(c.placement != unsaid.placement, "placement", text(name_of(c.placement)));
  if (c.shutdown_lock) out.put("shutdown-lock", text_of(*c.shutdown_lock));
  out.put_if(c.on_removal == config::removal_policy::release, "on-removal", text("release"));
  if (c.health) out.put("health", health(*c.health));
  return out.take();
}

table node(const config::node& n) {
  table_writer out;
  out.put("key", text_of(n.key));
  out.put("addresses", list_of(n.addresses, [](const auto& a) { return text_of(a); }));
  out.put_if(n.voter.has_value(), "voter", n.voter.value_or(false));
  out.put_if(n.witness, "witness", true);
  out.put_if(n.light && n.runs_in.empty(), "light", true);
  out.put_if(!n.runs_in.empty(), "runs-in", n.runs_in.text);
  out.put_if(!n.attributes.empty(), "attributes", of(n.attributes));
  out.put_if(!n.capacity.empty(), "capacity", of(n.capacity));
  return out.take();
}

// --- resources ---

table clone(const config::clone_options& c, bool numbered = false) {
  table_writer out;
  out.put_if(c.max.has_value(), "max", std::int64_t{c.max.value_or(0)});
  out.put_if(c.node_max != 1, "node-max", std::int64_t{c.node_max});
  out.put_if(c.interleave, "interleave", true);
  out.put_if(c.ordered, "ordered", true);
  out.put_if(c.notify, "notify", true);
  out.put_if(numbered, "numbered", true);
  return out.take();
}

table promotable(const config::promotable_options& p) {
  table_writer out;
  out.put("max", std::int64_t{p.max});
  out.put_if(p.node_max != 1, "node-max", std::int64_t{p.node_max});
  out.put_if(p.failure_threshold > 0, "failure-threshold", std::int64_t{p.failure_threshold});
  out.put_if(p.score.has_value(), "score", std::int64_t{p.score.value_or(0)});
  return out.take();
}

table monitor(const config::monitor& m) {
  table_writer out;
  out.put("interval", text_of(m.interval)).put("timeout", text_of(m.timeout));
  out.put_if(m.tolerate_failures != 0, "tolerate-failures", std::int64_t{m.tolerate_failures});
  out.put_if(m.tolerate_timeouts.has_value(), "tolerate-timeouts", std::int64_t{m.tolerate_timeouts.value_or(0)});
  out.put_if(m.depth != 0, "depth", std::int64_t{m.depth});
  out.put_if(m.on_fail != config::consequence::usual, "on-fail", text(name_of(m.on_fail)));
  if (m.only_in) out.put("role", text(name_of(*m.only_in)));
  return out.take();
}

void put_operations(table_writer& out, const config::resource& r) {
  if (r.monitors.size() == 1) out.put("monitor", monitor(r.monitors.front()));
  if (r.monitors.size() > 1) out.put("monitor", list_of(r.monitors, monitor));
  using config::action;
  for (auto a : {action::start, action::stop, action::promote, action::demote}) {
    auto timeout = config::timeout_of(r, a);
    auto then = config::on_fail(r, a);
    table_writer operation;
    operation.put_if(timeout != operation_timeout(r.agent), "timeout", text_of(timeout));
    operation.put_if(then != config::consequence::usual, "on-fail", text(name_of(then)));
    if (auto said = operation.take(); !said.empty()) out.put(text(config::name_of(a)), std::move(said));
  }
}

list accepts(const std::set<config::proof_kind>& kinds) {
  return list_of(kinds, [](config::proof_kind k) {
    switch (k) {
    case config::proof_kind::power: return "power";
    case config::proof_kind::reboot: return "reboot";
    case config::proof_kind::storage: return "storage";
    case config::proof_kind::watchdog: return "watchdog";
    case config::proof_kind::operator_word: return "operator";
    case config::proof_kind::assumed: return "assumed";
    }
    return "unknown";
  });
}

table resource(const config::resource& r, config::fencing_policy fencing) {
  table_writer out;
  out.put("agent", text_of(r.agent));
  out.put_if(!r.params.empty(), "params", of(r.params));
  put_operations(out, r);
  if (r.migrate.count() > 0) out.put("migrate", table_writer{}.put("timeout", text_of(r.migrate)).take());
  if (r.clone) out.put("clone", clone(*r.clone, r.numbered.has_value()));
  if (r.promotable) out.put("promotable", promotable(*r.promotable));
  auto target = r.promotable ? config::role::promoted : config::role::started;
  out.put_if(r.target != target, "target", text(name_of(r.target)));
  out.put_if(!r.managed, "managed", false);
  out.put_if(r.priority != 0, "priority", std::int64_t{r.priority});
  if (r.stickiness) out.put("stickiness", of(*r.stickiness));
  out.put_if(r.failure_threshold != 0, "failure-threshold", std::int64_t{r.failure_threshold});
  if (r.failure_timeout) out.put("failure-timeout", text_of(*r.failure_timeout));
  bool usual = r.accepts.empty() || r.accepts == accepted_proofs(fencing);
  out.put_if(!usual, "accepts", accepts(r.accepts));
  out.put_if(!r.uses.empty(), "uses", of(r.uses));
  if (r.on_twice) out.put("on-twice", text(name_of(*r.on_twice)));
  out.put_if(r.any_health, "any-health", true);
  out.put_if(!r.critical, "critical", false);
  return out.take();
}

table group(const config::group& g) {
  table_writer out;
  out.put("members", list_of(g.members, name_text<resource_name>));
  if (g.clone) out.put("clone", clone(*g.clone));
  return out.take();
}

// --- fencing ---

table device(const config::fence_device& d) {
  const config::fence_device unsaid;
  config::parameters plugs;
  for (const auto& [node, plug] : d.plugs) plugs.emplace(node.text, plug);
  table_writer out;
  out.put("agent", d.agent);
  out.put("targets", list_of(d.targets, name_text<node_name>));
  out.put_if(!plugs.empty(), "plugs", of(plugs));
  auto params = d.params;
  out.put_if(!params.empty(), "params", of(params));
  out.put_if(config::shuts_out(d), "proves", text("storage"));
  out.put_if(!d.reboot, "action", text("off"));
  out.put_if(d.level != unsaid.level, "level", std::int64_t{d.level});
  out.put_if(d.retries != unsaid.retries, "retries", std::int64_t{d.retries});
  out.put_if(d.timeout != fence_timeout(d.budget), "timeout", text_of(d.timeout));
  out.put_if(d.budget != fence_budget, "budget", text_of(d.budget));
  return out.take();
}

// --- alerts ---

table alert(const config::alert& a) {
  table_writer out;
  out.put_if(!a.program.empty(), "program", a.program);
  out.put_if(!a.url.empty(), "url", a.url);
  auto same = [](const auto& item) { return item; };
  out.put_if(!a.recipients.empty(), "recipients", list_of(a.recipients, same));
  out.put_if(!std::ranges::equal(a.events, usual_events), "events",
             list_of(a.events, [](auto e) { return text(name_of(e)); }));
  out.put_if(!a.params.empty(), "params", of(a.params));
  out.put_if(!a.timestamp_format.empty(), "timestamp-format", a.timestamp_format);
  out.put_if(a.timeout != alert_timeout, "timeout", text_of(a.timeout));
  return out.take();
}

table access(const config::access_rights& rights) {
  table_writer out;
  for (const auto& [what, names] : rights)
    out.put(text(name_of(what)), list_of(names, [](const auto& name) { return name; }));
  return out.take();
}

// --- constraints ---

content in_role(const std::string& name, const std::optional<config::role>& role) {
  if (!role) return name;
  return table_writer{}.put(text(name_of(*role)), name).take();
}

table location(const config::location& l) {
  table_writer out;
  out.put("resource", in_role(l.what, l.promoted ? std::optional(config::role::promoted) : std::nullopt));
  l.node.empty() ? out.put("where", l.where) : out.put("node", l.node.text);
  l.score_of.empty() ? out.put("score", of(l.weight))
                     : out.put("score", table_writer{}.put("attribute", l.score_of).take());
  out.put_if(!l.look, "look", false);
  return out.take();
}

table ticket(const config::ticket& t) {
  table_writer out;
  out.put("name", t.name);
  out.put("resource", in_role(t.what, t.promoted ? std::optional(config::role::promoted) : std::nullopt));
  out.put_if(t.on_loss != config::ticket_loss::stop, "on-loss", text(config::name_of(t.on_loss)));
  return out.take();
}

table colocation(const config::colocation& l) {
  table_writer out;
  out.put("resource", in_role(l.what, l.what_role)).put("with", in_role(l.with, l.with_role));
  out.put_if(!l.weight.must(), "score", of(l.weight));
  out.put_if(!l.by.empty(), "by", l.by);
  if (l.influence) out.put("influence", *l.influence);
  return out.take();
}

table order(const config::order& o) {
  table_writer out;
  out.put("first", table_writer{}.put(text(name_of(o.first_action)), o.first).take());
  out.put_if(!o.or_first.empty(), "or", list_of(o.or_first, [](const auto& name) { return name; }));
  out.put_if(o.at_least > 0, "at-least", std::int64_t{o.at_least});
  out.put("then", table_writer{}.put(text(name_of(o.then_action)), o.then).take());
  out.put_if(o.kind != config::order_kind::mandatory, "kind", text(name_of(o.kind)));
  out.put_if(!o.symmetrical, "symmetrical", false);
  return out.take();
}

// --- all of it ---

// Looked up by name: there may be as many as resources.
template <class Item>
std::map<std::string_view, const Item*> by_name(const std::vector<Item>& items) {
  std::map<std::string_view, const Item*> out;
  for (const auto& i : items) out.emplace(i.name.text, &i);
  return out;
}

class cluster_writer {
public:
  explicit cluster_writer(const config::cluster& c)
    : c_(c)
    , nodes_(by_name(c.nodes))
    , resources_(by_name(c.resources))
    , groups_(by_name(c.groups))
    , devices_(by_name(c.devices)) {}

  std::vector<section> write(const std::vector<named_section>& order) {
    out_.push_back({"cluster", {}, false, cluster(c_)});
    for (const auto& s : order) add(s);
    for (const auto& a : c_.alerts) named("alert", a.name.text, alert(a));
    if (!c_.access.empty()) out_.push_back({"access", {}, false, access(c_.access)});
    for (const auto& l : c_.locations) out_.push_back({"location", {}, true, location(l)});
    for (const auto& t : c_.tickets) out_.push_back({"ticket", {}, true, ticket(t)});
    for (const auto& l : c_.colocations) out_.push_back({"colocation", {}, true, colocation(l)});
    for (const auto& o : c_.orders) out_.push_back({"order", {}, true, writer_detail::order(o)});
    return std::move(out_);
  }

private:
  void add(const named_section& s) {
    switch (s.kind) {
    case named_kind::node: return named("node", s.name, node(*nodes_.at(s.name)));
    case named_kind::resource: return add_resource(s.name);
    case named_kind::device: return named("fence", s.name, device(*devices_.at(s.name)));
    case named_kind::group:
      const auto& g = *groups_.at(s.name);
      if (g.numbered)
        return named("resource", s.name, resource(config::as_written(*resources_.at(g.members.front().text)), c_.fencing));
      named("group", s.name, group(g));
      for (const auto& m : g.members) add_resource(m.text);
    }
  }
  void add_resource(const std::string& name) { named("resource", name, resource(*resources_.at(name), c_.fencing)); }
  void named(std::string kind, std::string name, table what) {
    out_.push_back({std::move(kind), std::move(name), false, std::move(what)});
  }

  const config::cluster& c_;
  std::map<std::string_view, const config::node*> nodes_;
  std::map<std::string_view, const config::resource*> resources_;
  std::map<std::string_view, const config::group*> groups_;
  std::map<std::string_view, const config::fence_device*> devices_;
  std::vector<section> out_;
};

} // namespace writer_detail

std::vector<section> sections_of(const config::cluster& c, const std::vector<named_section>& order) {
  return writer_detail::cluster_writer{c}.write(order);
}

std::vector<section> sections_of(const config::cluster& c) {
  std::vector<named_section> order;
  std::set<resource_name> in_groups;
  for (const auto& n : c.nodes) order.push_back({named_kind::node, n.name.text});
  for (const auto& g : c.groups) {
    order.push_back({named_kind::group, g.name.text});
    in_groups.insert(g.members.begin(), g.members.end());
  }
  for (const auto& r : c.resources)
    if (!in_groups.contains(r.name)) order.push_back({named_kind::resource, r.name.text});
  for (const auto& d : c.devices) order.push_back({named_kind::device, d.name.text});
  return sections_of(c, order);
}

std::string toml_text(const std::vector<section>& sections) {
  std::string out;
  for (const auto& s : sections) {
    auto head = s.name.empty() ? s.kind : s.kind + "." + toml_key(s.name);
    out += (out.empty() ? "" : "\n") + (s.listed ? "[[" + head + "]]" : "[" + head + "]") + "\n";
    for (const auto& e : s.content) out += toml_key(e.key) + " = " + toml_text(e.held) + "\n";
  }
  return out;
}

} // namespace troupe::conf
