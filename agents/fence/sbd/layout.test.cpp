#include "agents/fence/sbd/layout.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace troupe::agents::sbd_test {

using namespace sbd;

// As `sbd -1 5 -4 10 create` of Debian 12 has written it (1.5.2).
static byte_buffer created() {
  constexpr unsigned char start[] = {'S',  'B',  'D',  '_',  'S',  'B',  'D',  '_',  2,    0xff, 0,    0,    0,
                                     0,    2,    0,    0,    0,    0,    5,    0,    0,    0,    2,    0,    0,
                                     0,    1,    0,    0,    0,    10,   1,    0x40, 0x31, 0x65, 0x92, 0x32, 0xb6,
                                     0x44, 0x81, 0x8b, 0xba, 0xf3, 0x30, 0x2f, 0xa0, 0x86, 0xa8};
  byte_buffer out(512);
  std::ranges::transform(start, out.begin(), [](unsigned char c) { return std::byte{c}; });
  return out;
}

TEST_CASE("the header that Debian's sbd writes") {
  auto h = read_header(created());
  REQUIRE(h);
  CHECK(*h == header{512, 255, 5, 1, 10});
  CHECK(fault_of(*h).empty());
  CHECK(slot_at(*h, 0) == 512);
  CHECK(mailbox_at(*h, 0) == 1024);
  CHECK(slot_at(*h, 1) == 1536);
}

TEST_CASE("what is no disk of SBD is refused") {
  CHECK(read_header(byte_buffer(512)).error().text == "not an SBD disk; initialize it with `sbd -d DISK create`");
  CHECK_FALSE(read_header(byte_buffer(3)));
  auto other = created();
  other[8] = std::byte{3};
  CHECK(read_header(other).error().text == "unsupported SBD format version 3");
  for (auto [at, value] : {std::pair{14, 0}, std::pair{15, 1}, std::pair{12, 1}, std::pair{9, 0}}) {
    auto damaged = created();
    damaged[static_cast<std::size_t>(at)] = static_cast<std::byte>(value);
    CHECK(read_header(damaged).error().text ==
          "the SBD header is damaged; initialize the disk with `sbd -d DISK create`");
  }
}

TEST_CASE("who waits less than the watchdog needs has proved nothing") {
  CHECK(fault_of({512, 255, 5, 1, 9}).empty());
  CHECK(fault_of({512, 255, 5, 1, 8}) == "msgwait (8 s) is too short for the watchdog timeout (5 s): "
                                         "initialize the disk again with a msgwait of at least 9 s (sbd -4)");
  CHECK_FALSE(fault_of({512, 255, 0, 1, 10}).empty());
  CHECK_FALSE(fault_of({512, 255, 4294967295, 1, 3}).empty());
}

TEST_CASE("the disks of a machine's own daemon, as its settings name them") {
  CHECK(disks_set_in("# SBD_DEVICE=\"/dev/x\"\nSBD_DEVICE=\"/dev/a;/dev/b\"\nSBD_PACEMAKER=no\n") == "/dev/a;/dev/b");
  CHECK(disks_set_in(" SBD_DEVICE='/dev/a'\nSBD_DEVICE=/dev/b # the new one") == "/dev/b");
  CHECK(disks_set_in("SBD_DEVICE=\"\"\n").empty());
  CHECK(disks_set_in("SBD_WATCHDOG_DEV=/dev/watchdog").empty());
}

TEST_CASE("a slot and its mailbox") {
  byte_buffer slot(512);
  CHECK_FALSE(owner_of(slot));
  slot[0] = std::byte{1};
  std::ranges::copy(view_of("N2"), slot.begin() + 1);
  CHECK(owner_of(slot) == "N2");
  CHECK(same_node("N2", "n2"));
  CHECK_FALSE(same_node("n2", "n22"));
  auto sent = letter({512, 255, 5, 1, 10}, message::reset, "n1");
  CHECK(sent.size() == 512);
  CHECK(message_in(sent) == message::reset);
  CHECK(owner_of(letter({512, 255, 5, 1, 10}, message::test, std::string(80, 'x')))->size() == max_name);
  sent[0] = std::byte{6};
  CHECK_FALSE(message_in(sent));
}

TEST_CASE("only what ends a machine can prove that it has ended") {
  CHECK(ends_machine(message::reset));
  CHECK(ends_machine(message::off));
  CHECK(ends_machine(message::crashdump));
  for (auto m : {message::clear, message::test, message::exit}) CHECK_FALSE(ends_machine(m));
}

TEST_CASE("one to three disks, and a majority of them") {
  CHECK(*disks_in("/dev/a;/dev/b") == std::vector<std::string>{"/dev/a", "/dev/b"});
  CHECK(disks_in("/dev/a, /dev/b,/dev/c")->size() == 3);
  CHECK(disks_in("").error().text == "specify one to three disks");
  CHECK_FALSE(disks_in("/a /b /c /d"));
  CHECK(disks_in("sda").error().text == "'sda' is not an absolute path; use /dev/disk/by-id/...");
  CHECK(disks_in("/dev/a,/dev/a").error().text == "/dev/a is listed twice");
  CHECK(majority(1) == 1);
  CHECK(majority(2) == 2);
  CHECK(majority(3) == 2);
}

} // namespace troupe::agents::sbd_test
