// I2: what a journal held, and what is left of it when the daemon starts again.
#include "actors/consensus/store.hpp"
#include "tools/sim/judges/testing/court.hpp"
#include "tools/sim/machines/disk_image.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::judges_test {

namespace {

struct journal_on_disk {
  explicit journal_on_disk(unsigned round) {
    auto made = consensus::store::open({{}, node_name{"n1"}, {}}, {}, {}, journal_id{7}, consensus::min_segment_size);
    write(made.request);
    write(made.writing.persist({consensus::promise_record({round, journal_id{7}})}));
  }
  void write(const env::disk_request& r) { image.carry_out(r, {}, random); }
  disk_image image;
  random_source random{1};
};

} // namespace

TEST_CASE("I2: a promise is there when the daemon starts again, or is not") {
  court c(lasting_memory());
  auto starts = [&](const journal_on_disk& from) { c.judge->starts_from(c.now, n1, from.image); };
  journal_on_disk before(5), same(5), less(4);
  starts(before);
  SUBCASE("nobody relied on it") {
    starts(less);
    CHECK(c.verdict().empty());
  }
  SUBCASE("it is") {
    c.tell();
    starts(same);
    CHECK(c.verdict().empty());
  }
  SUBCASE("it is not") {
    c.tell();
    starts(less);
    CHECK(c.verdict() == "I2 n1 starts again, and its journal has forgotten a promise");
  }
  SUBCASE("such a disk lies") {
    c.judge->struck(c.now, {0s, 0s, faults::disk_bit_flip{node_name{"n1"}}});
    c.tell();
    starts(less);
    CHECK(c.verdict().empty());
  }
}

} // namespace troupe::sim::judges_test
