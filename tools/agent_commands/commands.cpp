#include "tools/agent_commands/commands.hpp"

#include "agents/ocf/node_number.hpp"
#include "messages/events/text.hpp"
#include "tools/agent_commands/cib_text.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/resource_text.hpp"
#include "tools/client/ask.hpp"

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <strings.h>
#include <thread>

namespace troupe::agent_commands {

namespace {

using namespace std::chrono_literals;

constexpr unsigned patience = 15;       // seconds; the daemon answers before that, also without a leader
constexpr auto look_again = 200ms;      // for what is waited for
constexpr int most_rewrites = 5;        // of a configuration that others change at the same time

// Some answer of this kind, or an exit code.
template <class Wanted>
result<Wanted> asked(const console::request& r, int& code) {
  auto told = ask_daemon(r);
  code = told.code;
  if (code == ok)
    if (auto* wanted = std::get_if<Wanted>(&told.what)) return std::move(*wanted);
  if (code == ok) code = say_why("unexpected response from the daemon. Use the same version for all Troupe programs.",
                                 error);
  return failure("no answer");
}

void print(const std::string& text) {
  std::fwrite(text.data(), 1, text.size(), stdout);
}

int print_if(const std::optional<std::string>& value) {
  if (!value) return no_such;
  return print(*value + "\n"), ok;
}

// An order of an operator; that what he takes back did not stand is no fault.
int give(const console::request& what) {
  int code = ok;
  auto told = asked<console::ordered>(what, code);
  if (!told) return code;
  auto refused = told->what.refused;
  return refused == refusal::none || refused == refusal::no_directive ? int{ok}
                                                                      : say_why(std::string(plain_text(refused)), error);
}

bool same_name(const std::string& a, const std::string& b) {
  return ::strcasecmp(a.c_str(), b.c_str()) == 0;
}

// Some agents name their node as the machine is called (`uname -n`). That means this one, unless another node is called
// so.
result<node_name> meant(const node_name& named, const surroundings& from, int& code) {
  if (from.host.empty() || !same_name(named.text, from.host) || same_name(named.text, from.node)) return named;
  auto s = asked<console::node_status>(console::ask_status{}, code);
  if (!s) return tl::unexpected(s.error());
  bool another = s->cluster && std::ranges::any_of(s->cluster->members,
                                                   [&](auto& m) { return same_name(m.node.text, named.text); });
  return another ? named : node_name{from.node};
}

int query_all(attribute_order o) {
  int code = ok;
  auto all = asked<console::attribute_list>(console::ask_attributes{}, code);
  if (!all) return code;
  if (all->left_out > 0) return say_why("the cluster has too many attributes for one response", error);
  std::erase_if(all->items, [&](auto& i) { return i.name != o.item.name || i.lasts != o.item.lasts; });
  for (auto& item : all->items) {
    o.item.node = item.node;
    print(text_of(o, item.value.value_or("")));
  }
  return all->items.empty() ? no_such : ok;
}

int do_it(attribute_order o, const surroundings& from) {
  if (o.wanted == attribute_order::what::nothing) return ok;
  if (o.instead) return give(*o.instead);
  int code = ok;
  auto node = meant(o.item.node, from, code);
  if (!node) return code;
  o.item.node = *node;
  if (o.wanted == attribute_order::what::query && o.of_all) return query_all(std::move(o));
  if (o.adds) {
    auto was = asked<console::attribute_value>(console::ask_attribute{o.item.node, o.item.lasts, o.item.name}, code);
    if (!was) return code;
    o.item.value = increased(was->value, *o.adds);
  }
  if (o.wanted != attribute_order::what::query) {
    (void)asked<console::noted>(console::note_attribute{o.item}, code);
    return code;
  }
  if (bool name = o.item.name == "cluster-name"; o.item.node.empty() && (name || o.item.name == "stonith-enabled")) {
    auto s = asked<console::node_status>(console::ask_status{}, code);
    if (!s) return code;
    const auto* fences = s->cluster && s->cluster->fencing != config::fencing_policy::off ? "true" : "false";
    if (s->cluster) return print(text_of(o, name ? s->cluster->name : fences)), ok;
  }
  auto told = asked<console::attribute_value>(console::ask_attribute{o.item.node, o.item.lasts, o.item.name}, code);
  if (!told) return code;
  auto value = told->value ? told->value : o.otherwise;
  if (!value) return no_such;
  return print(text_of(o, *value)), ok;
}

int do_it(const node_question& q, const surroundings& from) {
  using what = node_question::what;
  if (q.wanted == what::name) return print(from.node + "\n"), ok;
  int code = ok;
  auto s = asked<console::node_status>(console::ask_status{}, code);
  if (!s) return code;
  if (q.wanted == what::quorum) return print(has_quorum(*s) ? "1\n" : "0\n"), ok;
  if (q.wanted == what::partition) {
    std::string line;
    for (auto& m : partition_of(*s)) line += m + " ";
    return print(line + "\n"), ok;
  }
  auto all = numbers_of(*s);
  if (!all) return say_why(all.error().text, error);
  if (q.wanted == what::list) {
    for (auto& n : *all) print(std::to_string(n.number) + " " + n.name + (n.member ? " member\n" : " lost\n"));
    return ok;
  }
  auto found = std::ranges::find_if(*all, [&](auto& n) {
    return q.wanted == what::number ? n.name == from.node : std::to_string(n.number) == q.number;
  });
  if (found == all->end()) return no_such;
  return print_if(q.wanted == what::number ? std::to_string(found->number) : found->name);
}

int ban(const resource_order& o) {
  int code = ok;
  for (int i = 0; i < most_rewrites; ++i) {
    auto now = asked<console::config_answer>(console::ask_config{}, code);
    if (!now) return code;
    auto next = banned(now->configuration, o.resource, node_name{o.node});
    if (!next) return say_why(next.error().text, no_such);
    if (*next == now->configuration) return ok;
    auto told = asked<console::ordered>(console::order{command::config_set{now->version, std::move(*next)}}, code);
    if (!told) return code;
    if (told->what.refused == refusal::none || told->what.refused == refusal::nothing_changes) return ok;
    if (told->what.refused != refusal::stale_config) return say_why(std::string(plain_text(told->what.refused)), error);
  }
  return say_why("the configuration keeps changing concurrently. Try again.", error);
}

int settle(const resource_order& o) {
  for (duration waited{}; waited < o.patience; waited += look_again) {
    std::this_thread::sleep_for(look_again);
    int code = ok;
    auto s = asked<console::node_status>(console::ask_status{}, code);
    if (!s) return code;
    if (is_settled(*s)) return ok;
  }
  return say_why("timed out: actions are still outstanding. Check `troupe status`.", timed_out);
}

int do_it(const resource_order& o, const surroundings&) {
  using what = resource_order::what;
  if (o.wanted == what::cleanup)
    return give(console::order{command::cleanup{resource_name{o.resource}, node_name{o.node}}});
  if (o.wanted == what::ban) return ban(o);
  if (o.wanted == what::settle) return settle(o);
  int code = ok;
  if (o.wanted == what::meta || o.wanted == what::parameter) {
    auto c = asked<console::config_answer>(console::ask_config{}, code);
    if (!c) return code;
    return print_if(o.wanted == what::meta ? meta_of(c->configuration, o.resource, o.name)
                                           : parameter_of(c->configuration, o.resource, o.name));
  }
  auto s = asked<console::node_status>(console::ask_status{}, code);
  if (!s) return code;
  auto lines = o.wanted == what::operations ? operations_of(*s, o.resource, o.node)
                                            : where_is(*s, o.resource, o.wanted == what::nodes);
  if (!lines) return say_why("there is no resource or group " + o.resource, no_such);
  if (lines->empty() && o.wanted == what::locate) return say_why("resource " + o.resource + " is NOT running", ok);
  for (auto& line : *lines) print(line + "\n");
  return ok;
}

int do_it(const monitor_order& o, const surroundings&) {
  if (o.stays || !o.file.empty()) return watch_cluster(o);
  int code = ok;
  auto s = asked<console::node_status>(console::ask_status{}, code);
  if (s) print(o.as == monitor_order::form::xml ? monitor_xml(*s) : monitor_text(*s));
  return code;
}

int do_it(const cib_question& q, const surroundings&) {
  int code = ok;
  auto s = asked<console::node_status>(console::ask_status{}, code);
  if (!s) return code;
  auto attributes = asked<console::attribute_list>(console::ask_attributes{}, code);
  if (!attributes) return code;
  if (attributes->left_out > 0) return say_why("the cluster has too many attributes for one response", error);
  auto cib = cib_of(*s, *attributes);
  if (!q.xpath) return print(cib), ok;
  auto found = select(cib, *q.xpath);
  if (!found) return say_why(found.error().text, usage);
  if (!*found) return say_why("nothing matches " + *q.xpath, no_such);
  return print(**found), ok;
}

int do_it(const plan_question&, const surroundings&) {
  int code = ok;
  auto plan = asked<console::plan_answer>(console::ask_plan{}, code);
  if (!plan) return code;
  print("\nTransition Summary:\n");
  for (auto& step : plan->steps)
    if (step.kind == console::step_kind::act) print("  * " + step.what + "\n");
  return ok;
}

const console::member_line* find(const console::node_status& s, const node_name& node) {
  if (!s.cluster) return nullptr;
  auto found = std::ranges::find(s.cluster->members, node, &console::member_line::node);
  return found == s.cluster->members.end() ? nullptr : &*found;
}

bool is_to_be_fenced(const console::cluster_status& c, const std::string& node) {
  auto ordered = [&](auto& d) { return d.kind == command::directive_kind::fence && d.subject == node; };
  auto open = [&](auto& a) { return !a.failed && a.target.text == node; };
  return std::ranges::any_of(c.directives, ordered) || std::ranges::any_of(c.attempts, open);
}

// Of a dead node: that resource, or any if none is named, does not accept the proof.
bool holds(const console::node_status& s, const node_name& node, const std::string& resource) {
  return std::ranges::any_of(s.cluster->holders, [&](auto& h) {
           return h.node == node && (resource.empty() || h.resource.text == resource);
         });
}

// Who asks for it goes on when the node is dead, so it is good only when that is proved.
int do_it(const fence_order& o, const surroundings& from) {
  int code = ok;
  auto before = asked<console::node_status>(console::ask_status{}, code);
  if (!before) return code;
  auto* m = find(*before, o.target);
  if (!m) return say_why("there is no node " + o.target.text + " in this cluster", no_such);
  if (before->cluster->fencing == config::fencing_policy::off) return say_why("fencing is off", error);
  auto boot = m->boot;
  auto is_dead = [&](const console::node_status& s) {
    auto* now = find(s, o.target);
    return now && (now->boot != boot || (now->here == console::presence::down && !holds(s, o.target, from.resource)));
  };
  if (is_dead(*before)) return ok;
  if (m->here != console::presence::down && !is_to_be_fenced(*before->cluster, o.target.text)) {
    // Two that ask for each other's death must not both get it.
    if (is_to_be_fenced(*before->cluster, from.node)) return say_why(from.node + " is itself about to be fenced", error);
    if (code = give(console::fence{.target = o.target}); code != ok) return code;
  }
  for (duration waited{}; waited < o.patience; waited += look_again) {
    std::this_thread::sleep_for(look_again);
    auto s = asked<console::node_status>(console::ask_status{}, code);
    if (!s) return code;
    if (is_dead(*s)) return ok;
  }
  return say_why(o.target.text + " is not fenced yet. The request stays active; check `troupe status`.", timed_out);
}

int do_it(const controller_question& q, const surroundings& from) {
  int code = ok;
  auto node = meant(q.node, from, code);
  if (!node) return code;
  auto s = asked<console::node_status>(console::ask_status{}, code);
  if (!s) return code;
  auto state = controller_state(*s, *node);
  if (!state) return say_why(node->text + " is not an online node of this cluster", error);
  return print("Controller on " + node->text + " in state " + *state + ": ok\n"), ok;
}

// That of the Pacemaker whose ways the agents find here; it says which words they may use.
int do_it(const version_question&, const surroundings&) {
  return print("Pacemaker 2.1.5\n"), ok;
}

} // namespace

int say_why(const std::string& why, int code) {
  std::fprintf(stderr, "%s\n", why.c_str());
  return code;
}

heard ask_daemon(const console::request& r) {
  cli::talk_options o;
  auto* where = std::getenv("TROUPE_CONTROL");
  o.socket = where ? where : "/run/troupe/control.sock";
  o.wait = patience;
  auto told = cli::ask(o, r);
  if (auto* none = std::get_if<cli::no_answer>(&told))
    return {say_why(none->why, none->status == cli::unreachable ? disconnected : timed_out), {}};
  auto& answer = std::get<console::answer>(told);
  if (auto* failed = std::get_if<console::failed>(&answer)) return {say_why(failed->why, error), {}};
  return {ok, std::move(answer)};
}

int carry_out(const order& what, const surroundings& from) {
  return std::visit([&](auto& o) { return do_it(o, from); }, what);
}

} // namespace troupe::agent_commands
