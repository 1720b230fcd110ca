#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/status/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::status_test {

TEST_CASE("status lists the replicas only while their primary is online") {
  cluster_status c;
  c.members = {member("n1", presence::joined)};
  c.sync_sets = {{.resource = db,
                  .promotion = log_index{1},
                  .last_primary = n1,
                  .members = {n1, n2, n3},
                  .primary = n1,
                  .instances = {n1, n2, n3, n4},
                  .lags = {{n2, 0, "rows"}, {n3, 17, "rows"}}}};
  std::vector<cli::service_row> shown(1);
  CHECK(cli::replicas_text(c, shown).empty());
  shown[0].name = "db";
  CHECK(cli::replicas_text(c, shown) == "\nReplicas\n"
                                        "  RESOURCE  NODE  SYNCHRONOUS  LAG\n"
                                        "  db        n2    yes          none\n"
                                        "  db        n3    yes          17 rows\n"
                                        "  db        n4    no           not replicating\n");
  c.members = {member("n1", presence::lost)};
  CHECK(cli::replicas_text(c, shown).empty());
}

} // namespace troupe::status_test
