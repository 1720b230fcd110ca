#include "tools/client/views/config_text.hpp"

#include "conf/cluster/cluster_writer.hpp"
#include "conf/reference/value_json.hpp"
#include "conf/toml/toml_text.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace config_detail {

using nlohmann::ordered_json;

std::string origin_of(const console::config_answer& a) {
  if (a.version == log_index{}) return "Applied by `troupe init`.";
  if (!a.applied) return "The time and author of this version are no longer in this node's history.";
  auto& e = *a.applied;
  return fmt::format("Applied {} by {}.", text_of(e.at), e.user.empty() ? e.node : e.user + " at " + e.node);
}

} // namespace config_detail

std::string config_text(const console::config_answer& a) {
  auto& name = a.configuration.name;
  auto out = conf::toml_comment(fmt::format("The configuration of cluster {}: version {}.", name, a.version.value));
  out += conf::toml_comment(config_detail::origin_of(a));
  out += conf::toml_comment("Comments from the applied file are not stored.");
  out += conf::toml_comment(
      a.past ? fmt::format("This version is not active. Run `troupe rollback {}` to restore it.", a.version.value)
             : fmt::format("To change it, edit this file and run `troupe apply FILE --version "
                           "{}`.",
                           a.version.value));
  return out + "\n" + conf::toml_text(conf::sections_of(a.configuration));
}

nlohmann::ordered_json config_json(const console::config_answer& a) {
  using config_detail::ordered_json;
  auto file = ordered_json::object();
  for (auto& s : conf::sections_of(a.configuration)) {
    auto content = conf::json_of({{}, s.content});
    if (s.listed)
      file[s.kind].push_back(std::move(content));
    else if (s.name.empty())
      file[s.kind] = std::move(content);
    else
      file[s.kind][s.name] = std::move(content);
  }
  auto& e = a.applied;
  return {{"version", a.version.value},
          {"at", e ? ordered_json(text_of(e->at)) : ordered_json()},
          {"node", e ? ordered_json(e->node) : ordered_json()},
          {"user", e && !e->user.empty() ? ordered_json(e->user) : ordered_json()},
          {"configuration", std::move(file)}};
}

} // namespace troupe::cli
