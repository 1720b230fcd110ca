#include "messages/console/console.hpp"

#include <algorithm>
#include <utility>

namespace troupe::console {

TROUPE_DEFINE_SPECIAL_MEMBERS(request);
TROUPE_DEFINE_SPECIAL_MEMBERS(answer);
TROUPE_DEFINE_SPECIAL_MEMBERS(cluster_status);
TROUPE_DEFINE_SPECIAL_MEMBERS(plan_answer);

static bool within_character(const std::string& text, std::size_t at) {
  return at > 0 && at < text.size() && (static_cast<unsigned char>(text[at]) & 0xc0) == 0x80;
}

std::string cut(std::string text, std::size_t max) {
  if (text.size() <= max) return text;
  auto end = max - 3;
  while (within_character(text, end)) --end;
  text.resize(end);
  return text + "...";
}

std::string shortened(std::string text, std::size_t max) {
  if (text.size() <= max) return text;
  auto end = max / 4;
  while (within_character(text, end)) --end;
  auto from = text.size() - (max - 3 - end);
  while (within_character(text, from)) ++from;
  return text.substr(0, end) + "..." + text.substr(from);
}

void subtract(plan_answer& plan, const plan_answer& known) {
  const auto erase_known = [](auto& lines, const auto& others) {
    std::erase_if(lines, [&](const auto& each) { return std::ranges::contains(others, each); });
  };
  erase_known(plan.waits, known.waits);
  erase_known(plan.others, known.others);
  erase_known(plan.conflicts, known.conflicts);
  for (const auto& step : known.steps) // only once: a restart may repeat a start that was due
    if (const auto same = std::ranges::find(plan.steps, step.what, &step_line::what); same != plan.steps.end())
      plan.steps.erase(same);
  std::uint32_t last = 0, number = 0;
  for (auto& step : plan.steps) {
    if (std::exchange(last, step.wave) != step.wave) ++number;
    step.wave = number;
  }
}

std::string lifting(command::directive_kind kind, const std::string& subject) {
  using enum command::directive_kind;
  switch (kind) {
  case standby: return "troupe unstandby " + subject;
  case maintenance: return subject.empty() ? "troupe maintenance off" : "troupe maintenance off " + subject;
  case target_role: return "troupe start " + subject + " --as-configured";
  case move: return "troupe unmove " + subject;
  case fence: return "troupe fence " + subject + " --take-back";
  case ban: return "troupe unban " + subject;
  case restart: return "troupe restart " + subject + " --cancel";
  case rolling: return "troupe rolling --cancel";
  case shutdown: break; // nothing of it stands
  }
  return {};
}

bool may_order(const command::body& what) {
  // The daemon validates whole configurations, so only its ledger may make a patch.
  if (const auto* change = std::get_if<command::config_set>(&what)) return !change->patch;
  return std::holds_alternative<command::directive>(what) ||
         std::holds_alternative<command::cleanup>(what) || std::holds_alternative<command::level_set>(what) ||
         std::holds_alternative<command::loss_accepted>(what) ||
         std::holds_alternative<command::evacuation>(what) || command::is_enrollment(what) ||
         (command::concerns_operation(what) && !std::holds_alternative<command::operation_advanced>(what)) ||
         std::holds_alternative<command::attributes>(what) || std::holds_alternative<command::ticket_set>(what) ||
         // `troupe attribute` sends these for their names (messages/command/attribute_forms.hpp).
         std::holds_alternative<command::fork_report>(what) || std::holds_alternative<command::alert_progress>(what) ||
         std::holds_alternative<command::storage_report>(what);
}

} // namespace troupe::console
