#include "actors/resource/node_view.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/followed_rows.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reload.hpp"
#include "actors/cluster/retired_settings.hpp"
#include "actors/cluster/stop_order/stop_rule.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/resource/lone_stop.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "agents/systemd/boot_units.hpp"
#include "messages/config/model.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/level.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::resource {

void node_view::take(const cluster::state& whole) {
  auto before = here();
  auto held = holdings();
  member_.reset();
  storage_.reset();
  has_lease_ = false;
  pending_.clear();
  holders_.clear();
  holder_versions_.clear();
  kept_versions_.clear();
  definitions_.clear();
  configuration_.reset();
  maintenance_.clear();
  targets_.clear();
  assigned_.clear();
  arrives_at_.clear();
  comes_from_.clear();
  present_.clear();
  rounds_.clear();
  sync_sets_.clear();
  secret_copies_.clear();
  cluster::for_each_followed_row(whole, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  index_ = whole.index();
  all_dirty_ = true;
  notice_death(before, std::move(held));
}

void node_view::take(const cluster::delta& news) {
  auto before = here();
  // Each of this node's reports changes its record, so only the changes that boot_is_dead() reads count.
  bool may_die = std::any_of(news.changes.begin(), news.changes.end(), [this](auto& c) {
    auto* m = std::get_if<cluster::row_change<cluster::member_key>>(&c);
    if (!m || m->key.node != self_ || !m->now) return false;
    auto& next = m->now->value;
    return std::holds_alternative<cluster::down>(next.here) || std::ranges::count(next.dead_marks, boot_) > 0;
  });
  auto held = may_die ? holdings() : std::vector<holding>{};
  cluster::for_each_followed_row(news, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
  index_ = news.at;
  notice_death(before, std::move(held));
}

void node_view::session_is(session_id ours) {
  if (session_ == ours) return;
  session_ = ours;
  all_dirty_ = true;
}

// The proof that frees our holders comes in the same command as the word that we are dead: what we hold must be
// remembered before it is gone from the state.
void node_view::notice_death(standing before, std::vector<holding> held) {
  auto now = here();
  if (now == standing::dead && before != standing::dead) taken_from_us_ = std::move(held);
  if (now != before) all_dirty_ = true;
}

void node_view::row(const cluster::row_change<cluster::configuration_key>& c) {
  if (!c.now) return;
  configuration_ = c.now->shared;
  configured_at_ = c.now->version;
  model_ = c.now->model;
  std::erase_if(failed_, [this](auto& name) { return !configuration_->resources.contains(name); });
  unsought_ = config::never_on(configuration_->value, self_);
  find_units();
  all_dirty_ = true;
}

// An equal set keeps its identity, so that no picture changes.
void node_view::find_units() {
  auto all = agents::systemd::units_of(configuration());
  if (!units_ || *units_ != all) units_ = std::make_shared<const std::set<std::string>>(std::move(all));
}

void node_view::row(const cluster::row_change<cluster::kept_version_key>& c) {
  if (c.now)
    kept_versions_.insert_or_assign(c.key, *c.now);
  else
    kept_versions_.erase(c.key);
}

void node_view::row(const cluster::row_change<cluster::definition_key>& c) {
  if (c.now)
    definitions_[c.key] = c.now->shared;
  else
    definitions_.erase(c.key);
}

void node_view::row(const cluster::row_change<cluster::lease_key>& c) {
  if (c.key.node == self_) has_lease_ = c.now && c.now->value.seen != log_index{};
}

void node_view::row(const cluster::row_change<cluster::member_key>& c) {
  bool joined = c.now && std::holds_alternative<cluster::joined>(c.now->value.here);
  secrets_changed_ |= joined ? present_.insert(c.key.node).second : present_.erase(c.key.node) > 0;
  if (c.key.node != self_) return;
  member_.reset();
  if (c.now) member_ = c.now->value;
}

void node_view::row(const cluster::row_change<cluster::inventory_key>& c) {
  if (c.key.node != self_) return;
  // Only what came or went: the record is rewritten with every report of a long inventory.
  auto known = pending_.begin();
  auto drop_known = [&] {
    dirty_.insert({*known, 0});
    known = pending_.erase(known);
  };
  if (c.now)
    for (const auto& name : c.now->value.pending) { // sorted
      while (known != pending_.end() && *known < name) drop_known();
      if (known != pending_.end() && *known == name) {
        ++known;
        continue;
      }
      pending_.insert(known, name);
      dirty_.insert({name, 0});
    }
  while (known != pending_.end()) drop_known();
}

// Only the order of operations depends on this, so it need not survive a restart of the daemon.
void node_view::track_failure(const cluster::row_change<cluster::holder_key>& c) {
  if (!c.now) {
    if (!present_.contains(c.key.node)) failed_.insert(c.key.resource);
  } else if (c.now->origin.why == reason::recovery || c.now->origin.why == reason::predecessor) {
    failed_.insert(c.key.resource);
  } else if (cluster::is_ready(c.now->value) && !c.now->value.open) {
    failed_.erase(c.key.resource);
  }
}

void node_view::row(const cluster::row_change<cluster::holder_key>& c) {
  track_failure(c);
  if (c.key.node != self_) return handed_over(c);
  if (!c.now || !cluster::arrives(c.now->value)) comes_from_.erase(c.key.resource);
  if (c.now) {
    holders_.insert_or_assign(c.key, c.now->value);
    holder_versions_[c.key] = c.now->version;
  } else {
    holders_.erase(c.key);
    holder_versions_.erase(c.key);
  }
  dirty_.insert({c.key.resource, c.key.ordinal});
}

void node_view::handed_over(const cluster::row_change<cluster::holder_key>& c) {
  if (auto* h = c.now ? nullptr : held({c.key.resource, 0}); h && cluster::arrives(*h))
    comes_from_.try_emplace(c.key.resource, c.key.node);
  bool arrives = c.now && cluster::arrives(c.now->value) && !c.now->value.open; // not where it is being stopped
  auto known = arrives_at_.find(c.key.resource);
  bool there = known != arrives_at_.end() && known->second == c.key.node;
  if (arrives == there) return;
  arrives ? void(arrives_at_[c.key.resource] = c.key.node) : void(arrives_at_.erase(known));
  dirty_.insert({c.key.resource, c.key.ordinal});
}

void node_view::row(const cluster::row_change<cluster::directive_key>& c) {
  if (c.key.kind == command::directive_kind::target_role) {
    c.now ? void(targets_[c.key.subject] = c.now->value.role) : void(targets_.erase(c.key.subject));
    all_dirty_ = true;
  }
  if (c.key.kind != command::directive_kind::maintenance) return;
  if (c.now)
    maintenance_.insert(c.key.subject);
  else
    maintenance_.erase(c.key.subject);
  all_dirty_ = true;
}

// Who else has been told concerns nobody here: the picture changes with the round, and with our own part in it.
void node_view::row(const cluster::row_change<cluster::notices_key>& c) {
  dirty_.insert({c.key.resource, 0});
  if (!c.now) return void(rounds_.erase(c.key.resource));
  auto& now = c.now->value;
  auto& known = rounds_[c.key.resource];
  if (!known.what || known.what->id != now.id) {
    notice_round made{now.id, now.operation, now.what, now.active, {}, {present_.begin(), present_.end()}};
    if (configuration_)
      for (auto& n : configuration_->value.nodes) made.all_nodes.push_back(n.name);
    made.needs_result = now.operation == config::action::demote && has(level_, feature::demotion_notices);
    known.what = std::make_shared<const notice_round>(std::move(made));
  }
  auto ours = now.asked.find(self_);
  known.tell.reset();
  if (ours == now.asked.end()) return;
  known.tell = telling{now.id, now.stage};
  known.asked = ours->second;
}

void node_view::row(const cluster::row_change<cluster::sync_set_key>& c) {
  dirty_.insert({c.key.resource, 0});
  c.now ? void(sync_sets_[c.key.resource] = c.now->value) : void(sync_sets_.erase(c.key.resource));
}

void node_view::row(const cluster::row_change<cluster::assignment_key>& c) {
  dirty_.insert({c.key.resource, 0});
  if (!c.now) return void(assigned_.erase(c.key.resource));
  auto& places = c.now->value.places;
  assigned_[c.key.resource] = std::any_of(places.begin(), places.end(), [this](auto& p) { return p.node == self_; });
}

// Also when a loss or an election is noted there, which is nothing to us.
void node_view::row(const cluster::row_change<cluster::charter_key>& c) {
  if (!c.now || c.now->value.level == level_) return;
  level_ = c.now->value.level;
  all_dirty_ = true;
}

void node_view::row(const cluster::row_change<cluster::storage_key>& c) {
  if (c.key.node != self_) return;
  storage_ = c.now ? std::optional(c.now->value) : std::nullopt;
  all_dirty_ = true;
}

void node_view::row(const cluster::row_change<cluster::cleanup_key>& c) {
  if (!c.now) return;
  if (c.now->value.resource.empty())
    glance_at_all();
  else
    unglanced_.insert(c.now->value.resource);
}

void node_view::glance_at_all(bool with_units) {
  if (!configuration_) return;
  for (const auto& r : configuration().resources)
    if (with_units || r.agent.standard != "systemd") unglanced_.insert(r.name);
}

// While the last picture still asks for a glance, another request would be the same picture.
void node_view::glance_now(const resource_name& resource) {
  const auto told = last_.find({resource, 0});
  if (!is_worth_a_glance(resource) || (told != last_.end() && told->second.glance)) return;
  suspected_.insert(resource);
  dirty_.insert({resource, 0});
}

bool node_view::is_unprobed(const resource_name& resource) const {
  return pending_.contains(resource) && held({resource, 0}) == nullptr;
}

void node_view::withhold_probes(std::set<resource_name> resources) {
  if (resources == withheld_) return;
  for (const auto* each : {&resources, &withheld_})
    for (const auto& name : *each) dirty_.insert({name, 0});
  withheld_ = std::move(resources);
}

void node_view::rests(const instance& what) {
  if (what.ordinal == 0 && suspected_.erase(what.resource) > 0) dirty_.insert(what);
  if (what != instance{glanced_at_, 0}) return;
  dirty_.insert({std::exchange(glanced_at_, {}), 0});
}

void node_view::reported(const std::vector<resource_name>& probed, log_index at) {
  for (const auto& name : probed) reported_[name] = at;
}

void node_view::find_asked_again() {
  std::erase_if(asked_again_, [this](auto& a) { return !pending_.contains(a.first); });
  std::erase_if(reported_, [this](auto& r) {
    auto& [name, at] = r;
    if (index_ < at) return false;
    if (pending_.contains(name)) asked_again_[name] = at, dirty_.insert({name, 0});
    return true;
  });
}

bool node_view::is_worth_a_glance(const resource_name& resource) const {
  if (here() != standing::active || !configuration_->resources.contains(resource)) return false;
  auto place = assigned_.find(resource);
  bool comes = place != assigned_.end() && place->second;
  return !comes && !held({resource, 0}) && !pending_.contains(resource) && !unsought_.contains(resource) &&
         !config::is_witness(configuration(), self_);
}

// The same one twice in a row would be the same picture: it waits until its glance is known to be over. A round goes
// on behind the last one: cleanups that follow one another would else never let it come to the end of the alphabet.
void node_view::choose_glance() {
  for (const auto& name : std::set(suspected_))
    if (!is_worth_a_glance(name)) rests({name, 0});
  if (!glanced_at_.empty() && !is_worth_a_glance(glanced_at_)) rests({glanced_at_, 0});
  auto next = unglanced_.upper_bound(last_glanced_at_);
  for (auto left = unglanced_.size(); glanced_at_.empty() && left > 0; --left) {
    if (next == unglanced_.end()) next = unglanced_.begin();
    auto told = last_.find({*next, 0});
    if (told != last_.end() && told->second.glance) {
      ++next;
      continue;
    }
    if (is_worth_a_glance(*next)) dirty_.insert({last_glanced_at_ = glanced_at_ = *next, 0});
    next = unglanced_.erase(next);
  }
}

bool node_view::is_being_let_in() const {
  return cluster::probes_wait(cluster::access_of(configuration(), self_, *member_, storage_ ? &*storage_ : nullptr).is);
}

bool node_view::this_boot() const {
  return member_ && member_->boot.value != 0 && member_->boot_mark == boot_;
}

// Also when another boot of this node has joined since: a reboot that was none, a copy of this machine.
bool node_view::boot_is_dead() const {
  auto& marks = member_->dead_marks;
  return std::find(marks.begin(), marks.end(), boot_) != marks.end() ||
         (this_boot() && std::holds_alternative<cluster::down>(member_->here));
}

standing node_view::here() const {
  if (!member_) return standing::none;
  auto& p = member_->here;
  if (boot_is_dead()) return standing::dead;
  bool ours = session_.value != 0 && member_->session == session_;
  if (!ours && !any_session_) return standing::none;
  if (std::holds_alternative<cluster::lost>(p)) return standing::cast_out;
  return cluster::is_present(*member_) ? standing::active : standing::none;
}

bool node_view::session_is_lost() const {
  const auto now = here();
  return now == standing::cast_out || (now == standing::dead && session_.value != 0 && member_->session == session_);
}

const cluster::holder* node_view::held(const instance& what) const {
  if (!this_boot()) return nullptr;
  auto found = holders_.find({what.resource, what.ordinal, self_, member_->boot});
  return found == holders_.end() ? nullptr : &found->second;
}

bool node_view::is_open(const instance& what, log_index act) const {
  return action_of(what, act).has_value();
}

std::optional<config::action> node_view::action_of(const instance& what, log_index act) const {
  auto* h = held(what);
  return h && h->open && h->open->id == act ? std::optional(h->open->action) : std::nullopt;
}

const config::cluster& node_view::configuration() const {
  TROUPE_ASSERT(configuration_, "a cluster without a configuration");
  return configuration_->value;
}

const config::model& node_view::model() const {
  TROUPE_ASSERT(model_, "a cluster without a configuration");
  return *model_;
}

std::int32_t node_view::priority_of(const resource_name& r) const {
  return model_ ? model_->priority_of(r) : 0;
}

earlier_orders node_view::ended_orders() const {
  earlier_orders out{cluster::with_ended_orders(kept_versions_, configuration())};
  for (const auto& [key, h] : holders_) { // the newest boot comes last
    auto found = configuration_->resources.find(key.resource);
    const auto* configured = found == configuration_->resources.end() ? nullptr : &found->second;
    out.apply_from[key.resource] = cluster::orders_apply_from(h, holder_versions_.at(key), configured);
  }
  return out;
}

// Several alike: as configured; of what is configured no more, as it was defined (what its group said is forgotten).
static std::optional<cluster::allowance> copies_of(const config::resource& d, const cluster::standing* configured) {
  if (configured) {
    bool plain = configured->may == cluster::allowance{} && !d.clone && !d.promotable;
    return plain ? std::nullopt : std::optional(configured->may);
  }
  if (!d.clone && !d.promotable) return {};
  auto clone = d.clone.value_or(config::clone_options{});
  auto promotable = d.promotable.value_or(config::promotable_options{0, 0});
  return cluster::allowance{clone.max.value_or(1), clone.node_max, promotable.max, promotable.node_max};
}

// As configured; of what is configured no more, as it was defined.
static bool notifies(const config::resource& d, const config::model* m) {
  auto* group = m ? m->named(d.name.text).parent : nullptr;
  return group ? group->clone && group->clone->notify : d.clone && d.clone->notify;
}

std::optional<blueprint> node_view::blueprint_of(const instance& what, const cluster::holder* h) const {
  const cluster::standing* configured = nullptr;
  if (configuration_) {
    auto found = configuration_->resources.find(what.resource);
    if (found != configuration_->resources.end()) configured = &found->second;
  }
  if (!h && !configured) return {};
  auto defined_at = h ? h->definition : configured->defined_at;
  auto found = definitions_.find({what.resource, defined_at});
  TROUPE_ASSERT(found != definitions_.end(), "a definition lives as long as somebody refers to it");
  bool told = notifies(*found->second, model_.get());
  blueprint out{defined_at, found->second, copies_of(*found->second, configured), told};
  if (h && h->retired) {
    out.copies = h->retired->may == cluster::not_cloned ? std::nullopt : std::optional(h->retired->may);
    out.notify = h->retired->notify;
  }
  if (out.definition->agent.standard == "systemd") out.units = units_;
  if (out.definition->check && configuration_)
    for (const auto& n : configuration().nodes)
      if (n.name == self_ && !n.addresses.empty()) out.address = n.addresses.front().host;
  return out;
}

bool node_view::maintained(const resource_name& resource) const {
  if (maintenance_.empty()) return false;
  return cluster::in_maintenance([&](const std::string& of) { return maintenance_.contains(of); }, resource, self_,
                                 model().group_of(resource));
}

// As cluster::wanted_role() has it.
bool node_view::to_run(const resource_name& resource) const {
  for (auto& subject : {resource.text, model().group_of(resource)})
    if (auto said = targets_.find(subject); said != targets_.end()) return said->second != config::role::stopped;
  auto configured = configuration_->resources.find(resource);
  if (configured == configuration_->resources.end()) return false;
  return definitions_.at({resource, configured->second.defined_at})->target != config::role::stopped;
}

// The resources that are to be stopped, or depend on one that is. They are probed last.
void node_view::find_kept_down() {
  if (all_dirty_) kept_down_.reset();
  if (kept_down_ || pending_.empty()) return;
  std::set<resource_name> stopped;
  for (auto& [name, standing] : configuration_->resources)
    if (!to_run(name)) stopped.insert(stopped.end(), name);
  // A resource that is missed here is only probed too soon.
  auto needs = [](const config::resolved_order& o) {
    return o.is_mandatory() && !o.has_alternatives() && brings_up(o.rule.first_action) &&
           o.rule.then_action == config::action::start;
  };
  auto joins = [](const config::colocation& k) { return k.weight.must() && k.what_role != config::role::promoted; };
  kept_down_ = with_dependents(model(), std::move(stopped), {.order = needs, .colocation = joins, .instances = false});
}

// Its demotion was the first half of a stop, and some agents do all of it then: what a monitor finds is no failure.
bool node_view::is_leaving(const instance& what, const cluster::holder& h) const {
  auto configured = configuration_->resources.find(what.resource);
  auto& then = *definitions_.at({what.resource, h.definition});
  if (h.role == config::role::promoted) return false;
  const bool was_promotable = h.retired && h.retired->may.promoted_max > 0;
  if (configured == configuration_->resources.end()) return was_promotable && then.managed;
  auto& now = *definitions_.at({what.resource, configured->second.defined_at});
  if ((configured->second.may.promoted_max == 0 && !was_promotable) || !now.managed) return false;
  auto place = assigned_.find(what.resource);
  bool moves = place != assigned_.end() && !place->second;
  return moves || now.agent != then.agent || now.params != then.params;
}

std::optional<blueprint> node_view::reload_for(const instance& what, const cluster::holder& h) const {
  auto configured = configuration_->resources.find(what.resource);
  if (configured == configuration_->resources.end() || !cluster::awaits_reload(configured->second, h)) return {};
  auto next = blueprint_of(what, nullptr);
  return next->definition->managed && !awaits_secret(*next->definition) ? next : std::nullopt;
}

wanted node_view::want(const instance& what) const {
  wanted out;
  if (here() != standing::active) return out;
  auto* h = held(what);
  out.session = any_session_ ? member_->session : session_;
  out.held = h != nullptr;
  bool not_probed = what.ordinal == 0 && pending_.contains(what.resource);
  out.probe = not_probed && !is_being_let_in() && !withheld_.contains(what.resource);
  if (auto again = asked_again_.find(what.resource); again != asked_again_.end()) out.looked = again->second;
  out.soon = out.probe && to_run(what.resource) && !kept_down_->contains(what.resource);
  out.glance = what.ordinal == 0 && (what.resource == glanced_at_ || suspected_.contains(what.resource));
  out.how = blueprint_of(what, h);
  out.level = level_;
  bool lacks_secret = out.how && awaits_secret(*out.how->definition);
  if (lacks_secret) out.probe = out.soon = false;
  out.adopt_unit = out.how && out.how->definition->agent.standard == "systemd" && out.how->definition->managed &&
                   !maintained(what.resource);
  if (auto set = sync_sets_.find(what.resource); set != sync_sets_.end()) {
    out.sync_set = set->second;
    if (const auto* primary = config::find_node(configuration(), set->second.primary))
      out.primary_address = primary->addresses.empty() ? "" : primary->addresses.front().host;
    auto configured = blueprint_of(what, nullptr);
    out.may_replicate = configured && configured->definition->managed && !maintained(what.resource);
  }
  if (!h) return out;
  auto* f = std::get_if<cluster::failed>(&h->now);
  out.unseen = h->found && f && agents::ocf::reach_of(f->exit_code) == agents::ocf::reach::node;
  if (!lacks_secret || !h->open || h->open->action != config::action::start) out.act = h->open;
  out.recovers = out.act && failed_.contains(what.resource);
  out.arrives = cluster::arrives(*h);
  if (auto source = comes_from_.find(what.resource); source != comes_from_.end()) out.from = source->second;
  auto there = arrives_at_.find(what.resource);
  if (h->open && h->open->action == config::action::stop && there != arrives_at_.end()) out.to = there->second;
  if (auto round = rounds_.find(what.resource); round != rounds_.end()) {
    out.round = round->second.what;
    if (round->second.asked == out.session) out.tell = round->second.tell;
  }
  auto* r = std::get_if<cluster::running>(&h->now);
  bool rests = maintained(what.resource);
  out.asks_position = out.may_replicate && r && r->healthy && !h->open;
  if (r && r->healthy && !h->open && !not_probed && !rests) out.reload = reload_for(what, *h);
  if (out.reload) return out;
  if (r && !h->open && !not_probed && (rests || !is_leaving(what, *h))) {
    auto wait = r->unready.value_or(cluster::check_wait{});
    out.watch = upkeep{h->role, r->healthy, rests, wait.id, wait.after};
  }
  return out;
}

std::set<instance> node_view::known() const {
  std::set<instance> all;
  for (auto& [what, last] : last_) all.insert(what);
  for (auto& name : pending_) all.insert({name, 0});
  for (auto& [key, h] : holders_) all.insert({key.resource, key.ordinal});
  return all;
}

std::vector<picture> node_view::changes() {
  find_awaited_secrets();
  find_kept_down();
  if (all_dirty_) dirty_ = known();
  all_dirty_ = false;
  find_asked_again();
  choose_glance();
  std::vector<picture> out;
  for (auto& what : std::exchange(dirty_, {})) {
    auto now = want(what);
    auto before = last_.find(what);
    bool same = before == last_.end() ? now.nothing() : before->second == now;
    if (same) continue;
    if (now.nothing())
      last_.erase(what);
    else
      last_.insert_or_assign(what, now);
    out.push_back({what, std::move(now)});
  }
  return out;
}

std::vector<holding> node_view::holdings() const {
  auto out = taken_from_us_;
  if (!this_boot()) return out;
  for (auto& [key, h] : holders_) {
    if (key.boot != member_->boot) continue;
    instance what{key.resource, key.ordinal};
    if (auto how = blueprint_of(what, &h)) out.push_back({what, std::move(*how)});
  }
  return out;
}

static bool is_released_by_time(const config::resource& r) {
  return r.accepts.contains(config::proof_kind::watchdog) || r.accepts.contains(config::proof_kind::assumed);
}

bool node_view::left_alone(const holding& one) const {
  if (is_released_by_time(*one.how.definition)) return false;
  auto* h = held(one.what);
  auto* stuck = h ? std::get_if<cluster::stop_failed>(&h->now) : nullptr;
  if (stuck && stuck->instead == config::consequence::block) return true;
  return !one.how.definition->managed || maintained(one.what.resource);
}

std::vector<holding> node_view::to_stop_alone(bool is_shutdown) const {
  auto out = holdings();
  auto runs_well = [this](const holding& one) { return held(one.what) && cluster::runs_well(*held(one.what)); };
  std::set<resource_name> unmanaged;
  for (auto& one : out)
    if (!is_shutdown && left_alone(one) && runs_well(one)) unmanaged.insert(one.what.resource);
  auto awaited = unmanaged.empty() ? unmanaged : held_by_unmanaged(model(), unmanaged);
  std::erase_if(out, [&](const holding& one) {
    auto names_it = [&](const config::ticket& t) {
      return t.what == one.what.resource.text || t.what == model().group_of(one.what.resource);
    };
    bool must_stop = is_released_by_time(*one.how.definition) || config::is_address(*one.how.definition) ||
                     std::ranges::any_of(configuration().tickets, names_it);
    return left_alone(one) || (awaited.contains(one.what.resource) && runs_well(one) && !must_stop);
  });
  return out;
}

// A light node keeps no log that could tell.
bool node_view::booted_anew() const {
  return member_ && member_->boot.value != 0 && !this_boot() && !boot_is_dead() &&
         !config::is_light(configuration(), self_) && !config::is_witness(configuration(), self_);
}

std::vector<holding> node_view::possible_strays() const {
  std::vector<holding> out;
  const auto& nodes = configuration().nodes;
  auto places = static_cast<std::size_t>(std::ranges::count(nodes, false, &config::node::witness));
  for (auto& [name, configured] : configuration_->resources) {
    auto how = *blueprint_of({name, 0}, nullptr);
    bool everywhere = configured.may.promoted_max == 0 && configured.may.max >= places;
    if (!everywhere && !unsought_.contains(name) && how.definition->managed && !maintained(name))
      out.push_back({{name, 0}, std::move(how)});
  }
  return out;
}

} // namespace troupe::resource
