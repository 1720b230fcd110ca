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
  CHECK(told ==
        noted_troubles{{"trouble/commands", "on n1 the commands are missing; services whose agents call them are not "
                                            "started there: install them, then restart trouped"},
                       {"trouble/fence/power", "no route"},
                       {"trouble/history", "the history of n1 is not written any more: No space left on device; "
                                           "mend that, then restart trouped there"}});
  for (auto& [name, why] : told) CHECK(name.starts_with(trouble_attribute));
  auto long_one = troubles_of(n1, {{{{device_name{"power"}, std::string(5000, 'x') + " no route"}}}, "", ""});
  CHECK(long_one.begin()->second.size() == max_noted);
  CHECK(long_one.begin()->second.ends_with(" no route"));
  CHECK(
      troubles_of(n1, {{.why = {}, .weaknesses = {{device_name{"disk"}, "/dev/c: it does not answer"}}}, "", ""}) ==
      noted_troubles{{"trouble/disk/disk", "on n1 fence device disk does without /dev/c: it does not answer; mend that "
                                           "disk before another one fails"}});
}

} // namespace troupe::console_troubles_test
