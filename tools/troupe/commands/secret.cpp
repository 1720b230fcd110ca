// troupe secret: values of parameters that stand in no configuration, log or report.
#include "conf/sealed.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/secret_copies.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace secret_detail {

struct options : talk_options {
  std::string what, name;
};

std::string fault_of(const std::string& value) {
  if (value.size() < conf::min_secret || value.size() > conf::max_secret)
    return fmt::format("the value is {} bytes long; it must be {} to {} bytes", value.size(), conf::min_secret,
                       conf::max_secret);
  return value.find('\0') == std::string::npos
             ? std::string()
             : "the value contains a NUL character, which cannot be passed to an agent. Save UTF-16 text as UTF-8";
}

// A failure keeps a resource from its node until somebody cleans up, whether the secret was its reason or not.
void name_what_has_failed(const options& o, const config::cluster& c) {
  auto heard = ask(o, console::ask_status{});
  const auto* answer = std::get_if<console::answer>(&heard);
  const auto* s = answer == nullptr ? nullptr : std::get_if<console::node_status>(answer);
  if (s == nullptr || !s->cluster) return;
  for (const auto& r : c.resources) {
    bool needs = std::ranges::any_of(r.params, [&](const auto& p) { return config::secret_in(p.second) == o.name; });
    if (needs && std::ranges::count(s->cluster->failures, r.name, &console::failure_line::resource) > 0)
      fmt::print(o.json ? stderr : stdout,
                 "{0} uses this secret and has failed. Run `troupe cleanup {0}` to retry now.\n", r.name.text);
  }
}

int run(const options& o) {
  if (auto fault = conf::name_fault(o.name); !fault.empty())
    return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}), "'" + o.name + "' is " + fault);
  bool sets = o.what == "set";
  std::string value;
  if (sets) {
    value = hidden_line("Value of secret " + o.name + ": ");
    if (auto fault = fault_of(value); !fault.empty())
      return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}), fault);
  }
  return ask_for<console::config_answer>(o, console::ask_config{}, [&](const console::config_answer& a) {
    const auto& nodes = a.configuration.nodes;
    auto readers = std::ranges::count_if(
        nodes, [&](const auto& n) { return config::entitlement(a.configuration, n).includes(o.name); });
    auto status =
        give_order(o, copies_of_secret(a.configuration, o.name, sets ? &value : nullptr),
                   fmt::format("Secret {} {} {} nodes", o.name, sets ? "encrypted for" : "removed from", readers));
    if (sets && status == good) name_what_has_failed(o, a.configuration);
    return status;
  });
}

} // namespace secret_detail

void add_secret(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "secret", "Store or remove an encrypted password for agents",
                      "  troupe secret set ipmi\n"
                      "  pass show ipmi | troupe secret set ipmi\n"
                      "  troupe secret remove ipmi\n\n"
                      "The command prompts for the value or reads one line from standard input. Refer\n"
                      "to it in cluster.toml as `password = { secret = \"ipmi\" }`. The value does not\n"
                      "appear in the configuration, logs or reports.\n\n"
                      "The value is encrypted with the key of each node, except witnesses. A restricted\n"
                      "node gets only the secrets of resources that it may run. Nodes that are added\n"
                      "later get their secrets automatically.\n\n"
                      "A secret cannot be removed while a resource or a fence device uses it.");
  auto o = std::make_shared<secret_detail::options>();
  sub.add_option("SET_REMOVE", o->what, "set or remove")->required()->check(CLI::IsMember({"set", "remove"}));
  sub.add_option("NAME", o->name, "The name of the secret in the configuration")->type_name("SECRET")->required();
  add_settle_options(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return with_settle(*o, {}, [&] { return secret_detail::run(*o); }); }; });
}

} // namespace troupe::cli
