// troupe address: `troupe resource` for the agent troupe:address, and the override of a stand-in.
#include "agents/plain_command/settings.hpp"
#include "conf/cluster/removal.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/types/utf8.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/check_client.hpp"
#include "tools/troupe/catalog/listing.hpp"
#include "tools/troupe/catalog/resource_command.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/configured_pair.hpp"
#include "tools/troupe/time_options.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace catalog {

// A node that has the address will keep it, so its answers are expected.
int unless_address_in_use(const resource_command::options& o, const std::string& address, const std::string& interface,
                          const work& then) {
  constexpr duration question_limit = std::chrono::seconds{5};
  const auto ip = config::parse_virtual_ip(address);
  if (!ip || o.stopped) return then();
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster || s.unled) return then();
    return with_cluster_view(o, [&](const cluster_view& view) {
      std::vector<check_job> jobs;
      for (const auto& n : view.configuration.nodes)
        if (!n.witness)
          jobs.push_back({n.name, console::check_task::new_address, config::to_text(*ip), question_limit, interface});
      return run_checks(o, view, jobs, [&](std::vector<check_report> reports) {
        std::erase_if(reports, [](const auto& r) { return r.line.result != console::check_result::failed; });
        std::set<node_name> holders;
        for (const auto& r : reports)
          if (r.line.kind == console::check_kind::probe) holders.insert(r.node);
        std::erase_if(reports, [&](const check_report& r) {
          return r.line.kind == console::check_kind::probe || (!holders.empty() && !holders.contains(r.node));
        });
        for (const auto& node : holders)
          if (reports.empty() && !conf::resources_named(view.configuration, o.name))
            fail(fmt::format("warning: {0} is already on {1}. Troupe adopts it, and removes it from {1} when it moves.",
                             ip->ip, node.text));
        if (reports.empty()) return then();
        return fail(o, because(refusal_kind::invalid_argument, {{"resource", o.name}}),
                    fmt::format("{} is in use: {}. Choose another address, or remove it from that machine. To add the "
                                "resource first, use --stopped.",
                                ip->ip, reports.front().line.detail));
      });
    });
  });
}

} // namespace catalog

namespace catalog::address_command {

constexpr score preference{100}; // above the stickiness, so the address returns to the node

struct options : resource_command::options {
  std::optional<std::string> interface, prefer;
  std::optional<duration> interval, timeout;
  std::optional<std::uint32_t> fall, rise;
  std::vector<std::string> checks, commands, interfaces, hooks;
  bool pair_failover = false, ignore_arp = false;
};

result<std::vector<std::string>> command_words(const std::string& line) {
  auto words = agents::plain_command::read_arguments(line);
  if (!words) return failure(words.error().what + "; " + words.error().fix);
  return std::move(*words);
}

std::vector<config::track> tracks_of(const options& o) {
  config::track common;
  common.interval = o.interval.value_or(common.interval);
  common.timeout = o.timeout.value_or(common.timeout);
  common.fall = o.fall.value_or(common.fall);
  common.rise = o.rise.value_or(common.rise);
  std::vector<config::track> out;
  for (const auto& target : o.checks) {
    auto& t = out.emplace_back(common);
    (target.find('/') == std::string::npos ? t.tcp : t.http) = target;
  }
  for (const auto& line : o.commands) out.emplace_back(common).command = command_words(line).value();
  for (const auto& name : o.interfaces) out.emplace_back(common).interface = name;
  return out;
}

// STATE[,STATE]=COMMAND
result<config::hook> parse_hook(const std::string& text) {
  using enum config::hook_state;
  static const std::map<std::string, config::hook_state> states{
      {"active", active}, {"backup", backup}, {"fault", fault}, {"stopped", stopped}};
  const auto equals = text.find('=');
  if (equals == std::string::npos || equals + 1 == text.size())
    return failure("expected STATE=COMMAND, such as active=/usr/local/bin/claim-ip");
  auto words = command_words(text.substr(equals + 1));
  if (!words) return std::unexpected(words.error());
  config::hook out;
  out.command = std::move(*words);
  for (const auto& name : split_at_commas({text.substr(0, equals)})) {
    if (!states.contains(name)) return failure("unknown state '" + name + "'; use active, backup, fault or stopped");
    out.on.insert(states.at(name));
  }
  return out;
}

// Validation refuses a group whose addresses differ in these keys.
void advise_on_group(const options& o, const config::cluster& c) {
  const auto group = std::ranges::find(c.groups, config::group_name{o.group}, &config::group::name);
  if (group == c.groups.end() || !o.keys.empty()) return; // --set may give the keys
  std::vector<std::string> changes;
  for (const auto& r : c.resources) {
    if (!config::is_address(r) || std::ranges::count(group->members, r.name) == 0) continue;
    if (r.pair_failover != o.pair_failover)
      changes.push_back(fmt::format("resource.{}.pair-failover={}", r.name.text, o.pair_failover));
    if (r.ignore_arp != o.ignore_arp)
      changes.push_back(fmt::format("resource.{}.ignore-arp={}", r.name.text, o.ignore_arp));
  }
  if (!changes.empty())
    fail(fmt::format("note: all addresses of group {} need the same --pair-failover and --ignore-arp. Use the options "
                     "of its members, or first run `troupe set {}`.",
                     o.group, fmt::join(changes, " ")));
}

void describe_pair_failover(const options& o, const config::cluster& c) {
  fail(fmt::format("note: if the two nodes cannot reach each other{}, both serve {}.",
                   o.ignore_arp ? " on the cluster network" : " at all", o.name));
  if (!is_configured_as_plain_pair(c)) fail(fmt::format("note: {}.", idle_pair_failover));
}

int add(const options& o) {
  if (o.arguments.size() != 1)
    return fail(o, "`add` needs a name and one address, as in `troupe address add vip 10.0.0.200/24`", usage);
  const auto tracks = tracks_of(o);
  if (tracks.empty() && (o.interval || o.timeout || o.fall || o.rise))
    return fail(o, "--interval, --check-timeout, --fall and --rise need --check, --check-command or --track-interface",
                usage);
  resource_command::options plain = o;
  plain.arguments = {conf::text_of(config::address_agent()), "ip=" + o.arguments.front()};
  if (o.interface) plain.arguments.push_back("interface=" + *o.interface);
  const auto amend = [&](config::resource& r, config::cluster& c) {
    r.tracks = tracks;
    r.pair_failover = o.pair_failover;
    r.ignore_arp = o.ignore_arp;
    for (const auto& text : o.hooks) r.hooks.push_back(parse_hook(text).value());
    if (o.pair_failover) describe_pair_failover(o, c);
    advise_on_group(o, c);
    if (!o.prefer) return;
    if (c.stickiness >= preference) r.stickiness = score{1};
    const config::location preferred{r.name.text, node_name{*o.prefer}, preference};
    if (std::ranges::count(c.locations, preferred) == 0) c.locations.push_back(preferred);
  };
  return unless_address_in_use(o, o.arguments.front(), o.interface.value_or(""),
                               [&] { return resource_command::add(plain, amend); });
}

std::vector<std::string> address_names(const config::cluster& c) {
  std::vector<std::string> out;
  for (const auto& r : c.resources)
    if (config::is_address(r)) out.push_back(r.name.text);
  return out;
}

int refuse_unknown(const options& o, const std::string& name) {
  return fail(o, because(refusal_kind::unknown_resource, {{"resource", name}}),
              "there is no address '" + name + "'. Run `troupe address list` to see the addresses.");
}

int remove(const options& o) {
  if (o.name.empty()) return fail(o, "name the address to remove", usage);
  return with_current_configuration(o, [&](const console::config_answer& now) {
    const auto known = address_names(now.configuration);
    for (const auto& name : o.names()) {
      if (o.if_needed && !conf::resources_named(now.configuration, name)) continue;
      if (std::ranges::count(known, name) == 0) return refuse_unknown(o, name);
    }
    return resource_command::remove(o);
  });
}

int stand_in(const options& o) {
  if (o.arguments.size() != 1 || (o.arguments.front() != "on" && o.arguments.front() != "off"))
    return fail(o, "`stand-in` needs a name, and on or off, as in `troupe address stand-in vip off`", usage);
  if (const auto why = conf::name_fault(o.name); !why.empty()) return refuse_unknown(o, o.name);
  if (o.settle) return fail(o, "`stand-in` does not take --settle. Run `troupe status` to see the result.", usage);
  const auto& word = o.arguments.front();
  const console::override_stand_in request{resource_name{o.name}, word == "on", o.dry_run};
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& before) {
    const bool changes = !before.cluster || std::ranges::none_of(before.cluster->services, [&](const auto& s) {
      return s.resource == request.resource && s.stand_in_override == request.serves;
    });
    // An unchanged override is sent too, because its last write may have failed.
    return ask_for<console::noted>(o, request, [&](const console::noted&) {
      const auto& node = before.node.text;
      const nlohmann::ordered_json fields{{"resource", o.name}, {"node", node}, {"override", word}};
      if (o.dry_run) return end_dry_run(o, changes, fields);
      if (!changes)
        return unchanged(o, fmt::format("the stand-in for {} is already {} on {}", o.name, word, node), fields);
      if (o.json)
        print(with_changed(o, fields, true));
      else if (request.serves)
        fmt::print("Until it has quorum again, {} may serve {} in spite of a stop, ban or standby. It still needs its "
                   "link and tracks, and waits while another machine serves. Run `troupe status` for the result.\n",
                   node, o.name);
      else
        fmt::print("Until it has quorum again, {} does not serve {}, also after a reboot.\n", node, o.name);
      return int{good};
    });
  });
}

// nullptr: no node is known to serve it.
const console::holder_line* serving_holder(const console::node_status& s, const resource_name& name) {
  if (!s.cluster) return nullptr;
  for (const auto& h : s.cluster->holders)
    if (h.resource == name && h.now == console::phase::running && (!h.pair_failover || h.observed || !s.unled))
      return &h;
  return nullptr;
}

int print_list(const options& o, const config::cluster& c, const console::node_status& s) {
  using json = nlohmann::ordered_json;
  const auto names = o.names();
  auto items = json::array();
  std::vector<table_row> rows{{"NAME", "ADDRESS", "INTERFACE", "RUNS ON"}};
  for (const auto& r : c.resources) {
    if (!config::is_address(r) || (!names.empty() && std::ranges::count(names, r.name.text) == 0)) continue;
    const auto address = config::virtual_ip_of(r);
    if (!address) return fail(o, r.name.text + ": " + address.error().text);
    const auto* holder = serving_holder(s, r.name);
    const auto node = holder != nullptr ? holder->node.text : "";
    const bool stands_in = holder != nullptr && holder->stands_in;
    items.push_back({{"name", r.name.text},
                     {"ip", address->ip},
                     {"prefix", address->prefix},
                     {"interface", text_or_null(address->interface)},
                     {"node", text_or_null(node)},
                     {"stand_in", stands_in}});
    rows.push_back({r.name.text, config::to_text(*address),
                    address->interface.empty() ? "automatic" : address->interface,
                    node.empty() ? "-" : node + (stands_in ? " (stand-in)" : "")});
  }
  if (o.json)
    print({{"addresses", items}});
  else
    fmt::print("{}", items.empty() ? "No address is configured. Add one with `troupe address add`.\n" : table_of(rows));
  return good;
}

int list(const options& o) {
  return with_configuration(o, {}, [&](const console::config_answer& now) {
    const auto known = address_names(now.configuration);
    for (const auto& name : o.names())
      if (std::ranges::count(known, name) == 0) return refuse_unknown(o, name);
    if (o.action == "show" && !known.empty())
      return list_sections(o, "resource", o.action, o.names().empty() ? known : o.names());
    if (o.action == "show" && o.json) {
      print({{"resources", nlohmann::ordered_json::array()}});
      return int{good};
    }
    return ask_for<console::node_status>(
        o, console::ask_status{}, [&](const console::node_status& s) { return print_list(o, now.configuration, s); });
  });
}

void declare_track_options(CLI::App& sub, options& o) {
  const auto is_text = [](const std::string& text) {
    return valid_utf8(text) ? std::string() : std::string("must be valid UTF-8");
  };
  const auto is_command = [](const std::string& text) {
    const auto parsed = command_words(text);
    return parsed ? std::string() : parsed.error().text;
  };
  const auto repeatable = [&](const char* name, std::vector<std::string>& to, const char* type, const char* help) {
    return sub.add_option(name, to, help)->type_name(type)->allow_extra_args(false)->check(is_text)->group(add_only);
  };
  repeatable("--check", o.checks, "URL|HOST:PORT", "Prefer nodes on which this answers");
  repeatable("--check-command", o.commands, "'PROGRAM ARG...'", "The same for a command; no shell is used")
      ->check(is_command);
  repeatable("--track-interface", o.interfaces, "INTERFACE", "The same for the carrier of another interface");
  add_duration_option(sub, "--interval", o.interval, "Time between two tests (default: 1s)")->group(add_only);
  // --timeout is the limit for --settle, as in every other command.
  add_duration_option(sub, "--check-timeout", o.timeout, "Time limit of one test (default: 1s)")->group(add_only);
  const CLI::Range count(std::uint32_t{1}, config::max_failures);
  sub.add_option("--fall", o.fall, "Failures until a check has failed (default: 2)")->check(count)->group(add_only);
  sub.add_option("--rise", o.rise, "Successes until it passes again (default: 2)")->check(count)->group(add_only);
}

void declare_pair_and_hook_options(CLI::App& sub, options& o) {
  auto* pair = sub.add_flag("--pair-failover", o.pair_failover,
                            "Fail over between two nodes; both serve if they cannot reach each other at all")
                   ->group(add_only);
  sub.add_flag("--ignore-arp", o.ignore_arp, "Also take over if ARP is answered, as clouds do for dead machines")
      ->needs(pair)
      ->group(add_only);
  const auto is_hook = [](const std::string& text) {
    if (!valid_utf8(text)) return std::string("must be valid UTF-8");
    const auto parsed = parse_hook(text);
    return parsed ? std::string() : parsed.error().text;
  };
  sub.add_option("--hook", o.hooks, "Run a command when a node becomes active, backup, fault or stopped")
      ->type_name("STATE[,STATE]=COMMAND")
      ->allow_extra_args(false)
      ->check(is_hook)
      ->group(add_only);
}

int run(const options& o) {
  if (is_listing(o.action)) return list(o);
  if (o.action == "stand-in") return stand_in(o);
  return o.action == "add" ? add(o) : remove(o);
}

} // namespace catalog::address_command

void add_address(CLI::App& troupe, work& chosen) {
  namespace impl = catalog::address_command;
  using catalog::add_only;
  auto& sub = declare(troupe, "address", "Add, list, show or remove a virtual IP",
                      "  troupe address add vip 10.0.0.200/24 --check http://127.0.0.1/alive\n"
                      "  troupe address add vip6 fd00::200/64 --interface eth0 --prefer n1\n"
                      "  troupe address add api 10.0.0.201/24 --check-command '/usr/bin/pgrep haproxy'\n"
                      "  troupe address add vip 10.0.0.200/24 --pair-failover --hook active=/usr/local/bin/claim-ip\n"
                      "  troupe address list\n"
                      "  troupe address show vip\n"
                      "  troupe address remove vip\n"
                      "  troupe address stand-in vip off\n\n"
                      "An address has one holder, and fails over without a fence device if the cluster\n"
                      "has three voters. Every node runs the checks. If they fail everywhere, the\n"
                      "address stays where it is. `add` and `remove` show the plan and, on a terminal,\n"
                      "ask for confirmation. `troupe rollback` undoes the change.\n\n"
                      "With two nodes, use --pair-failover. On a node of such a pair that has no quorum,\n"
                      "`stand-in NAME on` ignores a stop, ban or standby, and `stand-in NAME off`\n"
                      "withdraws the address. Both survive a reboot, and end when quorum returns.");
  auto o = std::make_shared<impl::options>();
  catalog::declare_action(sub, o->action, {"add", "list", "show", "remove", "stand-in"}, catalog::resource_guesses());
  sub.add_option("RESOURCE", o->name, "The name of the address");
  sub.add_option("ARGUMENTS", o->arguments, "For add: IP[/PREFIX]. For stand-in: on or off. Otherwise: more names");
  sub.add_option("--interface", o->interface, "The interface (default: the one in the address's network)")
      ->type_name("INTERFACE")
      ->group(add_only);
  impl::declare_track_options(sub, *o);
  impl::declare_pair_and_hook_options(sub, *o);
  sub.add_option("--prefer", o->prefer, "Run it on this node when possible, with failback")
      ->type_name("NODE")
      ->check([](const std::string& name) { return conf::name_fault(name); })
      ->group(add_only);
  catalog::resource_command::declare_group_options(sub, *o);
  sub.add_flag("--stopped", o->stopped, "Do not start it before `troupe start`")->group(add_only);
  catalog::declare_section_options(sub, o, chosen, [o] { return impl::run(*o); });
}

} // namespace troupe::cli
