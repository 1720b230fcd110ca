// Proofs for half of the voters: read first, shoot late, one of two before the other.
#include "actors/fencing/split_duties.hpp"

#include <doctest/doctest.h>

#include <utility>

namespace troupe::split_duties_test {

using namespace fencing;
using std::chrono::seconds;

namespace {

config::fence_device device(const char* name, std::uint32_t level = 1) {
  config::fence_device d;
  d.name = device_name{name};
  d.targets = {node_name{"n2"}};
  d.level = level;
  d.reboot = true;
  return d;
}

// n1's part; what it wants is text.
struct scene {
  explicit scene(std::vector<config::fence_device> devices, bool second = false)
    : all(std::move(devices)) {
    round(7, second);
  }
  void round(std::uint64_t number, bool second = false) {
    split_duties::round r{number, {}, now + seconds{2}, second ? 1 : 0};
    r.late_margin = seconds{10};
    if (number != 0) r.targets.push_back({node_name{"n2"}, log_index{5}, all});
    see(mine.begin(now, std::move(r)));
  }
  void see(const split_duties::outputs& out) {
    for (const auto& each : out) {
      if (const auto* o = std::get_if<duties::order>(&each)) {
        said += std::string(name_of(o->what.what)) + ":" + o->device.text + " ";
        last = jobs[o->device.text] = o->what;
      } else if (const auto* w = std::get_if<duties::withdraw>(&each)) {
        said += "withdraw:" + w->device.text + " ";
      } else if (const auto* p = std::get_if<split_duties::proved>(&each)) {
        powered_off_here = p->powered_off_here;
        said += "PROVED(" + std::to_string(p->round) + ") ";
      } else if (std::holds_alternative<split_duties::gave_up>(each)) {
        said += "GAVE_UP ";
      } else if (std::holds_alternative<split_duties::may_land>(each)) {
        ++may_land;
      } else if (std::holds_alternative<split_duties::sync_journal>(each)) {
        said += "sync ";
      }
    }
  }
  void over(const char* by, bool reached, bool proves = true) {
    const auto& its = jobs.at(by);
    auto how = job_over{its, reached, its.what != aim::confirm_off, reached ? "" : "no", proves};
    if (!reached && its.what == aim::confirm_off) how.opposite_state = true;
    see(mine.over(now, device_name{by}, how));
  }
  void pass(duration time) {
    now += time;
    see(mine.tick(now));
  }
  std::string take() { return std::exchange(said, {}); }

  std::vector<config::fence_device> all;
  instant now{std::chrono::hours{1}};
  split_duties mine;
  job last;
  std::map<std::string, job> jobs; // the last of each device
  std::string said;
  bool powered_off_here = false;
  int may_land = 0; // so often the log was told
};

} // namespace

TEST_CASE("power that is off is a proof at once; nothing is switched") {
  scene c({device("ipmi")});
  CHECK(c.take() == "confirm off:ipmi ");
  c.over("ipmi", true);
  CHECK(c.take() == "PROVED(7) ");
  CHECK(c.mine.boot_of(node_name{"n2"}) == log_index{5});
  CHECK(!c.mine.next_deadline());
}

TEST_CASE("resources keep running for five minutes after fencing has failed") {
  scene c({device("ipmi")});
  c.see(c.mine.begin(
      c.now, {.number = 8, .targets = {{node_name{"n2"}, log_index{5}, c.all}}, .serves_for = serves_without_proof}));
  c.take();
  c.see(c.mine.over(c.now, device_name{"ipmi"}, {c.last, false, true, "no route"}));
  c.pass(seconds{299});
  CHECK(c.take() == "confirm off:ipmi ");
  CHECK(c.mine.next_deadline() == c.now + seconds{1});
  c.pass(seconds{1});
  CHECK(c.take() == "GAVE_UP ");
  CHECK_FALSE(c.mine.next_deadline());
}

TEST_CASE("each `off` follows a sync, and a late sync waits for the next turn") {
  scene c({device("ipmi")});
  const auto first_turn = c.now + seconds{2};
  split_duties::round r{8, {{node_name{"n2"}, log_index{5}, c.all}}, first_turn};
  r.turn_lasts = seconds{10};
  r.needs_sync = true;
  c.see(c.mine.begin(c.now, r));
  c.over("ipmi", false);
  const auto pass = [&](duration time) {
    c.pass(time);
    if (c.said != "confirm off:ipmi ") return;
    c.take();
    c.over("ipmi", false);
  };
  const auto run_until = [&](const std::string& word) {
    for (c.take(); c.now < first_turn + seconds{100};) {
      pass(c.mine.next_deadline().value() - c.now);
      if (!c.said.empty()) return c.take() == word;
    }
    return false;
  };
  REQUIRE(run_until("sync "));
  CHECK(c.now == first_turn - sync_margin);
  CHECK_FALSE(c.mine.next_deadline());
  SUBCASE("in time, also before a retry") {
    c.see(c.mine.synced(c.now));
    REQUIRE(run_until("off:ipmi "));
    CHECK(c.now == first_turn);
    c.over("ipmi", false);
    CHECK(run_until("sync "));
  }
  SUBCASE("a slow disk begins earlier the next time") {
    pass(seconds{3});
    c.see(c.mine.synced(c.now));
    CHECK(c.take().empty());
    REQUIRE(run_until("sync "));
    pass(seconds{3});
    c.see(c.mine.synced(c.now));
    REQUIRE(run_until("off:ipmi "));
    CHECK(c.now == first_turn + seconds{20});
  }
}

TEST_CASE("what is on is switched off once its silence has lasted") {
  scene c({device("ipmi")});
  c.take();
  c.over("ipmi", false);
  CHECK(c.take() == "");
  c.pass(seconds{1});
  CHECK(c.take() == "");
  CHECK(c.mine.next_deadline() == c.now + seconds{1});
  c.pass(seconds{1});
  CHECK(c.take() == "off:ipmi ");
  c.over("ipmi", true);
  CHECK(c.take() == "PROVED(7) ");
}

TEST_CASE("the second one waits for as long as the first may take") {
  scene c({device("ipmi")}, true);
  c.take();
  c.now += seconds{1}; // the reading
  c.over("ipmi", false);
  c.pass(off_at_least);
  CHECK(c.take() == "");
  c.pass(seconds{1});
  CHECK(c.take() == "off:ipmi ");
}

TEST_CASE("a primary that has been cut off for five minutes is only read") {
  for (const bool holds_primary : {false, true}) {
    scene c({device("ipmi")});
    const split_duties::wanted n2{.target = node_name{"n2"}, .devices = c.all, .holds_primary = holds_primary};
    c.see(c.mine.begin(c.now, {.number = 8, .targets = {n2}, .shoot_from = c.now}));
    c.see(c.mine.over(c.now, device_name{"ipmi"}, {c.last, false, true, "no route"}));
    c.take();
    c.pass(serves_without_proof);
    bool has_shot = false;
    for (int step = 0; step < 40 && !has_shot; ++step) {
      const auto orders = c.take();
      has_shot = orders == "off:ipmi ";
      if (orders == "confirm off:ipmi ")
        c.over("ipmi", false);
      else if (!has_shot)
        c.pass(c.mine.next_deadline().value() - c.now);
    }
    CHECK(has_shot != holds_primary);
    if (!holds_primary) continue;
    CHECK(c.mine.waits(c.now).at(0).starts_with("not fencing n2: it holds a primary"));
    while (c.take() != "confirm off:ipmi ") c.pass(c.mine.next_deadline().value() - c.now);
    c.over("ipmi", true);
    CHECK(c.take() == "PROVED(8) ");
  }
}

TEST_CASE("a node that gives up its turn comes after both turns of the other half") {
  for (const bool second : {false, true}) {
    scene c({device("ipmi")}, second);
    c.over("ipmi", false);
    c.take();
    CHECK(c.mine.give_up_turn());
    CHECK_FALSE(c.mine.give_up_turn());
    c.pass(read_again);
    c.over("ipmi", false);
    c.pass(seconds{2} + 2 * off_at_least - read_again - duration{1});
    CHECK(c.take() == "confirm off:ipmi ");
    c.pass(duration{1});
    CHECK(c.take() == "off:ipmi ");
  }
}

TEST_CASE("who waits long for his turn reads the power meanwhile") {
  scene c({device("ipmi")});
  c.see(c.mine.begin(c.now, {8, {{node_name{"n2"}, log_index{5}, c.all}}, c.now, 1, seconds{45}}));
  c.over("ipmi", false);
  c.take();
  CHECK(c.mine.next_deadline() == c.now + read_again);
  c.pass(read_again);
  c.over("ipmi", true);
  CHECK(c.take() == "confirm off:ipmi PROVED(8) ");
}

TEST_CASE("an operator is told how long a shot is held back") {
  using lines = std::vector<std::string>;
  scene first({device("ipmi")});
  first.over("ipmi", false);
  CHECK(first.mine.waits(first.now) == lines{"fencing of n2 starts in 2s: n2 may still respond"});
  scene second({device("ipmi")}, true);
  second.over("ipmi", false);
  second.pass(seconds{1});
  CHECK(second.mine.waits(second.now) == lines{"fencing of n2 starts in 4s: n2 has priority to fence first"});
  second.pass(seconds{4});
  CHECK(second.mine.waits(second.now).empty());
}

TEST_CASE("why a device has failed is known until the round ends") {
  scene c({device("ipmi")});
  c.pass(seconds{2});
  c.over("ipmi", false); // it is on
  CHECK(c.mine.failures().empty());
  c.over("ipmi", false);
  CHECK(c.mine.failures() == std::map<device_name, std::string>{{device_name{"ipmi"}, "no"}});
  c.round(0);
  CHECK(c.mine.failures().empty());
}

TEST_CASE("a host that answers is spared for as long as its daemon may be away") {
  scene c({device("ipmi")});
  c.take();
  c.mine.spare_until(node_name{"n2"}, c.now + seconds{60});
  c.over("ipmi", false);
  c.pass(seconds{59});
  CHECK(c.take() == "");
  c.pass(seconds{1});
  CHECK(c.take() == "off:ipmi ");
}

TEST_CASE("the log is told of an off that has proved nothing, for as long as it may land") {
  scene c({device("ipmi")});
  c.over("ipmi", false);
  SUBCASE("none was given") {
    c.round(0);
    CHECK(c.may_land == 0);
  }
  SUBCASE("it has proved a death") {
    c.pass(seconds{2});
    c.over("ipmi", true);
    c.round(0);
    CHECK(c.may_land == 0);
  }
  SUBCASE("it has failed") {
    c.pass(seconds{2});
    c.over("ipmi", false);
    bool long_ago = false;
    SUBCASE("just now") {}
    SUBCASE("long ago") {
      long_ago = true;
      c.now += seconds{10};
    }
    c.round(0);
    CHECK(c.may_land == (long_ago ? 0 : 1));
    CHECK(!c.mine.next_deadline());
  }
  SUBCASE("its call goes on, through another round") {
    c.pass(seconds{2});
    auto off = c.last;
    c.round(8);
    CHECK(c.may_land == 0);
    c.round(0);
    CHECK(c.may_land == 1);
    CHECK(c.mine.next_deadline() == c.now + seconds{5});
    c.pass(seconds{5});
    CHECK(c.may_land == 2);
    c.jobs["ipmi"] = off;
    c.over("ipmi", false);
    CHECK(c.may_land == 3);
    CHECK(!c.mine.next_deadline());
  }
}

TEST_CASE("of two, nobody is switched off while the power of the other one cannot be read") {
  instant now{std::chrono::hours{1}};
  split_duties mine;
  std::map<std::string, job> last; // by target
  auto see = [&](const split_duties::outputs& out) {
    for (const auto& each : out)
      if (const auto* o = std::get_if<duties::order>(&each)) last[o->what.target.text] = o->what;
  };
  auto read = [&](const char* target, bool powered_on) {
    see(mine.over(now, device_name{"ipmi"}, {.what = last.at(target), .opposite_state = powered_on}));
  };
  see(mine.begin(now, {7, {{node_name{"n3"}, {}, {device("ipmi")}}, {node_name{"n4"}, {}, {device("ipmi")}}}, now}));
  read("n4", true);
  read("n3", false); // the device fails
  see(mine.tick(now));
  CHECK(last.at("n3").what == aim::confirm_off);
  CHECK(last.at("n4").what == aim::confirm_off);
  CHECK(mine.next_deadline() == now + first_split_pause);
  CHECK(mine.waits(now) ==
        std::vector<std::string>{"not fencing n4 until the power state of n3 can be read: quorum needs both fenced"});
  SUBCASE("its board answers again") {
    see(mine.tick(now += first_split_pause));
    read("n3", true);
    CHECK(last.at("n3").what == aim::confirm_off); // the first turn is over
    now += 2 * off_at_least - first_split_pause;
  }
  SUBCASE("an operator vouches for it") {
    mine.vouched_for(node_name{"n3"});
  }
  CHECK(mine.next_deadline() <= now);
  see(mine.tick(now));
  CHECK(last.at("n4").what == aim::off);
}

TEST_CASE("two supplies are off at the same moment, or nothing is proved") {
  scene c({device("pdu-a"), device("pdu-b")});
  CHECK(c.take() == "confirm off:pdu-a confirm off:pdu-b ");
  c.over("pdu-a", true);
  CHECK(c.take() == "");
  c.over("pdu-b", true);
  CHECK(c.take() == "confirm off:pdu-a confirm off:pdu-b ");
  c.over("pdu-a", true);
  c.over("pdu-b", true);
  CHECK(c.take() == "PROVED(7) ");
}

TEST_CASE("the next level has its turn; after the last one the proof is given up for now, and sought again") {
  scene c({device("ipmi", 1), device("pdu", 2)});
  c.pass(seconds{2});
  CHECK(c.take() == "confirm off:ipmi confirm off:pdu ");
  c.over("pdu", false);
  c.over("ipmi", false);
  CHECK(c.take() == "off:ipmi ");
  c.over("ipmi", false);
  CHECK(c.take() == "confirm off:pdu ");
  c.over("pdu", false);
  c.over("pdu", false);
  CHECK(c.take() == "off:pdu GAVE_UP ");
  c.pass(first_split_pause);
  CHECK(c.take() == "confirm off:ipmi ");
}

TEST_CASE("a device that is usually slow does not cost the first turn") {
  scene c({device("ipmi", 1), device("pdu", 2)});
  c.see(c.mine.begin(
      c.now, {.number = 8, .targets = {{node_name{"n2"}, {}, c.all}}, .shoot_from = c.now, .fallback = seconds{4}}));
  c.take();
  CHECK_FALSE(c.mine.next_deadline());
  c.over("pdu", false);
  CHECK(c.mine.next_deadline() == c.now + seconds{4});
  c.pass(seconds{4});
  CHECK(c.take() == "off:pdu ");
}

TEST_CASE("a reading that ends too late for the first turn waits for a later one") {
  for (const auto& [took, usual, waits] : {std::tuple{2, 0, 0}, {5, 3, 0}, {5, 0, 15}, {11, 3, 9}}) {
    scene c({device("ipmi")});
    c.see(c.mine.begin(
        c.now,
        {.number = 8, .targets = {{node_name{"n2"}, {}, c.all}}, .shoot_from = c.now, .turn_lasts = seconds{10}}));
    c.pass(seconds{took});
    c.take();
    c.see(c.mine.over(c.now, device_name{"ipmi"},
                      {.what = c.last, .called = true, .opposite_state = true, .usual_reading = seconds{usual}}));
    if (waits > 0) {
      CHECK(c.mine.waits(c.now) == std::vector<std::string>{"fencing of n2 starts in " + std::to_string(waits) +
                                                            "s: n2 has priority to fence first"});
    }
    CHECK(c.take() == (waits == 0 ? "off:ipmi " : ""));
  }
}

TEST_CASE("a proof says whether the target had power") {
  for (bool had_power : {false, true}) {
    scene c({device("ipmi")});
    c.pass(seconds{2});
    if (had_power) c.over("ipmi", false);
    c.over("ipmi", true);
    CHECK(c.take().ends_with("PROVED(7) "));
    CHECK(c.powered_off_here == had_power);
  }
}

TEST_CASE("a level whose proof was refuted is skipped until the log advances") {
  scene c({device("ipmi", 1), device("pdu", 2)});
  c.over("ipmi", true);
  c.mine.refute(node_name{"n2"});
  c.round(0);
  c.take();
  c.round(8);
  CHECK(c.take() == "confirm off:pdu ");
  CHECK(c.mine.failures().contains(device_name{"ipmi"}));
  c.see(c.mine.begin(c.now, {.number = 9, .targets = {{node_name{"n2"}, {}, c.all}}, .chosen = slot_number{5}}));
  CHECK(c.take() == "withdraw:pdu confirm off:ipmi confirm off:pdu ");
}

TEST_CASE("a level with a distrusted plug proves nothing") {
  scene c({device("pdu-a"), device("pdu-b")});
  c.round(0);
  c.take();
  c.see(c.mine.begin(c.now, {8, {{node_name{"n2"}, {}, c.all, {device_name{"pdu-a"}}}}}));
  CHECK(c.take() == "GAVE_UP ");
}

TEST_CASE("an agent that switches no power proves nothing") {
  scene c({device("scsi")});
  c.take();
  c.over("scsi", false, false);
  CHECK(c.take() == "GAVE_UP ");
}

TEST_CASE("a round that ends withdraws its calls, and switches on again what it may have switched off") {
  scene c({device("ipmi")});
  c.pass(seconds{2});
  c.over("ipmi", false);
  c.take();
  c.round(0); // n2 was heard
  CHECK(c.take() == "withdraw:ipmi ");
  c.over("ipmi", true);
  CHECK(c.take() == "on:ipmi ");
  c.over("ipmi", true);
  CHECK(c.take() == "");
}

TEST_CASE("what the next round wants dead as well stays off, and is read again") {
  scene c({device("ipmi")});
  c.pass(seconds{2});
  c.over("ipmi", false);
  auto off = c.last;
  c.take();
  c.round(8); // n2 was heard, and is silent again
  CHECK(c.take() == "withdraw:ipmi confirm off:ipmi ");
  c.see(c.mine.over(c.now, device_name{"ipmi"}, {off, true, true, "", true}));
  CHECK(c.take() == "");
  c.over("ipmi", true);
  CHECK(c.take() == "PROVED(8) ");
  c.round(0);
  CHECK(c.take() == "on:ipmi ");
}

} // namespace troupe::split_duties_test
