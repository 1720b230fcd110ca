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

CLI::Option* add_time_option(CLI::App& sub, const std::string& flag, duration& time, const std::string& help) {
  auto store = [&time](const std::string& text) { time = conf::parse_duration(text).value(); };
  auto fault_of = [](const std::string& text) -> std::string {
    auto parsed = conf::parse_duration(text);
    if (!parsed) return parsed.error().text;
    return *parsed < std::chrono::seconds{1} ? "use at least 1s" : "";
  };
  return sub.add_option_function<std::string>(flag, store, help)
      ->type_name("TIME")
      ->check(fault_of)
      ->default_str(conf::text_of(time));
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
  sub.add_option("--wait", o.wait, "Seconds to wait for each step")->check(CLI::Range(1, 3600))->capture_default_str();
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
