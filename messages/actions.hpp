// How the actions on a resource relate to each other.
#pragma once

#include "messages/config/config.hpp"

namespace troupe::config {

// A start or a promotion.
constexpr bool brings_up(action a) {
  return a == action::start || a == action::promote;
}

// A promotion or a demotion.
constexpr bool changes_role(action a) {
  return a == action::promote || a == action::demote;
}

constexpr action undoing(action a) {
  if (changes_role(a)) return brings_up(a) ? action::demote : action::promote;
  return brings_up(a) ? action::stop : action::start;
}

} // namespace troupe::config
