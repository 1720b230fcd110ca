#include "tools/sim/requests/catalog.hpp"

#include "messages/config/node_kinds.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/findings/catalog.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/sim/alternatives.hpp"
#include "tools/sim/scenarios/address_draws.hpp"
#include "tools/sim/scenarios/cluster_layers.hpp"
#include "tools/sim/scenarios/dice.hpp"
#include "tools/sim/scenarios/drawn_cluster.hpp"
#include "tools/sim/scenarios/drawn_keys.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace request_draws {

using namespace std::chrono_literals;
using command::directive_kind;

class generator {
public:
  generator(const log_view& log, const node_name& here, random_source& random)
    : log_(log)
    , c_(log.config())
    , here_(here)
    , random_(random) {}

  template <any_type_of<console::ask_actors, console::ask_attributes, console::ask_versions, console::ask_evacuations,
                        console::ask_tokens, console::ask_backup, console::override_stand_in>
                WithoutArguments>
  void operator()(WithoutArguments&) {}
  void operator()(console::ask_status& r) { r = {one_in(random_, 4), coin()}; }
  void operator()(console::ask_history& r) { r.last = 1 + static_cast<std::uint32_t>(random_.below(40)); }
  void operator()(console::ask_why& r) { r.subject = coin() ? node().text : resource().text; }
  void operator()(console::ask_plan& r) {
    const auto absent = node();
    (coin() ? r.failing : r.standby).push_back(absent);
    if (r.standby.empty() || !coin()) return;
    const command::attribute_item item{r.standby.front(), command::lifetime::forever, std::string(dry_run_attribute),
                                       "set"};
    const console::order set{command::attributes{{item}}};
    r = {.tried = {set, set}};
  }
  void operator()(console::ask_attribute& r) { r = {node(), command::lifetime::forever, "colour"}; }
  void operator()(console::ask_config& r) {
    if (coin()) r.version = log_.config_version();
  }
  void operator()(console::ask_node& r) {
    r.node = node();
    r.what = static_cast<console::about>(random_.below(static_cast<std::uint64_t>(console::about::build) + 1));
    if (r.what == console::about::outputs || r.what == console::about::check) r.subject = resource().text;
    if (r.what == console::about::check) r.check.run = random_.next();
  }
  void operator()(console::watch& r) {
    if (coin()) (*this)(r.node.emplace());
  }
  void operator()(console::init& r) { r.configuration = c_; }
  void operator()(console::fence& r) { r = {node(), {}, "test"}; }
  void operator()(console::leave& r) { r.unless_needed = !one_in(random_, 4); }
  void operator()(console::note_attribute& r) { r.what = {here_, command::lifetime::forever, "colour", number()}; }
  void operator()(console::reseal& r) { r = {"password", "not sealed", pick(random_, c_.nodes).key}; }
  void operator()(console::debug_start& r) {
    r = {resource(), node(), coin()};
    for (const auto& [key, d] : log_.all<cluster::directive_key>())
      if (key.kind == directive_kind::target_role && log_.resource(key.subject) != nullptr)
        r.resource.text = key.subject;
  }
  void operator()(console::ask_operations& r) { r.id = coin() ? operation().id : log_index{}; }
  void operator()(console::ask_preview& r) {
    r = {pick(random_, alternatives_of<operations::request>()), random_.next()};
    std::visit(*this, r.what);
  }
  void operator()(console::order& r) { std::visit(*this, static_cast<command::any_body&>(r.what)); }

  template <daemon_command T>
  void operator()(T&) {}
  void operator()(command::cleanup& r) { r = {resource(), coin() ? node() : node_name{}}; }
  void operator()(command::loss_accepted& r) {
    const auto& sets = log_.all<cluster::sync_set_key>();
    r = {sets.empty() || one_in(random_, 4) ? resource() : pick(random_, sets).first.resource, node()};
  }
  void operator()(command::level_set& r) { r.level = known_level; }
  void operator()(command::fork_report& r) { r.node = node(); }
  void operator()(command::node_removal& r) { r.node = node(); } // console_users requests the operation
  void operator()(command::ticket_set& r) {
    r = {std::string(drawn_ticket),
         coin() ? command::ticket_state::granted : static_cast<command::ticket_state>(random_.below(2))};
  }
  void operator()(command::attributes& r) {
    static constexpr std::array colours{"green", "yellow", "red"};
    r.items = {{node(), command::lifetime::reboot, std::string(health_attribute), pick(random_, colours)}};
  }
  void operator()(command::token_created& r) {
    for (auto& byte : r.key.bytes) byte = static_cast<std::byte>(random_.next());
    r.lifetime = std::chrono::minutes{1};
  }
  void operator()(command::token_revoked& r) {
    const auto& tokens = log_.all<cluster::token_key>();
    r.id = tokens.empty() ? command::id_of_token({}) : pick(random_, tokens).first.id;
  }
  void operator()(command::evacuation& r) {
    using enum command::evacuation_state;
    const auto& open = log_.all<cluster::evacuation_key>();
    r = open.empty() ? command::evacuation{node()} : pick(random_, open).second.value;
    r.state = r.state == pending ? running : r.state != running ? cleared : coin() ? done : abandoned;
  }
  void operator()(command::config_set& r) {
    r = {log_.config_version(), c_};
    auto& changed = pick(random_, r.configuration.resources);
    if (coin() || changed.numbered) return draw_one_key(r.configuration, random_);
    change_parameter(changed, random_.below(1000));
    if (!config::is_address(changed)) r.reloadable = {changed.name};
  }
  void operator()(command::directive& d) {
    switch (d.kind) {
    case directive_kind::standby: d.subject = node().text; break;
    case directive_kind::maintenance: d.subject = one_in(random_, 4) ? "" : coin() ? node().text : subject(); break;
    case directive_kind::target_role:
      d.subject = subject();
      d.role = one_in(random_, 4) ? config::role::started : config::role::stopped;
      break;
    case directive_kind::move:
      d.subject = subject();
      d.to = node();
      break;
    case directive_kind::fence:
      d.subject = node().text;
      d.lifted = true;
      break; // console::fence requests it
    case directive_kind::shutdown: break;
    case directive_kind::ban: ban(d); break;
    case directive_kind::restart: d.subject = subject(); break;
    case directive_kind::rolling: rolling(d); break;
    }
  }

  void operator()(command::operation_requested& r) {
    std::visit(*this, r.what);
    r.timeout = one_in(random_, 5) ? time_between(random_, 200ms, 3s) : time_between(random_, 40s, 120s);
  }
  void operator()(command::operation_cancelled& r) {
    const auto chosen = operation();
    r = {chosen.id, std::string(operations::kind_of(chosen.what))};
  }
  // Only a step that no client is asked for: a false report is outside the fault model. rolling_runner sends the
  // others.
  void operator()(command::operation_reported& r) { r = {operation().id, {node_name{"none"}}}; }

  void operator()(operations::leave& r) { r.node = node(); }
  void operator()(operations::remove_node& r) { // a node cannot remove itself
    r.node = node();
    if (r.node == here_) r.node = (c_.nodes.back().name == here_ ? c_.nodes.front() : c_.nodes.back()).name;
  }
  void operator()(operations::restart& r) {
    const auto at = instance();
    r = {one_in(random_, 4) ? subject() : at.resource.text, one_in(random_, 4) ? at.node : node_name{}};
  }
  void operator()(operations::switchover& r) {
    const auto at = instance();
    r = {one_in(random_, 4) ? subject() : at.resource.text, coin() ? at.node : node_name{},
         coin() ? node() : node_name{}};
  }
  void operator()(operations::revoke_ticket& r) {
    r.ticket = c_.tickets.empty() ? std::string(drawn_ticket) : pick(random_, c_.tickets).name;
    r.may_fence_any = !one_in(random_, 3);
    r.may_fence = {node()};
  }
  void operator()(operations::rolling_update& r) {
    if (!one_in(random_, 3)) r.nodes = {node(), node()};
    r.allow_outage = one_in(random_, 8);
    r.pause = time_between(random_, 0s, 4s);
    r.step_timeout = one_in(random_, 8) ? time_between(random_, 1s, 5s) : duration{60s};
    if (const auto* earlier = log_.directive(directive_kind::rolling, ""); earlier != nullptr && !one_in(random_, 4))
      r.resumes = operations::rolling_resumption{earlier->rolling.value().sequence, one_in(random_, 4), coin()};
  }

private:
  bool coin() { return one_in(random_, 2); }
  std::string number() { return std::to_string(random_.below(1000)); }
  node_name node() { return pick(random_, c_.nodes).name; }
  resource_name resource() { return pick(random_, c_.resources).name; }
  std::string subject() {
    return !c_.groups.empty() && one_in(random_, 4) ? pick(random_, c_.groups).name.text : resource().text;
  }

  cluster::holder_key instance() {
    const auto& holders = log_.all<cluster::holder_key>();
    return holders.empty() ? cluster::holder_key{resource(), 0, node()} : pick(random_, holders).first;
  }

  // Usually the newest one.
  operations::record operation() {
    const auto& all = log_.all<cluster::operation_key>();
    if (all.empty()) return {.id = log_.index()};
    return one_in(random_, 4) ? pick(random_, all).second.value : all.rbegin()->second.value;
  }

  // From a node on which the resource runs.
  void ban(command::directive& d) {
    const auto at = instance();
    d.subject = at.resource.text;
    d.node = at.node;
    if (const auto* r = log_.resource(d.subject); r != nullptr && r->promotable && coin())
      d.role = config::role::promoted;
  }

  void rolling(command::directive& d) {
    const auto* stored = log_.directive(d.kind, "");
    d.rolling = {.sequence = stored != nullptr ? stored->rolling.value().sequence + 1 : 1,
                 .remaining = {node()},
                 .runner = here_};
  }

  const log_view& log_;
  const config::cluster& c_;
  const node_name& here_;
  random_source& random_;
};

void add_orders(std::vector<console::request>& kinds) {
  auto add = [&]<class T>(const T& blank) {
    if constexpr (std::is_same_v<T, command::directive>)
      for (int kind = 0; kind <= static_cast<int>(command::last_directive); ++kind)
        kinds.emplace_back(console::order{command::directive{static_cast<directive_kind>(kind)}});
    else if constexpr (std::is_same_v<T, command::operation_requested>)
      for (const auto& kind : alternatives_of<operations::request>())
        kinds.emplace_back(console::order{command::operation_requested{kind}});
    else if constexpr (!daemon_command<T>)
      kinds.emplace_back(console::order{blank});
  };
  for (const auto& blank : alternatives_of<command::any_body>()) std::visit(add, blank);
}

} // namespace request_draws

const std::vector<console::request>& request_kinds() {
  static const auto all = [] {
    auto kinds =
        default_alternatives<console::request>(std::make_index_sequence<std::variant_size_v<console::any_request>>{});
    std::erase_if(kinds, [](const auto& r) { return std::holds_alternative<console::order>(r); });
    // Only a node of a plain pair without quorum accepts it.
    std::erase_if(kinds, [](const auto& r) { return std::holds_alternative<console::override_stand_in>(r); });
    request_draws::add_orders(kinds);
    return kinds;
  }();
  return all;
}

bool needs_operations(const console::request& kind) {
  if (const auto* order = std::get_if<console::order>(&kind)) return command::concerns_operation(order->what);
  return std::holds_alternative<console::ask_operations>(kind) || std::holds_alternative<console::ask_preview>(kind);
}

console::request draw_request(console::request kind, const log_view& log, const node_name& node,
                              random_source& random) {
  std::visit(request_draws::generator(log, node, random), kind);
  return kind;
}

std::string kind_name(const console::request& r) {
  const auto* order = std::get_if<console::order>(&r);
  if (order == nullptr) return alternative_name(r);
  if (const auto* asked = std::get_if<command::operation_requested>(&order->what))
    return fmt::format("operation {}", operations::kind_of(asked->what));
  const auto* directive = std::get_if<command::directive>(&order->what);
  return directive == nullptr ? alternative_name(order->what)
                              : fmt::format("directive {}", cli::name_of(directive->kind));
}

std::string describe(const exchange& done) {
  auto text = fmt::format("console {}: {}", kind_name(done.call.what), alternative_name(done.answer));
  if (const auto* failed = std::get_if<console::failed>(&done.answer)) text += ", " + failed->why;
  if (const auto* ordered = std::get_if<console::ordered>(&done.answer); ordered != nullptr && !done.was_applied())
    text += fmt::format(", {}", name_of(ordered->what.refused));
  if (const auto* preview = std::get_if<console::operation_preview>(&done.answer); preview && preview->judged.refusal)
    text += ", " + preview->judged.refusal->text;
  if (const auto* status = std::get_if<console::node_status>(&done.answer)) {
    text += cli::is_healthy(*status) ? ", ok" : ", not ok";
    if (status->cluster && status->cluster->survives)
      text += fmt::format(", survives {}", status->cluster->survives->tolerated_losses);
    for (const auto& problem : cli::problems(*status))
      text += fmt::format("; {} {}{}", console::entry_of(problem.cause.kind).name, problem.cause.node.text,
                          problem.cause.resource.text);
  }
  return text;
}

} // namespace troupe::sim
