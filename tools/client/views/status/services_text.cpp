#include "tools/client/views/status/services_text.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "messages/replication/text.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/colours.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace troupe::cli {

namespace resource_words {

using console::holder_line, console::phase, console::proof_line, console::service_state;

void join(std::string& text, const std::string& more) {
  if (!text.empty() && !more.empty()) text += ", ";
  text += more;
}

std::string failed_instances(const console::cluster_status& c, const console::service_line& s) {
  std::string out;
  for_each_holder(c, s.resource, [&](const holder_line& h) {
    if (h.open || (h.now != phase::failed && h.now != phase::stop_failed)) return;
    bool stop = h.now == phase::stop_failed && !is_blocked_by_on_fail(c, h);
    join(out, fmt::format("{} on {} ({})", stop ? "STOP FAILED" : "FAILED", h.node.text,
                          agents::ocf::exit_text(h.exit_code)));
  });
  return out;
}

std::string unknown_instances(const console::cluster_status& c, const console::service_line& s) {
  std::string nodes;
  bool fencing = false;
  for_each_holder(c, s.resource, [&](const holder_line& h) {
    if (h.now != phase::unknown) return;
    join(nodes, h.node.text);
    fencing = fencing || std::ranges::count(c.proofs, h.node, &proof_line::node) > 0;
  });
  if (nodes.empty()) return {};
  return fencing ? "BLOCKED (last on " + nodes + "; waiting for fencing)" : "UNKNOWN (last on " + nodes + ")";
}

std::string under_way(const console::cluster_status& c, const console::service_line& s) {
  std::string out;
  for_each_holder(c, s.resource, [&](auto& h) {
    if (!h.open || h.now == phase::unknown) return;
    std::string to; // while it is stopped here, only a migration has a holder that is starting without an act
    if (h.open == config::action::stop)
      for_each_holder(c, s.resource, [&](auto& other) {
        if (other.now == phase::starting && !other.open) to = other.node.text;
      });
    join(out, to.empty() ? fmt::format("{} on {}", progress_word(*h.open), h.node.text)
                         : fmt::format("migrating from {} to {}", h.node.text, to));
  });
  return out;
}

std::string plain_state(const console::cluster_status& c, const console::service_line& s, std::size_t running) {
  switch (s.now) {
  case service_state::good: return s.cloned ? fmt::format("{} running", running) : "running";
  case service_state::stopped:
    return s.cause && s.cause->next_command.empty() ? "stopped (" + s.cause->what + ")" : "stopped (disabled)";
  case service_state::under_way: return under_way(c, s);
  case service_state::due: return s.again ? "FAILED, next try at " + date_text(*s.again) : "action scheduled";
  case service_state::waits: return "waiting";
  case service_state::left_alone: return running > 0 ? "not in its target state" : "not running";
  case service_state::nowhere:
    return s.needs_resource.empty() ? "STOPPED (no eligible node)"
                                    : "STOPPED (depends on " + s.needs_resource.text + ")";
  case service_state::not_placed: return "not placed yet";
  case service_state::removed: return "no longer configured";
  case service_state::not_promoted: return "no promoted instance";
  }
  return {};
}

} // namespace resource_words

std::string_view progress_word(config::action action) {
  switch (action) {
  case config::action::start: return "starting";
  case config::action::stop: return "stopping";
  case config::action::promote: return "promoting";
  case config::action::demote: return "demoting";
  }
  return {};
}

std::string runs_on(const console::cluster_status& c, const console::service_line& s) {
  using namespace resource_words;
  std::string out;
  for_each_holder(c, s.resource, [&](auto& h) {
    if (h.now == console::phase::running) join(out, h.node.text + (h.role == config::role::promoted ? " (promoted)" : ""));
  });
  return out.empty() ? "-" : out;
}

std::string state_text(const console::cluster_status& c, const console::service_line& s) {
  using namespace resource_words;
  std::size_t running = 0;
  bool stands_in = false;
  for_each_holder(c, s.resource, [&](auto& h) {
    running += h.now == console::phase::running;
    stands_in = stands_in || h.stands_in;
  });
  auto trouble = failed_instances(c, s);
  join(trouble, unknown_instances(c, s));
  std::string out;
  if (s.too_many)
    out = "TOO MANY ACTIVE";
  else if (s.unserved)
    return "NOT SERVED";
  else if (stands_in)
    out = "running (stand-in)";
  else if (trouble.empty())
    out = plain_state(c, s, running);
  else if (running > 0)
    out = fmt::format("{} running", running);
  if (s.too_many || !trouble.empty()) join(out, under_way(c, s));
  join(out, trouble);
  if (!s.managed) join(out, "unmanaged");
  return out;
}

std::string_view word_of(console::service_state s) {
  using console::service_state;
  switch (s) {
  case service_state::good: return "good";
  case service_state::stopped: return "stopped";
  case service_state::under_way: return "under-way";
  case service_state::due: return "due";
  case service_state::waits: return "waits";
  case service_state::left_alone: return "left-alone";
  case service_state::nowhere: return "nowhere";
  case service_state::not_placed: return "not-placed";
  case service_state::removed: return "removed";
  case service_state::not_promoted: return "not-promoted";
  }
  return "unknown";
}

std::string services_text(const std::vector<service_row>& all, bool colours) {
  std::vector<table_row> rows{{"RESOURCE", "RUNS ON", "STATE"}};
  std::vector<health> states{health::good};
  std::string group;
  for (auto& s : all) {
    if (!s.group.empty() && s.group != group) {
      rows.push_back({s.heading()});
      states.push_back(health::good);
    }
    group = s.group;
    rows.push_back({(group.empty() ? "" : "  ") + s.name, s.runs_on, s.state});
    states.push_back(s.is);
  }
  return rows.size() == 1 ? "" : "\nResources\n" + table_of(rows, "  ", colours ? states : std::vector<health>{});
}

namespace replica_rows {

using nlohmann::ordered_json;

// Null while there is no primary, because the last report is out of date then.
const replication::lag* lag_on(const replication::sync_set& set, const node_name& node) {
  const auto found = std::ranges::find(set.lags, node, &replication::lag::node);
  return found == set.lags.end() || set.primary.empty() ? nullptr : &*found;
}

bool is_synchronous(const replication::sync_set& set, const node_name& node) {
  return set.promotion != log_index{} && std::ranges::binary_search(set.members, node);
}

std::string lag_text(const replication::sync_set& set, const node_name& node) {
  const auto* lag = lag_on(set, node);
  if (lag == nullptr) return replication::idle_text(set, node);
  return lag->behind == 0 ? "none" : fmt::format("{} {}", lag->behind, lag->unit);
}

ordered_json instance_json(const replication::sync_set& set, const node_name& node) {
  const auto* lag = lag_on(set, node);
  const auto found = std::ranges::find(set.positions, node, &replication::position::node);
  const auto result = found == set.positions.end() ? replication::position{} : *found;
  const auto said = std::ranges::find(set.copies, node, &replication::copy_state::node);
  const auto copy = said == set.copies.end() ? replication::copy_state{} : *said;
  return {{"node", node.text},
          {"synchronous", is_synchronous(set, node)},
          {"lag", lag != nullptr ? ordered_json(lag->behind) : ordered_json()},
          {"lag_unit", text_or_null(lag != nullptr ? lag->unit : "")},
          {"position", result.value ? ordered_json(result.value.value()) : ordered_json()},
          {"position_error", text_or_null(result.error)},
          {"activity", text_or_null(copy.activity)},
          {"percent", copy.percent ? ordered_json(copy.percent.value()) : ordered_json()},
          {"obstacle", text_or_null(copy.obstacle)},
          {"kept", copy.kept}};
}

} // namespace replica_rows

std::vector<table_row> replica_table(const console::cluster_status& c, const std::vector<service_row>& shown) {
  using namespace replica_rows;
  std::vector<table_row> rows;
  for (const auto& set : c.sync_sets) {
    const bool is_online = std::ranges::any_of(c.members, [&](const console::member_line& m) {
      return m.node == set.primary && m.here == console::presence::joined;
    });
    if (!is_online || std::ranges::count(shown, set.resource.text, &service_row::name) == 0) continue;
    for (const auto& node : set.instances)
      if (node != set.primary)
        rows.push_back(
            {set.resource.text, node.text, is_synchronous(set, node) ? "yes" : "no", lag_text(set, node)});
  }
  return rows;
}

std::string replicas_text(const console::cluster_status& c, const std::vector<service_row>& shown) {
  std::vector<table_row> rows{{"RESOURCE", "NODE", "SYNCHRONOUS", "LAG"}};
  rows.append_range(replica_table(c, shown));
  return rows.size() == 1 ? "" : "\nReplicas\n" + table_of(rows, "  ", {});
}

nlohmann::ordered_json replication_json(const console::cluster_status& c) {
  using namespace replica_rows;
  auto out = ordered_json::array();
  for (const auto& set : c.sync_sets) {
    std::set nodes(set.instances.begin(), set.instances.end());
    nodes.insert(set.members.begin(), set.members.end());
    auto instances = ordered_json::array();
    for (const auto& node : nodes) instances.push_back(instance_json(set, node));
    out.push_back({{"resource", set.resource.text},
                   {"primary", text_or_null(set.primary.text)},
                   {"last_primary", text_or_null(set.last_primary.text)},
                   {"invalid", set.is_invalid},
                   {"instances", instances}});
  }
  return out;
}

} // namespace troupe::cli
