// I14 as well: what operators and the configuration say of places is heeded. Where all have been well for a while, the
// plan in the log must not contradict it for long: nothing belongs on a node in standby, what is to be stopped belongs
// nowhere, what was moved belongs where it was moved to, what has failed too often on a node belongs elsewhere, and who
// must be with a clone belongs where an instance does.
//
// Wishes that others could outweigh are judged by services that nothing ties to others.
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/plans.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::sim {

namespace {

constexpr duration calm_for_plans = std::chrono::seconds{6};
constexpr duration looks_again_after = std::chrono::seconds{1};
constexpr duration heeded_within = std::chrono::seconds{3};

using command::directive_kind;

class heeded_observer final : public log_observer {
public:
  void begins(const scenario& s) override { weather_.begins(s); }
  void struck(instant at, const fault& f) override { weather_.struck(at, f); }
  void see(const truth_event& event) override { weather_.see(event); }
  // Nobody can place anything until somebody leads again.
  void logged(const log_line& line) override {
    if (line.signal.kind == env::log_kind::became_leader || line.signal.kind == env::log_kind::leader_known)
      wrong_since_.clear();
  }

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    // Who leads plans on while another one is away.
    bool calm = configured_since() + calm_for_plans <= at && weather_.network_calm(at, calm_for_plans) &&
                weather_.disks_calm(at, calm_for_plans) && weather_.troubled(at, calm_for_plans).size() <= 1;
    // What was right in between is wrong anew.
    if (at < next_look_ && (wrong_since_.empty() || !std::holds_alternative<command::assigned>(what.what))) return;
    next_look_ = at + looks_again_after;
    if (!calm) return wrong_since_.clear();
    look(after);
    std::erase_if(wrong_since_, [&](auto& w) { return !wrong_.contains(w.first); });
    for (auto& text : std::exchange(wrong_, {})) {
      auto since = wrong_since_.try_emplace(text, at).first->second;
      if (since + heeded_within <= at) report(at, "I14", fmt::format("since {} {}", show_time(since), text));
    }
  }

  // What is left alone stays where it is.
  void expect(bool heeded, const cluster::state& s, const std::string& resource, auto text) {
    if (is_pinned(s, resource)) return;
    count_case();
    if (!heeded) wrong_.insert(resource + " " + text());
  }
  void look(const cluster::state& s) {
    auto& c = *configuration();
    for (auto& [key, d] : s.all<cluster::directive_key>()) judge_directive(s, key, d.value);
    for (auto& [key, f] : s.all<cluster::failure_key>()) judge_failures(s, key, f.value);
    for (auto& r : c.resources)
      if (r.target == config::role::stopped && !is_steered(s, r.name.text)) expect_nowhere(s, r.name.text);
    for (auto& t : c.tickets) {
      auto* held = s.find(cluster::ticket_key{t.name});
      if (t.promoted || (held && held->value.state == command::ticket_state::granted)) continue;
      for (auto& r : members_of(c, t.what)) expect_nowhere(s, r);
    }
    for (auto& k : c.colocations)
      if (k.weight.must() && !k.what_role && !k.with_role && is_clone(c, k.with) && !is_clone(c, k.what))
        for (auto& what : members_of(c, k.what))
          for (auto& with : members_of(c, k.with))
            for (auto& p : places(s, what))
              expect(belongs_on(s, with, p.node), s, what,
                     [&] { return fmt::format("belongs on {}, and {} does not", p.node.text, with); });
  }
  void expect_nowhere(const cluster::state& s, const std::string& r) {
    expect(places(s, r).empty(), s, r,
           [&] { return fmt::format("belongs on {}, and is to be stopped", places(s, r).front().node.text); });
  }
  void judge_directive(const cluster::state& s, const cluster::directive_key& key, const cluster::directive& d) {
    auto& c = *configuration();
    if (key.kind == directive_kind::standby)
      for (auto& r : c.resources)
        expect(!belongs_on(s, r.name.text, node_name{key.subject}), s, r.name.text,
               [&] { return fmt::format("belongs on {}, which is in standby", key.subject); });
    for (auto& r : members_of(c, key.subject)) {
      bool has_own_target = r != key.subject && s.find(cluster::directive_key{directive_kind::target_role, r});
      if (key.kind == directive_kind::target_role && d.role == config::role::stopped && !has_own_target)
        expect_nowhere(s, r);
      if (key.kind == directive_kind::ban && d.role != config::role::promoted)
        expect(!belongs_on(s, r, key.node), s, r,
               [&] { return fmt::format("belongs on {}, where it is banned", key.node.text); });
    }
    bool can_go = key.kind == directive_kind::move && stands_alone(c, key.subject) && may_host(s, key.subject, d.to) &&
                  configured_resource(c, key.subject)->target != config::role::stopped &&
                  !s.find(cluster::directive_key{directive_kind::target_role, key.subject}) &&
                  !s.find(cluster::failure_key{resource_name{key.subject}, d.to});
    if (can_go && s.find(cluster::assignment_key{resource_name{key.subject}})) // a new one waits for its probes
      expect(belongs_on(s, key.subject, d.to), s, key.subject,
             [&] { return fmt::format("does not belong on {}, where it was moved to", d.to.text); });
  }

  void judge_failures(const cluster::state& s, const cluster::failure_key& key, const cluster::failures& f) {
    auto& c = *configuration();
    auto r = std::ranges::find(c.resources, key.resource, &config::resource::name);
    if (r == c.resources.end() || r->failure_threshold == 0 || f.count < r->failure_threshold) return;
    if (!stands_alone(c, key.resource.text) || s.find(cluster::directive_key{directive_kind::move, key.resource.text}))
      return;
    bool another = std::ranges::any_of(c.nodes, [&](auto& n) {
      return may_host(s, key.resource.text, n.name) && !s.find(cluster::failure_key{key.resource, n.name});
    });
    if (another)
      expect(!belongs_on(s, key.resource.text, key.node), s, key.resource.text, [&] {
        return fmt::format("belongs on {}, where it has failed {} times and may {}", key.node.text, f.count,
                           r->failure_threshold);
      });
  }

  weather weather_;
  instant next_look_{};
  std::set<std::string> wrong_;
  std::map<std::string, instant> wrong_since_;
};

} // namespace

std::unique_ptr<observer> wishes_heeded() {
  return std::make_unique<heeded_observer>();
}

} // namespace troupe::sim
