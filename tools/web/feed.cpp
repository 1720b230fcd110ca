#include "tools/web/feed.hpp"

#include "tools/client/views/definitions.hpp"

#include <utility>

namespace troupe::web {

namespace feed_detail {

event_bytes bytes_of(const std::string& event) {
  return std::make_shared<const std::string>(event);
}

console::request request_of(const question& q) {
  return std::visit([](const auto& each) { return console::request(each); }, q);
}

} // namespace feed_detail

using namespace feed_detail;

bool feed::is_of_cluster() const {
  const auto* w = std::get_if<console::watch>(&what_);
  return w != nullptr && !w->node;
}

void feed::add(const std::shared_ptr<viewer>& v) {
  viewers_.push_back(v);
  if (!now_.empty()) v->put(bytes_of(now_));
  if (!actions_.empty()) v->put(bytes_of(actions_));
  if (!is_of_cluster()) return;
  v->put(bytes_of(event_text("events", events_json(known_.events, true))));
  if (!failovers_.empty()) v->put(bytes_of(failovers_));
}

bool feed::ask(const std::string& socket, const screens::known& cluster) {
  const auto* why = std::get_if<console::ask_why>(&what_);
  if (why != nullptr) tell_if_new(event_text("actions", actions_json(cluster, why->subject)), actions_);
  if (talk_.is_open()) return true;
  if (std::exchange(rests_, false)) return false; // it hung up a moment ago, and may again
  if (!std::holds_alternative<console::watch>(what_)) {
    if (why != nullptr && needs_definition_)
      return talk_.open(socket, console::ask_config{.resource = why->subject}, /*read_only=*/true).empty();
    if (!cluster.status || !cluster.status->cluster) return true;
    const auto newest = why != nullptr ? cluster.status->cluster->index : cluster.status->cluster->configuration;
    if (newest == explained_) return true;
    if (!talk_.open(socket, request_of(what_), /*read_only=*/true).empty()) return false;
    explained_ = newest;
    return true;
  }
  auto trouble = talk_.open(socket, request_of(what_), /*read_only=*/true);
  if (trouble.empty()) { // it may be another cluster by now, whose history begins anew
    known_.events.clear();
    failovers_.clear();
    if (is_of_cluster()) tell(event_text("events", events_json({}, true)));
    return true;
  }
  known_.trouble = known_.why_not = trouble;
  if (is_of_cluster()) tell_if_new(event_text("cluster", cluster_json(known_)), now_);
  return false;
}

void feed::read() {
  std::string ended;
  for (const auto& a : talk_.read(ended)) hear(a);
  if (ended.empty()) return;
  rests_ = true;
  explained_.reset();
  known_.trouble = ended;
  if (is_of_cluster()) tell_if_new(event_text("cluster", cluster_json(known_)), now_);
}

void feed::hear(const console::answer& a) {
  if (std::holds_alternative<console::ask_why>(what_)) return hear_explanation(a);
  if (std::holds_alternative<console::ask_config>(what_)) return hear_configuration(a);
  known_.why_not.clear();
  if (const auto& node = std::get<console::watch>(what_).node) {
    known_.hear(*node, a);
    return tell_if_new(event_text("facts", facts_json(known_, *node)), now_);
  }
  auto before = known_.events.empty() ? log_index{} : known_.events.back().index;
  known_.hear(a);
  if (!std::holds_alternative<console::noted>(a))
    tell_if_new(event_text("failovers", failovers_json(known_)), failovers_);
  if (!std::holds_alternative<console::event_list>(a))
    return tell_if_new(event_text("cluster", cluster_json(known_)), now_);
  std::deque<console::event> fresh;
  for (const auto& e : known_.events)
    if (before < e.index) fresh.push_back(e);
  if (fresh.empty()) return;
  tell(event_text("events", events_json(fresh, false)));
}

// The page is updated once, when both the explanation and the definition have come.
void feed::hear_explanation(const console::answer& a) {
  talk_.close();
  if (std::exchange(needs_definition_, false)) {
    const auto* active = std::get_if<console::config_answer>(&a);
    const auto& subject = std::get<console::ask_why>(what_).subject;
    definition_ = active != nullptr ? conf::toml_text(cli::definitions_of(active->configuration, subject)) : "";
  } else {
    known_.hear_why(a);
    needs_definition_ = std::holds_alternative<console::explanation>(a);
  }
  if (!needs_definition_) tell_if_new(event_text("why", why_json(known_, definition_)), now_);
}

void feed::hear_configuration(const console::answer& a) {
  talk_.close();
  if (const auto* active = std::get_if<console::config_answer>(&a))
    return tell_if_new(event_text("addresses", addresses_json(active->configuration)), now_);
  explained_.reset();
  rests_ = true;
}

void feed::tell(const std::string& event) {
  if (viewers_.empty()) return;
  auto bytes = bytes_of(event);
  for (const auto& v : viewers_) v->put(bytes);
}

void feed::tell_if_new(std::string event, std::string& last) {
  if (event == last) return;
  last = std::move(event);
  tell(last);
}

} // namespace troupe::web
