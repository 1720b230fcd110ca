#include "actors/resource/effect_text.hpp"

#include <fmt/format.h>

namespace troupe::resource {

namespace {

std::string with(std::string text, std::int32_t exit_code, const std::string& note) {
  if (exit_code != 0) text += fmt::format(" (exit code {})", exit_code);
  return note.empty() ? text : text + ": " + note;
}

struct item_text {
  std::string operator()(const command::act_done& d) const {
    constexpr const char* ends[] = {"succeeded", "failed", "was not run", "cannot be killed"};
    return with(fmt::format("action {} {}", d.act.value, ends[static_cast<std::size_t>(d.end)]), d.exit_code, d.note);
  }
  std::string operator()(const command::probed& p) const {
    constexpr const char* finds[] = {"stopped", "running", "promoted", "failed"};
    return with(finds[static_cast<std::size_t>(p.found)], p.exit_code, {});
  }
  std::string operator()(const command::monitored& m) const {
    return with(m.healthy ? "healthy" : "monitor failed", m.exit_code, m.note);
  }
  std::string operator()(const command::reloaded& r) const {
    return with(r.ok ? "reloaded" : "reload failed", r.exit_code, r.note);
  }
  std::string operator()(const command::checked& c) const {
    constexpr const char* results[] = {"health check pending", "health check passed", "health check failed"};
    return with(results[static_cast<std::size_t>(c.result)], c.exit_code, c.note);
  }
  std::string operator()(const replication::report& r) const {
    const auto* p = std::get_if<replication::position_report>(&r.what);
    if (p == nullptr) return "state of the replicas";
    return p->error.empty() ? fmt::format("position {}", p->value.value_or(0)) : "no position: " + p->error;
  }
  std::string operator()(const command::notified& n) const {
    return fmt::format("notification {} delivered", n.round.value);
  }
};

struct effect_text {
  const lifecycle::activity& doing;
  std::string operator()(const ask_turn&) const { return "queued: " + doing.next; }
  std::string operator()(const tell& t) const { return "result: " + std::visit(item_text{}, t.item); }
  std::string operator()(const lone_stop_ended& l) const {
    if (!l.found) return "not running";
    return with(l.stopped ? "stopped because this node is isolated" : "failed to stop", 0, l.note);
  }
  std::string operator()(const launch_failed& l) const { return "cannot launch the agent: " + l.error; }
  std::string operator()(const give_turn_back&) const { return {}; }
  std::string operator()(const hear_of_ends&) const { return {}; }
  template <class Other> // it runs something, or ends it
  std::string operator()(const Other&) const {
    return doing.what;
  }
};

} // namespace

std::string text_of(const effect& e, const lifecycle::activity& doing) {
  return std::visit(effect_text{doing}, e);
}

} // namespace troupe::resource
