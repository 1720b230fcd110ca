#include "messages/console/conflict_text.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/forecast/rehearsal.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/survival.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace rehearsal_detail {

using nlohmann::ordered_json;

constexpr std::size_t most_named = 5; // services of one kind in a line; --json has them all

std::string time_text(const length_of_time& t) {
  auto seconds = std::chrono::duration<double>(t.is).count();
  return fmt::format("{}{:.1f}s", t.assumed ? "at most " : "", seconds);
}

template <class Items, class Name>
std::string named(const Items& items, Name name) {
  std::string out;
  std::size_t shown = 0;
  for (const auto& each : items)
    if (shown++ < most_named) out += (out.empty() ? "" : ", ") + name(each);
  return shown > most_named ? out + fmt::format(" and {} more", shown - most_named) : out;
}

std::string names_of(const std::vector<node_name>& nodes) {
  return named(nodes, [](const node_name& n) { return n.text; });
}

std::vector<service_fate> those(const loss& l, fate f) {
  std::vector<service_fate> out;
  std::ranges::copy_if(l.harmed, std::back_inserter(out), [&](const service_fate& s) { return s.is == f; });
  return out;
}

void add(std::string& to, const std::string& more) {
  if (!more.empty()) to += (to.empty() ? "" : "; ") + more;
}

std::string down_text(const loss& l) {
  auto down = those(l, fate::down);
  if (down.empty()) return {};
  auto services = named(down, [](const service_fate& s) { return s.service.text; });
  if (l.kind == lost_thing::device && !l.resets)
    return fmt::format("no automatic failover of {} from {}", services, names_of(l.waiting));
  return (l.unharmed == 0 && down.size() == l.harmed.size() ? "all resources are down: " : "down: ") + services;
}

std::string meaning_of(const loss& l) {
  if (!l.not_rehearsed.empty()) return "not rehearsed: " + l.not_rehearsed;
  std::string out = l.why;
  add(out, down_text(l));
  bool obvious = l.obstacle && l.obstacle->kind == console::obstacle_kind::no_quorum && l.obstacle->node.empty();
  if (l.obstacle && !obvious && l.remedy.empty()) add(out, "cause: " + words_of(*l.obstacle).cause);
  if (auto moves = those(l, fate::moves); !moves.empty())
    add(out, "moves: " + named(moves, [](const service_fate& s) {
               return fmt::format("{} to {} ({})", s.service.text, names_of(s.to), time_text(s.away));
             }));
  if (auto restarts = those(l, fate::restarts); !restarts.empty())
    add(out, "restarts: " + named(restarts, [](const service_fate& s) {
               return fmt::format("{} ({})", s.service.text, time_text(s.away));
             }));
  if (auto reduced = those(l, fate::reduced); !reduced.empty())
    add(out, "fewer instances: " + named(reduced, [](const service_fate& s) { return s.service.text; }));
  if (!l.remedy.empty()) out += ". " + l.remedy;
  return out.empty() ? "no resource is interrupted" : out;
}

std::string_view name_of(lost_thing k) {
  switch (k) {
  case lost_thing::node: return "node";
  case lost_thing::pair: return "pair";
  case lost_thing::device: return "device";
  case lost_thing::network: return "network";
  case lost_thing::site: return "site";
  }
  return "node";
}

std::string_view name_of(fate f) {
  switch (f) {
  case fate::down: return "down";
  case fate::moves: return "moves";
  case fate::restarts: return "restarts";
  case fate::reduced: return "reduced";
  }
  return "down";
}

std::string called(const loss& l) {
  if (l.kind == lost_thing::device) return (l.resets ? "the SBD disk of fence device " : "fence device ") + l.name;
  return l.kind == lost_thing::pair ? l.name : fmt::format("{} {}", name_of(l.kind), l.name);
}

std::string summary_text(const std::vector<loss>& all) {
  std::vector<std::string> critical;
  bool any_node_can_fail = true;
  for (const auto& l : all) {
    bool outage = count_of(l, fate::down) > 0;
    if (l.kind == lost_thing::node && (outage || l.obstacle || !l.not_rehearsed.empty())) any_node_can_fail = false;
    if (outage && l.kind != lost_thing::pair) critical.push_back(&l == only_network(all) ? "the network" : called(l));
  }
  std::string out = any_node_can_fail ? "Any one node can fail." : "Failover is not assured.";
  auto is_fatal_site = [](const loss& l) {
    return l.kind == lost_thing::site && (count_of(l, fate::down) > 0 || l.obstacle || !l.not_rehearsed.empty());
  };
  if (any_node_can_fail && std::ranges::count(all, lost_thing::site, &loss::kind) > 0 &&
      std::ranges::none_of(all, is_fatal_site))
    out = "Any one node or site can fail.";
  if (!critical.empty())
    out += " Single points of failure: " + named(critical, [](const auto& name) { return name; }) + ".";
  out += "\n";
  const auto* worst = weakest(all);
  if (worst == nullptr || (worst->kind == lost_thing::device && !worst->resets)) return out;
  if (auto down = count_of(*worst, fate::down); down > 0)
    return out + fmt::format("Weakest spot: the loss of {} leaves {} {} down.\n", called(*worst), down,
                             down == 1 ? "resource" : "resources");
  return out + fmt::format("Longest interruption: {}, after the loss of {}.\n", time_text(longest_away(*worst)),
                           called(*worst));
}

bool any_assumed(const std::vector<loss>& all) {
  return std::ranges::any_of(all, [](const loss& l) {
    return std::ranges::any_of(l.harmed, [](const service_fate& s) { return s.away.assumed; });
  });
}

} // namespace rehearsal_detail

bool bears_each_loss(const std::vector<loss>& all) {
  return std::ranges::none_of(
      all, [](const loss& l) { return is_single(l) && (count_of(l, fate::down) > 0 || !l.not_rehearsed.empty()); });
}

std::string rehearsal_text(const std::vector<loss>& all) {
  using namespace rehearsal_detail;
  std::string out = summary_text(all);
  if (std::ranges::any_of(all, [](const loss& l) { return is_single(l) && !l.not_rehearsed.empty(); }))
    out += "WARNING: Not every failure could be rehearsed.\n";
  for (auto [kind, title] :
       {std::pair{lost_thing::site, "Sites"}, std::pair{lost_thing::node, "Nodes"},
        std::pair{lost_thing::pair, "Two nodes at once"}, std::pair{lost_thing::device, "Fence devices"},
        std::pair{lost_thing::network, "Networks"}}) {
    std::vector<table_row> rows;
    for (const auto& l : all)
      if (l.kind == kind) rows.push_back({l.name, meaning_of(l)});
    if (!rows.empty()) out += fmt::format("\n{}\n", title) + table_of(rows, "  ");
  }
  std::string conflicts;
  for (const auto& l : all)
    for (const auto& c :
         l.kind == lost_thing::node || l.kind == lost_thing::site ? l.conflicts : decltype(l.conflicts){})
      conflicts += fmt::format("  Without {}: {}\n", l.name, console::conflict_text(c));
  if (!conflicts.empty()) out += "\nRules in conflict\n" + conflicts;
  if (any_assumed(all))
    out += "\n\"at most\": this node's history has no such start or fencing, so its timeout is used.\n";
  return out;
}

nlohmann::ordered_json rehearsal_json(const std::vector<loss>& all) {
  using namespace rehearsal_detail;
  auto milliseconds = [](duration d) { return std::chrono::ceil<std::chrono::milliseconds>(d).count(); };
  auto losses = ordered_json::array();
  for (const auto& l : all) {
    auto services = ordered_json::array();
    for (const auto& s : l.harmed)
      services.push_back(
          {{"resource", s.service.text},
           {"fate", name_of(s.is)},
           {"to", texts_of(s.to)},
           {"away_ms",
            s.is == fate::moves || s.is == fate::restarts ? ordered_json(milliseconds(s.away.is)) : ordered_json()},
           {"assumed", s.away.assumed}});
    losses.push_back({{"kind", name_of(l.kind)},
                      {"name", l.name},
                      {"services", services},
                      {"unharmed", l.unharmed},
                      {"why", l.why.empty() ? ordered_json() : ordered_json(l.why)},
                      {"waiting", texts_of(l.waiting)},
                      {"obstacle", obstacle_json(l.obstacle)},
                      {"conflicts", conflicts_json(l.conflicts)},
                      {"resets", l.resets},
                      {"not_rehearsed", l.not_rehearsed.empty() ? ordered_json() : ordered_json(l.not_rehearsed)}});
  }
  const auto* worst = weakest(all);
  return {{"bears_each_loss", bears_each_loss(all)},
          {"weakest",
           worst == nullptr ? ordered_json() : ordered_json{{"kind", name_of(worst->kind)}, {"name", worst->name}}},
          {"losses", losses}};
}

} // namespace troupe::cli
