#include "tools/client/views/facts_text.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "conf/timers.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace facts_text_detail {

std::string ago(const std::optional<duration>& d) {
  return d ? conf::to_text(std::chrono::floor<std::chrono::milliseconds>(*d)) : "-";
}

const char* yes_or_no(bool so) {
  return so ? "yes" : "no";
}

void add(std::string& to, const std::vector<table_row>& rows) {
  if (rows.size() > 1) to += table_of(rows) + "\n";
}

} // namespace facts_text_detail

std::string facts_text(const console::node_facts& told) {
  using namespace facts_text_detail;
  std::string out;
  for (const auto& n : told.silent) out += "no answer from " + n.text + "\n";
  std::vector<table_row> paths{{"NODE", "PEER", "DATAGRAMS", "STREAM", "ROUND TRIP", "LOST"}};
  for (const auto& p : told.paths)
    paths.push_back({p.from.text, p.to.text, yes_or_no(p.datagrams), yes_or_no(p.stream), ago(p.round_trip),
                     fmt::format("{} of {}", p.lost, p.sent)});
  add(out, paths);
  std::vector<table_row> devices{{"NODE", "FENCE DEVICE", "LAST CHECK", "OK", "CURRENT ACTION", "ERROR"}};
  for (const auto& d : told.devices)
    devices.push_back(
        {d.node.text, d.device.text, ago(d.rehearsed), d.good ? yes_or_no(*d.good) : "-", d.at, d.trouble});
  add(out, devices);
  std::vector<table_row> actors{{"ACTOR", "WAITING", "HANDLED", "BUSY FOR"}};
  for (const auto& a : told.actors)
    actors.push_back({a.path, std::to_string(a.waiting), std::to_string(a.handled), ago(a.busy)});
  add(out, actors);
  for (const auto& o : told.outputs)
    out += fmt::format("{} on {}, {}, {} ago: {}\n{}\n\n", o.resource.text, o.node.text, o.call, ago(o.age),
                       agents::ocf::exit_text(o.exit_code), o.text);
  if (told.left_out > 0) out += fmt::format("{} lines omitted\n", told.left_out);
  return out;
}

namespace actors_detail {

// Nearly all actors of a node share a thread, so that one with messages need not be at them.
std::string state_of(const console::actor_line& a) {
  if (a.busy) return "busy";
  return a.waiting > 0 ? "waiting" : "idle";
}

} // namespace actors_detail

std::string actors_text(const console::actor_list& list) {
  std::vector<table_row> rows{{"PATH", "KIND", "STATE", "WAITING", "HANDLED", "BUSY FOR"}};
  for (auto& a : list.actors) {
    auto busy = a.busy ? conf::to_text(std::chrono::floor<std::chrono::microseconds>(*a.busy)) : "-";
    rows.push_back(
        {a.path, a.kind, actors_detail::state_of(a), std::to_string(a.waiting), std::to_string(a.handled), busy});
  }
  return table_of(rows) + (list.left_out > 0 ? fmt::format("and {} more\n", list.left_out) : "");
}

nlohmann::ordered_json actors_json(const console::actor_list& list) {
  auto out = nlohmann::ordered_json::array();
  for (auto& a : list.actors) {
    auto busy = a.busy ? nlohmann::ordered_json(a.busy->count() / 1'000'000) : nlohmann::ordered_json();
    out.push_back({{"path", a.path},
                   {"kind", a.kind},
                   {"state", actors_detail::state_of(a)},
                   {"waiting", a.waiting},
                   {"handled", a.handled},
                   {"busy_ms", busy}});
  }
  return {{"actors", out}, {"left_out", list.left_out}};
}

} // namespace troupe::cli
