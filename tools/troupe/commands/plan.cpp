// troupe plan [FILE]: what would change, and what the cluster would do. Nothing happens.
#include "conf/reader_view.hpp"
#include "messages/config/sites.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/client/views/forecast/plan_text.hpp"

namespace troupe::cli {

namespace plan_detail {

struct options : file_options {
  std::vector<std::string> failing, standby;
};

int show(const options& o, const cluster_file& file, const console::ask_plan& asked) {
  return ask_for<console::plan_answer>(o, asked, [&](const console::plan_answer& p) {
    if (o.json) {
      auto answer = plan_json(p);
      answer["diagnostics"] = json_of(file.found);
      print(answer);
    } else {
      std::fputs(plan_text(p).c_str(), stdout);
    }
    return ends_well(p) ? good : bad;
  });
}

int run(const options& o) {
  console::ask_plan asked;
  cluster_file file;
  if (!o.file.empty()) {
    file = read_to_run(o);
    if (!file.cluster) return refuse(o, file);
    const auto active = answer_to<console::config_answer>(o, console::ask_config{});
    if (active && conf::has_hidden_values(active->configuration))
      fail("warning: this plan ignores changes of values that are hidden from read-only users. Run it as root.");
    asked = plan_question(std::move(*file.cluster));
  }
  for (auto& n : o.standby) asked.standby.push_back(node_name{n});
  if (o.failing.empty()) return show(o, file, asked);
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    for (auto& name : o.failing) {
      if (asked.configuration ? config::names_site(*asked.configuration, name) : s.cluster && names_site(*s.cluster, name))
        asked.failing_sites.push_back(name);
      else
        asked.failing.push_back(node_name{name});
    }
    return show(o, file, asked);
  });
}

} // namespace plan_detail

void add_plan(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "plan", "Dry run: show what a change or a node failure would do",
              "  troupe plan cluster.toml\n"
              "  troupe plan\n"
              "  troupe plan --fail n1\n"
              "  troupe plan cluster.toml --standby n2 --json\n\n"
              "Nothing is changed. Without arguments, the plan shows the actions that are\n"
              "outstanding now. Steps with the same number run in parallel, after the earlier\n"
              "steps. The plan assumes that every step succeeds. The exit status is 1 if\n"
              "something would stay blocked; the reasons are listed at the end.");
  auto o = std::make_shared<plan_detail::options>();
  sub.add_option("FILE", o->file, "The cluster.toml to preview");
  sub.add_option("--fail", o->failing, "Assume that this node or site fails (repeatable)")
      ->type_name("NODE")
      ->allow_extra_args(false);
  sub.add_option("--standby", o->standby, "Assume that this node or site is in standby (repeatable)")
      ->type_name("NODE")
      ->allow_extra_args(false);
  add_keep_nodes(sub, *o);
  add_no_agents(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return plan_detail::run(*o); }; });
}

} // namespace troupe::cli
