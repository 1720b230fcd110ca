#include "tools/client/views/status/services_text.hpp"

#include "agents/ocf/exit_codes.hpp"
#include "conf/timers.hpp"
#include "tools/client/views/colours.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/show.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace services_detail {

using agents::ocf::exit_text;
using console::service_line;
using console::service_state;
using console::severity;
using nlohmann::ordered_json;

std::string instance(const resource_name& r, std::uint32_t ordinal, const node_name& n) {
  return fmt::format("{}{} on {}", r.text, ordinal == 0 ? "" : fmt::format(":{}", ordinal), n.text);
}

void join(std::string& text, const std::string& more) {
  if (!text.empty() && !more.empty()) text += ", ";
  text += more;
}

} // namespace services_detail

std::string runs_on(const console::cluster_status& c, const console::service_line& s) {
  using namespace services_detail;
  std::string out;
  for_each_holder(c, s.resource, [&](auto& h) {
    if (h.now == console::phase::running)
      join(out, h.node.text + (h.role == config::role::promoted ? " (promoted)" : ""));
  });
  return out.empty() ? "-" : out;
}

namespace services_detail {

// By its `on-fail` it counts as something that cannot be stopped, though nobody has tried.
bool is_not_touched(const console::cluster_status& c, const console::holder_line& h) {
  return std::ranges::any_of(
      c.waits, [&](auto& w) { return w.resource == h.resource && w.node == h.node && w.why == console::wait_reason::not_touched; });
}

std::string troubles(const console::cluster_status& c, const service_line& s) {
  std::string out;
  for_each_holder(c, s.resource, [&](auto& h) {
    if (h.open) return;
    if (h.now == console::phase::failed || h.now == console::phase::stop_failed)
      join(out, fmt::format("{} on {} ({})", is_not_touched(c, h) ? "failed" : name_of(h.now), h.node.text,
                            exit_text(h.exit_code)));
    if (h.now == console::phase::unknown) join(out, "unknown on " + h.node.text);
  });
  return out;
}

std::string under_way(const console::cluster_status& c, const service_line& s) {
  std::string out;
  for_each_holder(c, s.resource, [&](auto& h) {
    if (!h.open) return;
    std::string to; // while it is stopped here, only a migration has a holder that is starting without an act
    if (h.open == config::action::stop)
      for_each_holder(c, s.resource, [&](auto& other) {
        if (other.now == console::phase::starting && !other.open) to = other.node.text;
      });
    join(out, to.empty() ? fmt::format("{} on {} under way", name_of(*h.open), h.node.text)
                         : fmt::format("migration from {} to {} under way", h.node.text, to));
  });
  return out;
}

std::string too_often(const service_line& s) {
  if (s.promotable) return "runs or is promoted more often than it may";
  return s.cloned ? "runs more often than it may" : "runs twice";
}

} // namespace services_detail

std::string state_text(const console::cluster_status& c, const console::service_line& s) {
  using namespace services_detail;
  std::string out;
  switch (s.now) {
  case service_state::good: {
    std::size_t running = 0;
    for_each_holder(c, s.resource, [&](auto& h) { running += h.now == console::phase::running; });
    out = s.cloned ? fmt::format("{} running", running) : "running";
    break;
  }
  case service_state::stopped: out = "stopped, as wanted"; break;
  case service_state::under_way: out = under_way(c, s); break;
  case service_state::due: out = s.again ? "has failed, and is tried again" : "the next step is due"; break;
  case service_state::waits: out = "waits"; break;
  case service_state::left_alone: out = "not as it should be"; break;
  case service_state::nowhere: out = "no node may run it"; break;
  case service_state::not_placed: out = "not placed yet"; break;
  case service_state::removed: out = "no longer configured"; break;
  case service_state::not_promoted: out = "promoted nowhere"; break;
  }
  if (s.too_many) out = too_often(s), join(out, under_way(c, s));
  join(out, troubles(c, s));
  if (!s.managed) join(out, "left alone");
  return out;
}

namespace services_detail {

// Appends sentences, not more than a reader can take in.
class sentences {
public:
  explicit sentences(std::vector<console::finding>& out)
    : out_(out) {}
  ~sentences() {
    if (said_ > max_sentences)
      out_.push_back({fmt::format("and {} more such lines; --json has them", said_ - max_sentences), {}, left_out_});
  }
  sentences(const sentences&) = delete;
  sentences& operator=(const sentences&) = delete;
  void add(std::string what, std::string way_out = {}, severity how = severity::pending) {
    if (++said_ <= max_sentences)
      out_.push_back({std::move(what), std::move(way_out), how});
    else
      left_out_ = std::min(left_out_, how);
  }

private:
  std::vector<console::finding>& out_;
  std::size_t said_ = 0;
  severity left_out_ = severity::remark; // the worst of what is left out
};

// A supervisor makes pauses before it tries again what fails.
void due(const console::cluster_status& c, const console::service_line& s, sentences& say) {
  auto& r = s.resource;
  if (!s.again) return say.add(r.text + ": the next step is due, and the leader takes it");
  std::string failed;
  for (auto& f : c.failures)
    if (f.resource == r)
      failed += fmt::format("{}on {} {} ({})", failed.empty() ? "" : ", ", f.node.text, times(f.count),
                            exit_text(f.exit_code));
  say.add(fmt::format("{} has failed {}, and is tried again at {}", r.text, failed, text_of(*s.again)),
          fmt::format("what was mended is tried at once after `troupe cleanup {}`", r.text));
}

// Somewhere, and not there; of what is promotable the primary counts.
bool placed_elsewhere(const console::service_line& s, const node_name& there) {
  auto counts = [&](auto& p) { return !s.promotable || p.role == config::role::promoted; };
  return std::ranges::any_of(s.places, counts) &&
         std::ranges::none_of(s.places, [&](auto& p) { return p.node == there && counts(p); });
}

// What would have it taken care of again; empty: its configuration says that nobody is to.
std::string end_of_maintenance(const console::cluster_status& c, const console::wait_line& w) {
  auto service = std::ranges::find(c.services, w.resource, &service_line::resource);
  auto group = service == c.services.end() ? std::string{} : service->group;
  for (auto& d : c.directives) {
    bool covers = d.subject.empty() || d.subject == w.resource.text || d.subject == w.node.text || d.subject == group;
    if (d.kind == command::directive_kind::maintenance && covers) return console::lifting(d.kind, d.subject);
  }
  return {};
}

void add_wait(const console::cluster_status& c, const console::wait_line& w, sentences& say) {
  if (w.why == console::wait_reason::act_open) return; // told with the acts
  auto h = std::ranges::find_if(c.holders, [&](auto& each) {
    return each.resource == w.resource && each.ordinal == w.ordinal && each.node == w.node;
  });
  bool away = h == c.holders.end() && c.left_out == 0, failed = h != c.holders.end() && h->now == console::phase::failed;
  if (w.why != console::wait_reason::unmanaged || !(away || failed)) return say.add(w.what);
  auto lifts = end_of_maintenance(c, w);
  say.add(fmt::format("{} {}, and nobody starts it, as it is {}", instance(w.resource, w.ordinal, w.node),
                      failed ? fmt::format("has failed ({})", exit_text(h->exit_code)) : "does not run",
                      lifts.empty() ? "not managed" : "in maintenance"),
          lifts.empty() ? "start it by hand" : fmt::format("start it by hand, or `{}`", lifts));
}

void states(const console::cluster_status& c, std::vector<console::finding>& out) {
  sentences say(out);
  for (auto& s : c.services) {
    auto& name = s.resource.text;
    if (s.now == service_state::nowhere)
      say.add(name + " runs nowhere: no node may run it", fmt::format("`troupe why {}` tells for each", name));
    if (s.now == service_state::not_promoted)
      say.add(name + " is promoted nowhere: its agent has given no instance a promotion score that allows it");
    if (s.now == service_state::not_placed)
      say.add(name + " has no place yet: the leader decides when all nodes have been seen and have looked for it");
    if (s.now == service_state::due) due(c, s, say);
  }
  for (auto& w : c.waits) add_wait(c, w, say);
  for (auto& d : c.directives)
    if (d.kind == command::directive_kind::move)
      for (auto& s : c.services)
        if ((s.resource.text == d.subject || s.group == d.subject) && placed_elsewhere(s, d.to))
          say.add(fmt::format("{} was moved to {}, and is to be elsewhere all the same", s.resource.text, d.to.text),
                  fmt::format("`troupe why {0}` tells what speaks against {1}, and if that is failures `troupe cleanup "
                              "{0}` forgets them",
                              s.resource.text, d.to.text));
}

// Whether the act goes on, nobody can tell while its node is away.
std::string open_act_text(const console::cluster_status& c, const console::holder_line& h) {
  auto m = std::ranges::find(c.members, h.node, &console::member_line::node);
  bool here = m != c.members.end() && m->here == console::presence::joined;
  return fmt::format("{}: {} {}", instance(h.resource, h.ordinal, h.node), name_of(*h.open),
                     here ? "is under way" : "was under way when it was last heard of");
}

void acts(const console::cluster_status& c, std::vector<console::finding>& out) {
  sentences say(out);
  for (auto& h : c.holders)
    if (h.open) say.add(open_act_text(c, h));
  for (auto& o : c.overdue) {
    auto since = conf::to_text(std::chrono::floor<std::chrono::seconds>(o.age));
    say.add(
        fmt::format("{}: its {} (act {}) is under way for {}, and may take {}", instance(o.resource, o.ordinal, o.node),
                    name_of(o.action), o.act.value, since, conf::to_text(o.timeout)),
        o.reachable ? fmt::format("{0} reports when it has ended it. If it does not: `troupe fence {0}`", o.node.text)
                    : fmt::format("{0} is away: its return frees it, or a proof that it is dead", o.node.text));
  }
}

std::string held(const console::proof_line& p) {
  std::string out;
  for (auto& r : p.held) join(out, r.text);
  if (p.more > 0) out += fmt::format(" and {} more", p.more);
  return out;
}

std::string devices(const console::proof_line& p) {
  std::string out;
  for (auto& d : p.devices) join(out, d.text);
  return out;
}

void proof(const console::cluster_status& c, const console::proof_line& p, sentences& say) {
  auto& n = p.node.text;
  if (p.left_over)
    return say.add(
        fmt::format("{} is proved dead, but {} accepts no such proof and is not started elsewhere", n, held(p)),
        !p.spared.empty()
            ? p.spared
            : fmt::format("its next start may free it, or your word that it was off: `troupe fence {} --confirmed-off "
                          "--reason TEXT`",
                          n));
  if (p.attempt) return; // told with the attempts
  if (!p.spared.empty()) return say.add(p.spared);
  auto may_run = p.here ? fmt::format("a stop failed on {}, which runs {}", n, held(p))
                        : fmt::format("{} is not proved dead, and may still run {}", n, held(p));
  auto vouch = p.here ? fmt::format("`troupe cleanup` stops it once more; or switch {} off, and vouch for it then", n)
                      : fmt::format("if you know that it is off: `troupe fence {} --confirmed-off --reason TEXT`", n);
  if (c.fencing == config::fencing_policy::off)
    return say.add(may_run + "; fencing is off" + (p.here ? "" : ", so it is taken for dead"), p.here ? vouch : "");
  if (p.devices.empty()) return say.add(may_run + "; no fence device has it as a target", vouch);
  if (!p.last_failure.empty())
    return say.add(fmt::format("{}; fencing it by {} failed ({})", may_run, devices(p), p.last_failure), vouch);
  say.add(fmt::format("{}; {} can fence it", may_run, devices(p)),
          fmt::format("`troupe fence {}` if nothing does", n));
}

constexpr duration failed_fencing_is_news = std::chrono::hours{1}; // then it is for history, `why` and --json

// One that a lost node waits for is told with what may still run there.
bool told_with_proof(const console::cluster_status& c, const console::attempt_line& a) {
  return std::ranges::find(c.proofs, a.target, &console::proof_line::node) != c.proofs.end();
}

void fencing(const console::cluster_status& c, std::vector<console::finding>& out) {
  sentences say(out);
  for (auto& a : c.attempts)
    if (!a.failed)
      say.add(fmt::format("{} is being fenced by {} since {}", a.target.text, a.executor.text, text_of(a.opened_at)));
  for (auto& p : c.proofs) proof(c, p, say);
}

// Its data may be at stake at this moment.
void running_too_often(const console::cluster_status& c, std::vector<console::finding>& out) {
  sentences say(out);
  for (auto& s : c.services) {
    if (!s.too_many) continue;
    auto is_left_alone = [&](auto& w) { return w.resource == s.resource && w.why == console::wait_reason::unmanaged; };
    bool alone = !s.managed || std::ranges::any_of(c.waits, is_left_alone);
    auto on = runs_on(c, s);
    bool unstopped = false;
    for_each_holder(c, s.resource, [&](auto& h) {
      if (h.now != console::phase::stop_failed) return;
      if (!std::exchange(unstopped, true) && on == "-") on.clear();
      join(on, h.node.text + " (it could not be stopped)");
    });
    say.add(fmt::format("{} {}: on {}", s.resource.text, too_often(s), on),
            alone       ? "it is left alone (maintenance, or managed = false), so nobody ends that"
            : unstopped ? fmt::format("end it by hand there, then `troupe cleanup {}`", s.resource.text)
                        : "what the cluster did not start is stopped at once",
            severity::danger);
  }
}

// What nobody waits for is no concern any more, but the device, or the way to it, may be broken.
void failed_fencings(const console::cluster_status& c, std::vector<console::finding>& out) {
  sentences say(out);
  for (auto& a : c.attempts)
    if (a.failed && !told_with_proof(c, a) && a.age < failed_fencing_is_news)
      say.add(fmt::format("the fencing of {} by {}, {}, failed ({}). Nothing waits for it", a.target.text,
                          a.executor.text, text_of(a.opened_at), a.note),
              {}, severity::remark);
}

} // namespace services_detail

std::string_view word_of(console::service_state s) {
  using namespace services_detail;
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

namespace services_detail {

ordered_json json_of(const service_line& s) {
  auto places = ordered_json::array();
  for (auto& p : s.places) places.push_back({{"node", p.node.text}, {"ordinal", p.ordinal}, {"role", name_of(p.role)}});
  return {{"resource", s.resource.text},
          {"group", s.group.empty() ? ordered_json() : ordered_json(s.group)},
          {"cloned", s.cloned},
          {"promotable", s.promotable},
          {"wanted", name_of(s.wanted)},
          {"managed", s.managed},
          {"state", word_of(s.now)},
          {"too_many", s.too_many},
          {"again", s.again ? ordered_json(text_of(*s.again)) : ordered_json()},
          {"assigned", s.assigned.value == 0 ? ordered_json() : ordered_json(s.assigned.value)},
          {"places", places}};
}

ordered_json json_of(const console::wait_line& w) {
  return wait_json(w);
}

ordered_json json_of(const console::overdue_line& o) {
  return {{"resource", o.resource.text},
          {"ordinal", o.ordinal},
          {"node", o.node.text},
          {"action", name_of(o.action)},
          {"act", o.act.value},
          {"since", text_of(o.since)},
          {"timeout_ms", o.timeout.count() / 1'000'000},
          {"age_ms", o.age.count() / 1'000'000},
          {"node_joined", o.reachable}};
}

ordered_json json_of(const console::proof_line& p) {
  auto by = ordered_json::array(), held = ordered_json::array();
  for (auto& d : p.devices) by.push_back(d.text);
  for (auto& r : p.held) held.push_back(r.text);
  return {{"node", p.node.text},
          {"boot", p.boot.value},
          {"joined", p.here},
          {"left_over", p.left_over},
          {"attempt_open", p.attempt},
          {"devices", by},
          {"last_failure", p.last_failure.empty() ? ordered_json() : ordered_json(p.last_failure)},
          {"may_run", held},
          {"and_more", p.more}};
}

template <class Lines>
ordered_json list_of(const Lines& lines) {
  auto out = ordered_json::array();
  for (auto& line : lines) out.push_back(json_of(line));
  return out;
}

} // namespace services_detail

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
  return rows.size() == 1 ? "" : "\nservices\n" + table_of(rows, "  ", colours ? states : std::vector<health>{});
}

void add_service_findings(const console::cluster_status& c, std::vector<console::finding>& out) {
  using namespace services_detail;
  running_too_often(c, out);
  failed_fencings(c, out);
  fencing(c, out);
  acts(c, out);
  states(c, out);
}

void add_services_json(const console::cluster_status& c, nlohmann::ordered_json& out) {
  using namespace services_detail;
  out["services"] = list_of(c.services);
  out["waits"] = list_of(c.waits);
  out["overdue"] = list_of(c.overdue);
  out["proofs_wanted"] = list_of(c.proofs);
}

} // namespace troupe::cli
