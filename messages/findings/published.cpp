#include "messages/findings/published.hpp"

#include "messages/console/console.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/redundant_result.hpp"

namespace troupe::console {

static_assert(max_finding_subjects <= command::max_published_subjects);

static command::finding_level published_level(urgency label) {
  if (label <= urgency::critical) return command::finding_level::critical;
  return label == urgency::warning ? command::finding_level::warning : command::finding_level::notice;
}

command::published_finding to_published(const finding& f) {
  const auto described = describe(f);
  return {.kind = std::string(entry_of(f.kind).name),
          .node = f.node,
          .resource = f.resource,
          .device = f.device,
          .name = described.name,
          .level = published_level(urgency_of(described)),
          .nodes = described.nodes,
          .resources = described.resources,
          .more_resources = described.more_resources,
          .count = f.count,
          .votes_needed = f.votes_needed,
          .votes_total = f.votes_total,
          .action = f.action ? std::string(name_of(*f.action)) : "",
          .result = cause_says_all(f) ? "" : cut(f.result, command::max_note),
          .cause = described.cause};
}

finding from_published(const cluster::findings_key& key, const command::published_finding& f) {
  finding out{.kind = finding_kind_named(f.kind),
              .node = f.node,
              .resource = f.resource,
              .device = f.device,
              .name = f.name,
              .nodes = f.nodes,
              .resources = f.resources,
              .more_resources = f.more_resources,
              .count = f.count,
              .votes_needed = f.votes_needed,
              .votes_total = f.votes_total,
              .result = f.result,
              .cause = f.cause};
  for (auto action : {config::action::start, config::action::stop, config::action::promote, config::action::demote})
    if (f.action == name_of(action)) out.action = action;
  if (!key.node.empty() && out.kind == finding_kind::fence_target_failing)
    out.nodes = {key.node};
  else if (!key.node.empty())
    out.node = key.node;
  if (out.kind == finding_kind::other) { // a newer version has published it
    out.how = f.level == command::finding_level::notice ? severity::remark : severity::pending;
    out.what = f.kind + (out.node.empty() ? "" : " on " + out.node.text) + (f.cause.empty() ? "" : ": " + f.cause);
  }
  return out;
}

} // namespace troupe::console
