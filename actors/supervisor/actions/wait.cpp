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
  case hold::act_open: return subject + ": action in progress";
  case hold::not_joined: return subject + " waits: " + w.other.text + " is not online";
  case hold::unclean: return subject + " is blocked until " + w.other.text + " is fenced or rejoins";
  case hold::gated:
    return subject + (w.other == w.at.node ? " waits" : " keeps running for now") + ": fencing of " + w.other.text +
           (w.until ? fmt::format(" may still take effect until {:%Y-%m-%d %H:%M:%S}Z", end_of(*w.until))
                    : " is in progress");
  case hold::not_probed:
    return subject + " waits: " + (w.resource.empty() ? w.at.resource : w.resource).text + " is not yet probed on " +
           (w.other.empty() ? w.at.node : w.other).text;
  case hold::active_elsewhere: return subject + " waits: it may be active on " + w.other.text;
  case hold::predecessor: return subject + " waits: " + w.resource.text + " must start first";
  case hold::ordered_stop:
    return subject + " waits: " + w.resource.text + " must stop first" +
           (w.for_unmanaged ? ", but is unmanaged. End its maintenance, set managed = true, or stop it by hand" : "");
  case hold::replaces:
    return subject + " waits: " + w.resource.text + " must stop on " + w.other.text +
           " first, because it was started with matching parameters and may be the same service";
  case hold::kept_apart:
    return subject + " waits: " + w.resource.text + " must leave " + (w.other.empty() ? "the node" : w.other.text) +
           " first (colocation)";
  case hold::failed_stop:
    return subject + " failed to stop: blocked until the node is fenced or you run `troupe cleanup`";
  case hold::not_touched:
    return subject + " failed and is not stopped (on-fail): blocked until the node is fenced or you run `troupe "
                     "cleanup`";
  case hold::turn: return subject + " waits for its turn: " + w.other.text + " is first";
  case hold::notices:
    return subject + " waits: the other instances are being notified" +
           (w.other.empty() ? "" : "; the instance on " + w.other.text + " has not answered yet");
  case hold::unmanaged: return subject + " is unmanaged (maintenance, or managed = false)";
  case hold::not_let_in: return subject + " waits: " + w.other.text + " has no storage access yet";
  case hold::no_room: return subject + " waits for capacity: " + w.resource.text + " must leave first";
  case hold::serial: return subject + " waits for its turn: " + w.resource.text + " is first";
  case hold::guest_in_use: return subject + " waits: " + w.resource.text + " must stop on its guest " + w.other.text;
  case hold::guest_alive:
    return subject + " waits: its guest " + w.other.text + " is not known to be off, and may already run elsewhere";
  case hold::health_check: return subject + " waits for its health check to pass";
  case hold::launch_fault: return subject + " waits: " + w.other.text + " cannot launch agents";
  case hold::lease_expired:
    return subject + " waits: the address lease of " + w.other.text + " has expired, and is not yet renewed";
  case hold::positions:
    return subject + " waits: the new primary is being chosen" +
           (w.other.empty() ? "" : ", and " + w.other.text + " has not reported its position yet");
  case hold::demotion_notice:
    return subject + " waits: the notification of the lost primary has failed on " + w.other.text;
  case hold::lagging: return subject + " is not promoted: the replica lags";
  case hold::fence_ordered:
  case hold::alone:
  case hold::unknown: break;
  }
  return subject;
}

} // namespace troupe::supervisor
