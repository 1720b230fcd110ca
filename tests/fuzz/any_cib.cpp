// A CIB is refused with a message, or it can be scheduled and its import is a valid cluster.toml.
#include "tests/fuzz/targets.hpp"

#include "tools/pacemaker/transition/schedule.hpp"
#include "conf/cluster/cluster_file.hpp"
#include "tools/pacemaker/import/cib_of.hpp"
#include "tools/pacemaker/import/cluster_toml.hpp"
#include "tools/pacemaker/simulate/plan_text.hpp"
#include "tools/pacemaker/simulate/status_text.hpp"

#include <stdexcept>

namespace troupe::fuzz {

namespace {

constexpr stamp now{std::chrono::seconds{1'700'000'000}};
// What costs time by being large is not what is looked for.
constexpr std::size_t most_nodes = 40, most_units = 2'000;

void plan(pacemaker::input in) {
  std::size_t units = 0;
  for (auto& r : in.resources) units += r.clone_max.value_or(static_cast<std::uint32_t>(in.nodes.size())) + 1;
  if (in.nodes.size() > most_nodes || units > most_units) return;
  auto planned = pacemaker::schedule(in);
  pacemaker::simulate::status_text(in, planned.state, true);
  pacemaker::simulate::summary_text(in, planned);
  auto after = pacemaker::execute(std::move(in), planned);
  pacemaker::unpack(after);
}

void import(const pacemaker::cib::contents& from, const pacemaker::input& in) {
  auto d = pacemaker::import_cib::draft_of(from, in, {});
  if (d.cluster.nodes.empty()) return;
  auto text = pacemaker::import_cib::cluster_toml(d, "a CIB");
  conf::diagnostics found;
  auto read = conf::parse_cluster_file(text, found);
  if (!read) throw std::logic_error("what was imported is refused: " + found.text("cluster.toml"));
}

} // namespace

bool any_cib(std::string_view text) {
  auto whole = pacemaker::cib::parse(std::string{text});
  auto pieces = pacemaker::cib::reading::begin(std::string{text});
  if (whole) {
    auto imported = pacemaker::simulate::from_cib(*whole, now);
    import(*whole, imported.input);
  }
  if (!pieces) return false;
  auto imported = pacemaker::simulate::from_cib(**pieces, now);
  if (imported) plan(std::move(imported->input));
  return imported.has_value();
}

} // namespace troupe::fuzz
