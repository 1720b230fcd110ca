#include "tools/troupe/catalog/postgresql_command.hpp"

#include "actors/console/checks/resource_check.hpp"
#include "actors/env/posix_basics.hpp"
#include "conf/cluster/defaults.hpp"
#include "conf/cluster/removal.hpp"
#include "conf/file.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/replication/text.hpp"
#include "messages/types/text.hpp"
#include "tools/troupe/catalog/check_client.hpp"
#include "tools/troupe/run_briefly.hpp"
#include "tools/troupe/secret_copies.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace troupe::cli::catalog {

namespace postgresql_command {

using namespace std::chrono_literals;
using resource_command::options;
using settle::result_kind, settle::verdict;

constexpr duration check_limit = 1min;
constexpr duration lasting_obstacle = 20s;

struct database {
  config::parameters params;
  std::string version{};
  std::uint64_t bytes = 0;
};

// Only values that differ from the agent's defaults become parameters.
result<std::string> read_debian_cluster(const std::string& name, config::parameters& params) {
  const auto parts = split_fields(name, "/");
  if (parts.size() != 2) return failure("--postgresql takes VERSION/NAME as in `pg_lsclusters`, or a data directory");
  const auto listed =
      run_briefly({{"/usr/bin/pg_lsclusters", "--no-header", std::string(parts[0]), std::string(parts[1])}, {}, {}},
                  10s)
          .value_or("");
  auto words = split_fields(listed, " \n"); // version, name, port, status, owner, data directory, log
  std::erase(words, "");
  if (words.size() < 6)
    return failure("this node has no PostgreSQL cluster " + name + ". Run `pg_lsclusters` to list them.");
  const auto take = [&](const char* parameter, std::string_view value, const std::string& usual) {
    if (value != usual) params.try_emplace(parameter, value);
  };
  params["cluster"] = name;
  take("port", words[2], "5432");
  take("user", words[4], "postgres");
  take("data_directory", words[5], "/var/lib/postgresql/" + name);
  return std::string(words[5]);
}

result<database> read_database(const std::string& source, config::parameters given) {
  database out{std::move(given)};
  const bool is_path = source.starts_with('/');
  if (is_path && !out.params.contains("bindir"))
    return failure("with a data directory, also name the programs' directory, as in bindir=/usr/pgsql-17/bin");
  if (is_path) out.params["data_directory"] = source;
  const auto directory = is_path ? source : read_debian_cluster(source, out.params);
  if (!directory) return std::unexpected(directory.error());
  const auto version = conf::read_start(*directory + "/PG_VERSION", 16);
  if (!version)
    return failure(fmt::format("cannot read {}/PG_VERSION. Run this as root on the node with the data.", *directory));
  out.version = trimmed(*version, "\n");
  std::error_code gone; // the server may delete files meanwhile
  for (std::filesystem::recursive_directory_iterator each(*directory, gone), end; each != end; each.increment(gone))
    if (const auto size = each->file_size(gone); !gone && !each->path().string().contains("/pg_wal/"))
      out.bytes += size;
  return out;
}

std::vector<node_name> data_nodes(const config::cluster& c) {
  std::vector<node_name> out;
  for (const auto& n : c.nodes)
    if (!n.witness && !n.opt_in && !config::is_restricted(c, n.name)) out.push_back(n.name);
  return out;
}

// Empty if nothing speaks against it.
std::string obstacle_in_cluster(const cluster_view& view) {
  const auto& c = view.configuration;
  const auto nodes = data_nodes(c);
  if (!std::ranges::contains(nodes, view.self)) return view.self.text + " runs no resources. Use a node that does.";
  if (!has(view.status.level, feature::positions))
    return "this needs cluster level 13. Run `troupe raise-level` first.";
  for (const auto& node : nodes)
    if (nodes.size() > 1 && !config::can_be_proved_dead(c, node))
      return fmt::format(
          "{} has no fence device, so no replica could replace a primary that is lost there. Add one with "
          "`troupe device add`.",
          node.text);
  for (const auto& d : view.status.directives)
    if (d.kind == command::directive_kind::standby && std::ranges::contains(nodes, node_name{d.subject}))
      return fmt::format("{0} is in standby, and all nodes must take part. Run `troupe unstandby {0}` first.",
                         d.subject);
  return {};
}

int check_nodes(const options& o, const cluster_view& view, const database& db, const work& then) {
  auto subject = fmt::format("{}postgresql\nsource_version={}\nsource_bytes={}\n", console::checks::new_resource_prefix,
                             db.version, db.bytes);
  for (const auto& [name, value] : db.params)
    if (name != "password") subject += name + "=" + value + "\n";
  if (subject.size() > console::max_subject) return fail(o, "the parameters are too long. Use shorter paths.", usage);
  std::vector<check_job> jobs;
  for (const auto& node : data_nodes(view.configuration))
    jobs.push_back({node, console::check_task::resource, subject, check_limit});
  return run_checks(o, view, jobs, [&](const std::vector<check_report>& reports) {
    std::string faults;
    for (const auto& r : reports)
      if (r.line.result != console::check_result::passed) faults += "\n  " + r.node.text + ": " + r.line.detail;
    if (faults.empty()) return then();
    return fail(o, because(refusal_kind::invalid_argument, {{"resource", o.name}}), "nothing was changed:" + faults);
  });
}

// The address stays until the primary has shut down, so that its clients are told.
void add_address(const options& o, const std::string& address, config::cluster& c) {
  options of_address;
  of_address.name = o.name + "-address";
  of_address.arguments = {"troupe:address"};
  if (conf::resources_named(c, of_address.name) && o.if_needed) return;
  auto r = resource_command::new_resource(of_address, {{"ip", address}}, nullptr, {}).value();
  r.accepts = conf::accepted_proofs(c.fencing);
  c.resources.push_back(std::move(r));
  using enum config::action;
  const auto mandatory = config::order_kind::mandatory;
  c.colocations.push_back({of_address.name, {}, o.name, config::role::promoted});
  c.orders.push_back({o.name, promote, of_address.name, start, mandatory, false});
  c.orders.push_back({o.name, demote, of_address.name, stop, mandatory, false});
}

struct copy_watch {
  std::string last_progress, obstacle;
  settle::clock_time obstacle_since{};
  bool has_advanced = false;

  verdict check(const console::cluster_status& c, const resource_name& resource) {
    for (const auto& f : c.failures)
      if (f.resource == resource)
        return {result_kind::blocked, fmt::format("{} failed on {}: {}", resource.text, f.node.text, f.note)};
    const auto set = std::ranges::find(c.sync_sets, resource, &replication::sync_set::resource);
    if (set == c.sync_sets.end() || set->primary.empty()) return {result_kind::pending, "starting the primary"};
    std::vector<std::string> states;
    bool is_complete = true;
    for (const auto& node : set->instances) {
      if (node == set->primary) continue;
      const bool is_member =
          std::ranges::contains(set->lags, node, &replication::lag::node) && std::ranges::contains(set->members, node);
      const auto idle = replication::idle_text(*set, node);
      states.push_back(node.text + " " + (is_member ? "synchronous" : idle == "not replicating" ? "connecting" : idle));
      is_complete = is_complete && is_member;
    }
    std::string blocked;
    for (const auto& copy : set->copies)
      if (!copy.obstacle.empty()) blocked = copy.node.text + " cannot become a replica: " + copy.obstacle;
    if (std::exchange(obstacle, blocked) != blocked) obstacle_since = settle::clock_now();
    if (!blocked.empty() && settle::clock_now() > obstacle_since + lasting_obstacle)
      return {result_kind::blocked, blocked};
    has_advanced = std::exchange(last_progress, join_names(states)) != last_progress;
    return is_complete ? verdict{} : verdict{result_kind::pending, last_progress};
  }
};

// Without --timeout, the wait lasts as long as a copy advances.
verdict await_replicas(const options& o, const std::vector<std::string>& names) {
  copy_watch watch;
  const auto check = [&]() -> verdict {
    const auto s = settle::quorate_status(o);
    if (!s) return s.error();
    return s->cluster ? watch.check(*s->cluster, resource_name{o.name}) : verdict{result_kind::pending, "no status"};
  };
  const auto copied = settle::poll_until(o.settle_timeout, check, progress_printer(o), [&] {
    return !o.timeout_is_given && std::exchange(watch.has_advanced, false);
  });
  if (!copied.reached()) return copied;
  return settle::wait_for_answer(o, {.scope = console::settle_scope::existing, .names = names}, progress_printer(o));
}

void describe_effects(const options& o, const cluster_view& view, const database& db) {
  if (o.json) return;
  auto others = data_nodes(view.configuration);
  std::erase(others, view.self);
  fmt::print(
      "PostgreSQL on {} restarts once, and then listens on all addresses. From then on, only Troupe starts it.\n",
      view.self.text);
  if (!others.empty())
    fmt::print("Its data ({} MiB) and configuration are copied to {}.\n", db.bytes >> 20U, join_names(others));
  if (db.params.contains("clients"))
    fmt::print("If pg_hba.conf admits no remote client, it will admit those of {} with a password.\n",
               db.params.at("clients"));
}

int submit(const options& typed, const cluster_view& view, const database& db, const std::string& address,
           bool is_new) {
  auto o = typed;
  o.promotable = true;
  o.may_follow = o.settle = o.timeout_is_given = false;
  o.secrets.clear();
  o.arguments = {"ocf:troupe:postgresql"};
  for (const auto& [name, value] : db.params)
    if (const auto secret = config::secret_in(value); secret.empty())
      o.arguments.push_back(name + "=" + value);
    else
      o.secrets.push_back(name + "=" + std::string(secret));
  if (!db.params.contains("password")) {
    std::array<std::byte, 24> random{};
    env::posix_entropy{}.fill(random);
    const auto secret = o.name + "-replication", password = to_hex(std::as_bytes(std::span(random)));
    o.secrets.push_back("password=" + secret);
    if (is_new) o.restored.attributes = copies_of_secret(view.configuration, secret, &password).items;
  }
  const auto amend = [&](config::resource& r, config::cluster& c) {
    for (auto& m : r.monitors)
      if (m.only_in == config::role::promoted) m.timeout = 10s, m.tolerate_timeouts = 0;
    if (!address.empty()) add_address(o, address, c);
  };
  if (is_new) describe_effects(o, view, db);
  std::vector names{o.name};
  if (!address.empty()) names.push_back(o.name + "-address");
  auto waiting = typed;
  waiting.settle = typed.may_follow;
  return with_wait(
      waiting, [&] { return resource_command::add(o, amend); }, [&] { return await_replicas(typed, names); });
}

} // namespace postgresql_command

int add_postgresql(const resource_command::options& o, const std::string& source, const std::string& address) {
  using namespace postgresql_command;
  auto with_agent = o;
  with_agent.arguments.insert(with_agent.arguments.begin(), "ocf:troupe:postgresql");
  auto given = parameters_to_add(with_agent);
  if (!given) return fail(o, given.error().text, usage);
  if (const auto ip = config::parse_virtual_ip(address); !address.empty() && !ip)
    return fail(o, ip.error().text, usage);
  if (!address.empty()) given->try_emplace("clients", address.contains('/') ? address : "samenet");
  auto db = read_database(source, std::move(*given));
  if (!db) return fail(o, because(refusal_kind::invalid_argument, {{"resource", o.name}}), db.error().text);
  return with_cluster_view(o, [&](const cluster_view& view) {
    const auto& resources = view.configuration.resources;
    const auto old = std::ranges::find(resources, resource_name{o.name}, &config::resource::name);
    const bool has_first = old != resources.end() && old->params.contains("first_primary");
    db->params["first_primary"] = has_first ? old->params.at("first_primary") : view.self.text;
    if (conf::resources_named(view.configuration, o.name)) return submit(o, view, *db, address, false);
    if (const auto why = obstacle_in_cluster(view); !why.empty())
      return fail(o, because(refusal_kind::invalid_argument, {{"resource", o.name}}), why);
    const auto go_on = [&] { return submit(o, view, *db, address, true); };
    return check_nodes(o, view, *db,
                       [&] { return address.empty() ? go_on() : unless_address_in_use(o, address, {}, go_on); });
  });
}

} // namespace troupe::cli::catalog
