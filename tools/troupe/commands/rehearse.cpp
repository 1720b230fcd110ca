// troupe rehearse [FILE]: what the loss of each node, pair, fence device and network would mean. Nothing happens.
#include "messages/config/sites.hpp"
#include "tools/client/views/forecast/rehearsal.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/client/views/status/survival.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/simulated_storms.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>

namespace troupe::cli {

namespace rehearse_command {

constexpr std::size_t max_pairs = 120; // of 16 nodes; of a larger cluster those of the first ones

struct options : file_options {
  bool simulate = false;
  std::uint64_t storms = 100;
};

struct no_answer_to_it : std::runtime_error {
  explicit no_answer_to_it(no_answer none)
    : std::runtime_error(none.why)
    , error(std::move(none)) {}
  explicit no_answer_to_it(const std::string& why)
    : no_answer_to_it(no_answer{bad, why}) {}
  no_answer error;
};

// What the daemon says; all questions of a rehearsal need their answer.
template <class Wanted>
Wanted asked(const talk_options& o, const console::request& r) {
  auto heard = answer_to<Wanted>(o, r);
  if (!heard) throw no_answer_to_it(heard.error());
  return std::move(*heard);
}

class rehearsal {
public:
  rehearsal(const talk_options& o, std::optional<config::cluster> file)
    : options_(o)
    , file_(std::move(file))
    , config_(file_ ? *file_ : asked<console::config_answer>(o, console::ask_config{}).configuration)
    , times_(config_, asked<console::event_list>(o, console::ask_history{console::max_history}).events)
    , calm_(plan({file_})) {
    if (!file_) status_ = asked<console::node_status>(o, console::ask_status{.with_survival = true});
  }

  std::vector<loss> all() {
    if (!calm_.refused.empty()) throw no_answer_to_it(calm_.refused);
    std::vector<loss> out;
    for (const auto& n : config_.nodes) out.push_back(without(lost_thing::node, n.name.text, {n.name}));
    for (const auto& site : config::sites_of(config_)) out.push_back(without_site(site));
    pairs(out);
    for (const auto& d : config_.devices) out.push_back(without_device(d, out));
    for (const auto& n : networks_of(config_, calm_.dead_addresses)) out.push_back(without_network(n, out));
    return out;
  }

  [[nodiscard]] std::optional<stamp> unled() const { return calm_.unled; }

  // Plans assume that a resource that is down can be started.
  [[nodiscard]] std::string outage_warning() const {
    if (!status_.cluster || !status_.cluster->survives) return {};
    const auto& obstacle = status_.cluster->survives->obstacle;
    if (!obstacle || obstacle->kind != console::obstacle_kind::resources_down) return {};
    return "WARNING: " + obstacle_text(*obstacle, words_of(*obstacle)) + "\n\n";
  }

  // Nodes that run resources and cannot be fenced now.
  [[nodiscard]] std::vector<std::string> unprovable() const {
    const auto& s = status_;
    std::vector<std::string> out;
    if (!s.cluster || s.cluster->fails_over_by_lease) return out;
    for (const auto& m : s.cluster->members)
      if (m.unprovable &&
          std::ranges::any_of(s.cluster->holders, [&](const auto& h) { return h.node == m.node && !h.pair_failover; }))
        out.push_back(m.node.text);
    return out;
  }

  storms_told storms(const std::string& simulator, std::uint64_t count) {
    auto told = simulate_storms(simulator, config_, times_, count, options_.json);
    if (!told) throw no_answer_to_it(told.error().text);
    return *told;
  }

private:
  console::plan_answer plan(console::ask_plan question) {
    question.settled = file_.has_value();
    question.with_effects = true;
    auto planned = asked<console::plan_answer>(options_, question);
    if (planned.refused.empty() && !planned.effects) throw no_answer_to_it(outdated_daemon());
    return planned;
  }

  loss without(lost_thing kind, std::string name, const std::vector<node_name>& nodes) {
    const auto planned = plan({.configuration = file_, .failing = nodes, .cut_off = kind == lost_thing::network});
    return judge_loss(kind, std::move(name), config_, planned, times_);
  }

  loss without_site(const std::string& site) {
    return judge_loss(lost_thing::site, site, config_, plan({.configuration = file_, .failing_sites = {site}}), times_);
  }

  void pairs(std::vector<loss>& out) {
    const auto& nodes = config_.nodes;
    std::size_t done = 0;
    for (std::size_t i = 0; i < nodes.size() && nodes.size() > 2; ++i)
      for (std::size_t j = i + 1; j < nodes.size() && done < max_pairs; ++j, ++done)
        out.push_back(without(lost_thing::pair, nodes[i].name.text + " and " + nodes[j].name.text,
                              {nodes[i].name, nodes[j].name}));
  }

  // `known`: the losses of all nodes come first. That of an offline node was not rehearsed.
  static std::vector<node_name> online_among(std::vector<node_name> nodes, const std::vector<loss>& known) {
    std::erase_if(nodes, [&](const node_name& n) {
      return !std::ranges::find(known, n.text, &loss::name)->not_rehearsed.empty();
    });
    return nodes;
  }

  loss without_device(const config::fence_device& d, const std::vector<loss>& known) {
    auto rest = config_;
    std::erase_if(rest.devices, [&](const config::fence_device& other) { return other.name == d.name; });
    std::vector<target_loss> targets;
    for (const auto& t : d.targets)
      targets.push_back({t, *std::ranges::find(known, t.text, &loss::name),
                         judge_loss(lost_thing::node, t.text, rest, plan({rest, {t}}), times_)});
    auto out = judge_device(d.name, targets);
    if (std::ranges::count(calm_.last_sbd_disks, d.name) == 0) return out;
    auto online = online_among(d.targets, known);
    auto reset = judge_loss(lost_thing::device, d.name.text, rest, plan({rest, online}), times_);
    reset.resets = true;
    reset.waiting = out.waiting;
    reset.why = "if one disk fails, sbd resets every node that uses it";
    reset.remedy = "Use three working disks.";
    return reset;
  }

  // Where either of two nodes can go on alone, one switches the other off. Which one follows from what runs then.
  std::optional<loss> between_two(const network& n) {
    if (config_.nodes.size() != 2) return std::nullopt;
    std::vector<loss> either;
    for (const auto& shot : config_.nodes) {
      const auto then = plan({file_, {shot.name}});
      if (then.leaderless || !then.refused.empty()) return std::nullopt;
      either.push_back(judge_loss(lost_thing::network, n.name, config_, then, times_));
    }
    auto worse =
        std::ranges::max(either, {}, [](const loss& l) { return std::pair(count_of(l, fate::down), l.harmed.size()); });
    worse.why = "one node fences the other, if it still reaches the fence device (worse case shown)";
    return worse;
  }

  loss without_network(const network& n, const std::vector<loss>& known) {
    if (n.only_here.empty() && !n.unreachable.empty())
      return {lost_thing::network, n.name, {}, 0, "already down: this node cannot reach " + n.unreachable.front().text};
    if (n.only_here.empty()) return {lost_thing::network, n.name, {}, 0, "the nodes use their other network"};
    if (config_.nodes.size() == 2 && online_among({config_.nodes[0].name, config_.nodes[1].name}, known).size() == 1)
      return {lost_thing::network, n.name, {}, 0, "only one node is online"};
    if (auto out = between_two(n)) return *out;
    auto out = without(lost_thing::network, n.name, online_among(n.only_here, known));
    if (count_of(out, fate::down) > 0)
      out.remedy = calm_.dead_addresses.empty() ? "Add a second network." : "Repair the other network.";
    return out;
  }

  const talk_options& options_;
  std::optional<config::cluster> file_;
  config::cluster config_;
  agent_times times_;
  console::plan_answer calm_;
  console::node_status status_; // empty if a file is rehearsed
};

int run(const options& o) {
  auto simulator = find_simulator();
  if (o.simulate && !simulator) return fail(o, simulator.error().text);
  std::optional<config::cluster> configuration;
  if (!o.file.empty()) {
    auto file = read_to_run(o);
    if (!file.cluster) return refuse(o, file);
    configuration = std::move(file.cluster);
  }
  try {
    rehearsal rehearsed(o, std::move(configuration));
    auto all = rehearsed.all();
    auto unprovable = rehearsed.unprovable();
    std::string warnings = rehearsed.unled() ? unled_text(*rehearsed.unled()) + "\n" : "";
    warnings += rehearsed.outage_warning();
    if (!unprovable.empty())
      warnings +=
          fmt::format("WARNING: {} cannot be fenced now. See `troupe status`.\n\n", fmt::join(unprovable, ", "));
    if (!o.json) std::fputs((warnings + rehearsal_text(all) + (o.simulate ? "\n" : "")).c_str(), stdout);
    std::fflush(stdout); // to be read while the storms blow
    auto storms = o.simulate ? rehearsed.storms(*simulator, o.storms) : storms_told{"", true};
    if (o.json) {
      auto told = rehearsal_json(all);
      told["led"] = !rehearsed.unled();
      told["unprovable"] = unprovable;
      told["simulated"] = o.simulate ? nlohmann::ordered_json::parse(storms.verdict) : nullptr;
      print(told);
    } else {
      std::fputs(storms.verdict.c_str(), stdout);
    }
    return warnings.empty() && bears_each_loss(all) && storms.weathered ? good : bad;
  } catch (const no_answer_to_it& e) {
    return fail(o, e.error);
  }
}

} // namespace rehearse_command

void add_rehearse(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "rehearse", "Find single points of failure and estimate failover times",
                      "  troupe rehearse\n"
                      "  troupe rehearse cluster.toml --json\n"
                      "  troupe rehearse --simulate\n\n"
                      "Nothing is changed. For the failure of each site, node, pair, fence device\n"
                      "and network, the command shows which resources would stay down and which would\n"
                      "fail over. Placement comes from the scheduler (`troupe plan --fail`). Times come\n"
                      "from this node's history.\n\n"
                      "The exit status is 1 if a single failure leaves a resource down, or if a\n"
                      "resource runs twice or does not recover in a simulation.");
  auto o = std::make_shared<rehearse_command::options>();
  sub.add_option("FILE", o->file, "Analyze this cluster.toml, assuming that all its nodes are online");
  auto* simulate = sub.add_flag("--simulate", o->simulate, "Also simulate random sequences of failures (storms)");
  sub.add_option("--storms", o->storms, "Number of storms to simulate (default: 100)")
      ->check(CLI::Range(1, 10'000))
      ->needs(simulate);
  add_no_agents(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return rehearse_command::run(*o); }; });
}

} // namespace troupe::cli
