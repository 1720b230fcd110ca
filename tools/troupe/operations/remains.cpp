#include "tools/troupe/operations/remains.hpp"

#include "tools/client/settle/wait.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

std::optional<command::directive> lift_for(const operations::summary& ended,
                                           const std::vector<operations::summary>& all,
                                           const console::cluster_status& c) {
  using command::directive_kind;
  if (ended.kind == operations::rolling_update::kind) {
    const auto* d = find_directive(c, directive_kind::rolling, "");
    if (d == nullptr || !d->rolling || d->rolling->sequence != ended.id.value || !d->rolling->runner.empty())
      return std::nullopt;
    return command::directive{.kind = directive_kind::rolling, .lifted = true, .note = "cancelled"};
  }
  if (ended.kind != operations::restart::kind || !ended.admitted) return std::nullopt;
  const auto* d = find_directive(c, directive_kind::restart, ended.resource.text);
  const bool superseded = std::ranges::any_of(all, [&](const operations::summary& other) {
    return other.id > ended.id && other.kind == ended.kind && other.resource == ended.resource &&
           (other.admitted || !other.ended);
  });
  if (d == nullptr || superseded) return std::nullopt;
  return command::directive{.kind = directive_kind::restart, .subject = ended.resource.text, .lifted = true};
}

void report_held_node(const talk_options& o, const node_name& node) {
  if (o.json || o.dry_run) return;
  const auto now = settle::quorate_status(o);
  if (!now) return;
  if (const auto* open = open_rolling_update(*now->cluster); open != nullptr && open->cancelling)
    fmt::print("{0} stays reserved while the command may still run there or reboot it. Run `troupe operation wait "
               "{1}`, or check {0} and run `troupe rolling --cancel --force`.\n",
               open->node.text, open->id.value);
  if (find_directive(*now->cluster, command::directive_kind::standby, node.text) != nullptr)
    fmt::print("{0} stays in standby. Run `troupe unstandby {0}` when it is ready.\n", node.text);
}

const operations::summary* open_rolling_update(const console::cluster_status& c) {
  const operations::summary* found = nullptr;
  for (const auto& line : c.operations)
    if (line.kind == operations::rolling_update::kind && !line.ended && (found == nullptr || line.id < found->id))
      found = &line;
  return found;
}

} // namespace troupe::cli
