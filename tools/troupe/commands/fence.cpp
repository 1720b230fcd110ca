// troupe fence: have a node switched off, or vouch for it that it is.
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/confirm_site.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/managed_caller.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

#include <algorithm>

namespace troupe::cli {

namespace fence_detail {

struct options : talk_options {
  console::fence what;
  bool confirmed = false;
  bool take_back = false;
  bool force = false;
};

// The operator's word is the one proof that nothing checks: he is shown what it does, and types the node's name.
bool confirmed(const options& o, const console::cluster_status& c, const console::member_line& m, log_index boot) {
  return confirmed_by_name(o, vouch_text(c, m, boot), m.node.text);
}

bool talks(const console::member_line& m) {
  return m.here == console::presence::joined || m.here == console::presence::detached;
}

int vouch_for(const options& o, const console::cluster_status& c, const console::member_line& m, log_index boot) {
  if (boot == m.boot && talks(m))
    return fail(o, because(refusal_kind::node_online, {{"node", o.what.target.text}}), o.what.target.text +
                       " is online, so it cannot be confirmed off. Power it off, wait until `troupe status` no "
                       "longer shows it online, then confirm again.");
  if (!confirmed(o, c, m, boot)) return fail_unconfirmed(o);
  auto proof = o.what;
  proof.vouched = boot;
  return give_request(o, proof, o.what.target.text + " is marked as fenced: you confirmed that it is off");
}

bool may_be_half(const console::cluster_status& c, const node_name& target) {
  bool votes = std::ranges::find(c.voters, target, &console::voter_line::node) != c.voters.end();
  return c.voters.size() % 2 == 0 && votes;
}

int vouch(const options& o) {
  return ask_for_status_at_any_level(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, because(refusal_kind::no_cluster), why_no_cluster(s));
    if (names_site(*s.cluster, o.what.target.text)) return confirm_site_off(o, s, o.what.target.text, o.what.note);
    bool waits_at_boot = s.replica.leader.empty() && s.cluster->voters.size() == 1 &&
                         s.cluster->voters.front().node == s.node && o.what.target != s.node;
    if (s.replica.leader.empty() && !waits_at_boot && !may_be_half(*s.cluster, o.what.target))
      return fail(o, because(refusal_kind::no_quorum, {{"node", o.what.target.text}}), unled_refusal(s, o.what.target));
    auto& members = s.cluster->members;
    auto found = std::find_if(members.begin(), members.end(), [&](auto& m) { return m.node == o.what.target; });
    if (found == members.end())
      return fail(o, because(refusal_kind::unknown_node, {{"node", o.what.target.text}}), "there is no node " + o.what.target.text + " in this cluster. Run `troupe status` to list the nodes.");
    if (s.replica.leader.empty()) { // half of the voters needs no more to go on
      if (!confirmed(o, *s.cluster, *found, found->boot)) return fail_unconfirmed(o);
      auto word = o.what;
      word.vouched = found->boot;
      if (waits_at_boot) return give_request(o, word, s.node.text + " no longer waits for " + found->node.text);
      return give_request(o, word, word_for_half_text(s, found->node));
    }
    auto& proofs = s.cluster->proofs;
    auto left = std::find_if(proofs.begin(), proofs.end(),
                             [&](auto& p) { return p.node == o.what.target && p.left_over; });
    // What a dead boot has left over is settled first, whatever the machine's present boot does.
    return vouch_for(o, *s.cluster, *found, left == proofs.end() ? found->boot : left->boot);
  });
}

int order(const options& o) {
  return give_request(o, o.what, "Fencing of " + o.what.target.text + " requested. Check `troupe status` for the result");
}

bool is_fenced(const options& o, const console::ask_status& question) {
  const auto s = answer_to<console::node_status>(o, question);
  if (!s || !s->cluster || s->unled) return false;
  const auto& c = *s->cluster;
  const auto is_target = [&](const auto& m) { return settle::is_named(m, o.what.target.text); };
  const auto is_open = [&](const console::member_line& m) {
    return is_target(m) && (m.here != console::presence::down || std::ranges::any_of(c.proofs, [&](const auto& p) {
                              return p.node == m.node && p.left_over;
                            }));
  };
  return std::ranges::any_of(c.members, is_target) && std::ranges::none_of(c.members, is_open);
}

int run(const options& o) {
  auto& node = o.what.target;
  // The local state comes first, because one of two nodes must fence without waiting for quorum.
  if (o.if_needed && !o.take_back && is_fenced(o, {}) && is_fenced(o, {.up_to_date = true}))
    return unchanged(o, node.text + " is already fenced");
  if (o.confirmed) return vouch(o);
  if (o.take_back)
    return give_order(
        o, command::directive{.kind = command::directive_kind::fence, .subject = node.text, .lifted = true},
        "Fencing request for " + node.text + " cancelled. If it already powered off the node, power will be restored");
  if (!asks_for_confirmation(o)) return order(o);
  return ask_for_status_at_any_level(o, console::ask_status{}, [&](const console::node_status& s) {
    auto question = s.cluster ? shot_text(*s.cluster, node, o.what.mode) : std::string();
    if (!question.empty()) warn_before_confirmation(o, o.what);
    if (!question.empty() && !typed(question, node.text)) return fail_unconfirmed(o);
    return order(o);
  });
}

} // namespace fence_detail

void add_fence(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "fence", "Fence a node (STONITH), or confirm that it is off",
                      "  troupe fence n1\n"
                      "  troupe fence n1 --force\n"
                      "  troupe fence n1 --confirmed-off --reason 'pulled both power cords'\n"
                      "  troupe fence berlin --confirmed-off --reason 'the site has no power'\n"
                      "  troupe fence n1 --take-back\n\n"
                      "Fencing powers off the node through its fence devices (such as a BMC). An online\n"
                      "node is drained first, unless you add --force, and the request ends when each\n"
                      "device has failed once. For an offline node, it stays active until the node is\n"
                      "fenced, the node reboots, or you cancel it. On a terminal, fencing an online\n"
                      "node asks for confirmation. --dry-run shows whether quorum or a resource would\n"
                      "be lost.\n\n"
                      "Use --confirmed-off for an unclean node that no device can fence. Its resources\n"
                      "then start on other nodes. Make sure that the node is off first: a wrong\n"
                      "confirmation causes split brain and can corrupt data. You must type the node's\n"
                      "name on standard input, or add --yes. Name a site to confirm all its nodes.");
  auto o = std::make_shared<fence_detail::options>();
  sub.add_option("NODE", o->what.target.text, "The node, or a site with --confirmed-off")->required();
  auto* off = sub.add_flag("--confirmed-off", o->confirmed, "Confirm that the node is powered off");
  auto* reason =
      sub.add_option(reason_names, o->what.note, "How you verified it, recorded in the history")
          ->needs(off)
          ->check([](const std::string& text) {
            if (text.empty()) return std::string("state how you verified that the node is off");
            return text.size() <= command::max_note ? std::string() : std::string("must be at most 1024 bytes long");
          });
  off->needs(reason);
  auto* cancel = sub.add_flag("--take-back", o->take_back, "Cancel a fencing request")->excludes(off);
  sub.add_flag("--force", o->force, "Do not drain an online node first")->excludes(off)->excludes(cancel);
  add_request_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      if (!is_managed_caller()) o->what.mode = o->force ? command::fence_mode::forced_test : command::fence_mode::test;
      command::directive request{command::directive_kind::fence, o->what.target.text, o->take_back};
      return with_settle(*o, {.requests = {request}, .confirms_off = o->confirmed}, [&] { return fence_detail::run(*o); });
    };
  });
}

} // namespace troupe::cli
