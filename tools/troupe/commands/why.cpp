// troupe why RESOURCE|GROUP|NODE|DEVICE: how it came to be as it is.
#include "conf/reference/value_json.hpp"
#include "conf/secrets.hpp"
#include "conf/toml/toml_text.hpp"
#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/why_text.hpp"
#include "tools/troupe/catalog/section_states.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace why_detail {

struct options : talk_options {
  std::string subject;
};

int show(const options& o, const console::explanation& e, const std::vector<conf::section>& definitions) {
  if (o.json) {
    auto out = why_json(e);
    out["definitions"] = nlohmann::ordered_json::object();
    for (const auto& s : definitions) out["definitions"][s.name] = conf::json_of({{}, s.content});
    print(out);
    return good;
  }
  std::fputs(why_text(e).c_str(), stdout);
  if (!definitions.empty()) std::puts("\nDefinition");
  for (const auto& s : definitions) {
    fmt::print("  [{}.{}]\n", s.kind, conf::toml_key(s.name));
    for (const auto& key : s.content) fmt::print("  {} = {}\n", key.key, printable(conf::toml_text(key.held)));
  }
  return good;
}

// The daemon explains only what the replicated state has. Each node checks the fence devices by itself.
int show_device(const options& o, const config::cluster& c, const config::fence_device& d) {
  const auto states = catalog::states_of(o, c, "fence");
  if (!states) return fail(o, states.error());
  const auto found = states->by_name.find(o.subject);
  const auto state = found != states->by_name.end() ? found->second : catalog::section_state{.text = "unknown"};
  console::explanation e{.subject = o.subject};
  e.now.push_back(fmt::format("fence device {} for {}: {}", o.subject, join_names(d.targets), state.text));
  for (const auto& line : state.details) e.now.push_back(printable(line));
  if (state.is != health::good) e.now.push_back("Run `troupe device test " + o.subject + "` to check it now.");
  auto definitions = conf::sections_of(c);
  std::erase_if(definitions, [&](const conf::section& s) { return s.kind != "fence" || s.name != o.subject; });
  return show(o, e, definitions);
}

int run(const options& o) {
  const auto explained = answer_to<console::explanation>(o, console::ask_why{o.subject});
  if (!explained && !explained.error().cause.is(refusal_kind::unknown_name)) return fail(o, explained.error());
  const auto active = answer_to<console::config_answer>(o, console::ask_config{.resource = o.subject});
  const auto c = active ? conf::without_secrets(active->configuration) : config::cluster{};
  if (explained) return show(o, *explained, definitions_of(c, o.subject));
  const auto device = std::ranges::find(c.devices, device_name{o.subject}, &config::fence_device::name);
  return device != c.devices.end() ? show_device(o, c, *device) : fail(o, explained.error());
}

} // namespace why_detail

void add_why(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "why", "Explain the state of a resource, group, node or fence device",
                      "  troupe why db\n"
                      "  troupe why n1\n"
                      "  troupe why bmc1\n"
                      "  troupe why db --json\n\n"
                      "Shows the events that led to the current state and their causes, why a resource\n"
                      "is placed on its node, what it is waiting for, and its agent and parameters.");
  auto o = std::make_shared<why_detail::options>();
  sub.add_option("SUBJECT", o->subject, "A resource, a group, a node or a fence device")
      ->required()
      ->check([](const std::string& text) {
        return text.size() <= config::max_name ? std::string() : std::string("the name is too long");
      });
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return why_detail::run(*o); }; });
}

} // namespace troupe::cli
