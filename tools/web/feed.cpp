#include "tools/web/feed.hpp"

#include "actors/env/posix_basics.hpp"
#include "tools/client/screens/judged.hpp"
#include "tools/client/views/availability.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/why_text.hpp"
#include "tools/web/request.hpp"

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
  if (known_.status && !known_.trouble.empty()) v->put(bytes_of(age_event()));
  if (known_.status || !known_.events.empty()) v->put(bytes_of(event_text("events", events_json(known_.events, true))));
  if (!failovers_.empty()) v->put(bytes_of(failovers_));
}

std::string feed::age_event() const {
  return event_text("age", std::chrono::floor<std::chrono::milliseconds>(env::posix_now() - confirmed_).count());
}

// The question is asked again when this changes. Without quorum, an explanation changes while the log stands still.
std::string feed::basis_in(const console::node_status& s) const {
  if (const auto* h = std::get_if<console::ask_history>(&what_); h != nullptr && !h->only_fencing && !h->of_outages)
    return {};
  if (std::holds_alternative<console::ask_config>(what_)) return std::to_string(s.cluster->configuration.value);
  auto out = std::to_string(s.cluster->index.value) + "/" + s.replica.leader.text;
  if (s.replica.leader.empty())
    for (const auto& f : cli::findings(s)) out += "/" + screens::key_of({f});
  return out;
}

bool feed::ask(const std::string& socket, const screens::known& cluster) {
  const auto* why = std::get_if<console::ask_why>(&what_);
  if (why != nullptr) tell_if_new(event_text("actions", actions_json(cluster, why->subject)), actions_);
  if (const auto* w = std::get_if<console::watch>(&what_);
      w != nullptr && w->node && w->node->what == console::about::devices && cluster.status) {
    problems_ = cli::problems(*cluster.status);
    tell_facts();
  }
  if (talk_.is_open()) return true;
  if (std::exchange(rests_, false)) return false; // it hung up a moment ago, and may again
  if (!std::holds_alternative<console::watch>(what_)) {
    if (why != nullptr && needs_definition_)
      return talk_.open(socket, console::ask_config{.resource = why->subject}, /*read_only=*/true).empty();
    if (!cluster.status || !cluster.status->cluster) return true;
    const auto newest = basis_in(*cluster.status);
    if (newest == explained_) return true;
    if (!talk_.open(socket, request_of(what_), /*read_only=*/true).empty()) return false;
    explained_ = newest;
    return true;
  }
  auto trouble = talk_.open(socket, request_of(what_), /*read_only=*/true);
  begins_anew_ = trouble.empty();
  if (trouble.empty()) return true;
  known_.trouble = known_.why_not = trouble;
  tell_cluster();
  return false;
}

void feed::read() {
  std::string ended;
  const bool was_heard = talk_.is_open() && known_.trouble.empty();
  // The conversation hides the daemon's pulses, but each one moves the end of its patience.
  const auto silent_for = cli::max_silence - std::chrono::milliseconds{talk_.patience(-1)};
  if (was_heard && is_of_cluster()) confirmed_ = std::max(confirmed_, env::posix_now() - silent_for);
  for (const auto& a : talk_.read(ended)) hear(a);
  if (ended.empty()) return;
  rests_ = true;
  explained_.reset();
  known_.trouble = ended;
  tell_cluster();
}

void feed::tell_cluster() {
  if (!is_of_cluster()) return;
  auto event = event_text("cluster", cluster_json(known_));
  const bool is_old = event != now_ && known_.status && !known_.trouble.empty();
  tell_if_new(std::move(event), now_);
  if (is_old) tell(age_event());
}

// The devices are not shown before the status has come, because its findings label them.
void feed::tell_facts() {
  const auto& asked = *std::get<console::watch>(what_).node;
  if (asked.what == console::about::devices && !problems_) return;
  if (known_.facts.empty() && known_.why_not.empty()) return;
  tell_if_new(event_text("facts", facts_json(known_, asked, problems_.value_or(std::vector<cli::problem>{}))), now_);
}

void feed::hear(const console::answer& a) {
  if (std::holds_alternative<console::ask_why>(what_)) return hear_explanation(a);
  if (std::holds_alternative<console::ask_config>(what_)) return hear_configuration(a);
  if (std::holds_alternative<console::ask_history>(what_)) return hear_history(a);
  known_.why_not.clear();
  const auto& node = std::get<console::watch>(what_).node;
  if (!node) return hear_cluster(a);
  known_.hear(*node, a);
  tell_facts();
}

// After a new connection it may be another cluster, and a full list of events may follow a gap. Both begin a new list.
void feed::hear_cluster(const console::answer& a) {
  const auto* more = std::get_if<console::event_list>(&a);
  const bool has_failed = std::holds_alternative<console::failed>(a);
  if (!has_failed) confirmed_ = env::posix_now();
  const bool anew =
      (!has_failed && std::exchange(begins_anew_, false)) || (more != nullptr && more->events.size() >= page_of_events);
  if (anew) known_.events.clear();
  const auto before = known_.events.empty() ? log_index{} : known_.events.back().index;
  known_.hear(a);
  std::deque<console::event> fresh;
  for (const auto& e : known_.events)
    if (before < e.index) fresh.push_back(e);
  if (anew || !fresh.empty()) tell(event_text("events", events_json(fresh, anew)));
  if (more != nullptr) return;
  if (known_.status) tell_if_new(event_text("failovers", failovers_json(known_)), failovers_);
  tell_cluster();
}

void feed::hear_history(const console::answer& a) {
  talk_.close();
  if (const auto* found = std::get_if<console::event_list>(&a))
    return tell_if_new(event_text("older", older_json(found->events, found->events.size() < page_of_events)), now_);
  if (const auto* report = std::get_if<console::outage_list>(&a))
    return tell_if_new(
        event_text("availability", report->as_of != stamp{}
                                       ? cli::availability_json(*report, {})
                                       : nlohmann::ordered_json{{"why_not", cli::no_availability_report}}),
        now_);
  explained_.reset();
  rests_ = true;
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
