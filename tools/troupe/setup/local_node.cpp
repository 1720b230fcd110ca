#include "tools/troupe/setup/local_node.hpp"

#include "actors/node/charter_files.hpp"
#include "conf/membership/local_files.hpp"
#include "conf/membership/node_text.hpp"
#include "conf/saved_text.hpp"
#include "conf/toml/toml_text.hpp"
#include "conf/toml/units.hpp"
#include "tools/troupe/setup/network.hpp"

#include <cerrno>
#include <filesystem>
#include <unistd.h>

namespace troupe::cli::setup {

namespace local_node_detail {

using addresses = std::vector<config::address>;
using contact_list = std::vector<transport::enrollment::contact>;

constexpr std::size_t max_genesis = std::size_t{1} << 30; // after a recovery it contains the whole state

bool is_missing(const std::string& path) {
  return ::access(path.c_str(), F_OK) != 0 && errno == ENOENT;
}

// Sets the paths in `node`, and returns those for node.toml.
conf::node_file choose_paths(const node_options& o, local_node& node) {
  conf::node_file paths;
  std::filesystem::path home = "/etc/troupe";
  node.unit = "trouped.service";
  node.log = "/var/log/trouped.log";
  if (!o.directory.empty()) {
    home = std::filesystem::absolute(o.directory).lexically_normal();
    paths.data = home / "data";
    paths.control = home / "control.sock";
    node.unit.clear();
    node.log = home / "trouped.log";
  } else if (!o.instance.empty()) {
    home /= o.instance;
    paths.data += "/" + o.instance;
    paths.control = "/run/troupe/" + o.instance + "/control.sock";
    node.unit = "troupe-witness@" + o.instance + ".service";
    node.log = "/var/log/trouped-" + o.instance + ".log";
  }
  if (is_missing("/run/systemd/system")) node.unit.clear(); // see sd_booted(3)
  node.file = home / "node.toml";
  paths.identity = home / "identity.key";
  return paths;
}

result<addresses> parse_addresses(const std::vector<std::string>& texts) {
  addresses out;
  if (texts.size() > config::max_addresses)
    return failure("a node can have at most " + std::to_string(config::max_addresses) + " addresses");
  for (const auto& text : texts) {
    auto a = conf::parse_node_address(text, conf::resolve_host);
    if (!a) return failure("invalid --address " + text + ": " + a.error().text);
    if (conf::is_wildcard(*a))
      return failure("other nodes cannot connect to " + text + ". Use this machine's address.");
    if (std::ranges::count(out, *a) == 0) out.push_back(*a);
  }
  return out;
}

result<std::string> missing_keys(const conf::table& present, conf::node_file wanted, const contact_list& contacts) {
  std::string out;
  auto lacks = [&](const char* key) { return conf::find(present, key) == nullptr; };
  auto add = [&](const char* key, const conf::value& value) {
    if (lacks(key)) out += key + (" = " + conf::toml_text(value)) + "\n";
  };
  if (lacks("name") && wanted.name.empty()) {
    wanted.name = node_name{conf::own_host_name()};
    if (wanted.name.text == "localhost" || !conf::name_fault(wanted.name.text).empty())
      return failure("the host name '" + wanted.name.text + "' cannot be a node name. Choose one with --name.");
  }
  if (lacks("listen") && wanted.listen.empty()) {
    auto ip = default_ip(contacts);
    if (!ip) return ip;
    wanted.listen = {{*ip, conf::default_port}};
  }
  add("name", {{}, wanted.name.text});
  add("listen", conf::address_list(wanted.listen));
  if (out.empty()) return out; // a complete file may be in use, with the default paths
  const conf::node_file defaults;
  if (wanted.identity != defaults.identity) add("identity", {{}, wanted.identity});
  if (wanted.data != defaults.data) add("data", {{}, wanted.data});
  if (wanted.control != defaults.control) add("control", {{}, wanted.control});
  return out;
}

result<void> read_settings(local_node& node, const conf::node_file& wanted, const contact_list& contacts) {
  auto file = is_missing(node.file) ? conf::file_content{} : conf::read_text_file(node.file, conf::max_file);
  if (!file) return std::unexpected(file.error());
  node.old_text = file->text;
  conf::diagnostics found;
  auto has_errors = [&] { return failure(node.file + " cannot be used; nothing was done\n" + found.text(node.file)); };
  auto root = conf::parse(file->text, found);
  if (!root) return has_errors();
  auto added = missing_keys(std::get<conf::table>(root->content), wanted, contacts);
  if (!added) return std::unexpected(added.error());
  node.text = file->text = *added + file->text;
  auto parsed = conf::parse_with_host_cache(*file, found);
  if (!parsed) return has_errors();
  node.settings = std::move(parsed->settings);
  if (wanted.name.empty() || wanted.name == node.settings.name) return {};
  return failure(node.file + " names this node " + node.settings.name.text + ". Omit --name, or change the file.");
}

result<addresses> public_addresses(const local_node& node, const addresses& given, const contact_list& contacts) {
  auto listen = node.settings.listen;
  for (const auto& a : given)
    if (std::ranges::none_of(listen, [&](auto& l) { return l == a || (conf::is_wildcard(l) && l.port == a.port); }))
      return failure("`listen` in " + node.file + " does not include " + conf::text_of(a) +
                     ". Omit --address, or change the file.");
  if (!given.empty()) return given;
  auto port = listen.front().port;
  std::erase_if(listen, conf::is_wildcard);
  if (!listen.empty()) return listen;
  return default_ip(contacts).transform([&](const std::string& ip) { return addresses{{ip, port}}; });
}

result<void> read_membership(local_node& out) {
  out.removed = !is_missing(conf::removal_marker(out.settings.data));
  auto path = out.settings.data + "/" + node::genesis_file;
  if (is_missing(path)) return {};
  auto file = conf::read_data_file(path, max_genesis);
  if (!file) return std::unexpected(file.error());
  auto bytes = troupe::view_of(file->text);
  env::disk_answer read;
  read.found = {true, false, false};
  read.results = {byte_buffer(bytes.begin(), bytes.end()), {}, {}};
  auto charter = node::parse_charter(read);
  if (!charter.formed)
    return failure(out.settings.data + ": " + charter.damage + ". Start trouped, which fetches it from a seed.");
  out.lineage = charter.formed->lineage;
  out.cluster = charter.formed->configuration.name;
  return {};
}

} // namespace local_node_detail

result<local_node> inspect_node(const node_options& o, const std::vector<transport::enrollment::contact>& contacts) {
  using namespace local_node_detail;
  if (o.directory.empty() && ::geteuid() != 0) return failure("permission denied. Run this command as root.");
  local_node node;
  auto wanted = choose_paths(o, node);
  auto given = parse_addresses(o.addresses);
  if (!given) return std::unexpected(given.error());
  wanted.name = node_name{o.name};
  wanted.listen = *given;
  return read_settings(node, wanted, contacts)
      .and_then([&] { return read_membership(node); })
      .and_then([&] { return public_addresses(node, *given, contacts); })
      .transform([&](const addresses& reachable_at) {
        node.addresses = reachable_at;
        node.daemon.socket = node.settings.control;
        node.daemon.wait = o.wait;
        return node;
      });
}

} // namespace troupe::cli::setup
