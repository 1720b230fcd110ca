#include "actors/console/inquiry/versions.hpp"

#include "actors/cluster/calendars.hpp"
#include "actors/cluster/requests/removed_requests.hpp"
#include "actors/console/inquiry/plan_view.hpp"

#include <fmt/format.h>

namespace troupe::console {

namespace version_lines {

using cluster::kept_version;
using cluster::kept_version_key;

version_line line_of(const cluster::state& s, log_index version, const kept_version& v) {
  version_line out{version, {}, v.node.text, cut(v.user, max_noted), v.note, false, {}};
  if (v.at) out.at = cluster::date_of(s, *v.at);
  return out;
}

} // namespace version_lines

using namespace version_lines;

std::optional<stamp> formed_at(const std::vector<event>& history) {
  if (history.empty() || history.front().index != log_index{1}) return std::nullopt;
  return history.front().at;
}

version_line active_version(const cluster::state& s) {
  const auto version = s.version_of(cluster::configuration_key{});
  const auto* kept = s.find(kept_version_key{version});
  auto line = kept != nullptr ? line_of(s, version, kept->value) : version_line{version};
  line.note.clear();
  line.in_force = true;
  return line;
}

version_list list_versions(const cluster::state& s, std::optional<stamp> formed) {
  version_list out;
  auto present = s.version_of(cluster::configuration_key{});
  const config::cluster* before = nullptr;
  for (const auto& [key, found] : s.all<kept_version_key>()) {
    const auto* what = found.value.what ? found.value.what.get() : &s.config().value;
    auto line = line_of(s, key.version, found.value);
    line.in_force = key.version == present;
    if (before != nullptr) add_changes(line.changes, out.left_out, *before, *what);
    before = what;
    out.versions.insert(out.versions.begin(), std::move(line));
  }
  if (out.versions.empty()) out.versions.push_back({present, {}, {}, {}, {}, true, {}});
  if (auto& oldest = out.versions.back(); oldest.version == log_index{} && !oldest.at) oldest.at = formed;
  return out;
}

result<config_answer> find_version(const cluster::state& s, log_index version) {
  if (const auto* found = s.find(kept_version_key{version}); found != nullptr && found->value.what) {
    const auto& v = found->value;
    config_answer out{version, *v.what, {}, true, {cluster::requests_for_rollback(s, version)}};
    if (v.at)
      out.applied = event{version,
                          cluster::date_of(s, *v.at),
                          v.node.text,
                          cut(v.user, max_noted),
                          reason::operator_request,
                          v.note,
                          refusal::none,
                          {},
                          {}};
    return out;
  }
  std::string all;
  for (const auto& [key, found] : s.all<kept_version_key>())
    all += fmt::format("{}{}", all.empty() ? "" : ", ", key.version.value);
  return failure(fmt::format("version {} is not stored; {}", version.value,
                             all.empty() ? "the configuration has not been changed yet" : "stored versions: " + all));
}

} // namespace troupe::console
