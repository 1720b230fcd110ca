// troupe simulate: what the scheduler would do with a Pacemaker cluster's state. Talks to no daemon.
#include "tools/pacemaker/simulate/command.hpp"

#include "actors/env/posix_basics.hpp"

#include "tools/troupe/commands.hpp"

#include <memory>

namespace troupe::cli {

void add_simulate(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "simulate", "Run the scheduler on a Pacemaker CIB, like crm_simulate",
                      "  troupe simulate --cib cib.xml\n"
                      "  cibadmin -Q | troupe simulate --cib /dev/stdin --why vip\n\n"
                      "Prints the current status, the planned actions and the resulting status. Nothing\n"
                      "is changed, and no daemon is needed.");
  auto arguments = std::make_shared<pacemaker::simulate::arguments>();
  arguments->clock = [] { return env::posix_calendar().now(); };
  pacemaker::simulate::add_options(sub, *arguments);
  for (const char* name : {"--cib", "--config", "--status"}) sub.get_option(name)->type_name("FILE");
  sub.callback([arguments, &chosen] { chosen = [arguments] { return pacemaker::simulate::simulate(*arguments); }; });
}

} // namespace troupe::cli
