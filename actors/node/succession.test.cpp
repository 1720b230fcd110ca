// From a data folder to a lineage that takes the old one's place.
#include "actors/node/succession.hpp"

#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/testing/script.hpp"
#include "actors/consensus/journal/journal_fixture.hpp"
#include "messages/command/command_codec.hpp"

#include <doctest/doctest.h>

namespace troupe::node::succession_test {

using cluster::gone_node;
using cluster::test::mark;
using consensus::ballot;
using namespace std::chrono_literals;

const lineage_id old_lineage{mark(1)}, fresh{mark(2)};
const machine_id machine{mark(unsigned('1'))};

node_name n(const char* name) {
  return node_name{name};
}

genesis formed(std::size_t voters = 3) {
  genesis g{old_lineage, stamp{1000s}, cluster::test::three_nodes(), {}};
  for (std::size_t i = 0; i < voters; ++i) g.voters.push_back({g.configuration.nodes[i].name, journal_id{i + 1}});
  return g;
}

// n1's folder. All have joined, and db runs on n2; that is slot 1 to 5. Of these so many are known to be chosen.
struct folder {
  explicit folder(genesis g = formed(), std::uint64_t chosen = 5, std::uint64_t missing = 0)
    : charter{std::move(g), {}, {}, {}} {
    auto opened =
        consensus::store::open({old_lineage, n("n1"), machine}, {}, {}, journal_id{1}, consensus::min_segment_size);
    disk.run(opened.request);
    cluster::test::script c;
    std::uint64_t slot = 0;
    auto say = [&](command::body what, const char* by) {
      command::command one;
      one.from.at = c.clock;
      one.from.level = known_level;
      one.from.by.node = n(by);
      one.what = what;
      REQUIRE(c.say(what, by) == refusal::none);
      consensus::batch value{{command::encode(one)}, {}};
      if (++slot != missing)
        disk.run(opened.writing.persist(
            {consensus::accepted_record(slot_number{slot}, ballot{1, journal_id{2}, 0}, value)}));
      if (slot == chosen) disk.run(opened.writing.persist({consensus::chosen_record(slot_number{slot})}));
    };
    for (auto name : {"n1", "n2", "n3"})
      say(command::node_joined{n(name), machine_id{mark(unsigned(name[1]))}, boot_id{mark(1)}, {}, known_level}, name);
    for (auto name : {"n1", "n2"})
      say(command::report{n(name),
                          c.session(name),
                          1,
                          {command::probed{resource_name{"db"}, 0,
                                           name[1] == '2' ? command::finding::started : command::finding::not_held,
                                           0}}},
          name);
  }

  [[nodiscard]] estate read() const {
    std::vector<std::string> names;
    for (auto& [name, bytes] : disk.files()) names.push_back(name);
    auto e = read_estate(charter, names, disk.files());
    REQUIRE_MESSAGE(e, (e ? "" : e.error().text));
    return std::move(*e);
  }

  charter_on_disk charter;
  journal_test::memory_disk disk;
};

cluster::heir heir(const char* name = "n1") {
  return {n(name), journal_id{77}, machine, {}, {{"127.0.0.1", 5410}}};
}

std::string why_not(const folder& f, std::vector<gone_node> gone, const cluster::heir& h = heir()) {
  return why_not_recover(f.read(), h, gone);
}

TEST_CASE(
    "what was accepted counts, too, for somebody may have been told that it is chosen; not what lies behind a hole") {
  CHECK(folder{}.read().last == slot_number{5});
  CHECK(folder{formed(), 2}.read().last == slot_number{5});
  auto cut = folder{formed(), 2, 4}.read();
  CHECK(cut.last == slot_number{3});
  CHECK(cut.state.index() == log_index{3});
}

TEST_CASE("nobody goes on while the old cluster could") {
  folder f;
  CHECK(why_not(f, {}).starts_with("Enough voting nodes remain for quorum: n2, n3 and this node."));
  CHECK(why_not(f, {{n("n2"), "burnt"}}).starts_with("Enough voting nodes remain for quorum: n3 and this node."));
  CHECK(why_not(f, {{n("n2"), "burnt"}, {n("n3"), "sold"}}).empty());
  CHECK(why_not(f, {{n("n4"), "burnt"}}) == "there is no node 'n4' in cluster test");
  CHECK(why_not(f, {{n("n1"), "burnt"}}) == "n1 is this node. Remove its --gone option.");
  folder two(formed(2));
  CHECK(why_not(two, {{n("n3"), "burnt"}}).starts_with("Enough voting nodes remain for quorum: n2 and this node."));
  CHECK(why_not(folder(formed(1)), {}).starts_with("n1 has the only vote,"));
}

TEST_CASE("who did not vote as far as this node knows may have been elected since, and lead alone") {
  folder two(formed(2));
  CHECK(why_not(two, {{n("n2"), "burnt"}}).starts_with("n3 may have newer data."));
  CHECK(why_not(two, {{n("n2"), "burnt"}, {n("n3"), "wiped"}}).empty());
}

TEST_CASE("the only voter goes on from a copy of its own folder, but not from one that is older than that") {
  auto copy = folder{formed(1), 2, 4}.read();
  copy.is_copy = true;
  CHECK(why_not_recover(copy, heir(), {{n("n2"), "burnt"}, {n("n3"), "sold"}}).empty());
  CHECK(why_not_replace(folder{}.read(), copy)
            .starts_with("this node's data directory is newer than the copy (log entry 5"));
  CHECK(why_not_replace(copy, folder{}.read()).empty());
}

TEST_CASE("who gives up its own present boot has to be rebooted") {
  auto e = folder{}.read();
  const boot_id joined{mark(1)}, later{mark(2)};
  CHECK(must_reboot(e, heir(), {{n("n1"), "its disk was replaced"}}, joined));
  CHECK_FALSE(must_reboot(e, heir(), {{n("n1"), "its disk was replaced"}}, later));
  CHECK_FALSE(must_reboot(e, heir(), {{n("n2"), "burnt"}}, joined));
}

TEST_CASE("a node that was never seen is given up, too") {
  auto s = cluster::form(formed());
  CHECK(cluster::begin_lineage(s, fresh, heir(), {{n("n2"), "burnt"}, {n("n3"), "sold"}}, "root (0)", stamp{}).empty());
  CHECK(s.constitution().voters == std::vector<voter>{{n("n1"), journal_id{77}}});
}

TEST_CASE("a copy on another machine: what was there is gone as well") {
  folder f;
  auto other = heir();
  other.machine = machine_id{mark(9)};
  std::vector<gone_node> gone{{n("n2"), "burnt"}, {n("n3"), "burnt"}};
  CHECK(why_not(f, gone, other)
            .starts_with("this data belongs to n1 on another machine. Confirm that the original "
                         "is lost"));
  gone.push_back({n("n1"), "burnt"});
  CHECK(why_not(f, gone, other).empty());
  auto g = begin_anew(f.read(), other, gone, {"root (0)", stamp{2000s}, fresh});
  REQUIRE(g);
  auto s = cluster::form(*g);
  CHECK(cluster::member_of(s, n("n1"))->machine == other.machine);
  CHECK(cluster::member_of(s, n("n1"))->dead_marks.empty());
  CHECK(std::holds_alternative<cluster::down>(cluster::member_of(s, n("n1"))->here));
}

TEST_CASE("the new lineage begins with the old state, one voter, and nothing held by who is gone") {
  auto e = folder{}.read();
  CHECK(cluster::is_held(e.state, resource_name{"db"}));
  auto g = begin_anew(e, heir(), {{n("n2"), "burnt"}, {n("n3"), "sold"}}, {"root (0)", stamp{2000s}, fresh});
  REQUIRE(g);
  CHECK(g->voters == std::vector<voter>{{n("n1"), journal_id{77}}});
  CHECK(g->recovered->after == std::vector{old_lineage});
  CHECK(formation::decode_genesis(formation::encode_genesis(*g)).value() == *g);
  auto s = cluster::form(*g);
  CHECK(s.constitution().lineage == fresh);
  CHECK(s.constitution().voters == g->voters);
  CHECK_FALSE(cluster::is_held(s, resource_name{"db"}));
  CHECK(s.index() > e.state.index());
  const auto* recovery = cluster::recovery_of(s);
  REQUIRE(recovery);
  CHECK(recovery->value ==
        cluster::recovery_record{stamp{2000s}, "root (0)", n("n1"), {{n("n2"), "burnt"}, {n("n3"), "sold"}}});

  auto wrong = *g;
  wrong.lineage = old_lineage;
  CHECK(cluster::why_not(wrong) == "the recovered state belongs to another cluster");
}

} // namespace troupe::node::succession_test
