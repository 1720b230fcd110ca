#include "tools/pacemaker/simulate/command.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/saved_text.hpp"
#include "conf/system_hosts.hpp"
#include "conf/toml/nearest.hpp"
#include "messages/types/printable.hpp"
#include "tools/pacemaker/cib/from_cib.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/cib_of.hpp"
#include "tools/pacemaker/simulate/cib_file.hpp"
#include "tools/pacemaker/simulate/plan_text.hpp"
#include "tools/pacemaker/simulate/status_json.hpp"
#include "tools/pacemaker/simulate/status_text.hpp"
#include "tools/pacemaker/simulate/what_if.hpp"
#include "tools/pacemaker/simulate/why.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <fstream>
#include <iostream>
#include <iterator>
#include <malloc.h>
#include <memory>

namespace troupe::pacemaker::simulate {

namespace {

std::string shown(const std::string& text) {
  return printable(text, "\n\t");
}

int fail(const std::string& sentence) {
  std::cerr << "troupe simulate: " << shown(sentence) << "\n";
  return 1;
}

terms terms_of(const arguments& args) {
  terms a{.at = args.now};
  if (!args.rules.empty()) a.by = args.rules == "2.1" ? pacemaker::rules::v2_1 : pacemaker::rules::v3_0;
  return a;
}

result<imported> load_cib(const arguments& args) {
  auto opened = open_cib(args.cib);
  if (!opened) return std::unexpected(opened.error());
  auto read = from_cib(**opened, args.clock(), terms_of(args));
  if (!read) return failure(fmt::format("{}: {}", args.cib, read.error().text));
  return read;
}

// What the scheduler would do is asked also of what this version cannot carry out.
const conf::abilities everything{.standards = {"ocf", "lsb", "systemd", "service", "upstart", "nagios", "heartbeat"},
                                 .promotable = true,
                                 .notify = true,
                                 .many_on_a_node = true};

result<imported> load_config(const arguments& args) {
  auto text = conf::read_text_file(args.config, conf::max_file);
  if (!text) return std::unexpected(text.error());
  conf::diagnostics found;
  auto root = conf::parse(text->text, found);
  config::cluster c;
  if (root) conf::resolve_host_names(*root, conf::resolve_host, found);
  if (root) c = conf::read_cluster_tree(*root, everything, found);
  if (!found.good()) return failure("\n" + found.text(args.config));
  std::optional<cib::contents> status;
  if (!args.status.empty()) {
    auto judged_in = text_of_cib(args.status);
    if (!judged_in) return std::unexpected(judged_in.error());
    auto parsed = cib::parse(std::move(*judged_in));
    if (!parsed) return failure(fmt::format("{}: {}", args.status, parsed.error().text));
    status = std::move(*parsed);
  }
  return from_cib(cib::cib_of(c, cib::order_of(*root), status ? &*status : nullptr), args.clock(), terms_of(args));
}

result<void> suppose(pacemaker::input& in, const arguments& args) {
  for (auto& n : args.fail)
    if (auto done = node_lost(in, n); !done) return done;
  for (auto& n : args.standby)
    if (auto done = node_in_standby(in, n); !done) return done;
  for (auto& r : args.without)
    if (auto done = resource_unwanted(in, r); !done) return done;
  return {};
}

result<void> known(const pacemaker::input& in, const std::vector<std::string>& asked) {
  std::vector<std::string> names;
  for (auto& r : in.resources) names.push_back(r.name);
  for (auto& name : asked) {
    auto at = [&](const std::string& n) { return contains(names, n); };
    if (!at(name) && !at(name.substr(0, name.rfind(':'))))
      return failure(fmt::format("there is no resource {}; {}", name, conf::suggestion(name, names, "resources")));
  }
  return {};
}

int explain(const arguments& args, const pacemaker::input& in, const pacemaker::outcome& o) {
  auto answers = nlohmann::json::array();
  std::string text;
  for (auto& name : args.why) {
    text += why_text(in, o, name);
    answers.push_back(why_json(in, o, name));
    if (answers.back()["primitives"].empty()) return fail(fmt::format("{}: there is no instance with that number", name));
  }
  std::cout << (args.json ? printable_json(answers.dump(2)) + "\n" : shown(text));
  return 0;
}

void print(pacemaker::input in, const pacemaker::outcome& o) {
  std::cout << "Current cluster status:\n"
            << shown(in.ticket_dependencies.empty() ? status_text(in, o.state, true) : reported_text(in, true));
  std::cout << "\nTransition Summary:\n" << shown(summary_text(in, o));
  std::cout << "\nExecuting Cluster Transition:\n" << shown(execution_text(in, o));
  std::cout << "\nRevised Cluster Status:\n" << shown(reported_text(pacemaker::execute(std::move(in), o), false));
}

// Memory that was freed is used again soon: to give it back to the system and touch it anew would cost more than
// reading what is put there.
void keep_freed_memory() {
  constexpr int much = 256 << 20;
  mallopt(M_TRIM_THRESHOLD, much);
  mallopt(M_MMAP_THRESHOLD, much);
}

} // namespace

int simulate(const arguments& args) {
  keep_freed_memory();
  auto imported = args.config.empty() ? load_cib(args) : load_config(args);
  if (!imported) return fail(imported.error().text);
  for (auto& w : imported->warnings) std::cerr << "warning: " << shown(w) << "\n";
  auto& in = imported->input;
  if (auto supposed = suppose(in, args); !supposed) return fail(supposed.error().text);
  if (auto fine = known(in, args.why); !fine) return fail(fine.error().text);
  auto outcome = pacemaker::schedule(in);
  if (!args.why.empty()) return explain(args, in, outcome);
  if (args.json) {
    auto all = to_json(in, outcome);
    all["warnings"] = imported->warnings;
    all["current"] = in.ticket_dependencies.empty() ? status_json(in, outcome.state, true) : reported_json(in, true);
    all["revised"] = reported_json(pacemaker::execute(std::move(in), outcome), false);
    std::cout << printable_json(all.dump(2)) << "\n";
  } else {
    print(std::move(in), outcome);
  }
  return 0;
}

} // namespace troupe::pacemaker::simulate
