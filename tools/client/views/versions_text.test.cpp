#include "tools/client/views/config_text.hpp"

#include <doctest/doctest.h>

namespace troupe::versions_text_test {

using namespace troupe::console;

TEST_CASE("which configurations are kept, and what each has changed") {
  using std::chrono::seconds;
  version_list list{{{log_index{95},
                      stamp{seconds{5}},
                      "n1",
                      "alice (1000)",
                      "a new port",
                      true,
                      {{change_kind::changed, "resource site", {"params.port: 80 -> 8080"}, true},
                       {change_kind::removed, "resource old", {}, false}}},
                     {log_index{4}, {}, "", "", "", false, {}}},
                    2};
  CHECK(cli::versions_text(list) ==
        R"(version 95 (active), applied 1970-01-01 00:00:05Z by alice on n1: a new port
  ~ resource site (requires a restart)
      params.port: 80 -> 8080
  - resource old

version 4
2 changes omitted. Run `troupe diff` to see them.
)");
  auto json = cli::versions_json(list);
  CHECK(json["versions"][0]["message"] == "a new port");
  CHECK(json["versions"][0]["changes"][1]["kind"] == "removed");
  CHECK(json["versions"][1]["at"].is_null());
}

} // namespace troupe::versions_text_test
