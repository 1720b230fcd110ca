// troupe alert test: tells every recipient something, from this node, and says what became of it.
#include "actors/env/posix_basics.hpp"
#include "agents/alert/call.hpp"
#include "agents/ocf/cluster_commands.hpp"
#include "conf/agent_environment.hpp"
#include "conf/secrets.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/types/printable.hpp"
#include "tools/troupe/backup/secret_keys.hpp"
#include "tools/troupe/catalog/alert_command.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/run_briefly.hpp"

#include <algorithm>
#include <cstdio>

namespace troupe::cli {

namespace alert_detail {

struct options {
  talk_options talk;
  std::string name; // empty: all
};

struct line {
  std::string alert, recipient, failure; // empty: it was told
};

// As the daemon shows it to who may only look.
bool is_masked(const config::alert& a) {
  auto has_mask = [](const std::string& text) { return text.find(conf::mask) != std::string::npos; };
  return has_mask(a.url) || has_mask(a.proxy) || std::ranges::any_of(a.recipients, has_mask) ||
         std::ranges::any_of(a.params, [&](const auto& each) { return has_mask(each.second); });
}

// This node's copy, as the daemon would use it.
std::optional<std::string> value_of_secret(const talk_options& o, const config::cluster& c, const std::string& name) {
  const auto status = answer_to<console::node_status>(o, console::ask_status{.scope = console::status_scope::nodes});
  const auto* self = status ? config::find_node(c, status->node) : nullptr;
  if (self == nullptr) return std::nullopt;
  const auto copy = answer_to<console::attribute_value>(
      o, console::ask_attribute{self->name, command::lifetime::forever, std::string(config::secret_attribute) + name});
  if (!copy || !copy->value) return std::nullopt;
  const auto opened = backup::open_with_daemon(o, self->key, {{name, {*copy->value}}});
  return opened.empty() ? std::nullopt : std::optional(opened.begin()->second);
}

// Replaces the references in `a`. Returns the name of a secret that cannot be read, or an empty string.
std::string insert_secrets(const talk_options& o, const config::cluster& c, config::alert& a, conf::secrets& inserted) {
  std::vector texts{&a.url, &a.proxy};
  for (auto& each : a.params) texts.push_back(&each.second);
  for (auto* text : texts) {
    std::string name(config::secret_in(*text));
    if (name.empty()) continue;
    const auto value = value_of_secret(o, c, name);
    if (!value) return name;
    *text = *value;
    inserted.learn_value(*value);
  }
  return {};
}

std::vector<line> tell_all(const config::cluster& c, const options& o) {
  std::vector<line> out;
  agents::alert::cluster_commands commands{agents::ocf::commands_beside_us(), o.talk.socket, conf::local_environment()};
  auto now = env::posix_calendar{}.now();
  for (auto a : c.alerts) {
    if (!o.name.empty() && a.name.text != o.name) continue;
    conf::secrets inserted;
    const auto unreadable = insert_secrets(o.talk, c, a, inserted);
    auto recipients = a.recipients.empty() ? std::vector<std::string>{""} : a.recipients;
    for (const auto& whom : recipients) {
      if (is_masked(a)) {
        out.push_back({a.name.text, whom,
                       "not sent: only root can read the password or token of this alert. Run the "
                       "test as root"});
        continue;
      }
      if (!unreadable.empty()) {
        out.push_back({a.name.text, whom,
                       "not sent: cannot read secret " + unreadable +
                           " on this node. Check `troupe secret list`, and run the test as root"});
        continue;
      }
      auto call = agents::alert::call_of(a, whom, agents::alert::trial(a, now), c.name, commands);
      auto told = run_to_exit(call, a.timeout + call.grace);
      const auto failure = told ? agents::alert::result_of(a, *told).failure : told.error().text;
      out.push_back({a.name.text, whom, inserted.masked_values_in(failure)});
    }
  }
  return out;
}

int show(const options& o, const std::vector<line>& all) {
  bool well = true;
  auto json = nlohmann::ordered_json::array();
  for (const auto& l : all) {
    well = well && l.failure.empty();
    auto whom = l.recipient.empty() ? l.alert : l.alert + " to " + l.recipient;
    if (!o.talk.json) std::printf("%s\n", printable(whom + ": " + (l.failure.empty() ? "sent" : l.failure)).c_str());
    json.push_back({{"alert", l.alert}, {"recipient", l.recipient}, {"told", l.failure.empty()}, {"why", l.failure}});
  }
  if (o.talk.json) print(json);
  return well ? good : bad;
}

int run(const options& o) {
  return ask_for<console::config_answer>(o.talk, console::ask_config{}, [&](const console::config_answer& a) {
    auto all = tell_all(a.configuration, o);
    if (!all.empty()) return show(o, all);
    return fail(o.talk, because(refusal_kind::unknown_name, {{"name", o.name}}),
                o.name.empty() ? "no alert is configured: add one with `troupe alert add`"
                               : "no alert '" + o.name + "' is configured");
  });
}

} // namespace alert_detail

int test_alerts(const talk_options& talk, const std::string& name) {
  return alert_detail::run({talk, name});
}

} // namespace troupe::cli
