#include "actors/alerts/alerts.hpp"

#include "actors/alerts/masked_event.hpp"
#include "actors/cluster/large.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/quorum_messages.hpp"
#include "actors/threads/offload.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::alerts {

namespace {

struct told_somebody {
  std::uint64_t number = 0;
  call_result result;
};

cluster::submit submission(alerts_actor* self, command::body what) {
  return {"alerts", command::from_node(self->state.set.self, std::move(what))};
}

void carry_out(alerts_actor* self, const mailroom::call& c) {
  auto& state = self->state;
  auto here = caf::actor_cast<caf::actor_addr>(self);
  // A name that no earlier life of this actor gave: run() would attach to that call, which was of another event.
  auto scope = std::to_string(state.life) + "-" + std::to_string(c.number);
  if (state.set.local_secrets) state.secrets.set_local(state.set.local_secrets());
  const auto shown = masked_event(*c.what, state.secrets.all());
  state.env->processes.run({std::string(agents::alert::slices) + c.how.name.text, scope},
                           call_of(c.how, c.recipient, shown, state.cluster, state.set.commands),
                           [here, number = c.number, alert = c.how](const agents::outcome& how) {
                             if (auto alive = caf::actor_cast<caf::actor>(here))
                               caf::anon_send(alive, told_somebody{number, agents::alert::result_of(alert, how)});
                           });
}

void carry_out(alerts_actor* self, const mailroom::note& n) {
  self->request(self->state.set.ledger, caf::infinite, submission(self, command::alert_progress{n.alert, n.up_to}))
      .then([](const cluster::told_outcome&) {}, [](const caf::error&) {}); // the mailroom says it again
}

void set_findings(alerts_state& state) {
  std::vector<console::finding> all;
  for (const auto& [alert, cause] : state.failing)
    all.push_back(
        {.kind = console::finding_kind::alert_failing, .node = state.set.self, .name = alert, .cause = cause});
  state.findings.set(command::finding_source::alerts, std::move(all));
}

void publish(alerts_actor* self) {
  auto next = self->state.findings.next();
  if (!next) return;
  self->request(self->state.set.ledger, caf::infinite, submission(self, std::move(*next)))
      .then(
          [self](const cluster::told_outcome& told) {
            self->state.findings.answered(told.answer);
            publish(self);
          },
          [self](const caf::error&) { self->state.findings.answered(std::nullopt); });
}

void carry_out(alerts_actor* self, const mailroom::trouble& t) {
  auto kind = t.lost_events ? env::log_kind::alerts_dropped : env::log_kind::none;
  if (!t.text.empty()) self->state.env->log.signal({kind}, env::log_level::warning, "alerts", t.text);
  if (t.text.empty())
    self->state.failing.erase(t.alert);
  else
    self->state.failing[t.alert] = t.text;
  set_findings(self->state);
}

void go_on(alerts_actor* self) {
  auto& state = self->state;
  follow_own_faults(self, go_on);
  for (auto& each : state.room.step(env::now_of(self))) std::visit([self](auto& one) { carry_out(self, one); }, each);
  state.alarm.set(self, state.room.next_deadline());
  publish(self);
}

// No alert is sent before the passwords of these configurations are known.
void learn_and_go_on(alerts_actor* self, cluster::configuration_list configurations) {
  constexpr std::size_t most_on_the_loop = 200; // sections; they take a few milliseconds
  std::size_t sections = 0;
  for (const auto& c : configurations) sections += cluster::section_count(*c);
  auto learn = [self, all = std::move(configurations)] { self->state.secrets.learn(all); };
  if (sections > most_on_the_loop) return threads::offload_query(self, std::move(learn), [self] { go_on(self); });
  learn();
  go_on(self);
}

cluster::configuration_list new_configurations(const cluster::delta& d) {
  cluster::configuration_list out;
  for (const auto& each : d.changes)
    if (const auto* c = std::get_if<cluster::row_change<cluster::configuration_key>>(&each); c != nullptr && c->now)
      out.emplace_back(c->now->shared, &c->now->value.value);
  return out;
}

void follow(alerts_actor* self, const cluster::alert_progress_key& key, const command::alert_position* at) {
  self->state.room.progress(key.alert, at != nullptr ? std::optional(*at) : std::nullopt);
}

void configure(alerts_actor* self, const config::cluster& c, log_index version) {
  auto& state = self->state;
  state.cluster = c.name;
  state.pair_addresses.clear();
  for (const auto& r : c.resources)
    if (r.pair_failover && c.nodes.size() == 2) state.pair_addresses.push_back(r.name);
  state.reader.configure(c);
  state.light = config::is_light(c, state.set.self);
  state.room.configure(c.alerts, version);
}

void take(alerts_actor* self, log_index at, const cluster::kept_news& kept) {
  for (const auto& e : self->state.reader.of(at, kept)) self->state.room.take(e);
}

// At first, and whenever a snapshot takes the place of commands that this node has missed.
void begin(alerts_actor* self, const cluster::state& s) {
  const auto& news = s.all<cluster::news_key>();
  bool gap = !news.empty() && news.begin()->second.value.after_gap;
  self->state.room.hears_from(gap ? news.begin()->first.at : log_index{});
  for (const auto& [key, found] : s.all<cluster::alert_progress_key>()) follow(self, key, &found.value);
  configure(self, s.config().value, s.version_of(cluster::configuration_key{}));
  for (const auto& [key, found] : news) take(self, key.at, found.value);
  self->state.applied = s.index();
  self->state.findings.take(s);
  set_findings(self->state);
  self->state.has_state = true;
}

void follow(alerts_actor* self, const cluster::delta& d) {
  self->state.applied = d.at;
  self->state.findings.take(d);
  for (const auto& each : d.changes) {
    if (const auto* p = std::get_if<cluster::row_change<cluster::alert_progress_key>>(&each))
      follow(self, p->key, p->now ? &p->now->value : nullptr);
    const auto* c = std::get_if<cluster::row_change<cluster::configuration_key>>(&each);
    if (c != nullptr && c->now) configure(self, c->now->value.value, c->now->version);
    const auto* t = std::get_if<cluster::row_change<cluster::tracking_key>>(&each);
    if (t != nullptr && t->now && self->state.on_failed_track.pending() &&
        std::ranges::contains(t->now->value.conditions, address::verdict::failed, &address::condition_result::is))
      self->state.on_failed_track.deliver(await_failed_track{});
  }
  std::map<log_index, const cluster::kept_news*> news;
  for (const auto& each : d.changes)
    if (const auto* n = std::get_if<cluster::row_change<cluster::news_key>>(&each); n != nullptr && n->now)
      news[n->key.at] = &n->now->value;
  for (auto [at, kept] : news) take(self, at, *kept);
}

} // namespace

caf::behavior alerts(alerts_actor* self, env::environment* env, const watching::directory_ptr& directory,
                     alerts_settings set) {
  self->publish(directory, "node/alerts", "alerts");
  self->state.env = env;
  self->state.set = std::move(set);
  self->state.findings = attributes::finding_publisher(self->state.set.self);
  self->state.life = env->entropy.number();
  self->state.local.file.read(self, *env);
  self->send(self->state.set.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  return {
      [=](const cluster::state_is& s) {
        begin(self, *s.whole);
        learn_and_go_on(self, cluster::configurations_of(*s.whole));
      },
      [=](const cluster::state_changed& s) {
        follow(self, *s.what);
        learn_and_go_on(self, new_configurations(*s.what));
      },
      [=](const cluster::leader_is& l) {
        self->state.local.has_leader = !l.leader.empty();
        self->state.room.lead(l.ours), go_on(self);
      },
      [=](const consensus::quorum_change& q) { on_quorum_change(self, q), go_on(self); },
      [=](own_state& own) { on_own_state(self, std::move(own)), go_on(self); },
      [=](const env::small_file::answered& a) { on_own_faults_file(self, a), go_on(self); },
      [=](await_failed_track) -> caf::result<await_failed_track> {
        self->state.on_failed_track = self->make_response_promise();
        return caf::delegated<await_failed_track>{};
      },
      [=](const told_somebody& t) {
        self->state.room.ended(env::now_of(self), t.number, t.result);
        go_on(self);
      },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) go_on(self);
      },
  };
}

} // namespace troupe::alerts
