// troupe alert add, list, show, remove and test.
#include "tools/troupe/catalog/alert_command.hpp"

#include "conf/toml/units.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/key_arguments.hpp"
#include "tools/troupe/catalog/listing.hpp"
#include "tools/troupe/catalog/section_change.hpp"
#include "tools/troupe/commands.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace catalog::alert_command {

// Parameters, TOML lists and unknown keys are appended to `o.keys`, and set as by `troupe set`.
result<conf::section> new_alert(section_options& o) {
  if (o.arguments.empty() && o.keys.empty()) return failure("`add` needs a name, and program=PATH or url=URL");
  if (const auto why = conf::name_fault(o.name); !why.empty()) return failure("invalid name '" + o.name + "': " + why);
  using form = conf::value_type::form;
  conf::section out{"alert", o.name, false, {}};
  std::set<std::string> seen;
  for (const auto& text : o.arguments) {
    const auto given = split_assignment(text, "KEY=VALUE");
    if (!given) return std::unexpected(given.error());
    if (!seen.insert(given->first).second) return failure("key '" + given->first + "' is given twice; remove one");
    const auto* key = conf::find_key(conf::find_section(out.kind)->keys, given->first);
    if (key == nullptr || key->type.is == form::map || (key->type.is == form::array && given->second.starts_with('[')))
      o.keys.push_back(text);
    else
      out.content.push_back({key->name, {}, argument_value(key->type, given->second)});
  }
  return out;
}

int add(section_options o) {
  const auto section = new_alert(o);
  if (!section) return fail(o, section.error().text, usage);
  return with_current_configuration(o, [&](const console::config_answer& now) {
    const bool exists = has_section(now.configuration, "alert", o.name);
    if (exists && !o.if_needed)
      return fail(o, because(refusal_kind::already_exists, {{"name", o.name}}),
                  "alert " + o.name + " already exists. Change it with `troupe set`, or choose another name.");
    auto sections = conf::sections_of(now.configuration);
    std::erase_if(sections, [&](const conf::section& s) { return s.kind == "alert" && s.name == o.name; });
    sections.push_back(*section);
    const auto status = submit_addition(o, now, std::move(sections), "alert", daemon_agent_folders(o));
    if (status == good && !exists && !o.json && !o.dry_run)
      fmt::print("Test the alert with `troupe alert test {}` on each node.\n", o.name);
    return status;
  });
}

int run(const section_options& o) {
  if (is_listing(o.action)) return list_sections(o, "alert", o.action, o.names());
  if (o.action == "add") return add(o);
  if (o.action == "remove")
    return o.name.empty() ? fail(o, "name the alert to remove", usage) : remove_sections(o, "alert");
  if (!o.arguments.empty()) return fail(o, "`test` takes one alert, or none to test all", usage);
  if (o.dry_run) return fail(o, "`test` has no dry run. Run `troupe alert list` to see the recipients.", usage);
  return test_alerts(o, o.name);
}

} // namespace catalog::alert_command

void add_alert(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "alert", "Add, list, remove or test an alert (program or webhook)",
                      "  troupe alert add mail program=/usr/local/bin/mail.sh recipients=ops@example.com\n"
                      "  troupe alert add chat url=secret:chat-url events=node,fencing\n"
                      "  troupe alert list\n"
                      "  troupe alert show mail\n"
                      "  troupe alert test\n"
                      "  troupe alert test mail\n"
                      "  troupe alert remove chat\n\n"
                      "`add` takes the keys of [alert.NAME] in cluster.toml(5), and lists with commas.\n"
                      "`secret:NAME` is a URL that you have stored with `troupe secret set NAME`.\n"
                      "`add` and `remove` show the plan and, on a terminal, ask for confirmation.\n\n"
                      "The test is sent from this node. Any node except a light node may have to send\n"
                      "real alerts, so run the test on each of them. The exit status is 1 if a delivery\n"
                      "fails.");
  auto o = std::make_shared<catalog::section_options>();
  catalog::declare_action(sub, o->action, {"add", "list", "show", "remove", "test"});
  sub.add_option("ALERT", o->name, "The name of the alert");
  sub.add_option("ARGUMENTS", o->arguments, "For add: KEY=VALUE. Otherwise: more names");
  catalog::declare_section_options(sub, o, chosen, [o] { return catalog::alert_command::run(*o); });
}

} // namespace troupe::cli
