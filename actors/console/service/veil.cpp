#include "actors/console/service/veil.hpp"

#include "actors/cluster/reports/known_secrets.hpp"
#include "conf/reader_view.hpp"
#include "messages/config/numbered.hpp"

namespace troupe::console {

namespace {

// Masking by value would confirm a guess, so a text that repeats the reader's own words is masked only by its form.
const conf::secrets no_values;

// Where texts repeat the values that conf::reader_view() hides.
class value_filter {
public:
  explicit value_filter(const config::cluster& active)
    : active_(active) {}

  // `subject` is that of a conf::change.
  std::string in_change(const std::string& subject, const std::string& details) {
    if (agents_.empty())
      for (const auto& r : active_.resources) agents_["resource " + config::written_name(r)] = r.agent;
    return conf::without_hidden_changes(details, agents_[subject]);
  }

private:
  const config::cluster& active_;
  std::map<std::string, config::agent_ref> agents_;
};

// Each kind of answer has its line: one that is forgotten does not compile.
struct veil {
  const conf::secrets& known;
  value_filter* values = nullptr; // null: only passwords are hidden

  void hide(std::string& text) const {
    auto room = std::max(text.size(), max_noted); // the mask can be longer than a password
    if (values != nullptr) text = conf::without_url_paths(text);
    text = cut(known.masked(text), room > max_noted ? std::max(room, max_shown) : room);
  }
  void hide_value(std::string& of_attribute) const {
    of_attribute =
        cut(known.masked_values_in(of_attribute), std::max(of_attribute.size(), command::max_attribute_value));
  }
  void hide(std::vector<change_line>& changes) const {
    if (values == nullptr) return;
    for (auto& change : changes)
      for (auto& detail : change.details) detail = cut(values->in_change(change.subject, detail), max_noted);
  }
  void hide(finding& f) const {
    hide(f.result);
    hide(f.what);
    hide(f.cause);
    hide(f.impact);
    hide(f.way_out);
  }
  void hide(event& e) const {
    // Any user can write a denied request. Masking its words by value would confirm a guessed password.
    if (e.refused == refusal::not_allowed) return veil{no_values}.hide_texts(e);
    hide_texts(e);
  }
  void hide_texts(event& e) const {
    bool masked = false;
    for (auto& part : e.parts) {
      if (values != nullptr && part.kind == event_kind::config_changed) {
        const auto keys = values->in_change(part.name, part.cause);
        masked |= std::exchange(part.cause, keys) != keys;
      }
      if (part.value.empty() || part.kind == event_kind::config_changed) continue;
      auto shown = cut(cluster::masked_attribute(part.name, part.value), std::max(part.value.size(), max_noted));
      masked |= std::exchange(part.value, shown) != shown;
    }
    if (masked) e.what = text_of(e);
    hide(e.what);
    hide(e.data.cause);
    for (auto& part : e.parts) {
      hide(part.cause);
      hide(part.value);
    }
  }

  void hide(operations::explained_cause& c) const {
    hide(c.text);
    hide(c.what.detail);
  }
  void hide(operations::summary& line) const {
    hide(line.note);
    hide(line.step_text);
    if (line.why) hide(*line.why);
  }

  void hide(operations::record& r) const {
    hide(r.note);
    if (r.waits_for) hide(r.waits_for->detail);
    if (r.result) hide(r.result->why.detail);
  }

  void hide(outages::account& a) const {
    hide(a.what.why.error);
    for (auto& step : a.what.steps) hide(step.error);
  }

  // These have no free text.
  void operator()(formed&) const {}
  void operator()(noted&) const {}
  void operator()(waiting&) const {}
  void operator()(actor_list&) const {}
  void operator()(token_list&) const {} // only the ids and the rights of the tokens

  void operator()(failed& a) const { veil{no_values}.hide(a.why); }
  void operator()(backup_data& a) const { a = {}; } // only root may ask for it
  void operator()(ordered& a) const {
    for (auto& warning : a.warnings) hide(warning);
  }
  // Its other texts consist of names, and of changes that leave out passwords by themselves.
  void operator()(plan_answer& a) const {
    veil{no_values}.hide(a.refused);
    hide(a.changes);
    for (auto& each : a.tried) (*this)(each);
  }
  void operator()(attribute_value& a) const { // its name is not known here: see attribute_requests.cpp
    if (a.value) hide_value(*a.value);
  }
  void operator()(operation_list& a) const {
    for (auto& line : a.lines) hide(line);
    if (a.full) hide(*a.full);
  }
  void operator()(operation_preview& a) const {
    if (a.judged.refusal) hide(*a.judged.refusal);
    for (auto& warning : a.judged.warnings) hide(warning);
    if (a.judged.supposed) hide(*a.judged.supposed);
    (*this)(a.plan);
  }
  void operator()(outage_list& a) const {
    for (auto& each : a.outages) hide(each);
  }
  void operator()(evacuation_list& a) const {
    for (auto& e : a.items) hide(e.problem);
  }
  void operator()(version_list& a) const { // changes leave out passwords and addresses by themselves
    for (auto& v : a.versions) {
      hide(v.note);
      hide(v.changes);
    }
  }
  void operator()(attribute_list& a) const {
    for (auto& item : a.items)
      if (item.value) hide_value(item.value.emplace(cluster::masked_attribute(item.name, *item.value)));
  }
  void operator()(config_answer& a) const {
    a.configuration = (values != nullptr ? conf::reader_view : conf::without_secrets)(std::move(a.configuration));
    if (a.applied) hide(*a.applied);
    for (auto& d : a.restored.directives) hide(d.note);
  }
  void operator()(node_facts& a) const {
    for (auto& o : a.outputs) o.text.clear(); // only an explanation has output
    a.checks.clear();
    for (auto& d : a.devices) hide(d.trouble);
    for (auto& p : a.passed) hide(p.what);
  }
  void operator()(event_list& a) const {
    for (auto& e : a.events) hide(e);
  }
  void operator()(explanation& a) const {
    for (auto& e : a.chain) hide(e);
    for (auto& now : a.now) hide(now);
    for (auto& other : a.others) hide(other);
    // Raw output and journal lines may hold secrets that the cluster does not know, as the values of parameters may.
    if (values != nullptr) a.outputs.clear();
    for (auto& o : a.outputs) hide(o.text);
  }
  void operator()(node_status& a) const {
    for (auto& f : a.findings) hide(f);
    for (auto& text : a.fence_troubles) hide(text);
    hide(a.history_trouble);
    if (a.settling) hide(a.settling->verdict.reason);
    if (a.health)
      for (auto& p : a.health->problems) {
        hide(p.cause);
        for (auto& f : p.consequences) hide(f);
      }
    if (!a.cluster) return;
    hide(a.cluster->halted);
    for (auto& each : a.cluster->outages) hide(each);
    for (auto& set : a.cluster->sync_sets) {
      for (auto& each : set.positions) hide(each.error);
      for (auto& each : set.copies) hide(each.obstacle);
    }
    for (auto& m : a.cluster->members) hide(m.evidence);
    for (auto& f : a.cluster->failures) hide(f.note);
    for (auto& d : a.cluster->directives) {
      hide(d.note);
      for (auto& other : d.other_claims) hide(other.note);
    }
    for (auto& t : a.cluster->attempts) {
      hide(t.note);
      hide(t.last_error);
    }
    for (auto& f : a.cluster->findings) hide(f);
    for (auto& line : a.cluster->operations) hide(line);
    for (auto& p : a.cluster->proofs) {
      hide(p.last_failure);
      hide(p.spared);
      if (p.obstacle) hide(*p.obstacle);
    }
  }
};

} // namespace

void hide_secrets(answer& a, const conf::secrets& known) {
  std::visit(veil{known}, a);
}

void hide_values(answer& a, const conf::secrets& known, const config::cluster& active) {
  value_filter values(active);
  std::visit(veil{known, &values}, a);
}

} // namespace troupe::console
