#include "tests/simulated/requests/requests.hpp"

#include "messages/promotion.hpp"
#include "tests/simulated/requests/states.hpp"
#include "tools/sim/requests/catalog.hpp"

namespace troupe::sim::request_matrix {

namespace requests {

using command::directive_kind;
using config::role;
using list = std::vector<test_request>;

const std::set<std::string> web{"fs", "app"};
const std::set<std::string> everything{"fs", "app", "db", primary_of("db"), "vip", "cache", "tape", "billing", "sql"};

console::request order(command::body what) {
  return console::order{std::move(what)};
}

console::request directive(command::directive d) {
  return order(std::move(d));
}

console::request operation(operations::request what) {
  return order(command::operation_requested{std::move(what)});
}

void add_node_requests(list& all, const std::string& title, const node_name& node) {
  auto stays_off = [node](test_cluster& in) { in.strike(faults::fence_on_fails{{node}}); };
  const list more{
      {"standby", directive({directive_kind::standby, node.text}), node},
      {"leave", operation(operations::leave{node}), node},
      {"leave --force", console::leave{false}, node},
      {"node remove", operation(operations::remove_node{node}), node},
      {"fence", console::fence{node, {}, "test"}, node, {}, {node}},
      {"fence without power-on", console::fence{node, {}, "test"}, node, {}, {node}, stays_off},
  };
  for (auto each : more) all.push_back(std::move(each)), all.back().name += " of the " + title;
  if (node != busy_node) return;
  all.push_back({"leave of an older client", console::leave{true}, node});
  all.push_back({"fence --take-back", directive({directive_kind::fence, node.text, true}), node});
}

void add_directives(list& all, test_cluster& c) {
  auto target_role = [](const char* subject, role wanted) {
    return directive({directive_kind::target_role, subject, false, wanted});
  };
  auto ban = [](const char* subject, const node_name& node, role from = {}, bool lifted = false) {
    return directive({.kind = directive_kind::ban, .subject = subject, .lifted = lifted, .role = from, .node = node});
  };
  const auto last = c.shape().last_full_node();
  const command::rolling_progress progress{.sequence = 1, .remaining = {busy_node}, .runner = tape_node};
  const list more{
      {"stop of a group", target_role("web", role::stopped), {}, web},
      {"stop of a member", target_role("fs", role::stopped), {}, {"fs"}},
      {"stop of a promotable", target_role("db", role::stopped), {}, {"db", primary_of("db")}},
      {"stop of a clone", target_role("cache", role::stopped), {}, {"cache"}},
      {"demote", target_role("db", role::started), {}, {primary_of("db")}},
      {"start", target_role("billing", role::started)},
      {"start --as-configured", directive({directive_kind::target_role, "billing", true})},
      {"move of a group", directive({.kind = directive_kind::move, .subject = "web", .to = tape_node})},
      {"move of a primary", directive({.kind = directive_kind::move, .subject = "db", .to = last})},
      {"unmove", directive({directive_kind::move, "web", true})},
      {"ban of a group", ban("web", busy_node)},
      {"ban of a primary", ban("db", busy_node, role::promoted)},
      {"ban of a pinned resource", ban("tape", tape_node)},
      {"unban", ban("vip", tape_node, {}, true)},
      {"unstandby", directive({directive_kind::standby, last.text, true})},
      // Maintenance names the resources that the cluster must no longer recover.
      {"maintenance of the cluster", directive({directive_kind::maintenance}), {}, everything},
      {"maintenance of a group", directive({directive_kind::maintenance, "web"}), {}, web},
      {"maintenance of a node", directive({directive_kind::maintenance, tape_node.text})},
      {"maintenance off", directive({directive_kind::maintenance, "cache", true})},
      {"shutdown --all", directive({directive_kind::shutdown}), {}, everything},
      {"restart of an older client", directive({directive_kind::restart, "web"})},
      {"rolling of an older client", directive({.kind = directive_kind::rolling, .rolling = progress})},
  };
  all.insert(all.end(), more.begin(), more.end());
}

// As `troupe` sends them: the daemon chooses the node or the role.
void add_incomplete_directives(list& all) {
  const auto typed = [](command::directive d) {
    return console::order{.what = std::move(d), .review = {{.is_incomplete = true, .with_baseline = true}}};
  };
  const list more{
      {"start without a role", typed({directive_kind::target_role, "db"})},
      {"move of a group without a node", typed({directive_kind::move, "web"})},
      {"move of a primary without a node", typed({directive_kind::move, "db"})},
      {"ban without a node", typed({directive_kind::ban, "web"})},
  };
  all.append_range(more);
}

void add_operations(list& all, test_cluster& c) {
  const auto& known = c.log().all<cluster::operation_key>();
  const auto newest = known.empty() ? operations::record{} : known.rbegin()->second.value;
  auto patch_breaks_app = [](test_cluster& in) {
    in.on_patch([&in](const node_name& node) { in.strike(faults::agent_fails{{node}, "app", "start"}); });
  };
  const list more{
      {"restart of a group", operation(operations::restart{"web"})},
      {"restart of a member", operation(operations::restart{"fs"})},
      {"restart of a promotable", operation(operations::restart{"db"})},
      {"switchover of a group", operation(operations::switchover{"web"})},
      {"switchover of a primary", operation(operations::switchover{"db", {}, tape_node})},
      {"rolling with a reboot", operation(operations::rolling_update{.nodes = {busy_node}, .expect_reboot = true}),
       busy_node},
      {.name = "rolling --allow-outage with a bad patch",
       .what = operation(operations::rolling_update{.allow_outage = true}),
       .prepare = patch_breaks_app,
       .breaks_starts = true},
      {"ticket revoke",
       operation(operations::revoke_ticket{ticket_name, {busy_node}}),
       busy_node,
       {"billing"},
       {busy_node}},
      {"operation cancel", order(command::operation_cancelled{newest.id, std::string(kind_of(newest.what))}),
       busy_node},
      {"rolling --cancel --force",
       order(command::operation_reported{newest.id, {busy_node, operations::rolling_event::released}}), busy_node},
  };
  all.insert(all.end(), more.begin(), more.end());
}

void add_configurations(list& all, test_cluster& c) {
  auto apply = [&](const std::function<void(config::cluster&)>& edit) {
    auto next = c.log().config();
    edit(next);
    return console::order{command::config_set{c.log().config_version(), next}, console::change_terms{c.log().config()}};
  };
  auto resource = [](config::cluster& in, const char* name) {
    return std::ranges::find(in.resources, resource_name{name}, &config::resource::name);
  };
  auto forbid_web = [](config::cluster& in) {
    std::ranges::find(in.locations, "web", &config::location::what)->weight = score::minus_infinity();
  };
  const list more{
      {"apply of a parameter", apply([&](auto& in) { resource(in, "fs")->params["size"] = "2"; })},
      {"apply of a location", apply(forbid_web)},
      {"apply of a stopped member", apply([&](auto& in) { resource(in, "fs")->target = role::stopped; }), {}, {"fs"}},
      {"apply of a removal", apply([&](auto& in) { in.resources.erase(resource(in, "cache")); }), {}, {"cache"}},
  };
  all.insert(all.end(), more.begin(), more.end());
}

void add_others(list& all, test_cluster& c) {
  const auto last = c.shape().last_full_node();
  const auto* pending = c.log().find(cluster::evacuation_key{last});
  const auto boot = c.log().find(cluster::member_key{last})->boot;
  const command::attribute_item no_score{tape_node, command::lifetime::forever,
                                         promotion_attribute(resource_name{"db"}), "-1"};
  const command::attribute_item colour{tape_node, command::lifetime::forever, "colour", "red"};
  const list more{
      // An operator who confirms a running node is outside the fault model, but the cluster refuses an online one.
      {"fence --confirmed-off", console::fence{last, boot, "checked"}, last},
      {.name = "node remove of an older client",
       .what = order(command::node_removal{last, c.log().find(cluster::member_key{last})->session}),
       .target = last,
       .needs_drain = true},
      {"ticket standby", order(command::ticket_set{ticket_name, command::ticket_state::standby}), {}, {"billing"}},
      {"cleanup", order(command::cleanup{resource_name{"app"}})},
      {"attribute set", order(command::attributes{{no_score}})},
      {"attribute of an agent", console::note_attribute{colour}},
      {"debug-start", console::debug_start{resource_name{"billing"}, busy_node}},
      {"raise-level", order(command::level_set{known_level})},
      {"token create", order(command::token_created{{{std::byte{8}}}, {}, 1h})},
      {"token revoke", order(command::token_revoked{command::id_of_token(token_key)})},
      {"evacuation abandon", order(command::evacuation{last, pending != nullptr ? pending->fenced : log_index{},
                                                       command::evacuation_state::abandoned})},
      {"removal of a fork's record", order(command::fork_report{last})},
      {"init", console::init{c.log().config()}},
      {"promote --lose-data", order(command::loss_accepted{resource_name{"sql"}, tape_node})},
      {"promote --lose-data beside a primary", order(command::loss_accepted{resource_name{"db"}, tape_node})},
  };
  all.insert(all.end(), more.begin(), more.end());
}

// A new type of request counts as changing until it is listed here.
bool is_read_only(const console::request& kind) {
  using namespace console;
  return std::visit(
      []<class T>(const T&) {
        return any_type_of<T, ask_status, ask_actors, ask_history, ask_why, ask_plan, ask_attribute, ask_attributes,
                           ask_config, ask_versions, ask_node, watch, ask_evacuations, ask_tokens, ask_backup, reseal,
                           ask_operations, ask_preview>;
      },
      static_cast<const any_request&>(kind));
}

} // namespace requests

std::vector<test_request> test_requests(test_cluster& c) {
  using namespace requests;
  list all;
  add_directives(all, c);
  add_operations(all, c);
  add_configurations(all, c);
  add_others(all, c);
  add_node_requests(all, "busy node", busy_node);
  add_node_requests(all, "node with tape", tape_node);
  add_incomplete_directives(all);
  if (const auto idle = c.shape().idle_node(); !idle.empty()) add_node_requests(all, "idle node", idle);
  return all;
}

std::vector<std::string> untested_kinds(const std::vector<test_request>& tested) {
  std::vector<std::string> missing;
  for (const auto& kind : request_kinds()) {
    auto is_of_kind = [&](const test_request& r) { return kind_name(r.what) == kind_name(kind); };
    if (!requests::is_read_only(kind) && std::ranges::none_of(tested, is_of_kind)) missing.push_back(kind_name(kind));
  }
  return missing;
}

} // namespace troupe::sim::request_matrix
