#include "tools/client/views/names.hpp"

#include "conf/cluster/cluster_writer.hpp"
#include "conf/toml/toml_text.hpp"
#include "messages/config/trust.hpp"

namespace troupe::cli {

namespace names_detail {

using names = std::set<std::string>;

void add_keys(names& to, const std::string& above, const conf::table& entries) {
  for (const auto& e : entries) {
    auto key = above + "." + conf::toml_key(e.key);
    const auto* below = std::get_if<conf::table>(&e.held.content);
    if (below != nullptr && !below->empty())
      add_keys(to, key, *below);
    else
      to.insert(key);
  }
}

void add_of_section(names& to, const conf::section& s, std::string_view kind) {
  if (kind == "keys" && !s.listed)
    add_keys(to, s.name.empty() ? s.kind : s.kind + "." + conf::toml_key(s.name), s.content);
  if (kind == "tickets" && s.kind == "ticket")
    if (const auto* name = conf::find(s.content, "name")) to.insert(std::get<std::string>(name->held.content));
  bool node = s.kind == "node" && (kind.empty() || kind == "nodes");
  bool resource = (s.kind == "resource" || s.kind == "group") && (kind.empty() || kind == "resources");
  if (node || resource || (s.kind == "alert" && kind == "alerts")) to.insert(s.name);
}

} // namespace names_detail

std::set<std::string> names_in(const config::cluster& c, std::string_view kind) {
  using namespace names_detail;
  names out;
  for (const auto& s : conf::sections_of(c)) add_of_section(out, s, kind);
  if (kind != "secrets") return out;
  for (const auto& r : c.resources) out.merge(config::secrets_in(r.params));
  for (const auto& d : c.devices) out.merge(config::secrets_in(d.params));
  for (const auto& a : c.alerts) out.merge(config::secrets_in(a));
  return out;
}

} // namespace troupe::cli
