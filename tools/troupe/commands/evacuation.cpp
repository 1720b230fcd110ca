// troupe evacuation: lists evacuations, and records their progress.
#include "tools/client/views/show.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"

#include <map>

namespace troupe::cli {

namespace evacuation_command {

using step = command::evacuation_state;
const std::map<std::string, step> verbs{
    {"start", step::running}, {"complete", step::done}, {"abandon", step::abandoned}, {"clear", step::cleared}};

struct options : talk_options {
  std::string verb, node, problem;
  std::uint64_t fenced = 0;
};

std::string state_name(step s) {
  return std::string(command::evacuation_state_names.at(static_cast<std::size_t>(s)));
}

int show(const options& o, const console::evacuation_list& list) {
  auto json = nlohmann::ordered_json::array();
  std::vector<table_row> rows{{"NODE", "STATE", "FENCED IN ENTRY", "PROBLEM"}};
  for (const auto& e : list.items) {
    json.push_back(
        {{"node", e.node.text}, {"state", state_name(e.state)}, {"fenced", e.fenced.value}, {"problem", e.problem}});
    rows.push_back({e.node.text, state_name(e.state), std::to_string(e.fenced.value), e.problem});
  }
  if (o.json)
    print({{"evacuations", json}});
  else
    std::fputs(list.items.empty() ? "No evacuations\n" : table_of(rows).c_str(), stdout);
  return good;
}

bool is_member(const options& o) {
  const auto s = answer_to<console::node_status>(o, console::ask_status{});
  return s && s->cluster && std::ranges::count(s->cluster->members, node_name{o.node}, &console::member_line::node) > 0;
}

int record(const options& o, const console::evacuation_list& list) {
  if (o.node.empty())
    return fail(o, because(refusal_kind::invalid_argument), "name the node: troupe evacuation " + o.verb + " NODE");
  auto found = std::ranges::find(list.items, node_name{o.node}, &command::evacuation::node);
  if (found == list.items.end()) {
    const auto cause = because(refusal_kind::wrong_state, {{"node", o.node}});
    const auto state = o.node + " has no evacuation";
    const auto why = state + ". One begins when a node with `evacuate = true` is powered off by fencing.";
    return o.verb != "start" && is_member(o) ? nothing_to_do(o, cause, why, state) : fail(o, cause, why);
  }
  command::evacuation next{found->node, o.fenced == 0 ? found->fenced : log_index{o.fenced}, verbs.at(o.verb),
                           console::cut(o.problem, command::max_note)};
  if (o.if_needed && next == *found)
    return unchanged(o, "the evacuation of " + o.node + " is " + state_name(next.state));
  return give_order(o, next, "Evacuation of " + o.node + " is " + state_name(next.state));
}

int run(const options& o) {
  return ask_for<console::evacuation_list>(o, console::ask_evacuations{}, [&](const console::evacuation_list& list) {
    return o.verb.empty() ? show(o, list) : record(o, list);
  });
}

} // namespace evacuation_command

void add_evacuation(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "evacuation", "List or abandon evacuations of fenced compute hosts",
                      "  troupe evacuation\n"
                      "  troupe evacuation abandon compute1\n\n"
                      "After a node with `evacuate = true` is fenced, no resource starts on it until\n"
                      "its evacuation is complete or abandoned. The evacuation agent reports its\n"
                      "progress with start, complete and clear.");
  auto o = std::make_shared<evacuation_command::options>();
  sub.add_option("ACTION", o->verb, "abandon, start, complete or clear")
      ->check(CLI::IsMember({"abandon", "start", "complete", "clear"}));
  sub.add_option("NODE", o->node, "The fenced node");
  sub.add_option("--fenced", o->fenced, "Fail unless this history entry is the node's latest fencing")
      ->type_name("ENTRY");
  sub.add_option("--problem", o->problem, "Report why the evacuation cannot continue");
  add_request_options(sub, *o);
  const work run = [o] { return with_settle(*o, {}, [&] { return evacuation_command::run(*o); }); };
  sub.callback([o, run, &chosen] {
    if (o->verb.empty()) o->may_follow = false;
    chosen = [o, run] { return o->if_needed ? after_catch_up(*o, run) : run(); };
  });
}

} // namespace troupe::cli
