#include "tools/sim/scenarios/saved_world.hpp"

#include "conf/check.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "tools/sim/scenarios/optional_draws.hpp"
#include "tools/sim/scenarios/restore_plans.hpp"
#include "transport/endpoint.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace saved_worlds {

bool has_scripted_cluster(const world_options& options) {
  return rewrites_history(options.plan, options.drawn) || options.drawn.has("swapped-plugs");
}

std::string cluster_text(const config::cluster& c) {
  auto sections = conf::sections_of(c);
  for (auto& s : sections)
    if (s.kind == "node")
      std::erase_if(s.content, [](const conf::entry& e) { return e.key == "key" || e.key == "addresses"; });
  return conf::toml_text(sections);
}

// Valid keys and addresses for the reader. The world replaces them.
config::cluster placeholder_nodes(const scenario& plan) {
  config::cluster c;
  for (const auto& machine : identities(kernel({0, plan.machines, plan.tick, {}}))) {
    const auto address = transport::to_text(machine.where);
    auto& n = c.nodes.emplace_back();
    n.name = machine.name;
    n.key = machine.key;
    n.addresses = {{address.substr(0, address.rfind(':')), machine.where.port}};
  }
  return c;
}

result<config::cluster> read_cluster(const saved_run& saved, const std::string& file) {
  const auto placeholders = placeholder_nodes(saved.plan);
  auto checked = conf::check_text(saved.cluster, conf::file_kind::cluster, {}, {}, &placeholders);
  if (!checked.cluster) return failure(checked.found.text(file));
  if (checked.cluster->nodes.size() != saved.plan.machines.size() || checked.cluster->resources.empty())
    return failure(
        fmt::format("{}: cluster: needs a resource, and only the nodes n1 to n{}\n", file, saved.plan.machines.size()));
  return std::move(*checked.cluster);
}

bool is_draw(std::string_view name) {
  constexpr std::string_view in_opening = "first:";
  if (name.starts_with(in_opening)) name.remove_prefix(in_opening.size());
  return name == "all" || std::ranges::count(draw_names, name) != 0 ||
         std::ranges::count(optional_draw_names(), name) != 0;
}

} // namespace saved_worlds

std::string complete_scenario(const world_options& options) {
  std::vector<std::string> quoted;
  for (const auto& name : options.drawn.also()) quoted.push_back('"' + name + '"');
  auto text = fmt::format("seed = {}\ndraws = [{}]\n", options.seed, fmt::join(quoted, ", "));
  if (options.calm) text += "calm = true\n";
  if (!saved_worlds::has_scripted_cluster(options))
    text += fmt::format("cluster = '''\n{}'''\n", saved_worlds::cluster_text(world(options).installed()));
  return text + to_toml(options.plan);
}

result<world_options> with_saved_run(world_options options, saved_run saved, const std::string& file) {
  if (saved.draw_names) {
    for (const auto& name : *saved.draw_names)
      if (!saved_worlds::is_draw(name)) return failure(fmt::format("{}: draws: '{}' is not a draw\n", file, name));
    options.drawn = draws(*saved.draw_names);
  }
  options.plan = saved.plan;
  options.calm = saved.calm;
  if (saved.cluster.empty()) return options;
  if (saved_worlds::has_scripted_cluster(options))
    return failure(fmt::format("{}: cluster: the script of this run has its own cluster. Remove the key.\n", file));
  return saved_worlds::read_cluster(saved, file).transform([&](config::cluster c) {
    options.given = std::move(c);
    return options;
  });
}

} // namespace troupe::sim
