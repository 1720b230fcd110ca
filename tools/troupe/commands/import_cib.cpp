// troupe import-cib FILE: a Pacemaker configuration as cluster.toml. Talks to no daemon.
#include "actors/env/posix_basics.hpp"
#include "tools/pacemaker/import/command.hpp"
#include "tools/pacemaker/simulate/command.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/commands.hpp"

#include <memory>

namespace troupe::cli {

static std::vector<conf::finding> check_imported(const config::cluster& c) {
  auto asked = check_agents(c, {});
  for (auto& f : conf::findings_of(conf::find_conflicts(c, asked.traits))) asked.found.push_back(std::move(f));
  conf::diagnostics of_size;
  check_size(c, of_size);
  for (const auto& each : of_size.sorted()) asked.found.push_back(each.found);
  return asked.found;
}

void add_import_cib(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "import-cib", "Convert a Pacemaker configuration (CIB) to cluster.toml",
              "  troupe import-cib cib.xml --output cluster.toml\n"
              "  cibadmin -Q | troupe import-cib /dev/stdin > cluster.toml\n"
              "  troupe import-cib cib.xml --corosync /etc/corosync/corosync.conf -o cluster.toml\n\n"
              "Comments at the top of the result list the settings that could not be converted.\n"
              "Replace the placeholder node keys. Without --corosync, replace the placeholder\n"
              "addresses too.");
  auto a = std::make_shared<pacemaker::import_cib::arguments>();
  a->no_proof = no_proof_of;
  a->check_here = check_imported;
  a->clock = [] { return env::posix_calendar().now(); };
  sub.add_option("FILE", a->cib, "The CIB: a file, or the output of cibadmin -Q")->required();
  sub.add_option("--corosync", a->corosync,
                 "Read addresses, token timeout and qdevice from this corosync.conf")
      ->type_name("FILE");
  sub.add_option("--output,-o", a->output, "Write to this file instead of standard output")->type_name("FILE");
  pacemaker::simulate::add_now(sub, a->now, "Evaluate date rules at this time (ISO 8601) instead of now");
  sub.add_flag("--all", a->all, "Also write unsupported settings, which `troupe check` rejects");
  sub.callback([a, &chosen] { chosen = [a] { return pacemaker::import_cib::import(*a); }; });
}

} // namespace troupe::cli
