// The command line of `simulate`. Each program that has it compiles this with its own sources, and so reads CLI11 once.
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/simulate/command.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

namespace troupe::pacemaker::simulate {

void add_options(CLI::App& app, arguments& args) {
  auto* given = app.add_option_group("Input");
  given->add_option("--cib", args.cib, "The CIB: a file with the output of cibadmin -Q");
  auto* config =
      given->add_option("--config", args.config, "Use this cluster.toml instead, with Pacemaker's scheduling rules");
  given->require_option(1);
  app.add_option("--status", args.status,
                 "With --config: read status and attributes from this CIB (default: all nodes online)")
      ->needs(config);
  add_now(app, args.now, "Evaluate date rules and failure ages at this time (ISO 8601)");
  app.add_option("--rules", args.rules,
                 "Pacemaker version to imitate: 2.1 (up to 2.1.5) or 3.0 (default: that of the CIB)")
      ->check(CLI::IsMember({"2.1", "3.0"}));
  app.add_option("--why", args.why, "Show each node's score for this resource, and the rules behind it");
  app.add_option("--fail", args.fail, "Assume that this node fails");
  app.add_option("--standby", args.standby, "Assume that this node is in standby");
  app.add_option("--without", args.without, "Assume that this resource is disabled");
  app.add_flag("--json", args.json, "Print the decisions, scores and actions as JSON");
}

void add_now(CLI::App& app, std::optional<stamp>& told, const std::string& help) {
  auto take = [&told](const std::string& text) {
    told = cib::to_date(text);
    if (!told)
      throw CLI::ValidationError(fmt::format("--now: \"{}\" is not a valid date; example: 2026-11-24T12:00:00Z", text));
  };
  app.add_option_function<std::string>("--now", take, help);
}

int program(int argc, char** argv, std::function<stamp()> clock) {
  arguments args;
  args.clock = std::move(clock);
  CLI::App app{"Run the scheduler on a Pacemaker CIB, like crm_simulate"};
  add_options(app, args);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? 0 : 2; // as `troupe` does
  }
  return simulate(args);
}

} // namespace troupe::pacemaker::simulate
