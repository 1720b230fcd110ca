// troupe trace: what a part of a node decides, as it decides it.
#include "actors/watching/trace.hpp"

#include "actors/env/posix_basics.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace trace_command {

struct options : talk_options {
  std::string area, node;
};

void show(const options& o, const console::node_facts& facts) {
  if (facts.left_out > 0 && !o.json)
    std::printf("(%llu entries dropped because they arrived too fast)\n",
                static_cast<unsigned long long>(facts.left_out));
  auto now = env::posix_calendar{}.now();
  for (const auto& d : facts.passed) {
    auto at = text_of(now - std::chrono::floor<std::chrono::milliseconds>(d.age));
    nlohmann::ordered_json line{{"at", at}, {"number", d.number}, {"decision", d.what}}; // a gap in numbers: not kept
    if (o.json)
      std::printf("%s\n", line.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
    else
      std::printf("%s  %s\n", at.c_str(), d.what.c_str());
  }
}

int run(const options& o) {
  console::ask_node asked{node_name{o.node}, console::about::decisions, o.area, 0};
  bool begun = false;
  return follow(o, {asked}, [&](const console::answer& answer) -> std::optional<exit_status> {
    if (const auto* no = std::get_if<console::failed>(&answer))
      return static_cast<exit_status>(fail(o, no->cause, no->why));
    const auto* facts = std::get_if<console::node_facts>(&answer);
    if (facts == nullptr) return {};
    if (!facts->silent.empty())
      return static_cast<exit_status>(fail(o, because(refusal_kind::node_offline, {{"node", o.node}}),
                                           o.node + " is not responding, or its version does not support tracing"));
    if (!std::exchange(begun, true)) std::fputs("Tracing. Press Ctrl-C to stop.\n", stderr); // maybe nothing for long
    show(o, *facts);
    return {};
  });
}

} // namespace trace_command

void add_trace(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "trace", "Follow the decisions of one daemon component live",
                      "  troupe trace consensus\n"
                      "  troupe trace detector --node n2\n"
                      "  troupe trace placing | grep db\n\n"
                      "Areas:\n"
                      "  detector    failure detection: responsive, suspected and failed nodes\n"
                      "  consensus   leader elections and committed log entries\n"
                      "  loss-watch  unresponsive nodes and their deadlines (leader only)\n"
                      "  placing     resource placement and node scores (leader only)\n"
                      "  executor    resource actions on the node and their results\n\n"
                      "Decisions are recorded only while a trace is running.");
  auto o = std::make_shared<trace_command::options>();
  sub.add_option("AREA", o->area, "The component to trace")
      ->required()
      ->check(CLI::IsMember(std::vector<std::string>(std::begin(watching::area::all), std::end(watching::area::all))));
  sub.add_option("--node", o->node, "Trace this node instead of the local one")->type_name("NODE");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return trace_command::run(*o); }; });
}

} // namespace troupe::cli
