#include "tools/client/views/versions_text.hpp"

#include "messages/types/for_people.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

namespace troupe::cli {

std::string versions_text(const console::version_list& list) {
  std::string out;
  for (const auto& v : list.versions) {
    out += fmt::format("{}version {}{}", out.empty() ? "" : "\n", v.version.value, v.in_force ? " (active)" : "");
    if (v.version == log_index{})
      out += ", from `troupe init`" + (v.at ? ", " + date_text(*v.at) : "");
    else if (v.at)
      out += fmt::format(", applied {} by {}", date_text(*v.at),
                         v.user.empty() ? v.node : user_text(v.user) + " on " + v.node);
    out += (v.note.empty() ? "" : ": " + v.note) + "\n" + changes_text(v.changes);
  }
  return out +
         (list.left_out > 0 ? fmt::format("{} changes omitted. Run `troupe diff` to see them.\n", list.left_out) : "");
}

nlohmann::ordered_json versions_json(const console::version_list& list) {
  using nlohmann::ordered_json;
  auto out = ordered_json::array();
  for (const auto& v : list.versions)
    out.push_back({{"version", v.version.value},
                   {"in_force", v.in_force},
                   {"at", v.at ? ordered_json(text_of(*v.at)) : ordered_json()},
                   {"node", v.node.empty() ? ordered_json() : ordered_json(v.node)},
                   {"user", v.user.empty() ? ordered_json() : ordered_json(v.user)},
                   {"message", v.note.empty() ? ordered_json() : ordered_json(v.note)},
                   {"changes", changes_json(v.changes)}});
  return {{"versions", std::move(out)}, {"left_out", list.left_out}};
}

} // namespace troupe::cli
