// troupe fence: have a node switched off, or vouch for it that it is.
#include "messages/level.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/terminal.hpp"
#include "tools/client/views/vouch_text.hpp"

#include <algorithm>

namespace troupe::cli {

namespace fence_detail {

struct options : talk_options {
  console::fence what;
  bool confirmed = false;
  bool take_back = false;
};

// The operator's word is the one proof that nothing checks: he is shown what it does, and types the node's name.
bool confirmed(const console::cluster_status& c, const console::member_line& m, log_index boot) {
  return typed(vouch_text(c, m, boot), m.node.text);
}

bool talks(const console::member_line& m) {
  return m.here == console::presence::joined || m.here == console::presence::detached;
}

int vouch_for(const options& o, const console::cluster_status& c, const console::member_line& m, log_index boot) {
  if (boot == m.boot && talks(m))
    return fail(o, o.what.target.text +
                       " is a joined member: it talks to this cluster, so it is not off. Once it is off and "
                       "was missed, `troupe status` calls it lost; vouch for it then");
  if (!confirmed(c, m, boot)) return fail(o, "not confirmed; nothing was done");
  auto proof = o.what;
  proof.vouched = boot;
  return give_request(o, proof, o.what.target.text + " is taken for dead, by your word");
}

bool may_be_half(const console::cluster_status& c, const node_name& target) {
  bool votes = std::ranges::find(c.voters, target, &console::voter_line::node) != c.voters.end();
  return has(c.level, feature::even_split) && c.voters.size() % 2 == 0 && votes;
}

int vouch(const options& o) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, why_no_cluster(s));
    bool waits_at_boot = s.replica.leader.empty() && s.cluster->voters.size() == 1 &&
                         s.cluster->voters.front().node == s.node && o.what.target != s.node;
    if (s.replica.leader.empty() && !waits_at_boot && !may_be_half(*s.cluster, o.what.target))
      return fail(o, unled_refusal(s, o.what.target));
    auto& members = s.cluster->members;
    auto found = std::find_if(members.begin(), members.end(), [&](auto& m) { return m.node == o.what.target; });
    if (found == members.end())
      return fail(o, "there is no node " + o.what.target.text + " in this cluster; `troupe status` lists them");
    if (s.replica.leader.empty()) { // half of the voters needs no more to go on
      if (!confirmed(*s.cluster, *found, found->boot)) return fail(o, "not confirmed; nothing was done");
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
  return give_request(o, o.what, o.what.target.text + " is to be fenced; `troupe status` follows it");
}

int run(const options& o) {
  auto& node = o.what.target;
  if (o.confirmed) return vouch(o);
  if (o.take_back)
    return give_order(
        o, command::directive{.kind = command::directive_kind::fence, .subject = node.text, .lifted = true},
        node.text + " is not to be fenced any more; what was switched off already is switched on again");
  if (!on_terminal()) return order(o);
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    auto question = s.cluster ? shot_text(*s.cluster, node) : std::string();
    if (!question.empty() && !typed(question, node.text)) return fail(o, "not confirmed; nothing was done");
    return order(o);
  });
}

} // namespace fence_detail

void add_fence(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "fence", "Have a node switched off, or vouch for it that it is off",
              "  troupe fence n1\n"
              "  troupe fence n1 --confirmed-off --reason 'pulled both power cords'\n"
              "  troupe fence n1 --take-back\n"
              "The first has the fence devices switch it off that have it as a target; what runs there is cut off.\n"
              "The order stands until that is done, or n1 has started again, or you take it back.\n"
              "The second is for when no device can: what may run on n1 is started elsewhere on your word. Look\n"
              "first that it is off. It asks for the node's name on standard input before it does anything; so does\n"
              "the first one on a terminal, if n1 is well.");
  auto o = std::make_shared<fence_detail::options>();
  sub.add_option("NODE", o->what.target.text, "The node")->required();
  auto* off = sub.add_flag("--confirmed-off", o->confirmed, "It is off, I have seen to it");
  auto* reason =
      sub.add_option("--reason", o->what.note, "How you know, for those who see it later")
          ->needs(off)
          ->check([](const std::string& text) {
            if (text.empty()) return std::string("say how you know that it is off");
            return text.size() <= command::max_note ? std::string() : std::string("at most 1024 bytes are kept");
          });
  off->needs(reason);
  sub.add_flag("--take-back", o->take_back, "It is not to be fenced any more")->excludes(off);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return fence_detail::run(*o); }; });
}

} // namespace troupe::cli
