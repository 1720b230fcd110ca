#include "tools/troupe/unset_secrets.hpp"

#include "messages/config/trust.hpp"
#include "messages/findings/queries.hpp"
#include "tools/troupe/known_warnings.hpp"

#include <algorithm>

namespace troupe::cli {

static bool uses_secret(const config::cluster& c, const std::string& name) {
  const auto uses = [&](const auto& section) {
    return std::ranges::count(config::secrets_in(section.params), name) > 0;
  };
  return std::ranges::any_of(c.resources, uses) || std::ranges::any_of(c.devices, uses) ||
         std::ranges::any_of(c.alerts, [&](const auto& a) { return config::secrets_in(a).contains(name); });
}

void warn_of_unset_secrets(const talk_options& o, const config::cluster& applied, std::uint64_t replaced) {
  auto has_secret = [](const auto& section) { return !config::secrets_in(section.params).empty(); };
  if (std::ranges::none_of(applied.resources, has_secret) && std::ranges::none_of(applied.devices, has_secret) &&
      std::ranges::all_of(applied.alerts, [](const auto& a) { return config::secrets_in(a).empty(); }))
    return;
  const auto heard = ask(o, console::ask_status{});
  const auto* status = std::get_if<console::node_status>(std::get_if<console::answer>(&heard));
  if (status == nullptr || !status->cluster) return; // the change was applied; only the warning is skipped
  for (const auto& f : status->cluster->findings) {
    if (!is_unset_secret(f.kind)) continue;
    const auto before = answer_to<console::config_answer>(o, console::ask_config{.version = log_index{replaced}});
    if (o.verbose || !before || uses_secret(changed_sections(before->configuration, applied), f.name))
      fail("warning: " + text_of(f));
  }
}

} // namespace troupe::cli
