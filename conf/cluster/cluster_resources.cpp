#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/defaults.hpp"
#include "conf/toml/units.hpp"

#include <algorithm>

namespace troupe::conf {

using namespace std::chrono_literals;

namespace resources_detail {

constexpr duration shortest_operation = 100ms;
constexpr duration longest_operation = 24h;

converter<config::role> as_role() {
  using enum config::role;
  return as_choice<config::role>({{"stopped", stopped}, {"started", started}, {"promoted", promoted}});
}

// What did not stop may still run: nothing else may follow, and nobody may look away.
converter<config::consequence> as_consequence(config::action of) {
  using enum config::consequence;
  if (of == config::action::stop) return as_choice<config::consequence>({{"fence", usual}, {"block", block}});
  std::vector<std::pair<std::string, config::consequence>> choices{
      {"restart", usual}, {"block", block}, {"stop", stop}, {"standby", standby}, {"fence", fence}};
  if (of == config::action::promote) choices.emplace_back("demote", demote);
  return as_choice(std::move(choices));
}

converter<config::consequence> as_consequence_of_monitor() {
  using enum config::consequence;
  return as_choice<config::consequence>({{"restart", usual},
                                         {"ignore", ignore},
                                         {"block", block},
                                         {"stop", stop},
                                         {"standby", standby},
                                         {"fence", fence},
                                         {"demote", demote}});
}

converter<config::twice_policy> as_twice_policy() {
  using enum config::twice_policy;
  return as_choice<config::twice_policy>({{"keep", keep}, {"restart", restart}, {"stop", stop}, {"block", block}});
}

// start = { timeout = "60s" }
void read_operation(table_reader& in, config::action a, duration& timeout, config::resource& r) {
  timeout = operation_timeout(r.agent);
  auto s = in.take(config::name_of(a));
  if (!s) return;
  table_reader operation(*s);
  operation.read("timeout", timeout, as_duration(shortest_operation, longest_operation));
  auto then = config::consequence::usual;
  operation.read("on-fail", then, as_consequence(a));
  if (then != config::consequence::usual) r.on_fail.emplace(a, then);
  operation.finish();
}

// migrate = { timeout = "5m" }
void read_migration(table_reader& in, config::resource& r) {
  auto s = in.take("migrate");
  if (!s) return;
  table_reader migration(*s);
  duration timeout = migration_timeout;
  if (auto said = migration.take("timeout")) {
    timeout = as_duration(1min, config::longest_migration)(*said).value_or(timeout);
    if (timeout % 1min != 0s) said->wrong(text_of(timeout) + " are no whole minutes", "write \"5m\" or the like");
  }
  r.migrate = std::chrono::duration_cast<std::chrono::minutes>(timeout);
  migration.finish();
}

config::monitor read_monitor(const slot& s) {
  table_reader in(s);
  config::monitor m;
  m.timeout = monitor_timeout;
  in.require("interval", m.interval, as_duration(shortest_operation, longest_operation),
             "how often: interval = \"10s\"");
  in.read("timeout", m.timeout, as_duration(shortest_operation, longest_operation));
  in.read("tolerate-failures", m.tolerate_failures, as_count(0, config::max_failures));
  std::uint32_t timeouts = 0;
  if (in.read("tolerate-timeouts", timeouts, as_count(0, config::max_timeouts))) m.tolerate_timeouts = timeouts;
  in.read("depth", m.depth, as_count(0, config::max_depth));
  in.read("on-fail", m.on_fail, as_consequence_of_monitor());
  config::role only_in{};
  if (in.read("role", only_in,
              as_choice<config::role>({{"started", config::role::started}, {"promoted", config::role::promoted}})))
    m.only_in = only_in;
  in.finish();
  return m;
}

// One { ... }, or a list of them.
std::vector<config::monitor> read_monitors(table_reader& in) {
  auto s = in.take("monitor");
  if (!s) return {};
  if (!std::holds_alternative<list>(s->held.content)) return {read_monitor(*s)};
  auto each = [](const slot& item) { return std::optional(read_monitor(item)); };
  return as_list(each, 1, config::max_monitors)(*s).value_or(std::vector<config::monitor>{});
}

// Each is a resource of its own then, which knows nothing of the others.
void read_numbering(table_reader& in, const config::clone_options& c, config::resource& r) {
  auto said = in.take("numbered");
  if (!said || !as_flag()(*said).value_or(false)) return;
  constexpr std::size_t longest_number = 4; // ":127"
  if (!c.max)
    said->wrong("nobody knows how many numbers there are", "add max = 2, or as many as the agent is to share among");
  else if (c.interleave || c.ordered || c.notify)
    said->wrong("numbered instances are neither interleaved nor ordered nor told of each other", "remove that");
  else if (r.name.text.size() + longest_number > config::max_name)
    said->wrong("its name leaves no room for a number", "shorten it by " + std::to_string(longest_number) + " bytes");
  else
    r.numbered.emplace();
}

// `alone`: the resource, if it is of one and not of a group.
std::optional<config::clone_options> read_clone(table_reader& outer, config::resource* alone = nullptr) {
  auto s = outer.take("clone");
  if (!s) return std::nullopt;
  table_reader in(*s);
  config::clone_options c;
  std::uint32_t max = 0;
  if (in.read("max", max, as_count(1, config::max_instances))) c.max = max;
  in.read("node-max", c.node_max, as_count(1, config::max_instances));
  in.read("interleave", c.interleave, as_flag());
  in.read("ordered", c.ordered, as_flag());
  in.read("notify", c.notify, as_flag());
  if (alone != nullptr) read_numbering(in, c, *alone);
  in.finish();
  return c;
}

std::optional<config::promotable_options> read_promotable(table_reader& outer) {
  auto s = outer.take("promotable");
  if (!s) return std::nullopt;
  table_reader in(*s);
  config::promotable_options p;
  in.read("max", p.max, as_count(1, config::max_instances));
  in.read("node-max", p.node_max, as_count(1, config::max_instances));
  std::int64_t score = 0;
  if (in.read("score", score, as_integer(-score::limit, score::limit))) p.score = static_cast<std::int32_t>(score);
  in.read("failure-threshold", p.failure_threshold, as_count(0, config::max_failures));
  in.finish();
  return p;
}

std::set<config::proof_kind> read_accepts(table_reader& in) {
  using enum config::proof_kind;
  std::vector<config::proof_kind> kinds;
  auto kind = as_choice<config::proof_kind>({{"power", power},
                                             {"reboot", reboot},
                                             {"storage", storage},
                                             {"watchdog", watchdog},
                                             {"operator", operator_word},
                                             {"assumed", assumed}});
  in.read("accepts", kinds, as_list(kind, 1, 6));
  return {kinds.begin(), kinds.end()};
}

} // namespace resources_detail

config::resource read_resource(const std::string& name, const slot& s) {
  using namespace resources_detail;
  table_reader in(s);
  config::resource r;
  r.name = resource_name(name);
  in.require("agent", r.agent, as_parsed(parse_agent, "not an agent"), "name it: agent = \"ocf:heartbeat:IPaddr2\"");
  in.read("params", r.params, as_parameters());
  using config::action;
  read_operation(in, action::start, r.start_timeout, r);
  read_operation(in, action::stop, r.stop_timeout, r);
  read_operation(in, action::promote, r.promote_timeout, r);
  read_operation(in, action::demote, r.demote_timeout, r);
  read_migration(in, r);
  r.monitors = read_monitors(in);
  r.clone = read_clone(in, &r);
  r.promotable = read_promotable(in);
  r.target = r.promotable ? config::role::promoted : config::role::started;
  in.read("target", r.target, as_role());
  in.read("managed", r.managed, as_flag());
  std::int64_t priority = 0;
  in.read("priority", priority, as_integer(-score::limit, score::limit));
  r.priority = static_cast<std::int32_t>(priority);
  score stickiness;
  if (in.read("stickiness", stickiness, as_score())) r.stickiness = stickiness;
  in.read("failure-threshold", r.failure_threshold, as_count(0, config::max_failures));
  duration forgotten{};
  if (in.read("failure-timeout", forgotten, as_duration(1s, longest)) && forgotten > 0s) r.failure_timeout = forgotten;
  r.accepts = read_accepts(in);
  in.read("uses", r.uses, as_amounts());
  if (auto said = in.take("on-twice")) r.on_twice = as_twice_policy()(*said);
  in.read("any-health", r.any_health, as_flag());
  in.read("critical", r.critical, as_flag());
  in.finish();
  return r;
}

config::group read_group(const std::string& name, const slot& s) {
  table_reader in(s);
  config::group g;
  g.name = config::group_name(name);
  in.require("members", g.members, as_list(as_name<resource_name>(), 1, config::max_resources),
             "in their order: members = [\"vip\", \"web\"]");
  g.clone = resources_detail::read_clone(in);
  in.finish();
  return g;
}

} // namespace troupe::conf
