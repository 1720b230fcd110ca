// troupe secret: values of parameters that stand in no configuration, log or report.
#include "conf/sealed.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/secret_reference.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace secret_detail {

struct options : talk_options {
  std::string what, name;
};

// For every node, as each may have to run the service, or to fence the others. A witness does neither, and may be
// somebody else's machine: what it has from the time when it was none is taken away.
command::attributes items_for(const config::cluster& c, const std::string& name, const std::string* value) {
  command::attributes out;
  for (const auto& n : c.nodes) {
    command::attribute_item item{n.name, command::lifetime::forever, std::string(config::secret_attribute) + name, {}};
    if (value != nullptr && !n.witness) item.value = conf::seal(n.key, name, *value);
    out.items.push_back(std::move(item));
  }
  return out;
}

std::string fault_of(const std::string& value) {
  if (value.size() < conf::min_secret || value.size() > conf::max_secret)
    return fmt::format("the value has {} bytes; it may have {} to {}", value.size(), conf::min_secret,
                       conf::max_secret);
  return value.find('\0') == std::string::npos ? std::string()
                                               : "the value has a NUL character, which no agent can be told";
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
      fmt::print(o.json ? stderr : stdout, "{0} needs it, and has failed: `troupe cleanup {0}` has it tried again\n",
                 r.name.text);
  }
}

int run(const options& o) {
  if (auto fault = conf::name_fault(o.name); !fault.empty()) return fail(o, "'" + o.name + "' is " + fault);
  bool sets = o.what == "set";
  std::string value;
  if (sets) {
    value = hidden_line("value of " + o.name + ": ");
    if (auto fault = fault_of(value); !fault.empty()) return fail(o, fault);
  }
  return ask_for<console::config_answer>(o, console::ask_config{}, [&](const console::config_answer& a) {
    const auto& nodes = a.configuration.nodes;
    auto readers = std::ranges::count(nodes, false, &config::node::witness);
    auto status =
        give_order(o, items_for(a.configuration, o.name, sets ? &value : nullptr),
                   fmt::format("secret {} is {} {} nodes", o.name, sets ? "sealed for" : "gone from", readers));
    if (sets && status == good) name_what_has_failed(o, a.configuration);
    return status;
  });
}

} // namespace secret_detail

void add_secret(CLI::App& troupe, work& chosen) {
  auto& sub = declare(
      troupe, "secret", "Passwords for agents that stand in no configuration, log or report",
      "  troupe secret set ipmi\n"
      "  pass show ipmi | troupe secret set ipmi\n"
      "  troupe secret remove ipmi\n"
      "In cluster.toml a parameter names it: password = { secret = \"ipmi\" }. It asks for the value, or\n"
      "reads one line of standard input. Each node but a witness gets it sealed for its own key, wherever\n"
      "the service may run. So set it again when a node is added, or gets another key; `troupe status` says so.");
  auto o = std::make_shared<secret_detail::options>();
  sub.add_option("SET_REMOVE", o->what, "set or remove")->required()->check(CLI::IsMember({"set", "remove"}));
  sub.add_option("NAME", o->name, "What the configuration calls it")->type_name("SECRET")->required();
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return secret_detail::run(*o); }; });
}

} // namespace troupe::cli
