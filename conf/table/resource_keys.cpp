// The keys of [resource.NAME] and [group.NAME].
#include "conf/cluster/defaults.hpp"
#include "conf/table/sections.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/virtual_ip.hpp"

namespace troupe::conf::rows {

using config::resource;

static format<duration> operation_time() {
  return time_span(100ms, 24h);
}

static format<config::agent_ref> resource_agent() {
  return {string_type("string", config::max_text, "^((ocf:[^:]+|systemd|lsb):[^:]+|troupe:address)$",
                      {"ocf:heartbeat:IPaddr2", "ocf:heartbeat:pgsql", "systemd:nginx"}),
          as_parsed(parse_agent, "invalid agent name"),
          [](const config::agent_ref& a) { return value{{}, text_of(a)}; }};
}

// A resource that failed to stop may still be running, so only fencing and blocking are safe.
static format<config::consequence> responses_to(config::action failed) {
  using enum config::consequence;
  if (failed == config::action::stop) return one_of<config::consequence>({{"fence", usual}, {"block", block}});
  if (failed == config::action::promote)
    return one_of<config::consequence>({{"restart", usual},
                                        {"block", block},
                                        {"stop", stop},
                                        {"standby", standby},
                                        {"fence", fence},
                                        {"demote", demote}});
  return one_of<config::consequence>(
      {{"restart", usual}, {"block", block}, {"stop", stop}, {"standby", standby}, {"fence", fence}});
}

template <config::action Action>
static row<resource> operation_key(duration resource::* timeout, const char* description) {
  static constexpr auto a = Action;
  auto by_agent = [](const resource& r, const config::cluster&) {
    const auto usual = default_timeout(r.agent, a);
    return value{{}, usual == duration{} ? std::string() : text_of(usual)};
  };
  auto get_timeout = [timeout](const resource& r) {
    return config::uses_unit_limit(r, a) ? std::nullopt : std::optional(r.*timeout);
  };
  auto set_timeout = [timeout](resource& r, duration given) { r.*timeout = given; };
  const auto* described = a == config::action::start || a == config::action::stop
                              ? R"(`"60s"`; for a systemd unit, its own limit plus 10 s, and at least 100 s)"
                              : R"(`"60s"`; for a systemd unit, `"100s"`)";
  auto get = [](const resource& r) { return config::on_fail(r, a); };
  auto set = [](resource& r, config::consequence response) {
    if (response != config::consequence::usual) r.on_fail[a] = response;
  };
  row_list<resource> keys{
      computed_key<resource>("timeout", get_timeout, set_timeout, operation_time(), "Time limit of the action.")
          .by_default(described, by_agent),
      computed_key<resource>("on-fail", get, set, responses_to(a), "What to do when the action fails."),
  };
  return key_group<resource>(name_of(a), description, keys);
}

static row<resource> monitor_key() {
  using config::monitor;
  using config::role;
  using enum config::consequence;
  auto responses = one_of<config::consequence>({{"restart", usual},
                                                {"ignore", ignore},
                                                {"block", block},
                                                {"stop", stop},
                                                {"standby", standby},
                                                {"fence", fence},
                                                {"demote", demote}});
  row_list<monitor> keys{
      key("interval", &monitor::interval, operation_time(), "Time from the end of one call to the start of the next.")
          .required(R"("10s")"),
      key("timeout", &monitor::timeout, operation_time(), "Time limit of one call.")
          .by_default(monitor_timeout)
          .always_written(),
      key("tolerate-failures", &monitor::tolerate_failures, count(0, config::max_failures),
          "Number of consecutive failures to ignore."),
      key("tolerate-timeouts", &monitor::tolerate_timeouts, count(0, config::max_timeouts),
          "Number of consecutive timeouts to ignore. If this key is set, one more timeout means that the resource "
          "hangs, and its processes are killed.")
          .if_unset("`1`, or `tolerate-failures` if that is higher"),
      key("depth", &monitor::depth, count(0, config::max_depth),
          "Thoroughness of the check, passed to the agent as `OCF_CHECK_LEVEL`."),
      key("on-fail", &monitor::on_fail, responses, "What to do when the monitor reports a failure."),
      key("role", &monitor::only_in, one_of<role>({{"started", role::started}, {"promoted", role::promoted}}),
          "Run the monitor only in this role. Two monitors need different intervals or different roles.")
          .if_unset("any role"),
  };
  auto out = key_group("monitor", &resource::monitors, config::max_monitors,
                       "Recurring status call of the agent. `[]` means none, and failures are then not detected.", keys)
                 .if_unset("every 10 s with a timeout of 60 s, for each role; for an address, every second");
  out.spec.needs_empty_list = [](const void* r) { return static_cast<const resource*>(r)->monitored; };
  return out;
}

static row<resource> migrate_key() {
  row_list<resource> keys{
      key("timeout", &resource::migrate, time_span(1s, config::longest_migration),
          "Time limit of `migrate_to`, and of `migrate_from`.")
          .by_default(migration_timeout)
          .always_written(),
  };
  auto is_set = [](const resource& r) { return r.migrate > 0s; };
  return key_group<resource>("migrate", "Move the resource by live migration instead of a stop and a start.", keys,
                             is_set);
}

template <class Owner>
static row<Owner> clone_key(row_list<Owner> own_keys) {
  using options = config::clone_options;
  row_list<options> keys{
      key("max", &options::max, count(1, config::max_instances), "Number of instances.").if_unset("one for each node"),
      key("node-max", &options::node_max, count(1, config::max_instances),
          "Instances on one node. Only a `numbered` clone of a resource can have more than one."),
      key("interleave", &options::interleave, boolean(),
          "When ordered after another clone, wait only for the instance on the same node instead of all instances."),
      key("ordered", &options::ordered, boolean(),
          "Start and promote instances one at a time, and stop them in reverse order. Among instances that can start, "
          "the first by node name is next."),
      key("notify", &options::notify, boolean(),
          "Call the agent's `notify` action on the running instances before and after each start, stop, promotion "
          "and demotion."),
  };
  return key_group("clone", &Owner::clone, "Run instances on several nodes.", keys, own_keys);
}

template <class Owner>
static row<Owner> clone_id_key() {
  return key("clone-id", &Owner::clone_id, name({"ms-db", "cl-web"}),
             "The ID of the clone in Pacemaker's commands, such as `crm_mon` and `crm_resource`.")
      .if_unset("`NAME-clone`");
}

static row<resource> numbered_key() {
  auto get = [](const resource& r) { return r.numbered.has_value(); };
  auto set = [](resource& r, bool numbered) {
    if (numbered) r.numbered.emplace();
  };
  return computed_key<resource>("numbered", get, set, boolean(),
                                "Give each instance its own number, like Pacemaker's `globally-unique`. Needs `max`.");
}

static row<resource> promotable_key() {
  using options = config::promotable_options;
  row_list<options> keys{
      key("max", &options::max, count(1, config::max_instances), "Number of promoted instances.").always_written(),
      key("node-max", &options::node_max, count(1, config::max_instances),
          "Promoted instances on one node. Only `troupe simulate` supports more than one."),
      key("failure-threshold", &options::failure_threshold, count(0, config::max_failures),
          "Fail count, in any role, at which the resource is no longer promoted on a node. It may still run there. 0 "
          "means no limit."),
      key("score", &options::score, integer(-score::limit, score::limit),
          "Promotion score of an instance whose agent has set none. Without this key such an instance is never "
          "promoted, because it may lack the data."),
      key("agent-elects", &options::agent_elects, boolean(),
          "The agent scores a replica only after the primary is gone. A healthy replica without a score then counts "
          "as a successor. It is still not promoted without a score."),
      key("by-position", &options::by_position, boolean(),
          "Promote only an instance that is shown to have all confirmed commits. The agent must have the action "
          "`position`. Promotion scores are ignored.")
          .since(feature::positions),
  };
  return key_group("promotable", &resource::promotable,
                   "Run as a clone with promoted (primary) and unpromoted instances.", keys);
}

static const format<std::set<config::proof_kind>>& proofs() {
  using enum config::proof_kind;
  static const auto all = set_of(one_of<config::proof_kind>({{"power", power},
                                                             {"reboot", reboot},
                                                             {"storage", storage},
                                                             {"watchdog", watchdog},
                                                             {"operator", operator_word},
                                                             {"assumed", assumed}}));
  return all;
}

static bool can_be_numbered(const resource& r, const slot& s) {
  constexpr std::size_t longest_number = 4; // ":127"
  auto at = slot_below(slot_below(s, "clone").value(), "numbered").value();
  if (!r.clone->max)
    at.wrong("a numbered clone needs a fixed number of instances", "add max, for example max = 2");
  else if (r.clone->interleave || r.clone->ordered || r.clone->notify)
    at.wrong("cannot be combined with interleave, ordered or notify", "remove those keys");
  else if (r.name.text.size() + longest_number > config::max_name)
    at.wrong("the resource name is too long for a numbered clone",
             "use at most " + std::to_string(config::max_name - longest_number) + " bytes");
  else
    return true;
  return false;
}

static std::size_t parameter_bytes(const resource& r) {
  constexpr std::size_t overhead = 16; // two pointers in the encoded form
  std::size_t sum = 0;
  for (const auto& [name, text] : r.params) sum += overhead + name.size() + text.size();
  return sum;
}

// Checked before the last resource is expanded, because a small file can describe millions of instances.
static bool instances_fit(const config::cluster& c, const slot& s) {
  const auto& written = c.resources.back();
  const std::size_t added = std::max(*written.clone->max, 1U) - 1;
  if (const auto all = c.resources.size() + added; all > config::max_resources) {
    s.wrong(std::to_string(all) + " resources, counting each numbered instance",
            "at most " + std::to_string(config::max_resources) + " are allowed");
    return false;
  }
  // Instances of average size cannot exceed the limit together, so only larger ones cost a pass over all resources.
  const auto each = parameter_bytes(written);
  if (added == 0 || each <= public_limits::configuration_bytes / config::max_resources) return true;
  auto bytes = added * each;
  for (const auto& r : c.resources) bytes += parameter_bytes(r);
  if (bytes <= public_limits::configuration_bytes) return true;
  s.wrong("the parameters take " + std::to_string(bytes) + " bytes, counting each numbered instance",
          "at most " + std::to_string(public_limits::configuration_bytes) + " are allowed; keep long values in files");
  return false;
}

// A numbered clone is written as one resource, and stored as a group with one resource for each instance.
static section_spec with_numbered_clones(section_spec plain) {
  plain.add = [add = plain.add](config::cluster& c, const std::string& called, const slot& s,
                                const section_spec::filler& fill) {
    add(c, called, s, fill);
    if (!c.resources.back().numbered) return;
    if (!can_be_numbered(c.resources.back(), s) || !instances_fit(c, s)) return c.resources.back().numbered.reset();
    auto written = std::move(c.resources.back());
    c.resources.pop_back();
    config::add_numbered(c, written);
  };
  plain.each = [](const config::cluster& c, const section_spec::visitor& visit) {
    for (const auto& r : c.resources) {
      if (!r.numbered)
        visit(r.name.text, borrowed(&r));
      else if (r.numbered->number == 0)
        visit(config::written_name(r), std::make_shared<resource>(config::as_written(r)));
    }
  };
  return plain;
}

// The monitor of an address runs no process, so there is no reason to go without one.
static section_spec with_default_monitors(section_spec plain) {
  plain.add = [add = plain.add](config::cluster& c, const std::string& called, const slot& s,
                                const section_spec::filler& fill) {
    add(c, called, s, fill);
    auto& r = c.resources.back();
    if (config::is_address(r) && r.monitors.empty()) r.monitors = {{address_monitor_interval, monitor_timeout, {}}};
    if (r.monitors.empty() && r.monitored && !slot_below(s, "monitor")) r.monitors = default_monitors(r);
  };
  return plain;
}

section_spec resource_section() {
  using config::action;
  using config::role;
  using twice = config::twice_policy;
  auto highest_role = [](const resource& r, const config::cluster&) {
    return value{{}, std::string(name_of(r.promotable ? role::promoted : role::started))};
  };
  auto usual_proofs = [](const resource&, const config::cluster& c) {
    return proofs().write(accepted_proofs(c.fencing));
  };
  row_list<resource> keys{
      key("agent", &resource::agent, resource_agent(),
          "`ocf:PROVIDER:TYPE`, `systemd:UNIT`, `lsb:SCRIPT` for an init script in `/etc/init.d`, or `lsb:/PATH` (at "
          "most 63 bytes). An init script must support `start`, `stop` and `status`. `troupe:address` is the built-in "
          "virtual IP, with the parameters `ip` and `interface`.")
          .required(R"("ocf:heartbeat:IPaddr2")"),
      key("params", &resource::params, parameters(),
          "Passed to the agent as `OCF_RESKEY_*`. A change restarts the resource."),
      monitor_key(),
      check_key(),
      track_key(),
      hook_key(),
      drill_key(),
      operation_key<action::start>(&resource::start_timeout, "Options of the start action."),
      operation_key<action::stop>(&resource::stop_timeout, "Options of the stop action."),
      operation_key<action::promote>(&resource::promote_timeout, "Options of the promote action."),
      operation_key<action::demote>(&resource::demote_timeout, "Options of the demote action."),
      migrate_key(),
      clone_key<resource>({numbered_key()}),
      clone_id_key<resource>(),
      promotable_key(),
      key("target", &resource::target,
          one_of<role>({{"stopped", role::stopped}, {"started", role::started}, {"promoted", role::promoted}}),
          "The role that the resource should have.")
          .by_default(R"(`"started"`; if promotable, `"promoted"`)", highest_role),
      key("managed", &resource::managed, boolean(),
          "If false, the resource is monitored but never started, stopped or recovered."),
      key("priority", &resource::priority, integer(-score::limit, score::limit),
          "Resources with a higher priority are placed and started first, and win if not all can run."),
      key("stickiness", &resource::stickiness, any_score(), "How strongly the resource prefers its current node.")
          .if_unset("`stickiness` of `[cluster]`"),
      key("failure-threshold", &resource::failure_threshold, count(0, config::max_failures),
          "Fail count at which the resource leaves a node. 0 means no limit."),
      key("failure-timeout", &resource::failure_timeout, time_span(1s, longest), "Time after which failures expire.")
          .if_unset("never"),
      key("accepts", &resource::accepts, proofs(), "Which proofs of fencing allow a failover from a lost node.")
          .by_default(R"(`["power", "reboot", "operator"]`; with fencing off, also `"assumed"`)", usual_proofs),
      key("uses", &resource::uses, amounts(), "How much of its node's `capacity` the resource needs."),
      key("on-twice", &resource::on_twice,
          one_of<twice>(
              {{"keep", twice::keep}, {"restart", twice::restart}, {"stop", twice::stop}, {"block", twice::block}}),
          "What to do when the resource is found running on two nodes.")
          .if_unset(R"(`"keep"`)"),
      key("any-health", &resource::any_health, boolean(), "Ignore node health when placing this resource."),
      key("critical", &resource::critical, boolean(),
          "If false, the resources that this one is colocated with, or follows in its group, do not move to keep it "
          "running."),
      key("shared", &resource::shared, list_of(name({"ip", "device", "agent"}), 0, config::max_parameters),
          "Parameters whose value this resource deliberately shares with another resource or a node. `agent` stands "
          "for "
          "a systemd unit or an init script."),
      key("monitored", &resource::monitored, boolean(),
          "If false, the resource has no monitor, and `check` and `status` do not report that."),
      key("pair-failover", &resource::pair_failover, boolean(),
          "If true, this address survives the crash of either node of a pair that has no witness and no fence device. "
          "If the nodes cannot reach each other at all, both serve it."),
      key("ignore-arp", &resource::ignore_arp, boolean(),
          "With `pair-failover`: take the address over even if ARP is answered for it, as a cloud does for a dead "
          "machine. A firewall between the nodes then lets both serve it."),
      key("failback-delay", &resource::failback_delay, time_span(0s, 24h),
          "A healthy address moves to a node with a better score only after that node has been online for this long, "
          "and no track or link has changed on either node.")
          .since(feature::address_options),
  };
  return with_numbered_clones(with_default_monitors(
      section_by_name("resource", &config::cluster::resources, config::max_resources, name_of_resource(),
                      "A resource that the cluster starts, monitors and recovers.", keys)));
}

section_spec group_section() {
  using config::group;
  row_list<group> keys{
      key("members", &group::members, list_of(typed<resource_name>(name_of_resource()), 1, config::max_resources),
          "Resources in start order. A resource can be in one group only. A clone cannot be a member, and a promotable "
          "resource only in a cloned group.")
          .required(R"(["vip", "web"])"),
      clone_key<group>({}),
      clone_id_key<group>(),
  };
  auto out = section_by_name(
      "group", &config::cluster::groups, config::max_groups, name({"site", "backend"}),
      "Resources that run on the same node, start in the listed order and stop in reverse order.", keys);
  out.each = [](const config::cluster& c, const section_spec::visitor& visit) {
    for (const auto& g : c.groups)
      if (!g.numbered) visit(g.name.text, borrowed(&g));
  };
  return out;
}

} // namespace troupe::conf::rows
