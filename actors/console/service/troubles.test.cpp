#include "actors/console/service/troubles.hpp"

#include "actors/console/inquiry/weakness.hpp"

#include <doctest/doctest.h>

namespace troupe::console_troubles_test {

using namespace troupe::console;

TEST_CASE("what a node notes of its troubles is what status reads") {
  node_name n1{"n1"};
  CHECK(troubles_of(n1, {}).empty());
  auto told =
      troubles_of(n1, {{{{device_name{"power"}, "no route"}}}, "No space left on device", "the commands are missing"});
  CHECK(told.size() == 3);
  CHECK(told.at("trouble/fence/power") == "no route");
  CHECK(told.at("trouble/commands").find("the commands are missing") != std::string::npos);
  CHECK(told.at("trouble/history").find("No space left on device") != std::string::npos);
  for (auto& [name, why] : told) CHECK(name.starts_with(trouble_attribute));
  auto long_one = troubles_of(n1, {{{{device_name{"power"}, std::string(5000, 'x') + " no route"}}}, "", ""});
  CHECK(long_one.begin()->second.size() == max_noted);
  CHECK(long_one.begin()->second.ends_with(" no route"));
  CHECK(troubles_of(n1, {{.why = {}, .weaknesses = {{device_name{"disk"}, "/dev/c: it does not answer"}}}, "", ""}) ==
        noted_troubles{{"trouble/disk/disk", "Fence device disk has lost a disk on n1: /dev/c: it does not answer. "
                                             "Fix that disk before another one fails"}});
}

} // namespace troupe::console_troubles_test
