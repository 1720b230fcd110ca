// troupe secret: values of parameters that stand in no configuration, log or report.
#include "conf/saved_text.hpp"
#include "conf/sealed.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"
#include "messages/findings/queries.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/stored_secrets.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/secret_copies.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace secret_detail {

struct options : talk_options {
  std::string action;
  std::vector<std::string> names;
};

std::string fault_of(const std::string& value) {
  if (value.size() < conf::min_secret || value.size() > conf::max_secret)
    return fmt::format("the value is {}{} bytes long; it must be {} to {} bytes",
                       value.size() < conf::max_input_line ? "" : "at least ", value.size(), conf::min_secret,
                       conf::max_secret);
  return value.find('\0') == std::string::npos
             ? std::string()
             : "the value contains a NUL character, which cannot be passed to an agent. Save UTF-16 text as UTF-8";
}

bool keeps_old_value(const console::cluster_status& c, const resource_name& r, const std::string& secret) {
  return std::ranges::any_of(c.findings, [&](const console::finding& f) {
    return console::is_outdated_secret(f.kind) && f.name == secret && std::ranges::contains(f.resources, r);
  });
}

// A failure keeps a resource from its node until somebody cleans up, whether the secret was its reason or not.
void name_affected_resources(const options& o, const config::cluster& c, const std::string& secret) {
  const auto s = answer_to<console::node_status>(o, console::ask_status{});
  if (!s || !s->cluster) return;
  auto* out = o.json ? stderr : stdout;
  for (const auto& r : c.resources) {
    if (!config::secrets_in(r.params).contains(secret)) continue;
    if (keeps_old_value(*s->cluster, r.name, secret))
      fmt::print(out, "{0} keeps the old value until it restarts. Run `troupe restart {0}` when convenient.\n",
                 r.name.text);
    else if (std::ranges::contains(s->cluster->holders, r.name, &console::holder_line::resource))
      fmt::print(out,
                 "{0} is active, and may keep the old value until it restarts. Its agent gets the new value with "
                 "the next action.\n",
                 r.name.text);
    if (!o.dry_run && std::ranges::contains(s->cluster->failures, r.name, &console::failure_line::resource))
      fmt::print(out, "{0} uses this secret and has failed. Run `troupe cleanup {0}` to retry now.\n", r.name.text);
  }
}

std::ptrdiff_t readers_of(const config::cluster& c, const std::string& secret) {
  return std::ranges::count_if(c.nodes, [&](const auto& n) { return config::entitlement(c, n).includes(secret); });
}

// A stored value cannot be read back, so setting one is always a change.
int set(const options& o) {
  const auto& name = o.names.front();
  std::string value;
  if (!o.dry_run || !on_terminal()) {
    value = hidden_line("Value of secret " + name + ": ");
    if (auto fault = fault_of(value); !fault.empty())
      return fail(o, because(refusal_kind::invalid_argument, {{"name", name}}), fault);
  }
  return with_current_configuration(o, [&](const console::config_answer& a) {
    const auto readers = readers_of(a.configuration, name);
    if (o.dry_run) {
      if (!o.json) fmt::print("Secret {} would be encrypted for {} nodes.\n", name, readers);
      name_affected_resources(o, a.configuration, name);
      return end_dry_run(o, true);
    }
    const auto status = give_order(o, copies_of_secret(a.configuration, name, &value),
                                   fmt::format("Secret {} encrypted for {} nodes", name, readers));
    if (status == good) name_affected_resources(o, a.configuration, name);
    return status;
  });
}

std::string users_text(const catalog::secret_users& users) {
  std::vector<std::string> out;
  for (const auto& name : users.resources) out.push_back("resource " + name);
  for (const auto& name : users.devices) out.push_back("fence device " + name);
  for (const auto& name : users.alerts) out.push_back("alert " + name);
  return out.empty() ? "-" : fmt::format("{}", fmt::join(out, ", "));
}

// The daemon also refuses while a resource still runs with an earlier definition that uses the secret.
int preview_removal(const options& o, const config::cluster& c, const std::set<std::string>& names) {
  const auto used = catalog::secret_users_in(c);
  for (const auto& name : names)
    if (const auto found = used.find(name); found != used.end())
      return fail(o, because(refusal_kind::in_use, {{"name", name}}),
                  fmt::format("secret {} is used by {}. Remove it from their parameters first.", name,
                              users_text(found->second)));
  bool changes = false;
  for (const auto& name : names) {
    if (!catalog::is_secret_set(o, c, name)) continue;
    changes = true;
    if (!o.json) fmt::print("Secret {} would be removed.\n", name);
  }
  return end_dry_run(o, changes);
}

// All names are in one command, so the cluster removes all or none.
int remove(const options& o, const config::cluster& c) {
  std::set<std::string> names(o.names.begin(), o.names.end());
  if (o.if_needed) std::erase_if(names, [&](const std::string& name) { return !catalog::is_secret_set(o, c, name); });
  if (names.empty()) return unchanged(o, "no such secret is set");
  if (o.dry_run) return preview_removal(o, c, names);
  command::attributes all;
  std::ptrdiff_t readers = 0;
  for (const auto& name : names) {
    const auto copies = copies_of_secret(c, name, nullptr);
    all.items.insert(all.items.end(), copies.items.begin(), copies.items.end());
    readers = std::max(readers, readers_of(c, name));
  }
  if (names.size() > 1 && all.items.size() > command::max_attribute_items)
    return fail(o, because(refusal_kind::too_large),
                fmt::format("too many secrets for one command; name at most {}",
                            std::max<std::size_t>(1, command::max_attribute_items / c.nodes.size())));
  return give_order(
      o, std::move(all),
      fmt::format("Secret{} {} removed from {} nodes", names.size() == 1 ? "" : "s", fmt::join(names, ", "), readers));
}

int list(const options& o, const config::cluster& c) {
  const auto found = catalog::list_secrets(o, c);
  if (!found) return fail(o, found.error());
  auto items = nlohmann::ordered_json::array();
  std::vector<table_row> rows{{"NAME", "STATE", "USED BY"}};
  for (const auto& s : found->secrets) {
    items.push_back(
        {{"name", s.name}, {"set", s.is_set}, {"resources", s.users.resources}, {"devices", s.users.devices}});
    if (!s.users.alerts.empty()) items.back()["alerts"] = s.users.alerts;
    rows.push_back({s.name, s.is_set ? "set" : "NOT SET", users_text(s.users)});
  }
  if (o.json) {
    print({{"secrets", items}, {"complete", found->complete}});
    return good;
  }
  fmt::print("{}", items.empty() ? "No secret is set. Add one with `troupe secret set NAME`.\n" : table_of(rows));
  if (!found->complete) std::puts("Unused secrets may be missing: the cluster has too many attributes to list.");
  return good;
}

int run(const options& o) {
  if (o.action == "list" && !o.names.empty()) return fail(o, "`list` takes no name", usage);
  if (o.action == "set" && o.names.size() != 1)
    return fail(o, "`set` takes one name, and reads the value from standard input", usage);
  if (o.action == "remove" && o.names.empty()) return fail(o, "name the secret to remove", usage);
  for (const auto& name : o.names)
    if (auto fault = conf::name_fault(name); !fault.empty())
      return fail(o, because(refusal_kind::invalid_argument, {{"name", name}}),
                  "invalid name '" + name + "': " + fault);
  if (o.action == "list")
    return with_configuration(o, {}, [&](const console::config_answer& a) { return list(o, a.configuration); });
  return with_settle(o, {}, [&] {
    if (o.action == "set") return set(o);
    return with_current_configuration(o, [&](const console::config_answer& a) { return remove(o, a.configuration); });
  });
}

} // namespace secret_detail

void add_secret(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "secret", "Store, list or remove an encrypted password for agents",
                      "  troupe secret set ipmi\n"
                      "  pass show ipmi | troupe secret set ipmi\n"
                      "  troupe secret list\n"
                      "  troupe secret remove ipmi\n\n"
                      "The command prompts for the value or reads one line from standard input. Refer\n"
                      "to it in cluster.toml as `password = { secret = \"ipmi\" }`. The value does not\n"
                      "appear in the configuration, logs or reports.\n\n"
                      "The value is encrypted with the key of each node, except witnesses. A restricted\n"
                      "node gets only the secrets of resources that it may run. Nodes that are added\n"
                      "later get their secrets automatically.\n\n"
                      "A secret cannot be removed while a resource or a fence device uses it.\n"
                      "`list` shows the names and their users, never a value.");
  auto o = std::make_shared<secret_detail::options>();
  const std::string store = "troupe secret set NAME", names = "troupe secret list";
  catalog::declare_action(
      sub, o->action, {"set", "list", "remove"},
      {{"add", store}, {"create", store}, {"update", store}, {"edit", store}, {"show", names}, {"get", names}});
  add_names(sub, "NAME", o->names, "The name of the secret. For remove: one or more")->type_name("SECRET");
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return secret_detail::run(*o); }; });
}

} // namespace troupe::cli
