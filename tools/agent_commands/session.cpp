#include "tools/agent_commands/session.hpp"

#include "messages/types/printable.hpp"
#include "messages/types/text.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/options.hpp"
#include "tools/client/ask.hpp"
#include "tools/client/settle/poll.hpp"

namespace troupe::agent_commands {

static const console::cluster_status& cluster_in(const console::node_status& status) {
  if (!status.cluster) throw command_error(disconnected, "this node is not in a cluster yet. Run `troupe status`.");
  return *status.cluster;
}

// An ID that the daemon would refuse names no resource, which the whole configuration shows as well.
static std::string as_subject(const std::string& id) {
  return id.size() <= console::max_subject && printable(id) == id ? id : std::string{};
}

void session::focus_on(const std::string& id) {
  if (!as_subject(id).empty()) focus_ = id;
}

console::node_status session::ask_status(console::status_scope scope) {
  auto told = ask<console::node_status>(
      console::ask_status{.scope = scope, .resource = focus_, .caller = as_subject(from.resource)});
  // If not all rows fit, the whole status has the important ones.
  if (told.cluster && told.cluster->left_out > 0) told = ask<console::node_status>(console::ask_status{});
  // Agents keep the last agreed state: they would react to a missing primary, and only the cluster may decide that.
  if (!called_by_agent()) doubt_without_quorum(told);
  return told;
}

const console::node_status& session::node_status() {
  if (status_) return *status_;
  if (!node_status_) node_status_ = ask_status(console::status_scope::nodes);
  return *node_status_;
}

const console::cluster_status& session::nodes() {
  return cluster_in(node_status());
}

const console::node_status& session::status() {
  if (status_) return *status_;
  const bool has_whole = node_status_ && node_status_->cluster && !node_status_->cluster->services.empty();
  status_ = has_whole ? *node_status_ : ask_status(console::status_scope::records);
  return *status_;
}

const console::cluster_status& session::cluster() {
  return cluster_in(status());
}

const console::config_answer& session::configured() {
  if (!configured_)
    configured_ =
        ask<console::config_answer>(console::ask_config{.resource = focus_, .caller = as_subject(from.resource)});
  return *configured_;
}

bool session::has_all_attributes() {
  if (!attributes_) attributes_ = ask<console::attribute_list>(console::ask_attributes{.complete = true});
  return attributes_->left_out == 0;
}

const std::vector<command::attribute_item>& session::attributes() {
  if (!has_all_attributes()) throw command_error(error, "the cluster has too many attributes for one response");
  return attributes_->items;
}

const std::vector<console::event>& session::history() {
  if (!history_) history_ = ask<console::event_list>(console::ask_history{.last = console::max_history});
  return history_->events;
}

const std::vector<console::event>& session::fencing_history() {
  const console::ask_history question{.last = console::max_history, .only_fencing = true};
  if (!fencing_history_) fencing_history_ = ask<console::event_list>(question);
  return fencing_history_->events;
}

bool session::may_lack_fencing() {
  return fencing_history().size() >= console::max_history || fencing_history_->searched_from.has_value();
}

void session::forget() {
  node_status_.reset();
  fencing_history_.reset();
  status_.reset();
  configured_.reset();
  attributes_.reset();
  history_.reset();
}

bool session::poll(duration limit, const std::function<bool()>& done) {
  return cli::settle::holds_within(limit, [&] {
    forget();
    return done();
  });
}

bool session::is_idle() {
  const auto judged = ask<console::node_status>(
      console::ask_status{.settling = console::settle_question{.scope = console::settle_scope::idle}});
  if (!judged.settling) throw command_error(error, cli::outdated_daemon().why);
  return judged.settling->verdict.reached();
}

node_name session::node_named(const std::string& name) {
  if (name == from.node || find_member(nodes(), node_name{name}) != nullptr) return node_name{name};
  for (const auto& m : nodes().members)
    if (lower_case(m.node.text) == lower_case(name)) return m.node;
  if (!name.empty() && lower_case(name) == lower_case(from.host)) return node_name{from.node};
  throw command_error(no_such, "there is no node " + name + " in this cluster");
}

static const console::directive_line* directive_in(const console::cluster_status& c, command::directive_kind kind,
                                                   const std::string& subject) {
  for (const auto& d : c.directives)
    if (d.kind == kind && d.subject == subject) return &d;
  return nullptr;
}

const console::directive_line* session::directive(command::directive_kind kind, const std::string& subject) {
  return directive_in(cluster(), kind, subject);
}

const console::directive_line* session::node_directive(command::directive_kind kind, const std::string& node) {
  return directive_in(nodes(), kind, node);
}

static void require_applied(refusal refused) {
  if (refused == refusal::none || refused == refusal::no_directive || refused == refusal::nothing_changes) return;
  throw command_error(error, std::string(plain_text(refused)));
}

void session::submit(const console::request& r) {
  require_applied(ask<console::ordered>(r).what.refused);
}

void session::direct(command::directive d) {
  if (called_by_agent() && !d.lifted) d.note = "requested by the agent of " + from.resource;
  submit(console::order{std::move(d)});
}

void session::reconfigure(const std::function<void(config::cluster&)>& change) {
  constexpr int max_attempts = 5;
  for (int i = 0; i < max_attempts; ++i) {
    auto current = ask<console::config_answer>(console::ask_config{});
    command::config_set next{current.version, current.configuration};
    change(next.configuration);
    const console::change_terms terms{std::move(current.configuration)};
    auto refused = ask<console::ordered>(console::order{std::move(next), terms}).what.refused;
    if (refused != refusal::stale_config) return require_applied(refused);
  }
  throw command_error(error, "the configuration keeps changing concurrently. Try again.");
}

} // namespace troupe::agent_commands
