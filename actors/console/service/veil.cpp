#include "actors/console/service/veil.hpp"

namespace troupe::console {

namespace {

struct veil {
  const conf::secrets& known;

  void hide(std::string& text) const { text = known.masked(text); }
  void hide(finding& f) const {
    hide(f.what);
    hide(f.cause);
  }
  void hide(event& e) const {
    hide(e.what);
    hide(e.data.cause);
    for (auto& part : e.parts) {
      hide(part.cause);
      hide(part.value);
    }
  }

  void operator()(evacuation_list& a) const {
    for (auto& e : a.items) hide(e.problem);
  }
  void operator()(version_list& a) const { // changes leave out passwords and addresses by themselves
    for (auto& v : a.versions) hide(v.note);
  }
  void operator()(config_answer& a) const {
    a.configuration = conf::without_secrets(std::move(a.configuration));
    if (a.applied) hide(*a.applied);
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
    a.outputs.clear(); // raw output and journal lines may hold secrets that the cluster does not know
  }
  void operator()(node_status& a) const {
    for (auto& f : a.findings) hide(f);
    for (auto& text : a.fence_troubles) hide(text);
    if (!a.cluster) return;
    for (auto& f : a.cluster->failures) hide(f.note);
    for (auto& t : a.cluster->attempts) {
      hide(t.note);
      hide(t.last_error);
    }
    for (auto& f : a.cluster->findings) hide(f);
    for (auto& p : a.cluster->proofs) hide(p.last_failure);
  }
  template <class Other>
  void operator()(const Other&) const {} // says nothing of an agent's
};

} // namespace

void hide_secrets(answer& a, const conf::secrets& known) {
  std::visit(veil{known}, a);
}

} // namespace troupe::console
