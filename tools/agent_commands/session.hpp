// One call's access to the daemon, and its output. Data is fetched on first use, so a command pays only for what it
// reads. Failures throw command_error.
#pragma once

#include "tools/agent_commands/attribute_order.hpp"
#include "tools/agent_commands/exit_code.hpp"

#include <functional>

namespace troupe::agent_commands {

class session {
public:
  using link = std::function<console::answer(const console::request&)>;
  session(link daemon, std::function<stamp()> clock, surroundings caller)
    : from(std::move(caller))
    , now(std::move(clock))
    , daemon_(std::move(daemon)) {}

  template <class Wanted>
  Wanted ask(const console::request& r) {
    auto answer = daemon_(r);
    if (auto* wanted = std::get_if<Wanted>(&answer)) return std::move(*wanted);
    if (auto* failed = std::get_if<console::failed>(&answer)) throw command_error(error, failed->why);
    throw command_error(error, "unexpected response from the daemon. Use the same version for all Troupe programs.");
  }

  // From now on, the configuration and the records may be limited to this resource or group (console::ask_config).
  void focus_on(const std::string& id);

  const console::node_status& node_status(); // see console::status_scope::nodes
  const console::cluster_status& nodes();
  const console::node_status& status(); // see console::status_scope::records
  const console::cluster_status& cluster();
  const console::config_answer& configured(); // for an agent: with the settings that its instance still has
  const config::cluster& configuration() { return configured().configuration; }
  bool has_all_attributes(); // if not, attributes() fails
  const std::vector<command::attribute_item>& attributes();
  const std::vector<console::event>& history();
  const std::vector<console::event>& fencing_history(); // may have other entries too
  bool may_lack_fencing();                              // fencing_history() does not reach back to the beginning
  // Both invalidate the references that the functions above have returned.
  void forget();
  bool poll(duration limit, const std::function<bool()>& done);
  bool is_idle(); // see console::settle_scope::idle

  // Accepts any letter case, and this machine's host name.
  node_name node_named(const std::string& name);
  const console::directive_line* directive(command::directive_kind kind, const std::string& subject);
  const console::directive_line* node_directive(command::directive_kind kind, const std::string& node); // or cluster
  [[nodiscard]] bool called_by_agent() const { return !from.resource.empty(); }

  void submit(const console::request& r); // cancelling a request that does not exist is not an error
  void direct(command::directive d);
  void reconfigure(const std::function<void(config::cluster&)>& change);

  void print(const std::string& line) { out += line + "\n"; }
  void warn(const std::string& line) { err += line + "\n"; }

  surroundings from;
  std::function<stamp()> now;
  std::string out, err;
  exit_code exit_status = ok; // of a command that does not throw

private:
  console::node_status ask_status(console::status_scope scope);

  link daemon_;
  std::string focus_;
  std::optional<console::node_status> node_status_, status_;
  std::optional<console::config_answer> configured_;
  std::optional<console::attribute_list> attributes_;
  std::optional<console::event_list> history_, fencing_history_;
};

} // namespace troupe::agent_commands
