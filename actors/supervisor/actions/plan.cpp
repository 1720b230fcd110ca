#include "actors/supervisor/actions/plan.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reload.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/scheduler/native/explain.hpp"
#include "actors/supervisor/node_loss/election.hpp"
#include "actors/supervisor/node_loss/fence_plan.hpp"
#include "actors/supervisor/placement/adoption.hpp"
#include "actors/supervisor/placement/placing.hpp"
#include "actors/supervisor/actions/supposed_replicas.hpp"
#include "actors/supervisor/actions/undone.hpp"
#include "actors/supervisor/survival/site_loss.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/events/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor {

namespace plan_detail {

using cluster::holder;
using cluster::holder_key;
using cluster::member_key;

std::string places_text(const std::vector<command::placement>& places) {
  std::string out;
  for (auto& p : places)
    out += (out.empty() ? "" : ", ") + p.node.text + (p.role == config::role::promoted ? " (promoted)" : "");
  return out.empty() ? "no node" : out;
}

class rehearsal {
public:
  rehearsal(cluster::state s, const node_name& self)
    : s_(std::move(s))
    , self_(self)
    , clock_(s_.now()) {}

  plan make(const plan_question& asked) {
    enough_ = std::min(asked.steps, max_plan_steps);
    clock_ = std::max(clock_, asked.now);
    with_reasons_ = asked.with_reasons;
    incremental_ = asked.incremental;
    fencing_succeeds_ = asked.fencing_succeeds;
    if (!asked.failing.empty() || !asked.failing_sites.empty()) faults_ = asked.faults;
    const auto leases = s_.all<cluster::address_lease_key>();
    const auto real_end = s_.index();
    for (auto& [key, found] : s_.all<holder_key>())
      if (found.value.role == config::role::promoted && agent_elects(s_, key.resource)) may_elect_.insert(key.resource);
    out_.refused = suppose(asked);
    if (out_.refused.empty() && out_.quorum_obstacle) {
      out_.leaderless = true;
      // Without quorum the losses would not reach the log, so they would change no lease's voters.
      cluster::transaction restored(s_, s_.index().next(), s_.now(), {});
      for (auto& [key, lease] : leases) restored.put(key, lease.value);
      restored.commit();
      out_.without_quorum = lose_quorum(s_, [&](auto& n) { return is_gone(n); });
      say_all(out_.without_quorum->sentences);
    } else if (out_.refused.empty()) {
      if (incremental_) ready_.skip_unaffected();
      ready_.begin(s_);
      fences_.begin(s_);
      places_.begin(s_);
      follow_machines();
      finish_what_is_under_way();
      finish_reloads();
      std::size_t waves = 0;
      while (++waves <= max_waves && !out_.cut)
        if (!one_wave() && !hold_elections() && !catch_up(real_end) && !wait_for_a_gate()) break;
      out_.cut = out_.cut || waves > max_waves;
      undone();
      out_.examined = ready_.examined();
    }
    out_.after = std::move(s_);
    return std::move(out_);
  }

private:
  // --- the log of the copy ---

  refusal say(command::body what, const node_name& by, std::optional<std::string> user = {}, reason why = {},
              std::vector<log_index> causes = {}) {
    command::command c;
    c.from.causes = std::move(causes);
    c.from.why = why;
    c.from.at = clock_;
    c.from.level = s_.constitution().level;
    c.from.by = {by, std::move(user)};
    c.what = std::move(what);
    auto done = cluster::apply(s_, s_.index().next(), c, cluster::log_kind::planned);
    cluster::delta d{s_.index(), s_.now(), cluster::changes_of(s_, done.touched), {}};
    moved_ = moved_ || done.answer.refused == refusal::none;
    if (begun_) {
      ready_.note(s_, d);
      places_.note(s_, d);
      fences_.note(s_, d);
    }
    return done.answer.refused;
  }

  // Reports of a node about itself, which are numbered.
  void report(const node_name& node, std::vector<command::report_item> items) {
    auto* m = cluster::member_of(s_, node);
    std::vector<holder_key> reported;
    for (auto& item : items)
      if (!std::holds_alternative<command::notified>(item))
        std::visit([&](auto& i) { reported.push_back({i.resource, i.ordinal, node, m->boot}); }, item);
    if (say(command::report{node, m->session, m->reports + 1, std::move(items)}, node) != refusal::none) return;
    for (auto& key : reported) pass_check(key);
  }

  void pass_check(const holder_key& key) {
    auto* found = s_.find(key);
    if (auto* wait = found ? cluster::check_wait_of(found->value) : nullptr)
      report(key.node, {command::checked{key.resource, key.ordinal, wait->id, wait->after, command::check_result::passed}});
  }

  void note(step_kind kind, const resource_name& r, const node_name& n, std::string text, std::string because,
            step_action action = {}) {
    bool begins = kind == step_kind::act && (action == step_action::start || action == step_action::promote ||
                                             action == step_action::migrate_from);
    auto wave = begins && wave_ > 0 ? starts_in_ : wave_;
    numbered_ = std::max(numbered_, wave);
    if (with_reasons_ && action == step_action::promote && elected_.contains(r))
      because = "its agent elects the primary, and may choose another replica";
    out_.steps.push_back({wave, kind, r, n, action, std::move(text), std::move(because)});
  }

  // Asked before anything is said of which there may be too much: a step that is not listed is not carried out either.
  bool room() {
    out_.cut = out_.cut || out_.steps.size() >= enough_;
    return !out_.cut;
  }

  void finish_reloads() {
    for (auto& key : cluster::due_reloads(s_))
      report(key.node, {command::reloaded{key.resource, key.ordinal, cluster::standing_of(s_, key.resource)->defined_at}});
  }

  // --- what is supposed ---

  // A file or a version from before a join removes the node, usually by mistake.
  [[nodiscard]] std::string rejection_of(const config::cluster& next, refusal why) const {
    if (why == refusal::still_holds)
      for (const auto& n : s_.config().value.nodes)
        if (!config::find_node(next, n.name) && !cluster::is_away(*cluster::member_of(s_, n.name)))
          return fmt::format("it removes node {0}, which may still run resources. Keep the section [node.{0}], or run "
                             "`troupe node remove {0}` first", n.name.text);
    return std::string(plain_text(why));
  }

  std::string suppose(const plan_question& asked) {
    const std::string by = "plan";
    if (asked.configuration) {
      for (auto& r : s_.config().value.resources) targets_before_[r.name] = r.target;
      for (auto& n : asked.configuration->nodes) beyond_us(n);
      command::config_set c{s_.version_of(cluster::configuration_key{}), *asked.configuration, {}, asked.reloadable};
      c.restored = asked.restored;
      for (auto& d : c.restored.directives) d.expires.reset(); // these are dates, not cluster time
      auto before = s_.config().value.nodes;
      if (auto bad = say(c, self_, by); bad != refusal::none)
        return "the configuration would be rejected: " + rejection_of(*asked.configuration, bad);
      if (asked.settled) welcome_all_but(before);
      name_awaited_nodes();
    }
    if (asked.after_maintenance)
      say(command::directive{.kind = command::directive_kind::maintenance, .lifted = true}, self_, by);
    for (auto& n : asked.standby)
      if (auto bad = say(command::directive{.subject = n.text, .note = "what if"}, self_, by); bad != refusal::none)
        return fmt::format("cannot put {} in standby: {}", n.text, plain_text(bad));
    auto refused = faults_ ? lose(asked) : std::string{};
    begun_ = true;
    return refused;
  }

  std::string lose(const plan_question& asked) {
    auto loss = loss_with_sites(s_, asked.failing, asked.failing_sites);
    if (!loss) return loss.error().text;
    out_.lost_sites = faults_->lost_sites = loss->sites;
    out_.only_whole_sites = loss->only_whole_sites;
    for (auto& n : loss->reset) out_.others.push_back(n.text + " is reset by sbd, because its disks are at the lost site");
    auto nodes = loss->nodes;
    out_.lost = nodes;
    supposed_gone_.insert(nodes.begin(), nodes.end());
    for (auto& n : faults_->stalled) {
      if (!cluster::acting_session(s_, n) || !supposed_gone_.insert(n).second) continue;
      nodes.insert(nodes.begin(), n);
      out_.others.push_back(n.text + " is stalled, so this plan treats it as lost");
    }
    auto quorum = quorum_without(s_, *faults_, supposed_gone_);
    out_.quorum_obstacle = quorum.obstacle;
    bool proved_first = quorum.by_fencing; // the brake is not for a voter who was read as off [K8]
    for (auto& n : nodes) {
      auto* m = cluster::member_of(s_, n);
      bool read = proved_first && std::ranges::count(s_.constitution().voters, n, &voter::node) > 0;
      auto why = read ? reason::result : reason::none;
      auto bad = m ? say(command::node_lost{n, m->session, "what if"}, self_, {}, why) : refusal::unknown_node;
      if (bad != refusal::none) return fmt::format("cannot simulate the loss of {}: {}", n.text, plain_text(bad));
    }
    for (auto& n : nodes) lose_guests_of(n);
    for (auto& one : doubtful_promotion_scores(s_)) say(command::attributes{{one}}, one.node);
    for (auto& v : s_.constitution().voters)
      if (is_gone(self_) && cluster::acting_session(s_, v.node)) self_ = v.node; // the next leader
    return {};
  }

  void lose_guests_of(const node_name& host) {
    for (auto& n : s_.config().value.nodes)
      if (!n.runs_in.empty() && cluster::may_be_active_on(s_, n.runs_in, host).active > 0)
        say(command::node_lost{n.name, cluster::member_of(s_, n.name)->session, "what if"}, self_);
  }

  // New nodes join, and those vote who should. Their machines and journals are made up.
  void welcome_all_but(const std::vector<config::node>& known) {
    std::vector<voter> candidates;
    journal_id journal;
    auto voters = s_.constitution().voters;
    for (auto& n : std::vector(s_.config().value.nodes)) {
      if (std::ranges::count(known, n.name, &config::node::name) == 0 && n.runs_in.empty()) { // a guest is booted
        auto& m = *cluster::member_of(s_, n.name);
        command::node_joined joins{n.name, m.machine, {}, m.session};
        joins.boot.bytes.fill(std::byte{1});
        if (joins.machine.none()) joins.machine.bytes.fill(std::byte{1});
        say(joins, n.name);
      }
      if (std::ranges::count(voters, n.name, &voter::node) > 0) continue;
      do ++journal.value;
      while (std::ranges::count(voters, journal, &voter::journal) > 0);
      candidates.push_back({n.name, journal});
    }
    if (auto next = wanted_voters(s_, candidates); next != voters) say(command::voters_elected{std::move(next)}, self_);
  }

  // What depends on a daemon that no plan can ask.
  void beyond_us(const config::node& n) {
    auto& before = s_.config().value.nodes;
    auto was = std::ranges::find(before, n.name, &config::node::name);
    if (was == before.end())
      out_.others.push_back(
          fmt::format("{} is new: it gets resources after it has joined", n.name.text));
    else if (was->addresses != n.addresses &&
             std::ranges::all_of(was->addresses, [&](auto& a) { return std::ranges::count(n.addresses, a) > 0; }))
      out_.others.push_back(
          fmt::format("{} keeps its addresses. It uses a new one only if `listen` in its node.toml has it", n.name.text));
    else if (was->addresses != n.addresses)
      out_.others.push_back(
          fmt::format("{} gets new addresses. It stays online only if `listen` in its node.toml has them", n.name.text));
  }

  void name_awaited_nodes() {
    for (auto& [key, open] : s_.all<cluster::inventory_key>()) {
      bool never_joined = std::holds_alternative<cluster::never_seen>(cluster::member_of(s_, key.node)->here);
      if (!never_joined || open.version != s_.version_of(cluster::configuration_key{})) continue;
      if (cluster::machine_is_off(s_, key.node) || !is_awaited(s_, key.node)) continue;
      out_.others.push_back(fmt::format("new resources wait until {0} has joined and probed them. Start trouped on "
                                        "{0}, or it will be fenced after boot-grace",
                                        key.node.text));
    }
  }

  // Of many losses at once the loss brake only suspects the last ones; here they are supposed.
  bool is_gone(const node_name& n) const {
    auto* m = cluster::member_of(s_, n);
    return supposed_gone_.contains(n) || !m || !cluster::is_present(*m);
  }

  // --- what is under way already ---

  void finish_what_is_under_way() {
    for (auto& [key, found] : std::map(s_.all<holder_key>())) {
      if (!cluster::acting_session(s_, key.node) || cluster::member_of(s_, key.node)->boot != key.boot || !room())
        continue;
      if (found.value.open) {
        finish(key, found.value);
        continue;
      }
      if (auto action = cluster::unconfirmed_action(found.value))
        note(step_kind::act, key.resource, key.node,
             fmt::format("{} {} on {}", name_of(*action), key.resource.text, key.node.text), "in progress",
             console::step_action_of(*action));
      pass_check(key);
    }
    for (auto& [key, found] : std::map(s_.all<cluster::attempt_key>()))
      if (found.value.ended == cluster::attempt::end::open && fencing_succeeds_ && room()) prove(key.target, "");
    for (auto& [key, found] : std::map(s_.all<cluster::notices_key>())) tell_all(key.resource);
  }

  void finish(const holder_key& key, const holder& h) {
    bool back = h.open->withdrawn;
    note(back ? step_kind::withdraw : step_kind::act, key.resource, key.node,
         fmt::format("{} {} on {}", back ? "cancel the action of" : name_of(h.open->action), key.resource.text, key.node.text),
         "in progress", console::step_action_of(h.open->action));
    report(key.node, {command::act_done{key.resource, key.ordinal, h.open->id,
                                        back ? command::act_end::not_run : command::act_end::ok}});
  }

  // --- one wave ---

  bool one_wave() {
    moved_ = false;
    wave_ = numbered_ + 1;
    follow_machines();
    follow_leases();
    stand_in_for_lost_peer();
    fence();
    follow_machines(); // those of a host that was fenced just now
    let_in();
    look();
    for (auto& each : supposed_positions(s_)) report(each.node, {each.what});
    starts_in_ = numbered_ + 1; // they may wait for these; what is placed or stopped does not
    place();
    place(); // once more if a guest's machine has got another place
    act();
    return moved_;
  }

  // Only for a primary that this plan has ended. Without one, the agent has already had its chance.
  bool hold_elections() {
    moved_ = false;
    for (auto& r : may_elect_) {
      if (cluster::may_be_active(s_, r).promoted > 0 || !elected_.insert(r).second) continue;
      for (auto& one : election_scores(s_, r)) say(command::attributes{{one}}, one.node);
    }
    return moved_;
  }

  bool catch_up(log_index real_end) {
    moved_ = false;
    for (auto& each : supposed_catch_ups(s_, real_end)) report(each.node, {each.what});
    return moved_;
  }

  // A guest falls silent when its machine has ended, and joins when that has been started.
  void follow_machines() {
    for (auto& n : s_.config().value.nodes) {
      if (n.runs_in.empty()) continue;
      auto m = *cluster::member_of(s_, n.name);
      bool off = cluster::machine_is_off(s_, n.name);
      auto& known_off = machine_off_.try_emplace(n.name, off).first->second;
      off = off || (known_off && !cluster::is_held(s_, n.runs_in)); // it is only being probed
      auto was_off = std::exchange(known_off, off);
      if (off && !was_off && cluster::is_present(m)) say(command::node_lost{n.name, m.session, "what if"}, self_);
      if (off || !was_off || !cluster::is_away(m) || supposed_gone_.contains(n.name)) continue;
      boot_id boot; // another one each time
      auto mark = s_.index().value;
      for (auto& b : boot.bytes) b = static_cast<std::byte>(std::exchange(mark, mark >> 8));
      if (say(command::node_joined{n.name, m.machine, boot, m.session, known_level}, n.name) == refusal::none)
        note(step_kind::look, {}, n.name, fmt::format("{} boots and joins", n.name.text), "virtual machine started");
    }
  }

  // An online node with an expired lease may be dead, so its confirmation is not assumed.
  void follow_leases() {
    for (const auto& [key, lease] : std::map(s_.all<cluster::address_lease_key>())) {
      if (lease.value.expired) continue;
      if (lease.value.revoked || supposed_gone_.contains(key.node))
        expire_lease(key.node, lease.value.id);
      else
        confirm_lease(key.node, lease.value);
    }
  }

  void expire_lease(const node_name& node, log_index id) {
    const auto guarded = cluster::guarded_addresses(s_, node);
    if (guarded.empty() || !cluster::can_prove_expiry(s_, node, supposed_gone_) || !room()) return;
    for (const auto& voter : cluster::pending_lapses(s_, node, supposed_gone_))
      say(command::address_report{voter, *cluster::acting_session(s_, voter), address::lease_lapsed{node, id}}, voter);
    for (const auto& key : guarded)
      if (s_.find(key) == nullptr)
        note(step_kind::release, key.resource, node, fmt::format("release {} from {}", key.resource.text, node.text),
             "its address lease expires");
  }

  // The voter of a plain pair takes over without a proof, unless it sees that its peer still serves.
  void stand_in_for_lost_peer() {
    if (!cluster::is_plain_pair(s_)) return;
    const auto voter = s_.constitution().voters.front().node;
    const auto peer = cluster::peer_in_pair(s_, voter).value();
    const auto session = cluster::acting_session(s_, voter);
    if (!session || (cluster::is_trusted(*cluster::member_of(s_, peer)) && !supposed_gone_.contains(peer))) return;
    for (const auto& r : cluster::servable_alone(s_, voter)) {
      bool is_abandoned = false;
      cluster::for_each_holder_of(s_, r, [&](const holder_key& key, const holder&) {
        if (key.node == peer) is_abandoned = supposed_gone_.contains(peer) || !cluster::is_observed(s_, key);
      });
      if (!is_abandoned || !room()) continue;
      const address::addresses_served served{voter, {{r}}};
      if (say(command::address_report{voter, *session, served}, voter) != refusal::none) continue;
      note(step_kind::release, r, peer, fmt::format("release {} from {}", r.text, peer.text), "pair-failover");
      starts_in_ = wave_;
      note(step_kind::act, r, voter, fmt::format("start {} on {}", r.text, voter.text), "pair-failover",
           step_action::start);
    }
  }

  void confirm_lease(const node_name& node, const address::lease_record& lease) {
    const auto session = cluster::acting_session(s_, node);
    const bool due = lease.terms.size() > 1 || std::ranges::count(lease.addresses, address::protection::unguarded,
                                                                  &address::held_address::how) > 0;
    if (!session || !due) return;
    const address::lease_confirmed confirmed{s_.version_of(cluster::address_lease_key{node})};
    say(command::address_report{node, *session, confirmed}, node);
  }

  // Who has failed at it is not supposed to do better.
  void let_in() {
    using command::storage_step;
    using cluster::access;
    for (auto& n : s_.config().value.nodes) {
      auto session = cluster::acting_session(s_, n.name);
      auto is = cluster::access_of(s_, n.name).is;
      bool due = cluster::probes_wait(is) || is == access::again || is == access::doubted;
      if (!session || !due || !room()) continue;
      auto word = [&](storage_step what) {
        auto devices = config::storage_fingerprint(s_.config().value, n.name);
        return say(command::storage_report{n.name, *session, what, devices}, n.name) == refusal::none;
      };
      if (word(storage_step::request) && word(storage_step::granted))
        note(step_kind::look, {}, n.name, fmt::format("grant {} storage access", n.name.text), "access not confirmed");
    }
  }

  // A probe is expected to confirm an instance that is known to run, and to find no other.
  command::probed expected_probe(const resource_name& r, const node_name& node) const {
    auto* known = s_.find(cluster::holder_key{r, 0, node, cluster::member_of(s_, node)->boot});
    if (!known || !std::holds_alternative<cluster::running>(known->value.now))
      return {r, 0, command::finding::not_held, 7};
    if (known->value.role != config::role::promoted) return {r, 0, command::finding::started, 0};
    return {r, 0, command::finding::promoted, command::exit_running_promoted};
  }

  void look() {
    for (auto& [key, found] : std::map(s_.all<cluster::inventory_key>())) {
      if (!cluster::acting_session(s_, key.node) || !room()) continue;
      std::vector<command::report_item> items;
      std::string names;
      for (auto& r : found.value.pending) {
        items.push_back(expected_probe(r, key.node));
        if (items.size() <= 3) names += (names.empty() ? "" : ", ") + r.text;
      }
      if (items.size() > 3) names += fmt::format(" and {} more", items.size() - 3);
      note(step_kind::look, {}, key.node, fmt::format("probe {} on {}", names, key.node.text),
           "state unknown");
      for (std::size_t at = 0; at < items.size(); at += command::max_report_items) {
        auto end = std::min(items.size(), at + command::max_report_items);
        report(key.node,
               {items.begin() + static_cast<std::ptrdiff_t>(at), items.begin() + static_cast<std::ptrdiff_t>(end)});
      }
      // What is found, or not, may be the reason to fence that was missing.
      auto ours = std::exchange(wave_, numbered_ + 1);
      follow_machines();
      fence();
      wave_ = ours;
    }
  }

  // Until no more is due: who was to shoot may just have been shot, and another does it before anything else happens.
  void fence() {
    auto goes = [&](const voter& v) { return cluster::gives_up_vote(s_, v.node); };
    if (std::ranges::any_of(s_.constitution().voters, goes))
      if (auto next = wanted_voters(s_, {}); next != s_.constitution().voters) say(command::voters_elected{next}, self_);
    while (fence_once()) {
    }
  }

  static bool calls_a_device(const command::body& what) {
    auto* attempt = std::get_if<command::fence_attempt>(&what);
    return attempt && attempt->level != cluster::by_its_machine;
  }

  bool fence_once() {
    bool any = false;
    for (auto& c : fences_.look(s_, self_, now_)) {
      if (!room()) return false;
      if (!fencing_succeeds_ && calls_a_device(c.what)) continue;
      auto refused = say(c.what, self_, {}, {}, c.from.causes);
      if (refused != refusal::none) continue;
      any = true;
      if (auto* a = std::get_if<command::fence_attempt>(&c.what)) prove(a->target, plain_text(c.from.why));
      if (auto* p = std::get_if<command::fence_proof>(&c.what)) note_proof(*p, c.from.why);
    }
    return any;
  }

  bool fails(const node_name& target, const cluster::attempt& a) {
    if (!faults_ && !a.tests_plugs && cluster::distrusted_since(s_, target, a.level)) { // the kernel would refuse a proof
      fence_failures_[target] = max_planned_fence_failures;
      say(command::fence_failed{target, a.id, "a plug is known to be wrong"}, a.executor);
      return true;
    }
    auto device = faults_ ? failing_device(s_, *faults_, a.executor, target, a.level) : std::nullopt;
    if (!device) return false;
    out_.failed_fencing[target] = *device;
    fence_failures_[target] += has_working_fence_level(s_, *faults_, target) ? 1 : max_planned_fence_failures;
    say(command::fence_failed{target, a.id, fmt::format("{} is known to fail", device->text)}, a.executor);
    return true;
  }

  void note_proof(const command::fence_proof& proof, reason why) {
    auto& node = proof.target;
    if (proof.kind != config::proof_kind::watchdog)
      return note(step_kind::fence, {}, node, fmt::format("treat {} as fenced", node.text), std::string(plain_text(why)));
    note(step_kind::fence, {}, node, fmt::format("wait for the watchdog of {}", node.text), "self-fencing");
  }

  // The open attempt succeeds, unless its device is known to fail.
  void prove(const node_name& target, std::string_view why) {
    auto a = s_.find(cluster::attempt_key{target})->value;
    if (a.level == cluster::by_its_machine) return; // acts do that
    if (fails(target, a)) return;
    std::string by;
    auto add = [&](const config::fence_device& d) { by += (by.empty() ? "" : " and ") + d.name.text; };
    for (auto& d : s_.config().value.devices)
      if (d.level == a.level && config::switches_power_of(d, target)) add(d);
    auto shutters = config::storage_devices_of(s_.config().value, target);
    bool storage = by.empty() && !shutters.empty();
    if (storage)
      for (auto* d : shutters) add(*d);
    auto what = storage ? fmt::format("revoke the storage access of {}", target.text) : "fence " + target.text;
    if (by.empty()) by = "a removed device";
    note(step_kind::fence, {}, target, fmt::format("{} with {}, executed by {}", what, by, a.executor.text),
         why.empty() ? "in progress" : std::string(why));
    auto kind = storage ? config::proof_kind::storage : config::proof_kind::power;
    if (say(command::fence_proof{target, a.boot, kind, a.id, "assumed by the plan"}, a.executor) != refusal::none && storage)
      say(command::fence_failed{target, a.id, "its devices have changed"}, a.executor);
  }

  void place() {
    if (!places_.wanted(s_)) return;
    (void)places_.started();
    auto placed = scheduler::place_cluster(s_, scheduler::outlook::all_goes_well);
    auto items = places_.changes(s_, placed.items, scheduler::outlook::all_goes_well);
    places_.ended();
    ++out_.placements;
    auto is_news = [&](const command::assignment& a) { return cluster::is_news(s_, a); };
    if (incremental_ && std::ranges::none_of(placed.items, is_news)) places_.skip_plain_stops(s_);
    if (items.empty() || !room()) return;
    auto rules = with_reasons_ ? scheduler::deciding_rules(placed, items) : std::vector<scheduler::decided_by>{};
    for (std::size_t i = 0; i < items.size(); ++i) {
      auto& item = items[i];
      auto* was = s_.find(cluster::assignment_key{item.resource});
      note(step_kind::place, item.resource, {},
           fmt::format("{}: {} -> {}", item.resource.text, was ? places_text(was->value.places) : "new",
                       places_text(item.places)),
           with_reasons_ ? std::string(name_of(rules[i])) : "");
    }
    say(command::assigned{std::move(items)}, self_);
  }

  // All that is due goes out, then all of it is reported: so a wave holds what does not wait for each other. Notices are
  // no steps of a plan: whoever has to be told is told at once.
  void act() {
    std::vector<holder_key> open;
    while (send_what_is_due(open)) {}
    for (auto& key : open) {
      auto* found = s_.find(key);
      if (!found || !found->value.open) continue;
      auto& o = *found->value.open;
      report(key.node, {command::act_done{key.resource, key.ordinal, o.id,
                                          o.withdrawn ? command::act_end::not_run : command::act_end::ok}});
    }
  }

  // True: some were told, so that more may be due.
  bool send_what_is_due(std::vector<holder_key>& open) {
    bool told = false;
    for (auto& a : ready_.take(s_)) {
      for (auto& step : a.steps) {
        if (!room()) return false;
        auto answer = say(step.what, self_);
        if (answer == refusal::stale_if) ready_.again(a.resource);
        if (answer != refusal::none) continue;
        if (step.at.node.empty()) {
          told = true;
          tell_all(a.resource);
          continue;
        }
        auto* act = std::get_if<command::act>(&step.what);
        note(act ? step_kind::act : step_kind::withdraw, a.resource, step.at.node, text_of(step, act),
             std::string(plain_text(step.why)), act ? action_of(*act) : step_action::start);
        open.push_back({a.resource, step.at.ordinal, step.at.node, cluster::member_of(s_, step.at.node)->boot});
      }
    }
    return told;
  }

  [[nodiscard]] step_action action_of(const command::act& act) const {
    if (act.migrate_to) return step_action::migrate_to;
    auto* h = s_.find(holder_key{act.at.resource, act.at.ordinal, act.at.node, cluster::member_of(s_, act.at.node)->boot});
    bool arrives = act.action == config::action::start && h && cluster::arrives(h->value);
    return arrives ? step_action::migrate_from : console::step_action_of(act.action);
  }

  [[nodiscard]] std::string text_of(const step& one, const command::act* act) const {
    auto &r = one.at.resource.text, &n = one.at.node.text;
    if (auto to = act ? act->migrate_to : std::nullopt)
      return fmt::format("live-migrate {} from {} to {}", r, n, to->text);
    if (act && action_of(*act) == step_action::migrate_from)
      return fmt::format("complete the migration of {} to {}", r, n);
    return fmt::format("{} {} on {}", act ? name_of(act->action) : "cancel the action of", r, n);
  }

  void tell_all(const resource_name& r) {
    auto* round = s_.find(cluster::notices_key{r});
    if (!round) return;
    auto now = round->value;
    for (auto& [node, session] : now.asked)
      if (cluster::acting_session(s_, node) == session) report(node, {command::notified{r, 0, now.id, now.stage}});
  }

  // Nothing moves: perhaps a node gets acts again when late-margin is over, or its fencing is tried again. Whichever comes
  // first, and both clocks advance: else what is done in between would depend on which of them is asked first.
  bool wait_for_a_gate() {
    if (!room()) return false; // the state is that after the last step, not after what would be waited for
    std::optional<duration> pause, gate;
    auto& fenced = fences_.waiting();
    bool again = fencing_succeeds_ && std::any_of(fenced.begin(), fenced.end(), [&](auto& f) {
      if (f.why == fence_wait::draining) return true;
      return f.why == fence_wait::pausing && fence_failures_[f.target] < max_planned_fence_failures;
    });
    if (auto next = fences_.next_deadline(); again && next && *next > now_) pause = *next - now_;
    for (auto& [key, found] : s_.all<member_key>()) {
      auto opens = found.value.acts_from;
      if (cluster::acting_session(s_, key.node) && opens > s_.now())
        gate = std::min(gate.value_or(duration::max()), duration{opens - s_.now()});
      if (auto expires = faults_ ? cluster::watchdog_proves_at(s_, key.node) : std::nullopt; expires > s_.now()) {
        gate = std::min(gate.value_or(duration::max()), duration{*expires - s_.now()});
        duration lease = s_.find(cluster::lease_key{key.node})->value.lasts;
        out_.watchdog_wait = std::max(out_.watchdog_wait.value_or(lease), lease);
      }
    }
    if (!pause && !gate) return false;
    auto wait = std::min(pause.value_or(duration::max()), gate.value_or(duration::max()));
    now_ += wait;
    clock_ = s_.now() + std::chrono::ceil<std::chrono::milliseconds>(wait);
    if (gate == wait) say(command::tick{}, self_);
    return true;
  }

  // --- what is left ---

  void undone() {
    say_all(overruled_targets(s_, targets_before_));
    (void)ready_.take(s_);
    for (auto& [name, waits] : ready_.waiting()) out_.waits.insert(out_.waits.end(), waits.begin(), waits.end());
    if (!with_reasons_) return;
    (void)fences_.look(s_, self_, now_);
    for (auto& f : fences_.waiting()) {
      // Nothing waits for the reboot of an empty node, and the devices of a lost site are expected to fail.
      if (!out_.lost_sites.empty() && cluster::may_be_revived(s_, f.target)) continue;
      if (cluster::holds_only_pair_addresses(s_, f.target) && !config::can_be_proved_dead(s_.config().value, f.target))
        continue;
      out_.others.push_back(f.target.text + ": " + f.text);
    }
    say_all(left_to_nodes(s_));
  }

  void say_all(std::vector<std::string> sentences) {
    std::move(sentences.begin(), sentences.end(), std::back_inserter(out_.others));
  }

  cluster::state s_;
  node_name self_;
  stamp clock_;
  std::set<node_name> supposed_gone_;
  std::optional<known_faults> faults_; // set if nodes are lost
  std::map<node_name, std::size_t> fence_failures_;
  bool with_reasons_ = true;
  bool incremental_ = true;
  bool fencing_succeeds_ = true;
  std::map<node_name, bool> machine_off_; // of guests, as last seen
  std::set<resource_name> may_elect_, elected_;
  target_roles targets_before_; // empty: the configuration stays
  instant now_{}; // of the fencing's pauses
  bool begun_ = false;
  bool moved_ = false;
  std::uint32_t wave_ = 0, starts_in_ = 0;
  std::uint32_t numbered_ = 0; // the last number given
  std::size_t enough_ = 0;
  readiness ready_;
  placing places_;
  fence_plan fences_;
  plan out_;
};

} // namespace plan_detail

plan make_plan(cluster::state s, const plan_question& asked, const node_name& self) {
  using plan_detail::rehearsal;
  if (!asked.settled) return rehearsal(std::move(s), self).make(asked);
  auto first = rehearsal(std::move(s), self).make({asked.configuration, {}, {}, max_plan_steps, true});
  if (!first.refused.empty()) return first;
  auto rest = asked;
  rest.configuration.reset();
  rest.settled = false;
  auto then = rehearsal(std::move(first.after), self).make(rest);
  then.cut = then.cut || first.cut;
  return then;
}

} // namespace troupe::supervisor
