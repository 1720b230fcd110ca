#include "tools/fence_sbd/errand.hpp"

#include "agents/fence/sbd/disk.hpp"

#include <fmt/format.h>

#include <poll.h>

namespace troupe::fence_sbd {

namespace errand_detail {

using agents::sbd::disk;
using agents::sbd::message;

void wait_a_second() {
  while (::poll(nullptr, 0, 1000) != 0) {
  } // one that a signal has cut short does not count
}

answer trouble(const error& e) {
  return {verdict::unknown, e.text};
}

answer send(const disk& d, std::uint32_t slot, const std::string& self) {
  auto there = d.read(slot); // it lies there until an sbd starts again
  if (there && *there == message::exit)
    return {verdict::no, "sbd on the target received an exit message and would "
                         "ignore a reset"};
  auto back = d.write(slot, message::reset, self);
  if (!back) return trouble(back.error());
  if (*back != message::reset)
    return {verdict::unknown, "the reset message was written, but a different message was "
                              "read back"};
  return {verdict::yes};
}

answer watch(const disk& d, std::uint32_t slot, std::uint32_t rejoin) {
  for (std::uint32_t waited = 0;; ++waited) {
    auto there = d.read(slot);
    if (!there) return trouble(there.error());
    if (!ends_machine(*there)) {
      for (std::uint32_t more = 0; waited > 0 && more < rejoin; ++more) wait_a_second();
      return {verdict::no};
    }
    if (waited >= d.form().msgwait) return {verdict::yes};
    wait_a_second();
  }
}

answer listen(const disk& d, std::uint32_t slot, const std::string& self) {
  for (int waited = 0; waited <= longest_test; ++waited) {
    auto there = d.read(slot);
    if (!there) return trouble(there.error());
    if (ends_machine(*there)) return {verdict::no, "this node has a fencing message on the disk but has not reset"};
    if (waited == 0 && *there == message::clear) there = d.write(slot, message::test, self);
    if (waited > 0 && *there == message::clear) return {verdict::yes};
    wait_a_second();
  }
  return {verdict::no, "sbd is not reading this node's messages. Check `systemctl status sbd`"};
}

} // namespace errand_detail

using namespace errand_detail;

answer run(const errand& what, const std::string& path) {
  auto d = disk::open(path);
  if (!d) return trouble(d.error());
  if (auto fault = fault_of(d->form()); !fault.empty()) return {verdict::unknown, fault};
  if (what.what == task::times) return {verdict::yes, std::to_string(d->form().msgwait)};
  auto slot = d->slot_of(what.node);
  if (!slot) return trouble(slot.error());
  if (what.what == task::send) return send(*d, *slot, what.self);
  return what.what == task::watch ? watch(*d, *slot, what.rejoin) : listen(*d, *slot, what.self);
}

} // namespace troupe::fence_sbd
