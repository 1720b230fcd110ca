#include "tools/troupe/change_flags.hpp"

#include "messages/types/assert.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

namespace troupe::cli {

void add_change_flags(CLI::App& sub, talk_options& o) {
  sub.add_flag("--dry-run", o.dry_run, "Check and show the plan, but change nothing");
  sub.add_flag("--yes", o.yes, "Do not ask for confirmation");
  sub.add_flag("--if-needed", o.if_needed, "Succeed if there is nothing to do");
}

bool asks_for_confirmation(const talk_options& o) {
  return on_terminal() && !o.yes && !o.dry_run;
}

bool confirmed(const talk_options& o, const std::string& question) {
  std::fflush(stdout);
  return !asks_for_confirmation(o) || typed(question, "yes");
}

nlohmann::ordered_json with_changed(const talk_options& o, nlohmann::ordered_json result, bool changes) {
  result["changed"] = changes && !o.dry_run;
  if (o.dry_run) {
    result["dry_run"] = true;
    result["would_change"] = changes;
  }
  return result;
}

int end_dry_run(const talk_options& o, bool changes, nlohmann::ordered_json fields) {
  TROUPE_ASSERT(o.dry_run, "only a dry run ends here");
  if (o.json)
    print(with_changed(o, std::move(fields), changes));
  else
    std::puts(changes ? "Dry run: nothing was changed." : "Dry run: there is nothing to do.");
  return good;
}

int unchanged(const talk_options& o, const std::string& state, nlohmann::ordered_json fields) {
  if (o.json)
    print(with_changed(o, std::move(fields), false));
  else
    fmt::print("Nothing to do: {}.\n", state);
  return good;
}

int nothing_to_do(const talk_options& o, const console::refusal_cause& cause, const std::string& why,
                  const std::string& state, nlohmann::ordered_json fields) {
  return o.if_needed ? unchanged(o, state, std::move(fields)) : fail(o, cause, why);
}

} // namespace troupe::cli
