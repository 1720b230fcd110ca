// The input is a corosync.conf, which is imported together with a fixed CIB.
#include "conf/timers.hpp"
#include "conf/toml/tree.hpp"
#include "messages/types/assert.hpp"
#include "tests/fuzz/targets.hpp"
#include "tools/pacemaker/import/cluster_toml.hpp"
#include "tools/pacemaker/import/command.hpp"
#include "tools/pacemaker/import/corosync.hpp"

#include <algorithm>

namespace troupe::fuzz {

namespace corosync_detail {

using namespace pacemaker::import_cib;

constexpr const char* two_nodes = R"(<cib><configuration><crm_config/>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources/><constraints/>
</configuration><status/></cib>)";

std::string imported(const corosync& read) {
  arguments args;
  args.cib = "cib.xml";
  args.corosync = "corosync.conf";
  args.clock = [] { return stamp{std::chrono::seconds{1'700'000'000}}; };
  args.find_service = {}; // the result must not depend on this machine
  const auto result = convert(pacemaker::cib::parse(std::string(two_nodes)).value(), read, args).value();
  const auto& cluster = result.cluster;
  TROUPE_ASSERT(cluster.tolerate >= conf::min_tolerate && cluster.tolerate <= conf::max_tolerate,
                "`tolerate` is out of range");
  TROUPE_ASSERT(std::ranges::count(cluster.nodes, false, &config::node::witness) == 2, "the nodes of the CIB changed");
  for (const auto& node : cluster.nodes)
    TROUPE_ASSERT(!node.addresses.empty() && node.addresses.size() <= config::max_addresses,
                  "wrong number of addresses");
  return cluster_toml(result, args.cib);
}

// Input that has no line ends or encoding of its own.
bool is_plain(std::string_view input) {
  return std::ranges::all_of(input, [](char c) { return c == '\n' || c == '\t' || (c >= ' ' && c <= '~'); });
}

std::string as_saved_on_windows(std::string_view input) {
  std::string out = "\xEF\xBB\xBF";
  for (const char c : input) out += c == '\n' ? "\r\n" : std::string(1, c);
  return out;
}

} // namespace corosync_detail

bool any_corosync(std::string_view input) {
  using namespace corosync_detail;
  const auto read = read_corosync(input);
  if (!read) {
    TROUPE_ASSERT(!read.error().text.empty(), "the refusal has no message");
    return false;
  }
  TROUPE_ASSERT(read->nodes.size() <= config::max_nodes, "too many nodes");
  const auto text = imported(*read);
  conf::diagnostics found;
  TROUPE_ASSERT(conf::parse(text, found), "the result is not TOML");
  if (is_plain(input))
    TROUPE_ASSERT(imported(read_corosync(as_saved_on_windows(input)).value()) == text, "line ends change the result");
  return true;
}

} // namespace troupe::fuzz
