// troupe secret: values of parameters that stand in no configuration, log or report.
#include "conf/sealed.hpp"
#include "conf/units.hpp"
#include "messages/secret_reference.hpp"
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
    return give_order(o, items_for(a.configuration, o.name, sets ? &value : nullptr),
                      fmt::format("secret {} is {} {} nodes", o.name, sets ? "sealed for" : "gone from", readers));
  });
}

} // namespace secret_detail

void add_secret(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "secret", "Passwords for agents that stand in no configuration, log or report",
              "  troupe secret set ipmi\n"
              "  pass show ipmi | troupe secret set ipmi\n"
              "  troupe secret remove ipmi\n"
              "In cluster.toml a parameter names it: password = { secret = \"ipmi\" }. It asks for the value, or\n"
              "reads one line of standard input. Each node gets it sealed for its own key. So set it again\n"
              "when a node is added, or gets another key; `troupe status` says so.");
  auto o = std::make_shared<secret_detail::options>();
  sub.add_option("SET_REMOVE", o->what, "set or remove")->required()->check(CLI::IsMember({"set", "remove"}));
  sub.add_option("NAME", o->name, "What the configuration calls it")->required();
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return secret_detail::run(*o); }; });
}

} // namespace troupe::cli
