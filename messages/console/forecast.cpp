#include "messages/console/forecast.hpp"

namespace troupe::console {

std::string_view name_of(step_kind kind) {
  switch (kind) {
  case step_kind::look: return "look";
  case step_kind::place: return "place";
  case step_kind::fence: return "fence";
  case step_kind::release: return "release";
  case step_kind::act: return "act";
  case step_kind::withdraw: return "withdraw";
  case step_kind::unknown: break;
  }
  return "unknown";
}

std::string_view name_of(step_action action) {
  switch (action) {
  case step_action::start: return "start";
  case step_action::stop: return "stop";
  case step_action::promote: return "promote";
  case step_action::demote: return "demote";
  case step_action::migrate_to: return "migrate-to";
  case step_action::migrate_from: return "migrate-from";
  case step_action::unknown: break;
  }
  return "unknown";
}

std::string_view name_of(obstacle_kind kind) {
  switch (kind) {
  case obstacle_kind::resources_down: return "resources-down";
  case obstacle_kind::no_quorum: return "no-quorum";
  case obstacle_kind::single_voter: return "single-voter";
  case obstacle_kind::stalled_voter: return "stalled-voter";
  case obstacle_kind::cut_link: return "cut-link";
  case obstacle_kind::mass_loss: return "mass-loss";
  case obstacle_kind::no_fence_device: return "no-fence-device";
  case obstacle_kind::fence_device_failing: return "fence-device-failing";
  case obstacle_kind::fence_device_lost: return "fence-device-lost";
  case obstacle_kind::proof_not_accepted: return "proof-not-accepted";
  case obstacle_kind::maintenance: return "maintenance";
  case obstacle_kind::unmanaged: return "unmanaged";
  case obstacle_kind::standby: return "standby";
  case obstacle_kind::no_node: return "no-node";
  case obstacle_kind::start_failed: return "start-failed";
  case obstacle_kind::not_promotable: return "not-promotable";
  case obstacle_kind::blocked: return "blocked";
  case obstacle_kind::not_checked: return "not-checked";
  case obstacle_kind::shared_plug: return "shared-plug";
  case obstacle_kind::unfit_node: return "unfit-node";
  case obstacle_kind::replica_behind: return "replica-behind";
  case obstacle_kind::late_fencing: return "late-fencing";
  case obstacle_kind::unknown: break;
  }
  return "unknown";
}

step_action step_action_of(config::action action) {
  switch (action) {
  case config::action::start: return step_action::start;
  case config::action::stop: return step_action::stop;
  case config::action::promote: return step_action::promote;
  case config::action::demote: return step_action::demote;
  }
  return step_action::unknown;
}

} // namespace troupe::console
