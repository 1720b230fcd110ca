#include "tools/client/views/forecast/rehearsal_text.hpp"

#include "tools/client/views/show.hpp"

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
  if (l.kind == lost_thing::device)
    return fmt::format("without it {} would wait for your word when {} is lost", services, names_of(l.waiting));
  return (l.unharmed == 0 && down.size() == l.harmed.size() ? "all services are down: " : "down: ") + services;
}

std::string meaning_of(const loss& l) {
  if (!l.not_rehearsed.empty()) return "not rehearsed: " + l.not_rehearsed;
  std::string out = l.why;
  add(out, down_text(l));
  if (auto moves = those(l, fate::moves); !moves.empty())
    add(out, "moves: " + named(moves, [](const service_fate& s) {
               return fmt::format("{} to {} ({})", s.service.text, names_of(s.to), time_text(s.away));
             }));
  if (auto restarts = those(l, fate::restarts); !restarts.empty())
    add(out, "restarts: " + named(restarts, [](const service_fate& s) {
               return fmt::format("{} ({})", s.service.text, time_text(s.away));
             }));
  if (auto reduced = those(l, fate::reduced); !reduced.empty())
    add(out, "goes on with fewer instances: " + named(reduced, [](const service_fate& s) { return s.service.text; }));
  return out.empty() ? "no service is interrupted" : out;
}

std::string_view name_of(lost_thing k) {
  switch (k) {
  case lost_thing::node: return "node";
  case lost_thing::pair: return "pair";
  case lost_thing::device: return "device";
  case lost_thing::network: return "network";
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
  return l.kind == lost_thing::pair ? l.name : fmt::format("{} {}", name_of(l.kind), l.name);
}

std::string weakest_text(const std::vector<loss>& all) {
  const auto* worst = weakest(all);
  const auto* network = only_network(all);
  bool apart = network != nullptr && !network->harmed.empty();
  std::string but = apart ? "but for the only network, " : "";
  if (worst == nullptr) return but + "no loss interrupts a service\n";
  auto down = count_of(*worst, fate::down);
  if (down == 0)
    return fmt::format("{}no loss leaves a service down; the longest pause is that of {}: {}\n", but, called(*worst),
                       time_text(longest_away(*worst)));
  auto what = fmt::format("the loss of {} leaves {} {} down", called(*worst), down, down == 1 ? "service" : "services");
  if (worst->kind == lost_thing::device)
    return fmt::format("{}each single loss is borne; without {}, that of a node may leave services down\n", but,
                       called(*worst));
  if (worst->kind == lost_thing::pair)
    return fmt::format("{}each single loss is borne; of two at once, {}\n", but, what);
  return fmt::format("weakest spot{}: {}\n", apart ? ", but for the only network" : "", what);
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
  std::string out = weakest_text(all);
  if (std::ranges::any_of(all, [](const loss& l) { return is_single(l) && !l.not_rehearsed.empty(); }))
    out += "NOT EVERY LOSS COULD BE REHEARSED\n";
  for (auto [kind, title] :
       {std::pair{lost_thing::node, "nodes"}, std::pair{lost_thing::pair, "two nodes at once"},
        std::pair{lost_thing::device, "fence devices"}, std::pair{lost_thing::network, "networks"}}) {
    std::vector<table_row> rows;
    for (const auto& l : all)
      if (l.kind == kind) rows.push_back({l.name, meaning_of(l)});
    if (!rows.empty()) out += fmt::format("\n{}\n", title) + table_of(rows, "  ");
  }
  if (any_assumed(all))
    out += "\n\"at most\": a start or a fencing that this node's history has not seen; its time-out is counted\n";
  return out;
}

nlohmann::ordered_json rehearsal_json(const std::vector<loss>& all) {
  using namespace rehearsal_detail;
  auto milliseconds = [](duration d) { return std::chrono::ceil<std::chrono::milliseconds>(d).count(); };
  auto texts = [](const std::vector<node_name>& nodes) {
    auto out = ordered_json::array();
    for (const auto& n : nodes) out.push_back(n.text);
    return out;
  };
  auto losses = ordered_json::array();
  for (const auto& l : all) {
    auto services = ordered_json::array();
    for (const auto& s : l.harmed)
      services.push_back(
          {{"resource", s.service.text},
           {"fate", name_of(s.is)},
           {"to", texts(s.to)},
           {"away_ms",
            s.is == fate::moves || s.is == fate::restarts ? ordered_json(milliseconds(s.away.is)) : ordered_json()},
           {"assumed", s.away.assumed}});
    losses.push_back({{"kind", name_of(l.kind)},
                      {"name", l.name},
                      {"services", services},
                      {"unharmed", l.unharmed},
                      {"why", l.why.empty() ? ordered_json() : ordered_json(l.why)},
                      {"waiting", texts(l.waiting)},
                      {"not_rehearsed", l.not_rehearsed.empty() ? ordered_json() : ordered_json(l.not_rehearsed)}});
  }
  const auto* worst = weakest(all);
  return {{"bears_each_loss", bears_each_loss(all)},
          {"weakest",
           worst == nullptr ? ordered_json() : ordered_json{{"kind", name_of(worst->kind)}, {"name", worst->name}}},
          {"losses", losses}};
}

} // namespace troupe::cli
