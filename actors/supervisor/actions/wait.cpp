#include "actors/supervisor/actions/wait.hpp"

#include <fmt/chrono.h>

namespace troupe::supervisor {

namespace {

std::tm end_of(stamp until) {
  return fmt::gmtime(std::chrono::ceil<std::chrono::seconds>(until).time_since_epoch().count());
}

} // namespace

std::string text_of(const wait& w) {
  auto subject = w.at.resource.text + " on " + w.at.node.text;
  switch (w.why) {
  case hold::act_open: return subject + ": its operation is under way";
  case hold::not_joined: return subject + " waits: " + w.other.text + " is away for now";
  case hold::unclean:
    return subject + " waits: what runs on " + w.other.text + " is not known until it is proved dead or returns";
  case hold::gated:
    return subject + (w.other == w.at.node ? " waits" : " goes on there for now") + ": a fencing of " + w.other.text +
           (w.until ? fmt::format(" may still land, until {:%Y-%m-%d %H:%M:%S}Z", end_of(*w.until)) : " is under way");
  case hold::not_probed:
    return subject + " waits: " + (w.resource.empty() ? "it" : w.resource.text) + " was not yet looked for on " + (w.other.empty() ? w.at.node : w.other).text;
  case hold::active_elsewhere: return subject + " waits: it may be active on " + w.other.text;
  case hold::predecessor: return subject + " waits: " + w.resource.text + " must be up first";
  case hold::ordered_stop: return subject + " waits: " + w.resource.text + " must stop first";
  case hold::replaces:
    return subject + " waits: " + w.resource.text + " must stop on " + w.other.text +
           " first, because it was started with matching parameters and may be the same service";
  case hold::kept_apart: return subject + " waits: " + w.resource.text + " is there and must not be beside it";
  case hold::failed_stop:
    return subject + " could not be stopped: it waits for a proof that the node is dead, or for `troupe cleanup`";
  case hold::not_touched:
    return subject + " failed, and nobody touches it (on-fail): it waits for a proof that the node is dead, or for "
                     "`troupe cleanup`";
  case hold::turn: return subject + " waits for its turn: " + w.other.text + " is first";
  case hold::notices:
    return subject + " waits: its other instances are told first" +
           (w.other.empty() ? "" : "; the one on " + w.other.text + " has not answered yet");
  case hold::unmanaged: return subject + " is left alone: maintenance, or managed = false";
  case hold::not_let_in: return subject + " waits: " + w.other.text + " has yet to be let in to the storage";
  case hold::no_room: return subject + " waits for capacity: " + w.resource.text + " must leave first";
  case hold::serial: return subject + " waits for its turn: " + w.resource.text + " is first";
  case hold::guest_in_use: return subject + " waits: " + w.resource.text + " must stop on its guest " + w.other.text;
  case hold::guest_alive:
    return subject + " waits: its guest " + w.other.text + " is not known to be dead, so it may run somewhere already";
  case hold::alone:
  case hold::unknown: break;
  }
  return subject;
}

} // namespace troupe::supervisor
