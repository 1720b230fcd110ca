#include "tools/troupe/setup/options.hpp"

#include "conf/keys.hpp"
#include "conf/membership/join_conflict.hpp"
#include "conf/toml/units.hpp"

namespace troupe::cli::setup {

CLI::Option* add_name_option(CLI::App& sub, const std::string& flag, std::string& name, const std::string& help) {
  return sub.add_option(flag, name, help)->type_name("NAME")->check([](const std::string& text) {
    return conf::name_fault(text);
  });
}

CLI::Option* add_ttl_option(CLI::App& sub, duration& lifetime) {
  return add_duration_option(sub, "--ttl", lifetime, "How long the token is valid, at most 168h",
                             {.least = std::chrono::seconds{1}, .bare_seconds = false})
      ->default_str(conf::text_of(lifetime));
}

void add_node_options(CLI::App& sub, node_options& o) {
  add_name_option(sub, "--name", o.name, "The node's name (default: the host name)");
  sub.add_option("--address", o.addresses, "HOST or HOST:PORT; repeat it for each network")
      ->type_name("ADDRESS")
      ->allow_extra_args(false);
  add_name_option(sub, "--site", o.site, "The node's site");
  sub.add_option("--directory", o.directory, "Keep all files here, and do not use systemd")
      ->type_name("DIR")
      ->check([](const std::string& text) { return std::string(text.empty() ? "the path is empty" : ""); });
  add_wait_option(sub, o.wait, "How long to wait for each step");
  add_change_flags(sub, o);
  sub.add_flag("--json", o.json, "Print the result as JSON");
}

void add_role_flags(CLI::App& sub, command::node_role& role, const std::string& verb) {
  auto* witness = sub.add_flag_callback(
      "--witness", [&role] { role = command::node_role::witness; }, verb + " a witness, which runs no resources");
  sub.add_flag_callback(
         "--light", [&role] { role = command::node_role::light; }, verb + " a light node, which never votes")
      ->excludes(witness);
}

nlohmann::ordered_json node_json(const local_node& node, const std::string& cluster, const config::node& self,
                                 bool changed) {
  auto addresses = nlohmann::ordered_json::array();
  for (const auto& a : self.addresses) addresses.push_back(conf::text_of(a));
  return {{"changed", changed},
          {"cluster", cluster},
          {"node", self.name.text},
          {"role", name_of(conf::role_of(self))},
          {"key", conf::text_of(self.key)},
          {"addresses", addresses},
          {"socket", node.settings.control}};
}

} // namespace troupe::cli::setup
