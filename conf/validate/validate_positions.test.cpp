#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::validate_positions_test {

std::string refused_keys(const std::string& promotable, const std::string& monitor) {
  diagnostics found;
  parse_cluster_file(cluster_text::with_rest("[resource.a]\nagent = 'ocf:troupe:redis'\nmonitor = " + monitor +
                                             "\npromotable = { by-position = true" + promotable + " }\n"),
                     found);
  std::string out;
  for (const auto& d : found.sorted()) out += d.found.key.text();
  return out;
}

TEST_CASE("by-position needs one primary, no scores, and a monitor for each role") {
  const std::string both = "{ interval = '2s' }";
  CHECK(refused_keys("", both).empty());
  CHECK(refused_keys("", "[{ interval = '2s', role = 'promoted' }, { interval = '3s', role = 'started' }]").empty());
  CHECK(refused_keys("", "{ interval = '2s', role = 'promoted' }") == "resource.a.promotable.by-position");
  CHECK(refused_keys("", "{ interval = '2s', role = 'started' }") == "resource.a.promotable.by-position");
  CHECK(refused_keys(", max = 2", both) == "resource.a.promotable.max");
  CHECK(refused_keys(", score = 1", both) == "resource.a.promotable.score");
  CHECK(refused_keys(", agent-elects = true", both) == "resource.a.promotable.agent-elects");
}

} // namespace troupe::conf::validate_positions_test
