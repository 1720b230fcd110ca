#include "tools/agent_commands/orders.hpp"

#include "agents/metadata.hpp"
#include "tools/agent_commands/arguments.hpp"

#include <algorithm>

namespace troupe::agent_commands {

namespace {

using namespace std::chrono_literals;
using word_list = std::vector<std::string>;

constexpr duration usual_patience = 60min; // of `crm_resource --wait`
constexpr duration usual_fencing = 2min;   // of `stonith_admin`
constexpr char long_only = 1;              // and the next ones: options without a letter

result<duration> time_of(const std::vector<given>& all, char letter, duration usual) {
  auto said = last_of(all, letter);
  if (!said) return usual;
  auto read = agents::parse_time(*said);
  return read ? result<duration>(*read) : failure("'" + *said + "' is not a valid duration: use a number of seconds");
}

result<order> read_node(const word_list& said, const surroundings&) {
  using asks = node_question::what;
  static const std::vector<option> known{{'n', "name"},       {'N', "name-for-id", takes::value},
                                         {'i', "cluster-id"}, {'l', "list"},
                                         {'p', "partition"},  {'q', "quorum"},
                                         {'V', "verbose"},    {'Q', "quiet"}};
  auto all = read_arguments(known, said);
  if (!all) return tl::unexpected(all.error());
  std::optional<node_question> out; // the last one counts
  for (auto& g : *all) switch (g.letter) {
    case 'n': out = node_question{asks::name}; break;
    case 'N': out = node_question{asks::name_of, g.value}; break;
    case 'i': out = node_question{asks::number}; break;
    case 'l': out = node_question{asks::list}; break;
    case 'p': out = node_question{asks::partition}; break;
    case 'q': out = node_question{asks::quorum}; break;
    default: break;
    }
  return out ? result<order>(*out) : failure("one of -n, -i, -l, -p, -q or -N NUMBER is required");
}

// What is configured stands in cluster.toml, and is changed there.
std::string never_done(const std::vector<given>& all) {
  if (has(all, 'z')) return "agents cannot set utilization: set uses in [resource.NAME]";
  if (has(all, 'p') || has(all, 'd')) return "agents cannot change parameters: use `troupe set` or `troupe apply`";
  if (has(all, 'F'))
    return "--fail is not supported: monitors detect failures, and run immediately when a "
           "resource's process exits";
  if (has(all, 'R')) return "a ban applies to all roles: omit --promoted";
  return {};
}

result<order> read_resource(const word_list& said, const surroundings& from) {
  using asks = resource_order::what;
  static const std::vector<option> known{{'r', "resource", takes::value},
                                         {'N', "node", takes::value},
                                         {'W', "locate"},
                                         {'C', "cleanup"},
                                         {'P', "refresh"},
                                         {'B', "ban"},
                                         {long_only, "wait"},
                                         {'T', "timeout", takes::value},
                                         {'m', "meta"},
                                         {'g', "get-parameter", takes::value},
                                         {'O', "list-operations"},
                                         {'o', "list-all-operations"},
                                         {'z', "utilization"},
                                         {'p', "set-parameter", takes::value},
                                         {'d', "delete-parameter", takes::value},
                                         {'v', "parameter-value", takes::value},
                                         {'F', "fail"},
                                         {'R', "promoted"},
                                         {'R', "master"},
                                         {'Q', "quiet"},
                                         {'q', "quiet"},
                                         {'V', "verbose"}};
  auto all = read_arguments(known, said);
  if (!all) return tl::unexpected(all.error());
  if (auto why = never_done(*all); !why.empty()) return failure(why);
  auto patience = time_of(*all, 'T', usual_patience);
  if (!patience) return tl::unexpected(patience.error());
  auto one = last_of(*all, 'r').value_or(from.resource);
  auto node = last_of(*all, 'N').value_or("");
  auto of = [&](asks wanted, std::string name = {}) {
    return resource_order{wanted, one.substr(0, one.find(':')), node, std::move(name), *patience};
  };
  if (has(*all, 'C') || has(*all, 'P')) return of(asks::cleanup);
  if (has(*all, 'O') || has(*all, 'o')) return resource_order{asks::operations, last_of(*all, 'r').value_or(""), node};
  if (has(*all, long_only)) return of(asks::settle);
  if (one.empty()) return failure("--resource is required");
  if (has(*all, 'B')) {
    if (node.empty()) node = from.node;
    return of(asks::ban);
  }
  if (auto name = last_of(*all, 'g')) return of(has(*all, 'm') ? asks::meta : asks::parameter, *name);
  if (has(*all, 'W')) return of(has(*all, 'Q') || has(*all, 'q') ? asks::nodes : asks::locate);
  return failure("one of --locate, --get-parameter, --ban, --cleanup, --list-operations or --wait is required");
}

result<order> read_monitor(const word_list& said, const surroundings&) {
  using form = monitor_order::form;
  static const std::vector<option> known{{'1', "one-shot"},
                                         {'X', "as-xml"},
                                         {'h', "as-html", takes::value},
                                         {'o', "output-as", takes::value},
                                         {'f', "output-to", takes::value},
                                         {'d', "daemonize"},
                                         {'p', "pid-file", takes::value},
                                         {'i', "interval", takes::value},
                                         {'r', "inactive"},
                                         {'n', "group-by-node"},
                                         {'A', "show-node-attributes"},
                                         {'V', "verbose"}};
  auto all = read_arguments(known, said);
  if (!all) return tl::unexpected(all.error());
  monitor_order out;
  auto as = last_of(*all, 'o').value_or("text");
  if (as != "text" && as != "xml" && as != "html")
    return failure("unknown output format '" + as + "': use text, xml or html");
  if (as == "xml" || has(*all, 'X')) out.as = form::xml;
  if (as == "html" || has(*all, 'h')) out.as = form::html;
  out.file = last_of(*all, 'h').value_or(last_of(*all, 'f').value_or(""));
  out.stays = has(*all, 'd');
  out.pid_file = last_of(*all, 'p').value_or("");
  auto every = time_of(*all, 'i', out.every);
  if (!every) return tl::unexpected(every.error());
  out.every = std::max<duration>(*every, 1s);
  if (out.stays && out.file.empty()) return failure("--daemonize requires --output-to");
  return out;
}

result<order> read_cib(const word_list& said, const surroundings&) {
  static const std::vector<option> known{
      {'Q', "query"}, {'A', "xpath", takes::value}, {'l', "local"}, {'V', "verbose"}};
  auto all = read_arguments(known, said);
  if (!all) return failure(all.error().text + "; Troupe's cibadmin supports only --query");
  if (!has(*all, 'Q')) return failure("--query is required");
  return cib_question{last_of(*all, 'A')};
}

result<order> read_simulation(const word_list& said, const surroundings&) {
  static const std::vector<option> known{{'L', "live-check"}, {'s', "show-scores"}, {'V', "verbose"}, {'Q', "quiet"}};
  auto all = read_arguments(known, said);
  if (!all) return failure(all.error().text + "; use `troupe plan` or `troupe simulate` instead");
  if (!has(*all, 'L')) return failure("--live-check is required");
  return plan_question{};
}

result<order> read_fencing(const word_list& said, const surroundings&) {
  static const std::vector<option> known{{'F', "fence", takes::value},
                                         {'B', "reboot", takes::value},
                                         {'t', "timeout", takes::value},
                                         {long_only, "tolerance", takes::value},
                                         {'T', "tag", takes::value},
                                         {'Q', "quiet"},
                                         {'V', "verbose"}};
  auto all = read_arguments(known, said);
  if (!all) return failure(all.error().text + "; Troupe's stonith_admin supports only --fence and --reboot");
  auto target = last_of(*all, 'F') ? last_of(*all, 'F') : last_of(*all, 'B');
  if (!target || target->empty()) return failure("--fence NODE is required");
  auto patience = time_of(*all, 't', usual_fencing);
  if (!patience) return tl::unexpected(patience.error());
  return fence_order{node_name{*target}, *patience};
}

result<order> read_controller(const word_list& said, const surroundings&) {
  static const std::vector<option> known{{'S', "status", takes::value}};
  auto all = read_arguments(known, said);
  if (!all || !has(*all, 'S')) return failure("Troupe's crmadmin supports only --status NODE");
  return controller_question{node_name{*last_of(*all, 'S')}};
}

result<order> read_version(const word_list& said, const surroundings&) {
  static const std::vector<option> known{{'$', "version"}};
  auto all = read_arguments(known, said);
  if (!all || !has(*all, '$')) return failure("only --version is supported: this cluster's daemon is trouped");
  return version_question{};
}

template <result<attribute_order> (*Read)(const word_list&, const surroundings&)>
result<order> read_attribute(const word_list& said, const surroundings& from) {
  return Read(said, from).map([](attribute_order o) { return order{std::move(o)}; });
}

struct command_reader {
  std::string_view command;
  result<order> (*read)(const word_list&, const surroundings&);
};
constexpr command_reader readers[] = {{"attrd_updater", read_attribute<read_attrd_updater>},
                                      {"cibadmin", read_cib},
                                      {"crm_attribute", read_attribute<read_crm_attribute>},
                                      {"crm_master", read_attribute<read_crm_master>},
                                      {"crm_mon", read_monitor},
                                      {"crm_node", read_node},
                                      {"crm_resource", read_resource},
                                      {"crm_simulate", read_simulation},
                                      {"crmadmin", read_controller},
                                      {"pacemakerd", read_version},
                                      {"stonith_admin", read_fencing}};

} // namespace

result<order> read_order(const std::string& command, const word_list& said, const surroundings& from) {
  for (auto& r : readers)
    if (r.command == command) return r.read(said, from);
  std::string all;
  for (auto& r : readers) all += (all.empty() ? "" : ", ") + std::string(r.command);
  return failure("run this program through a link named after a Pacemaker command: " + all +
                 ". Agents have these links in their PATH.");
}

} // namespace troupe::agent_commands
