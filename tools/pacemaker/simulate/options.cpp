// The command line of `simulate`. Each program that has it compiles this with its own sources, and so reads CLI11 once.
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/simulate/command.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace troupe::pacemaker::simulate {

void add_options(CLI::App& app, arguments& args) {
  auto* given = app.add_option_group("One of");
  given->add_option("--cib", args.cib, "the CIB: a file, or the output of cibadmin -Q");
  auto* config = given->add_option("--config", args.config,
                                   "instead of a CIB's configuration a cluster.toml, under the peer's rules");
  given->require_option(1);
  app.add_option("--status", args.status,
                 "the CIB whose status and node attributes go with --config; else all nodes are up")
      ->needs(config);
  add_now(app, args.now, "judge rules and ages at this time (ISO 8601) instead of now");
  app.add_option("--rules", args.rules,
                 "of which Pacemaker: 2.1 (up to 2.1.5) or 3.0; else of the one that wrote the CIB")
      ->check(CLI::IsMember({"2.1", "3.0"}));
  app.add_option("--why", args.why,
                 "print, for this resource or what it is made of, each node's score and the rules behind it");
  app.add_option("--fail", args.fail, "as if this node had been lost");
  app.add_option("--standby", args.standby, "as if this node were in standby");
  app.add_option("--without", args.without, "as if this resource were not wanted");
  app.add_flag("--json", args.json, "the decisions, scores and actions as JSON");
}

void add_now(CLI::App& app, std::optional<stamp>& told, const std::string& help) {
  auto take = [&told](const std::string& text) {
    told = cib::to_date(text);
    if (!told)
      throw CLI::ValidationError(fmt::format("--now: \"{}\" is no date; write for example 2026-11-24T12:00:00Z", text));
  };
  app.add_option_function<std::string>("--now", take, help);
}

int program(int argc, char** argv, std::function<stamp()> clock) {
  arguments args;
  args.clock = std::move(clock);
  CLI::App app{"what the scheduler would do with a Pacemaker cluster's state"};
  add_options(app, args);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? 0 : 2; // as `troupe` does
  }
  return simulate(args);
}

} // namespace troupe::pacemaker::simulate
