#include "tools/client/views/status/status_findings.hpp"

#include "messages/level.hpp"
#include "tools/client/views/show.hpp"
#include "tools/client/views/status/services_text.hpp"
#include "tools/client/views/status/survival.hpp"
#include "tools/client/views/view.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace status_detail {

using console::finding;
using console::node_status;
using console::severity;

// "3h", "45min": what is told of long times.
std::string roughly(duration d) {
  auto seconds = std::chrono::floor<std::chrono::seconds>(std::chrono::abs(d)).count();
  if (seconds >= 2 * 86'400) return fmt::format("{} days", seconds / 86'400);
  if (seconds >= 2 * 3600) return fmt::format("{}h", seconds / 3600);
  return seconds >= 2 * 60 ? fmt::format("{}min", seconds / 60) : fmt::format("{}s", seconds);
}

// Whoever was cut off, crashed or started anew leaves some of these behind; they are in --json, not before an
// operator's eyes, unless they are many.
bool is_everyday(const console::refused_line& r) {
  constexpr std::uint64_t many = 100;
  return (r.why == "unexpected" || r.why == "truncated") && r.count < many;
}

const console::directive_line* standby_of(const console::cluster_status& c, const node_name& n) {
  auto found = std::ranges::find_if(
      c.directives, [&](auto& d) { return d.kind == command::directive_kind::standby && d.subject == n.text; });
  return found == c.directives.end() ? nullptr : &*found;
}

// A node that leaves puts itself on standby and says why. Where an operator had done so before, he knows of it.
void add_left(const console::cluster_status& c, const console::member_line& m, std::vector<finding>& out) {
  if (!m.configured) return;
  auto* standby = standby_of(c, m.node);
  bool own = standby && standby->owner == m.node.text;
  auto why = own && !standby->note.empty() ? ": " + standby->note : "";
  out.push_back({m.node.text + " has left" + why,
                 "mend what is to be mended, and start trouped there; or take the node out of cluster.toml",
                 standby && !own ? severity::remark : severity::pending});
}

bool votes_now(const console::cluster_status& c, const console::voter_line& v) {
  auto m = std::ranges::find(c.members, v.node, &console::member_line::node);
  return v.as != console::standing::learner && m != c.members.end() && m->here == console::presence::joined;
}

void add_voters(const node_status& s, std::vector<finding>& out) {
  auto& voters = s.cluster->voters;
  if (s.replica.leader.empty()) return; // told as a whole
  std::string away;
  std::size_t here = 0, needed = voters_needed(*s.cluster);
  for (auto& v : voters)
    if (votes_now(*s.cluster, v))
      ++here;
    else
      away += (away.empty() ? "" : ", ") + v.node.text;
  bool halves = has(s.cluster->level, feature::even_split) && s.cluster->fencing == config::fencing_policy::devices;
  if (halves && voters.size() == 1)
    for (auto& m : s.cluster->members) // it had a vote, or would have one
      if (s.cluster->members.size() == 2 && m.configured && m.here != console::presence::joined)
        return out.push_back({"one more loss stops the cluster: " + m.node.text + " is away",
                              m.given_up ? "replace it" : "bring it back"});
  if (!away.empty() && here <= needed)
    out.push_back({fmt::format("one more loss stops the cluster: {} of {} voters are here, and {} must be", here,
                               voters.size(), needed),
                   "bring back " + away});
}

// Only a leader can take it back, so its return does not help where there is none.
finding about_lost_witness(const node_status& s, const console::member_line& m) {
  auto is_heard = [&](auto& l) { return l.peer == m.node && l.datagrams; };
  if (s.replica.leader.empty() && (m.node == s.node || std::ranges::any_of(s.links, is_heard)) &&
      std::ranges::count(s.cluster->voters, m.node, &console::voter_line::node) == 0)
    return {"the witness " + m.node.text + " is back, but has no vote before the others have a leader again"};
  return {fmt::format("the witness {} is lost ({}): no service hangs on it, but its vote is missing", m.node.text,
                      m.evidence),
          "start it, or mend the way to it"};
}

void add_member_concerns(const node_status& s, std::vector<finding>& out) {
  auto& c = *s.cluster;
  for (auto& m : c.members) {
    auto& name = m.node.text;
    if (m.given_up) {
      out.push_back({name + " was called gone for good",
                     "replace its machine, or take it out of cluster.toml; one that is left takes part again when it "
                     "has booted anew"});
      continue;
    }
    switch (m.here) {
    case console::presence::never_seen:
      out.push_back({name + " was never seen", "start trouped there, with a member among its seeds"});
      break;
    case console::presence::suspected:
      out.push_back(
          {fmt::format("{} is suspected ({}): nothing is done there until it is heard again", name, m.evidence)});
      break;
    case console::presence::lost:
      if (m.witness) {
        out.push_back(about_lost_witness(s, m));
        break;
      }
      if (!is_waited_for(c, m.node)) {
        out.push_back({fmt::format("{} is lost ({}): nothing waits for it", name, m.evidence),
                       "start it, or mend the way to it"});
        break;
      }
      out.push_back({fmt::format("{} is lost ({}): what ran there waits for a proof of its death, or for its return",
                                 name, m.evidence)});
      break;
    case console::presence::down:
      out.push_back(
          c.fencing == config::fencing_policy::off && has(c.level, feature::rejoin_after_assumed_death)
              ? finding{name + " is down, taken for dead as fencing is off", "it comes back as soon as it is heard"}
              : finding{name + " is down, proved dead",
                        "it comes back when its machine has booted anew and its trouped joins"});
      break;
    case console::presence::detached:
      out.push_back(
          {fmt::format("{} is away for a planned restart, until {} at most, or the end of maintenance: what runs "
                       "there goes on meanwhile, and nobody watches it",
                       name, text_of(*m.since))});
      break;
    case console::presence::left: add_left(c, m, out); break;
    case console::presence::joined: break;
    }
    if (m.not_probed > 0 && m.here == console::presence::joined)
      out.push_back({fmt::format("{} has {} yet to look for: nothing of that starts anywhere before", name,
                                 m.not_probed == 1 ? "1 resource" : fmt::format("{} resources", m.not_probed))});
  }
  for (auto& v : c.voters)
    if (v.as == console::standing::learner)
      out.push_back({v.node.text +
                     " has lost its journal, and with it what it had promised: it does not vote until it " +
                     (!has(c.level, feature::voter_changes) ? "can be elected anew, after `troupe raise-level`"
                                                            : "is elected anew")});
}

// A standby that the node has asked for itself: its daemon was told to end.
void add_departures(const console::cluster_status& c, std::vector<finding>& out) {
  for (auto& m : c.members) {
    auto own = [&](const console::directive_line& d) {
      return d.kind == command::directive_kind::standby && d.subject == m.node.text && d.owner == m.node.text;
    };
    if (m.here == console::presence::joined && std::ranges::any_of(c.directives, own))
      out.push_back({m.node.text +
                     " leaves: what runs there goes first. After five minutes its daemon ends all the same, "
                     "and the node is lost with what still runs there"});
  }
}

bool is_silent(const console::link_line& l) {
  return !l.datagrams && !l.stream;
}

bool hears_nobody(const node_status& s) {
  return s.replica.leader.empty() && !s.links.empty() && std::ranges::all_of(s.links, is_silent);
}

// A stranger is told nothing, so that a node which is turned away cannot tell that from silence.
void add_silence_of_others(const node_status& s, std::vector<finding>& out) {
  if (!hears_nobody(s)) return;
  std::string silent;
  for (auto& l : s.links) silent += (silent.empty() ? "" : ", ") + l.peer.text;
  out.push_back({"no answer from " + silent +
                     ": down, out of reach, or turning this node away (its name is not known "
                     "there, or has another key)",
                 "if so, `troupe status` there says it"});
}

// Who is turned away and still wants in is at the door again within seconds.
constexpr duration still_at_the_door = std::chrono::minutes{1};

constexpr std::string_view other_lineage = "wrong lineage"; // as transport says it

// By the story that the daemon tells of a recovery: "...; gone for good: n2 (burnt), n3 (sold)".
bool was_given_up(const console::cluster_status& c, const std::string& node) {
  return std::ranges::any_of(c.findings, [&](auto& f) {
    auto from = f.what.find("; gone for good:");
    return f.what.starts_with("this cluster was recovered") &&
           f.what.find(" " + node + " (", from) != std::string::npos;
  });
}

// One who is awaited has perhaps been at the door. Or one who was given up, under whatever key, member or not by now.
void add_turned_away(const node_status& s, std::vector<finding>& out) {
  for (auto& r : s.refused) {
    auto m = std::ranges::find(s.cluster->members, node_name{r.last_who}, &console::member_line::node);
    bool member = m != s.cluster->members.end(), given_up = was_given_up(*s.cluster, r.last_who);
    if (r.age > still_at_the_door || is_everyday(r) || (member ? m->here == console::presence::joined : !given_up))
      continue;
    out.push_back(
        {fmt::format("who called itself {} was turned away by {}, last at {} from {}: {}", r.last_who, s.node.text,
                     text_of(r.last), r.last_from, r.why),
         r.why == other_lineage
             ? "it follows by itself, unless it has gone on alone, was recovered as well, or formed anew: then "
               "there are two clusters. End one, and empty its data folders"
         : given_up ? "it was called gone for good. If `troupe status` there shows a cluster, there are two "
                      "clusters: end one, and empty its data folders"
                    : ""});
  }
}

// The node of a daemon that has died stays joined for restart-grace: until then only the links tell.
void add_unheard_members(const node_status& s, std::vector<finding>& out) {
  if (hears_nobody(s)) return; // told as a whole
  for (auto& l : s.links) {
    auto is_joined = [&](auto& m) { return m.node == l.peer && m.here == console::presence::joined; };
    if (is_silent(l) && std::ranges::any_of(s.cluster->members, is_joined))
      out.push_back({l.peer.text +
                     " is not heard by this node: its trouped may be away, or the path to it is broken. It "
                     "counts as joined until a leader finds it lost"});
  }
}

void add_calendars(const console::cluster_status& c, std::vector<finding>& out) {
  for (auto& off : c.calendars)
    out.push_back(
        {fmt::format("the calendar of {} is {} {}: nothing in the cluster hangs on it, but dates in its logs are wrong",
                     off.node.text, roughly(off.ahead), off.ahead < duration{} ? "behind" : "ahead"),
         "`timedatectl` there shows whether it is kept in step", severity::remark});
}

} // namespace status_detail

std::string why_no_cluster(const console::node_status& s) {
  return s.replica.as == console::part::none ? "this node belongs to no cluster; see `troupe init`"
                                             : "this node cannot tell now what it knows: its ledger, or questions "
                                               "that were asked before, take too long; see `troupe actors`";
}

namespace status_detail {

// Half of the voters is silent: who has joined since it booted may go on without them, others may not.
finding about_even_split(const node_status& s) {
  auto& c = *s.cluster;
  bool halves = has(c.level, feature::even_split) && c.voters.size() % 2 == 0;
  std::vector<std::string> silent;
  for (auto& v : c.voters)
    for (auto& l : s.links)
      if (l.peer == v.node && !l.datagrams) silent.push_back(v.node.text); // a daemon that hangs keeps its stream
  if (has(c.level, feature::even_split) && c.voters.size() == 1 && silent.size() == 1)
    return {"no leader is known: " + silent.front() + " has the only vote, and this node starts nothing alone",
            "start " + silent.front() + ", or mend the network to it; if it is lost for good: `troupe recover`"};
  if (!halves || 2 * silent.size() != c.voters.size()) return {};
  std::string names;
  for (auto& n : silent) names += (names.empty() ? "" : ", ") + n;
  if (!s.session && s.unproved.empty()) // a daemon that has only started anew may still go on
    return {"no leader is known: " + names + " may have gone on without this node, which starts nothing alone",
            "start " + names + ", or mend the network to it; if it is lost for good: `troupe recover`"};
  auto unproved = s.unproved.empty() ? silent : std::vector<std::string>{};
  for (auto& n : s.unproved) unproved.push_back(n.text);
  auto was_down = [&](auto& m) { return m.node.text == unproved.front() && m.here == console::presence::down; };
  return {fmt::format("no leader is known: this half of the voters goes on as soon as {} {} proved dead{}",
                      fmt::join(unproved, ", "), unproved.size() == 1 ? "is" : "are",
                      std::ranges::any_of(c.members, was_down) ? " anew, as it may have booted since" : ""),
          fmt::format("if you know that it is off: `troupe fence {} --confirmed-off --reason TEXT`{}", unproved.front(),
                      silent.size() > 1 ? ", on the same node for each" : "")};
}

// So many have lost their journals that no waiting helps. Half is enough for who has joined since he booted.
bool votes_are_gone(const node_status& s) {
  auto& voters = s.cluster->voters;
  auto gone = 2 * std::ranges::count(voters, console::standing::learner, &console::voter_line::as);
  return gone > 0 && gone >= std::ssize(voters) + (s.session ? 1 : 0);
}

void add_own_trouble(const node_status& s, std::vector<finding>& out) {
  if (!s.cluster->halted.empty()) out.push_back({"this node applies no more commands: " + s.cluster->halted});
  if (s.replica.as == console::part::none)
    out.push_back({"the replica of this node is still reading its journal"});
  else if (auto split = about_even_split(s); s.replica.leader.empty() && !split.what.empty())
    out.push_back(std::move(split));
  else if (s.replica.leader.empty() && votes_are_gone(s))
    out.push_back({"no leader is known: the voters that still have their journals are no majority",
                   "if that lasts, `troupe recover` on one of them"});
  else if (s.replica.leader.empty())
    out.push_back({"no leader is known: nothing can be changed until a majority of the voters can talk"});
  add_silence_of_others(s, out);
  if (s.replica.newest_known > s.replica.chosen) out.push_back({"this node is behind the others, and catching up"});
  if (!s.kept_out.empty())
    out.push_back({"this node has not joined: " + s.kept_out});
  else if (!s.session)
    out.push_back({"this node has not joined yet"});
  // What this node has told the others already stands among the cluster's findings.
  auto add_own = [&](finding f) {
    auto& told = s.cluster->findings;
    if (std::ranges::find(told, text_of(f), [](auto& each) { return text_of(each); }) == told.end())
      out.push_back(std::move(f));
  };
  for (auto& t : s.fence_troubles) add_own({t});
  if (!s.history_trouble.empty())
    add_own({"the history of " + s.node.text + " is not written any more: " + s.history_trouble,
             "mend that, then restart trouped there"});
  if (!s.agents.no_commands.empty())
    add_own({fmt::format("on {} {}; services whose agents call them are not started there", s.node.text,
                         s.agents.no_commands),
             "install them, then restart trouped"});
}

void add_known(const node_status& s, std::vector<finding>& out) {
  if (!s.cluster && s.replica.as == console::part::none) {
    out.push_back(
        {"this node belongs to no cluster", "`troupe init` forms one, or a member among its seeds takes it in"});
    return add_silence_of_others(s, out);
  }
  if (!s.cluster) return out.push_back({why_no_cluster(s)});
  auto& c = *s.cluster;
  for (auto& line : notices(c.fencing)) out.push_back({line, {}, severity::remark});
  add_calendars(c, out);
  add_own_trouble(s, out);
  add_voters(s, out);
  add_member_concerns(s, out);
  if (s.session || !s.replica.leader.empty()) add_departures(c, out); // else they are those of before its start
  add_turned_away(s, out);
  add_unheard_members(s, out);
  add_service_findings(c, out);
  out.insert(out.end(), c.findings.begin(), c.findings.end());
}

std::vector<std::string> texts_of(const node_status& s, bool remarks) {
  std::vector<std::string> out;
  for (auto& f : findings(s))
    if ((f.how == severity::remark) == remarks) out.push_back(text_of(f));
  return out;
}

} // namespace status_detail

std::vector<console::finding> findings(const console::node_status& s) {
  std::vector<console::finding> out;
  status_detail::add_known(s, out);
  out.insert(out.end(), s.findings.begin(), s.findings.end());
  std::ranges::stable_sort(out, {}, &console::finding::how);
  return out;
}

std::vector<std::string> concerns(const console::node_status& s) {
  return status_detail::texts_of(s, false);
}

std::vector<std::string> notices(config::fencing_policy p) {
  switch (p) {
  case config::fencing_policy::devices: return {};
  case config::fencing_policy::none:
    return {"NO FENCING is configured: what may still run on a lost node waits for an operator"};
  case config::fencing_policy::off:
    return {"FENCING IS OFF: a lost node is taken for dead, and what it still runs may run twice"};
  }
  return {};
}

std::vector<std::string> notices(const console::node_status& s) {
  return status_detail::texts_of(s, true);
}

} // namespace troupe::cli
