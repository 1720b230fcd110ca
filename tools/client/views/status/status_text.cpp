#include "tools/client/views/status/status_text.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "conf/timers.hpp"
#include "messages/types/bytes.hpp"
#include "tools/client/views/colours.hpp"
#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/survival.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::cli {

namespace status_detail {

using console::node_status;
using nlohmann::ordered_json;

template <class Id>
ordered_json or_null(bool there, const Id& value) {
  return there ? ordered_json(value) : ordered_json();
}

std::string members_text(const std::vector<node_row>& nodes, bool colours) {
  std::vector<table_row> rows{{"NODE", "STATE", "TAKES PART AS", "SESSION", "BOOT", ""}};
  std::vector<health> states{health::good};
  for (auto& n : nodes) {
    rows.push_back({n.name, n.state, n.part, n.session, n.boot, n.more});
    states.push_back(n.is);
  }
  return table_of(rows, "  ", colours ? states : std::vector<health>{});
}

// Whether nothing configured is called so any more, as far as the answer goes: what was left out of it may be.
bool no_longer_configured(const console::cluster_status& c, const std::string& name) {
  auto is_service = [&](auto& s) {
    return (s.resource.text == name && s.now != console::service_state::removed) || s.group == name;
  };
  auto is_node = [&](auto& m) { return m.configured && m.node.text == name; };
  return c.left_out == 0 && !name.empty() && std::ranges::none_of(c.services, is_service) &&
         std::ranges::none_of(c.members, is_node);
}

std::string expiry_text(const console::directive_line& d) {
  if (!d.expires) return {};
  return " until " + text_of(*d.expires) + (d.left ? fmt::format(" ({} left)", roughly(*d.left)) : "");
}

std::string directives_text(const console::cluster_status& c) {
  std::vector<table_row> rows;
  for (auto& d : c.directives) {
    auto what = std::string(name_of(d.kind));
    if (d.kind == command::directive_kind::target_role) what = "is to be " + std::string(name_of(d.role));
    if (d.kind == command::directive_kind::move) what = "moved to " + d.to.text;
    auto more = d.note + expiry_text(d);
    if (no_longer_configured(c, d.subject))
      more += fmt::format("{}(no longer configured; `{}` lifts it)", more.empty() ? "" : " ",
                          console::lifting(d.kind, d.subject));
    rows.push_back({d.subject.empty() ? "the whole cluster" : d.subject, what, "by " + d.owner, more});
  }
  return rows.empty() ? "" : "\ndirectives\n" + table_of(rows, "  ");
}

std::string failures_text(const console::cluster_status& c) {
  std::vector<table_row> rows;
  for (auto& f : c.failures) {
    auto more = f.note == agents::ocf::meaning_of(f.exit_code) ? std::string{} : f.note; // it is told with the code
    if (no_longer_configured(c, f.resource.text))
      more += fmt::format("{}(no longer configured; `troupe cleanup {}` forgets it)", more.empty() ? "" : " ",
                          f.resource.text);
    rows.push_back(
        {f.resource.text, f.node.text,
         fmt::format("{}, {}{}", times(f.count), agents::ocf::exit_text(f.exit_code), f.count > 1 ? " at last" : ""),
         text_of(f.last), more});
  }
  return rows.empty() ? "" : "\nfailures\n" + table_of(rows, "  ");
}

std::string refused_text(const node_status& s) {
  std::vector<table_row> rows;
  for (auto& r : s.refused)
    if (!is_everyday(r))
      rows.push_back({r.why, times(r.count), "last at " + text_of(r.last),
                      fmt::format("from {}{}", r.last_from, r.last_who.empty() ? "" : ", as " + r.last_who)});
  return rows.empty() ? "" : "\nturned away at the door of " + s.node.text + "\n" + table_of(rows, "  ");
}

// What a node stops when it is alone it cannot report. The policy is not in the answer, so it is named.
std::string lone_stop_text(const console::cluster_status& c) {
  config::cluster limits;
  limits.tolerate = c.limits.tolerate;
  return fmt::format(
      "With no-quorum = \"stop\" a node that hears no leader for {} (no-contact-stop) stops what it holds: "
      "what is shown as running on other nodes may be stopped already\n",
      conf::to_text(conf::timers_of(limits).no_contact_stop));
}

template <class Lines, class Convert>
ordered_json list_of(const Lines& lines, Convert convert) {
  auto out = ordered_json::array();
  for (auto& line : lines) out.push_back(convert(line));
  return out;
}

// A detached member has an end, all others a beginning.
ordered_json time_or_null(const console::member_line& m, bool end) {
  return m.since && end == (m.here == console::presence::detached) ? ordered_json(text_of(*m.since)) : ordered_json();
}

ordered_json cluster_json(const console::cluster_status& c) {
  ordered_json out{{"name", c.name},         {"lineage", to_hex(c.lineage.bytes)}, {"level", c.level},
                   {"index", c.index.value}, {"version", c.configuration.value},   {"fencing", name_of(c.fencing)}};
  out["halted"] = or_null(!c.halted.empty(), c.halted);
  out["members"] = list_of(c.members, [&](auto& m) {
    return ordered_json{{"node", m.node.text},
                        {"state", name_of(m.here)},
                        {"configured", m.configured},
                        {"since", time_or_null(m, false)},
                        {"until", time_or_null(m, true)},
                        {"evidence", or_null(!m.evidence.empty(), m.evidence)},
                        {"session", or_null(m.session.value != 0, m.session.value)},
                        {"boot", or_null(m.boot.value != 0, m.boot.value)},
                        {"not_probed", m.not_probed},
                        {"witness", m.witness},
                        {"light", m.light},
                        {"runs_in", m.runs_in.text},
                        {"rests", m.rests},
                        {"given_up", m.given_up}};
  });
  out["voters"] = list_of(c.voters, [](auto& v) {
    return ordered_json{{"node", v.node.text}, {"standing", name_of(v.as)}};
  });
  out["holders"] = list_of(c.holders, [](auto& h) {
    return ordered_json{{"resource", h.resource.text},
                        {"ordinal", h.ordinal},
                        {"node", h.node.text},
                        {"phase", name_of(h.now)},
                        {"role", name_of(h.role)},
                        {"exit_code", h.exit_code},
                        {"open_act", h.open ? ordered_json(name_of(*h.open)) : ordered_json()}};
  });
  out["failures"] = list_of(c.failures, [](auto& f) {
    return ordered_json{{"resource", f.resource.text}, {"node", f.node.text},      {"count", f.count},
                        {"last", text_of(f.last)},     {"exit_code", f.exit_code}, {"note", f.note}};
  });
  out["fence_attempts"] = list_of(c.attempts, [](auto& a) {
    return ordered_json{{"target", a.target.text},
                        {"executor", a.executor.text},
                        {"since", text_of(a.opened_at)},
                        {"note", a.note},
                        {"failed", a.failed}};
  });
  out["directives"] = list_of(c.directives, [](auto& d) {
    return ordered_json{{"kind", name_of(d.kind)},
                        {"subject", d.subject},
                        {"role", name_of(d.role)},
                        {"to", or_null(!d.to.empty(), d.to.text)},
                        {"owner", d.owner},
                        {"note", d.note},
                        {"expires", d.expires ? ordered_json(text_of(*d.expires)) : ordered_json()},
                        {"left_ms", d.left ? ordered_json(d.left->count() / 1'000'000) : ordered_json()}};
  });
  out["calendars"] = list_of(c.calendars, [](auto& off) {
    return ordered_json{{"node", off.node.text}, {"ahead_ms", off.ahead.count() / 1'000'000}};
  });
  add_services_json(c, out);
  out["left_out"] = c.left_out;
  return out;
}

} // namespace status_detail

std::string unled_text(stamp as_of, std::optional<duration> since) {
  auto how_long = since ? fmt::format(" for {} s", std::chrono::ceil<std::chrono::seconds>(*since).count()) : "";
  return fmt::format("NO LEADER IS HEARD{}: what follows is the state of {}, not what is so now\n", how_long,
                     text_of(as_of));
}

namespace status_detail {

std::size_t lines_in(const std::string& text) {
  return static_cast<std::size_t>(std::ranges::count(text, '\n'));
}

// What stands behind the services.
std::string end_text(const node_status& s, const text_options& o) {
  auto out = refused_text(s);
  if (auto told = notices(s); !told.empty()) {
    out += "\n";
    for (auto& line : told) out += line + "\n";
  }
  bool any = false;
  for (auto& f : findings(s)) {
    if (f.how == console::severity::remark) continue;
    if (!std::exchange(any, true)) out += "\npending\n";
    auto colour = f.how == console::severity::danger ? health::danger : health::bad;
    out += "  " + (o.colours ? in_colour(colour, text_of(f)) : text_of(f)) + "\n";
  }
  return any ? out : out + "\nnothing is pending\n";
}

} // namespace status_detail

std::string status_text(const console::node_status& s, const text_options& o) {
  using namespace status_detail;
  auto end = end_text(s, o);
  if (!s.cluster) return "node " + s.node.text + "\n" + end;
  auto& c = *s.cluster;
  auto view = view_of(s);
  std::erase_if(view.nodes, [&](auto& n) { return !wanted(o.only, n); });
  std::erase_if(view.services, [&](auto& row) { return !wanted(o.only, row); });
  auto out = fmt::format("cluster {}, lineage {}, level {}, configuration version {}\n", c.name,
                         to_hex(byte_view(c.lineage.bytes).first(4)), c.level, c.configuration.value);
  out += fmt::format("as {} sees it ({}), at command {} of {}; leader: {}\n", s.node.text, name_of(s.replica.as),
                     c.index.value, text_of(c.now), view.led ? view.leader : "none known");
  if (!view.led)
    out += unled_text(c.now, s.unled) + lone_stop_text(c);
  else if (!view.survives.empty())
    out += view.survives + "\n";
  out += "\nmembers\n" + members_text(view.nodes, o.colours);
  end = directives_text(c) + failures_text(c) +
        (c.left_out > 0 ? fmt::format("{} lines are left out\n", c.left_out) : "") + end;
  constexpr std::size_t around = 4, least = 5; // headings and the prompt below; rows that are shown anyway
  auto taken = lines_in(out) + lines_in(end) + around;
  auto rows = o.lines == 0 ? view.services
                           : folded(view.services, std::max(o.lines > taken ? o.lines - taken : 0, least));
  out += services_text(rows, o.colours);
  if (rows.size() < view.services.size()) out += "  `troupe status --all` has each of them\n";
  return out + end;
}

nlohmann::ordered_json status_json(const console::node_status& s, const selection& of) {
  using namespace status_detail;
  ordered_json out{{"node", s.node.text},
                   {"session", s.session ? ordered_json(s.session->value) : ordered_json()},
                   {"kept-out", s.kept_out},
                   {"fence-troubles", s.fence_troubles},
                   {"history-trouble", s.history_trouble},
                   {"no_agent_commands", s.agents.no_commands},
                   {"part", name_of(s.replica.as)},
                   {"leader", or_null(!s.replica.leader.empty(), s.replica.leader.text)},
                   {"survives", survival_text(s)},
                   {"unled_ms", s.unled ? ordered_json(s.unled->count() / 1'000'000) : ordered_json()},
                   {"chosen", s.replica.chosen.value},
                   {"newest_known", s.replica.newest_known.value},
                   {"snapshot", s.replica.snapshot.value}};
  out["cluster"] = s.cluster ? cluster_json(only(of, *s.cluster)) : ordered_json();
  out["links"] = list_of(s.links, [](auto& l) {
    return ordered_json{{"peer", l.peer.text}, {"datagrams", l.datagrams}, {"stream", l.stream}};
  });
  out["refused"] = list_of(s.refused, [](auto& r) {
    return ordered_json{{"why", r.why},
                        {"count", r.count},
                        {"last_from", r.last_from},
                        {"last_as", or_null(!r.last_who.empty(), r.last_who)},
                        {"last_at", text_of(r.last)}};
  });
  out["notices"] = notices(s);
  out["pending"] = concerns(s);
  out["findings"] = list_of(findings(s), [](auto& f) {
    return ordered_json{{"severity", name_of(f.how)}, {"what", f.what}, {"way_out", or_null(!f.way_out.empty(), f.way_out)}};
  });
  return out;
}

} // namespace troupe::cli
