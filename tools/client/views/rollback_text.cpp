#include "tools/client/views/rollback_text.hpp"

#include <fmt/format.h>

#include <set>

namespace troupe::cli {

namespace rollback_view {

std::string request_text(const command::directive& d) {
  const auto note = d.note.empty() ? std::string() : " (" + d.note + ")";
  if (d.kind == command::directive_kind::ban)
    return fmt::format("{0} stays banned from {1}{2}. Run `troupe unban {0} {1}` to end that.", d.subject, d.node.text,
                       note);
  if (d.kind == command::directive_kind::maintenance)
    return fmt::format("{0} stays in maintenance{1}. Run `troupe maintenance off {0}` to end that.", d.subject, note);
  return fmt::format("{0} stays stopped{1}. Run `troupe start {0}` to start it.", d.subject, note);
}

// Those of `earlier` that `present` does not have.
template <class Items, class Name>
std::set<std::string> missing_names(const Items& earlier, const Items& present, Name name) {
  std::set<std::string> names;
  for (const auto& item : earlier) names.insert(name(item));
  for (const auto& item : present) names.erase(name(item));
  return names;
}

} // namespace rollback_view

std::string returning_resources_text(const config::cluster& present, const console::config_answer& earlier) {
  using rollback_view::missing_names;
  const auto& wanted = earlier.configuration;
  const auto resources = missing_names(wanted.resources, present.resources, [](auto& r) { return r.name.text; });
  std::string text;
  if (!resources.empty())
    text = fmt::format("Added again: {}\n  Stops, bans and maintenance are restored. Start and move requests, failures "
                       "and promotion scores are not.\n",
                       fmt::join(resources, ", "));
  for (const auto& d : earlier.restored.directives) text += "  " + rollback_view::request_text(d) + "\n";
  for (const auto& ticket : missing_names(wanted.tickets, present.tickets, [](auto& t) { return t.name; }))
    text += fmt::format("  The grant of ticket {0} is not restored. Check the other sites, then run `troupe ticket "
                        "grant {0}`.\n",
                        ticket);
  return text;
}

} // namespace troupe::cli
