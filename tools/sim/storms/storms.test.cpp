#include "conf/check.hpp"
#include "tools/sim/storms/blows.hpp"
#include "tools/sim/storms/service_watch.hpp"
#include "tools/sim/storms/stand_in.hpp"
#include "tools/sim/storms/storm.hpp"
#include "tools/sim/storms/verdict.hpp"
#include "tools/sim/world.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>

namespace troupe::storms_test {

using namespace troupe::storms;
using namespace std::chrono_literals;

const std::string power = R"([fence.power]
agent = "fence_apc"
targets = ["ash", "elm", "oak"]
plugs = { ash = "1", elm = "2", oak = "3" }
params = { password = "sesame" }
)";
const std::string site = "[resource.site]\nagent = \"systemd:nginx\"\nmonitor = { interval = \"5s\" }\n";

config::cluster trees(const std::string& rest, const measured_times& times = {}) {
  auto text = "[cluster]\nname = \"wood\"\n" + rest;
  char letter = 'A';
  for (const auto* name : {"ash", "elm", "oak"}) {
    ++letter;
    text += fmt::format("[node.{0}]\nkey = \"troupe-ed25519:{1}A=\"\naddresses = [\"192.0.2.{2}:1\"]\n", name,
                        std::string(42, letter), int{letter});
  }
  auto checked = conf::check_text(text, conf::file_kind::cluster);
  REQUIRE_MESSAGE(checked.cluster, checked.found.text("trees"));
  return stand_in(*checked.cluster, times);
}

// The first storm that does nothing but this to ash, where services are, and loses some packets.
template <class Blow>
storm_outcome storm_of(const config::cluster& c, duration at_least = 20s) {
  auto is_it = [&](const sim::fault& f) {
    return std::holds_alternative<Blow>(f.what) && f.lasts >= at_least &&
           (" " + told(f)).find(" ash") != std::string::npos && told(f).find(" from ") == std::string::npos;
  };
  auto is_mild = [](const sim::fault& f) { return std::holds_alternative<sim::faults::loss>(f.what); };
  for (std::uint64_t seed = 1;; ++seed) {
    auto blows = draw_blows(c, seed);
    std::erase_if(blows, is_mild);
    if (blows.size() != 1 || !is_it(blows[0])) continue;
    auto one = run_storm(c, seed);
    if (!one) FAIL(one.error().text);
    return *one;
  }
}

service_outcome of(const storm_outcome& storm, const char* name) {
  return storm.services.at(resource_name{name});
}

TEST_CASE("a stand-in has the measured times, within the time-outs, and no password") {
  auto c = trees(power + site, {{{resource_name{"site"}, 7s}}, 1h});
  CHECK(c.resources[0].params == config::parameters{{"takes", "7000"}});
  CHECK(c.devices[0].params == config::parameters{{"takes", "45000"}});
}

TEST_CASE("a service is away for as long as its loss takes to notice and its agent to start it") {
  auto nowhere = "[resource.mail]\nagent = \"lsb:exim\"\n[[location]]\nresource = \"mail\"\n"
                 "where = \"node == ash or node == elm or node == oak\"\nscore = \"-infinity\"\n";
  auto storm = storm_of<sim::faults::power_loss>(trees(power + site + nowhere, {{{resource_name{"site"}, 12s}}}));
  CHECK(weathered({storm}));
  CHECK(of(storm, "site").away > 6s); // a simulated service runs from the middle of its start on
  CHECK(of(storm, "site").away < 20s);
  CHECK_FALSE(of(storm, "mail").ran); // rules know the nodes by their own names
}

TEST_CASE("what is cut off runs twice only where nobody fences") {
  const std::string goes_on = "no-quorum = \"freeze\"\n";
  CHECK(weathered({storm_of<sim::faults::partition>(trees(goes_on + power + site))}));
  auto storm = storm_of<sim::faults::partition>(trees(goes_on + "fencing = \"off\"\n" + site));
  CHECK(of(storm, "site").twice);
  CHECK_FALSE(weathered({storm}));
}

TEST_CASE("without a monitor what has died stays dead") {
  auto storm =
      storm_of<sim::faults::service_dies>(trees(power + "[resource.mail]\nagent = \"lsb:exim\"\nmonitor = []\n"), 0s);
  CHECK_FALSE(of(storm, "mail").back);
  CHECK(of(storm, "mail").away > comes_back_within);
}

TEST_CASE("what is promotable is away while no instance is promoted") {
  using enum sim::truth_kind;
  service_watch watch(trees(power + "[resource.db]\nagent = \"ocf:heartbeat:pgsql\"\npromotable = {}\n"));
  auto at = [&](duration when, sim::truth_kind what, std::uint32_t machine) {
    watch.see({instant{when}, what, sim::machine_index{machine}, 1, "db", ""});
  };
  at(1s, service_started, 0);
  at(1s, service_started, 1);
  at(2s, promoted, 0);
  watch.storm_begins();
  at(10s, service_stopped, 0);
  at(14s, promoted, 1);
  CHECK_FALSE(watch.all_back());
  at(30s, service_started, 0);
  CHECK(watch.all_back());
  auto db = [&] { return watch.outcome(instant{60s}).at(resource_name{"db"}); };
  CHECK(db().away == 4s);
  CHECK_FALSE(db().twice);
  at(31s, promoted, 0);
  CHECK(db().twice);
}

TEST_CASE("a resource that is promoted by position gets an agent that answers") {
  const auto* db = "[resource.db]\nagent = \"ocf:troupe:mariadb\"\nmonitor = { interval = \"5s\" }\n"
                   "promotable = { by-position = true }\n";
  auto storm = storm_of<sim::faults::power_loss>(trees(power + db));
  CHECK(weathered({storm}));
  CHECK(of(storm, "db").ran);
}

TEST_CASE("the verdict begins with the worst") {
  resource_name db{"db"}, mail{"mail"}, web{"site"};
  node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
  std::vector<storm_outcome> all{
      {1, {}, {{db, {true, false, true, 3s}}, {mail, {}}, {web, {true, false, true, 20s}}}},
      {2,
       {{4s, 12s, sim::faults::partition{{n1}, {n2, n3}}}, {30s, {}, sim::faults::service_dies{n2, {}}}},
       {{db, {true, true, true, 5500ms}}, {mail, {}}, {web, {true, false, true, {}}}}}};
  CHECK(verdict_text(all) == R"(2 simulated storms: in 1 a resource RAN TWICE, and all recovered
  db    ran twice in 1; down in 2, typically for 3.0s, at most for 5.5s
  site  down in 1, typically for 20.0s, at most for 20.0s
  not tested, because they never started (tickets and agent attributes are not simulated): mail

Worst case, storm 2: db ran twice
    4s  n1 is cut off for 12s
   30s  a resource crashes on n2
)");
}

TEST_CASE("what runs on a guest is away until its machine has booted elsewhere") {
  auto guest =
      fmt::format("[node.yew]\nkey = \"troupe-ed25519:{}A=\"\naddresses = [\"192.0.2.9:1\"]\nruns-in = \"vm\"\n",
                  std::string(42, 'Z'));
  auto vm = "[resource.vm]\nagent = \"ocf:heartbeat:VirtualDomain\"\nmonitor = { interval = \"5s\" }\n"
            "[[location]]\nresource = \"site\"\nwhere = \"node != yew\"\nscore = \"-infinity\"\n";
  auto storm = storm_of<sim::faults::power_loss>(trees(guest + power + site + vm));
  CHECK(weathered({storm}));
  CHECK(of(storm, "vm").away > 2s);
  CHECK(of(storm, "site").away > of(storm, "vm").away + sim::boot_takes_least);
}

} // namespace troupe::storms_test
