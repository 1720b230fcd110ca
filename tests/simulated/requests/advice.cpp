#include "tests/simulated/requests/advice.hpp"

#include "messages/findings/catalog.hpp"
#include "tests/simulated/requests/sending.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::sim::request_matrix {

namespace advice {

using command::directive_kind;

struct command_line {
  explicit command_line(const std::string& text) {
    std::istringstream in(text);
    in >> program >> verb;
    for (std::string word; in >> word;) word.starts_with("--") ? void(flags.insert(word)) : arguments.push_back(word);
  }
  [[nodiscard]] std::string argument(std::size_t i) const { return i < arguments.size() ? arguments[i] : ""; }

  std::string program, verb;
  std::vector<std::string> arguments; // with the values of options
  std::set<std::string> flags;
};

// It is read-only, or for the machine.
bool needs_no_request(const command_line& line) {
  static const std::set<std::string> verbs{"status", "why", "plan", "history", "actors", "wait", "drill", "recover"};
  static const std::set<std::string> actions{"device test", "alert test", "operation list", "operation wait"};
  return line.program != "troupe" || verbs.contains(line.verb) || actions.contains(line.verb + " " + line.argument(0));
}

console::request order(command::body what) {
  return console::order{std::move(what)};
}

console::request lift(directive_kind kind, const std::string& subject, const std::string& node = {}) {
  return order(command::directive{.kind = kind, .subject = subject, .lifted = true, .node = node_name{node}});
}

// The advice is to power the node off first.
console::request confirmation(test_cluster& c, const node_name& node) {
  if (c.has_power(node)) {
    c.strike(faults::power_loss{node, true});
    c.passes_until([&] { return !c.log().is<cluster::joined>(node); }, 10s);
  }
  return console::fence{node, c.log().find(cluster::member_key{node})->boot, "checked"};
}

console::request cancellation(test_cluster& c, log_index id) {
  const auto* r = c.log().find(cluster::operation_key{id});
  return order(command::operation_cancelled{id, r != nullptr ? std::string(kind_of(r->what)) : ""});
}

console::request rolling_cancellation(test_cluster& c, bool force) {
  for (const auto& [key, found] : c.log().all<cluster::operation_key>())
    if (const auto* p = std::get_if<operations::rolling_update_progress>(&found.value.step); p && !found.value.result)
      return force
                 ? order(command::operation_reported{key.id, {p->remaining.at(0), operations::rolling_event::released}})
                 : cancellation(c, key.id);
  return lift(directive_kind::rolling, "");
}

std::optional<console::request> rolling_resumption(test_cluster& c) {
  const auto* stored = c.log().directive(directive_kind::rolling, "");
  const auto sequence = stored != nullptr ? stored->rolling.value().sequence : 0;
  return order(
      command::operation_requested{operations::rolling_update{.resumes = operations::rolling_resumption{sequence}}});
}

console::request attribute_change(test_cluster& c, const command_line& line) {
  const auto node = line.argument(1) == "NODE" ? c.console_node() : node_name{line.argument(1)};
  const auto lasts = line.flags.contains("--until-reboot") ? command::lifetime::reboot : command::lifetime::forever;
  return order(command::attributes{{{node, lasts, line.argument(2), line.argument(3)}}});
}

std::optional<console::request> request_for(test_cluster& c, const command_line& line) {
  const auto& verb = line.verb;
  const auto first = line.argument(0), second = line.argument(1);
  auto has = [&](const char* flag) { return line.flags.contains(flag); };
  if (verb == "fence" && has("--confirmed-off")) return confirmation(c, node_name{first});
  if (verb == "fence" && has("--take-back")) return lift(directive_kind::fence, first);
  if (verb == "fence") return console::fence{node_name{first}};
  if (verb == "cleanup" && has("--node")) return order(command::cleanup{{}, node_name{first}});
  if (verb == "cleanup") return order(command::cleanup{resource_name{first}});
  if (verb == "promote" && has("--lose-data"))
    return order(command::loss_accepted{resource_name{first}, second == "NODE" ? c.console_node() : node_name{second}});
  if (verb == "standby") return order(command::directive{directive_kind::standby, first});
  if (verb == "unstandby") return lift(directive_kind::standby, first);
  if (verb == "unmove") return lift(directive_kind::move, first);
  if (verb == "unban") return lift(directive_kind::ban, first, second);
  if (verb == "maintenance") return order(command::directive{directive_kind::maintenance, second, first == "off"});
  if (verb == "start" && has("--as-configured")) return lift(directive_kind::target_role, first);
  if (verb == "start")
    return order(command::directive{directive_kind::target_role, first, false, config::role::started});
  if (verb == "restart" && has("--cancel")) return lift(directive_kind::restart, first);
  if (verb == "rolling" && has("--cancel")) return rolling_cancellation(c, has("--force"));
  if (verb == "rolling" && has("--resume")) return rolling_resumption(c);
  if (verb == "attribute" && first == "set") return attribute_change(c, line);
  if (verb == "operation" && first == "cancel") return cancellation(c, log_index{std::stoull(second)});
  if (verb == "ticket" && first == "grant") return order(command::ticket_set{second, command::ticket_state::granted});
  if (verb == "ticket" && first == "standby") return order(command::ticket_set{second, command::ticket_state::standby});
  return std::nullopt;
}

// With the name of the finding.
void add_commands(std::map<std::string, std::string_view>& to, const console::finding& f) {
  const auto name = console::entry_of(f.kind).name;
  if (name == "replicas-lag" && f.name == "NODE") { // the operator chooses one of them
    for (const auto& node : f.nodes)
      to.emplace(fmt::format("troupe promote {} {} --lose-data", f.resource.text, node.text), name);
    return;
  }
  if (!f.next_command.empty()) to.emplace(f.next_command, name);
  std::istringstream in(f.way_out);
  for (std::string plain, quoted; std::getline(in, plain, '`') && std::getline(in, quoted, '`');)
    if (quoted.starts_with("troupe ")) to.emplace(quoted, name);
}

facts follow(test_cluster& c, const node_name& asked, const std::string& text, std::string_view finding) {
  const command_line line(text);
  auto violation = [&](const std::string& why) -> facts {
    return {{topic::violation, fmt::format("status advises `{}` for {}, but {}", text, finding, why)}};
  };
  const auto request = request_for(c, line);
  if (!request) return violation("the test knows no request for it");
  const auto* fence = std::get_if<console::fence>(&*request);
  const auto where = fence != nullptr && fence->target == asked ? c.console_node(asked) : asked;
  if (where.empty()) return violation("no other node has a daemon");
  if (const auto got = send(c, where, *request).real; !got.is_accepted())
    return violation("it is refused: " + got.text);
  return {{topic::advice, line.verb}};
}

} // namespace advice

facts follow_advice(test_cluster& c) {
  const auto where = c.console_node();
  if (where.empty()) return {};
  const auto answer = c.ask(where, console::ask_status{});
  const auto* status = std::get_if<console::node_status>(&answer);
  if (status == nullptr || !status->health) return {{topic::violation, "status has no verdict: " + text_of(answer)}};
  std::map<std::string, std::string_view> commands;
  for (const auto& problem : status->health->problems) {
    advice::add_commands(commands, problem.cause);
    for (const auto& consequence : problem.consequences) advice::add_commands(commands, consequence);
  }
  facts found;
  for (const auto& each : commands)
    if (!advice::needs_no_request(advice::command_line(each.first)))
      found.merge(in_copy([&] { return advice::follow(c, where, each.first, each.second); }));
  return found;
}

} // namespace troupe::sim::request_matrix
