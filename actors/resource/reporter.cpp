#include "actors/resource/reporter.hpp"

#include "actors/resource/call_details.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>

namespace troupe::resource {

namespace {

instance subject_of(const command::report_item& item) {
  return std::visit([](auto& i) { return instance{i.resource, i.ordinal}; }, item);
}

std::size_t size_of(const command::report_item& item) {
  constexpr std::size_t fixed = 64;
  auto size = fixed + subject_of(item).resource.text.size();
  if (auto* done = std::get_if<command::act_done>(&item)) size += done->note.size();
  if (auto* m = std::get_if<command::monitored>(&item)) size += m->note.size();
  if (auto* r = std::get_if<command::reloaded>(&item)) size += r->note.size();
  if (auto* c = std::get_if<command::checked>(&item)) size += c->note.size();
  if (auto* r = std::get_if<replication::report>(&item)) {
    auto* primary = std::get_if<replication::primary_report>(&r->what);
    size += primary ? 2 * fixed * (primary->members.size() + primary->lags.size()) : replication::max_error;
    if (auto* copy = std::get_if<replication::copy_state>(&r->what)) size += copy->kept.size() * replication::max_path;
  }
  if (auto* call = details_in(item); call && *call != command::call_details{}) size += fixed + call->output.size();
  return size;
}

} // namespace

void reporter::add(session_id of, command::report_item item) {
  if (of < session_) return;
  if (of > session_) begin_session(of);
  waiting_.push_back(std::move(item));
  settle_last();
}

// A newer item of the same kind replaces an older one. An instance reports nothing about its replicas while its request
// for other members is undecided, so only an outdated request is replaced.
void reporter::settle_last() {
  const auto& last = waiting_.back();
  if (!std::holds_alternative<command::monitored>(last) && !std::holds_alternative<replication::report>(last)) return;
  auto is_of_copy = [](const command::report_item& i) {
    auto* r = std::get_if<replication::report>(&i);
    return r && std::holds_alternative<replication::copy_state>(r->what);
  };
  auto older = std::find_if(waiting_.begin(), waiting_.end() - 1, [&](auto& i) {
    return i.index() == last.index() && subject_of(i) == subject_of(last) && is_of_copy(i) == is_of_copy(last);
  });
  if (older != waiting_.end() - 1) waiting_.erase(older);
}

void reporter::begin_session(session_id session) {
  absence_ = std::exchange(*this, reporter(self_)).absence_;
  session_ = session;
}

void reporter::drop_closed(const node_view& view) {
  std::erase_if(waiting_, [&](auto& item) {
    auto* done = std::get_if<command::act_done>(&item);
    return done && !view.is_open(subject_of(item), done->act);
  });
}

bool reporter::collects_probes(instant now) const {
  const auto found_nothing = [](const command::report_item& item) {
    const auto* probe = std::get_if<command::probed>(&item);
    return probe != nullptr && probe->found == command::finding::not_held;
  };
  return sent_at_ && now < *sent_at_ + probe_batch_interval && std::ranges::all_of(waiting_, found_nothing);
}

std::optional<command::report> reporter::next(const node_view& view, instant now, const command::host_status& host,
                                              bool has_backlog) {
  collects_until_.reset();
  if (view.session() > session_) begin_session(view.session());
  if (retry_at_ && now >= *retry_at_) retry_at_.reset(); // also while nothing may be said, or its alarm rings for ever
  if (view.session() != session_ || view.here() != standing::active || in_flight_ || lost_its_way(session_))
    return {};
  if (retry_at_) return {};
  if (resume_at_ && view.index() < *resume_at_) return {};
  if (resume_at_) {
    resume_at_.reset();
    number_ = view.reports();
    drop_closed(view);
  }
  bool host_changed = host != host_accepted_;
  const bool owes_confirmation = absence_ > absence_accepted_;
  if (!std::exchange(confirms_, false) && !host_changed && !owes_confirmation) {
    if (waiting_.empty()) return {};
    if (has_backlog && collects_probes(now)) {
      collects_until_ = *sent_at_ + probe_batch_interval;
      return {};
    }
  }
  in_flight_ = true;
  sent_at_ = now;
  host_sent_ = host_changed ? host : host_accepted_;
  std::size_t bytes = 0;
  auto end = waiting_.begin();
  for (; end != waiting_.end() && on_its_way_.size() < command::max_report_items; ++end) {
    bytes += size_of(*end);
    if (!on_its_way_.empty() && bytes > max_report_bytes) break;
    on_its_way_.push_back(std::move(*end));
  }
  waiting_.erase(waiting_.begin(), end);
  absence_sent_ = owes_confirmation && waiting_.empty() ? absence_ : log_index{};
  return command::report{
      self_, session_, number_ + 1, on_its_way_, host_changed ? std::optional(host) : std::nullopt, absence_sent_};
}

void reporter::answered(session_id of, const outcome& what) {
  if (of != session_ || !std::exchange(in_flight_, false)) return; // of an earlier one
  auto sent = std::exchange(on_its_way_, {});
  why_ = what.refused;
  if (what.refused == refusal::none) {
    ++number_;
    host_accepted_ = host_sent_;
    absence_accepted_ = std::max(absence_accepted_, absence_sent_);
    refused_ = 0;
    return;
  }
  // The session is over, or the cluster has lost us: nothing of it will ever be heard.
  if (what.refused == refusal::stale_session || what.refused == refusal::not_joined) return waiting_.clear();
  ++refused_;
  resume_at_ = what.index;
  waiting_.insert(waiting_.begin(), std::make_move_iterator(sent.begin()), std::make_move_iterator(sent.end()));
}

void reporter::not_taken(session_id of, instant now) {
  if (of != session_) return;
  in_flight_ = false;
  auto sent = std::exchange(on_its_way_, {});
  waiting_.insert(waiting_.begin(), std::make_move_iterator(sent.begin()), std::make_move_iterator(sent.end()));
  retry_at_ = now + desk_retry;
}

} // namespace troupe::resource
