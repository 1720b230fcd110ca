#include "tools/troupe/unset_secrets.hpp"

#include "messages/config/trust.hpp"
#include "messages/findings/queries.hpp"

#include <algorithm>

namespace troupe::cli {

void warn_of_unset_secrets(const talk_options& o, const config::cluster& applied) {
  auto has_secret = [](const auto& section) { return !config::secrets_in(section.params).empty(); };
  if (std::ranges::none_of(applied.resources, has_secret) && std::ranges::none_of(applied.devices, has_secret)) return;
  const auto heard = ask(o, console::ask_status{});
  const auto* status = std::get_if<console::node_status>(std::get_if<console::answer>(&heard));
  if (status == nullptr || !status->cluster) return; // the change was applied; only the warning is skipped
  for (const auto& f : status->cluster->findings)
    if (is_unset_secret(f.kind)) fail("warning: " + text_of(f));
}

} // namespace troupe::cli
