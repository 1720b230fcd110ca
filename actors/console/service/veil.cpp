#include "actors/console/service/veil.hpp"

#include "actors/cluster/reserved_attributes.hpp"
#include "messages/config/secret_reference.hpp"

namespace troupe::console {

namespace {

struct veil {
  const conf::secrets& known;

  void hide(std::string& text) const {
    auto room = std::max(text.size(), max_noted); // the mask can be longer than a password
    text = cut(known.masked(text), room > max_noted ? std::max(room, max_shown) : room);
  }
  void hide(finding& f) const {
    hide(f.what);
    hide(f.cause);
    hide(f.impact);
    hide(f.way_out);
  }
  void hide(event& e) const {
    // Any user can write a denied request. Masking its words by value would confirm a guessed password.
    if (e.refused == refusal::not_allowed) return veil{{}}.hide_texts(e);
    hide_texts(e);
  }
  void hide_texts(event& e) const {
    bool masked = false;
    for (auto& part : e.parts) {
      if (part.value.empty()) continue;
      auto shown = cut(masked_attribute(part.name, part.value), std::max(part.value.size(), max_noted));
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
    if (line.why) hide(*line.why);
  }

  void operator()(operation_list& a) const {
    for (auto& line : a.lines) hide(line);
    if (!a.full) return;
    hide(a.full->note);
    if (a.full->waits_for) hide(a.full->waits_for->detail);
    if (a.full->result) hide(a.full->result->why.detail);
  }
  void operator()(operation_preview& a) const {
    if (a.judged.refusal) hide(*a.judged.refusal);
    for (auto& warning : a.judged.warnings) hide(warning);
  }
  void operator()(evacuation_list& a) const {
    for (auto& e : a.items) hide(e.problem);
  }
  void operator()(version_list& a) const { // changes leave out passwords and addresses by themselves
    for (auto& v : a.versions) hide(v.note);
  }
  void operator()(attribute_list& a) const {
    for (auto& item : a.items)
      if (item.value) item.value = masked_attribute(item.name, *item.value);
  }
  void operator()(config_answer& a) const {
    a.configuration = conf::without_secrets(std::move(a.configuration));
    if (a.applied) hide(*a.applied);
    for (auto& d : a.restored.directives) hide(d.note);
  }
  void operator()(node_facts& a) const {
    for (auto& o : a.outputs) hide(o.text);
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
    a.outputs.clear(); // raw output and journal lines may hold secrets that the cluster does not know
  }
  void operator()(node_status& a) const {
    for (auto& f : a.findings) hide(f);
    for (auto& text : a.fence_troubles) hide(text);
    if (a.settling) hide(a.settling->verdict.reason);
    if (a.health)
      for (auto& p : a.health->problems) {
        hide(p.cause);
        for (auto& f : p.consequences) hide(f);
      }
    if (!a.cluster) return;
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
  template <class Other>
  void operator()(const Other&) const {} // says nothing of an agent's
};

} // namespace

std::string masked_attribute(const std::string& name, const std::string& value) {
  if (name.starts_with(config::secret_attribute)) return "(sealed)";
  // These names end with the name of a resource or ticket, which may look like that of a password.
  bool composed = name.starts_with(promotion_attribute({})) || cluster::find_reserved_attribute(name) != nullptr;
  return composed ? value : cut(conf::masked_value(name, value), command::max_attribute_value);
}

void hide_secrets(answer& a, const conf::secrets& known) {
  std::visit(veil{known}, a);
}

} // namespace troupe::console
