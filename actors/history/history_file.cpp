#include "actors/history/history_file.hpp"

#include <algorithm>
#include <utility>

namespace troupe::history {

using namespace console;

env::disk_request history_book::read() {
  return {env::read_all{history_older}, env::read_all{history_file}};
}

void history_book::opened(const env::disk_answer& files, const old_line_reader& read_old) {
  read_lines(files.results.at(0), read_old);
  size_ = read_lines(files.results.at(1), read_old);
  torn_ = size_ != files.results.at(1).size();
  if (lineage_) heading_ = line_of(*lineage_);
}

bool history_book::keep(event e) {
  if (e.data.kind == event_kind::cluster_recovered) {
    if (lineage_ && lineage_->index == e.index && lineage_->at == e.at) return false;
    lineage_ = e;
    incidents_.forget_from(e.index);
    for (; !tail_.empty() && tail_.back().index >= e.index; tail_.pop_back())
      parts_bytes_ -= weight_of(tail_.back().parts);
  } else if (e.index <= last_) {
    return false;
  }
  last_ = e.index;
  link_results(e, tail_);
  e.parts.shrink_to_fit();
  parts_bytes_ += weight_of(e.parts);
  incidents_.note(e);
  tail_.push_back(std::move(e));
  while (tail_.size() > max_kept_events || parts_bytes_ > max_kept_parts_bytes) drop_oldest();
  return true;
}

void history_book::drop_oldest() {
  parts_bytes_ -= weight_of(tail_.front().parts);
  tail_.pop_front();
  dropped_ = true;
}

std::string history_book::carried_lines() const {
  std::string out;
  for (const auto& [index, e] : incidents_.all()) out += carried_line_of(e);
  return out;
}

std::uint64_t history_book::read_lines(byte_view content, const old_line_reader& read_old) {
  std::string_view text(reinterpret_cast<const char*>(content.data()), content.size());
  std::size_t at = 0;
  for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n', at)) {
    const auto line = text.substr(at, end - at);
    auto e = parse_line(line, read_old);
    at = end + 1;
    if (!e) {
      ++damaged_;
    } else if (is_carried(line)) {
      incidents_.note(*e);
      dropped_ = true;
    } else {
      if (is_after_gap(line)) gap_end_ = e->at;
      keep(std::move(*e)); // entries repeat in the heading, and after a downgrade
    }
  }
  return at;
}

bool history_book::note(event e) {
  if (!keep(std::move(e))) return false;
  if (gap_open_) gap_end_ = tail_.back().at;
  auto line = std::exchange(gap_open_, false) ? line_after_gap(tail_.back()) : line_of(tail_.back());
  if (waiting_.size() + line.size() <= max_unwritten) {
    waiting_ += line;
  } else {
    ++lost_;
    gap_open_ = true;
  }
  return true;
}

std::optional<env::disk_request> history_book::next_write() {
  if (writing_ || waiting_.empty()) return std::nullopt;
  env::disk_request out;
  open_write begun{.offset = size_, .rotates = size_ >= max_history_file};
  if (begun.rotates) {
    out = {env::sync_file{history_file}, env::rename_to{history_file, history_older}, env::sync_folder{}};
    size_ = 0;
    unsynced_ = history_sync_every; // the incidents may now be in no other file
    torn_ = false;
    const auto heading = heading_ + carried_lines();
    begun.heading_size = heading.size();
    waiting_.insert(0, heading);
  }
  if (lineage_) heading_ = line_of(*lineage_);
  if (std::exchange(torn_, false)) out.push_back(env::set_size{history_file, size_});
  auto bytes = view_of(waiting_);
  out.push_back(env::write_at{history_file, size_, {bytes.begin(), bytes.end()}});
  size_ += waiting_.size();
  unsynced_ += waiting_.size();
  begun.lines = std::exchange(waiting_, {});
  if (unsynced_ >= history_sync_every) {
    out.push_back(env::sync_file{history_file});
    unsynced_ = 0;
  }
  writing_ = std::move(begun);
  return out;
}

void history_book::write_failed(std::size_t step) {
  constexpr std::size_t rename_step = 1;
  auto failed = std::exchange(writing_, std::nullopt).value();
  const bool has_new_file = failed.rotates && step > rename_step;
  if (!has_new_file) failed.lines.erase(0, failed.heading_size);
  waiting_.insert(0, failed.lines);
  size_ = has_new_file ? 0 : failed.offset;
  torn_ = true;
  unsynced_ = history_sync_every; // some filesystems report a lack of space only at the sync
}

std::optional<stamp> history_book::kept_from() const {
  return dropped_ && !tail_.empty() ? std::optional(tail_.front().at) : std::nullopt;
}

std::vector<event> history_book::newest(std::size_t count, const console::event_filter& filter) const {
  std::vector<event> out;
  for (auto e = tail_.rbegin(); e != tail_.rend() && out.size() < count; ++e)
    if (auto match = filtered(*e, filter)) out.push_back(std::move(*match));
  if (filter == event_filter{}) return for_answer(std::move(out)); // its readers expect no gaps
  for (auto at = incidents_.all().rbegin(); at != incidents_.all().rend() && out.size() < count; ++at)
    if (auto match = is_before_tail(at->first) ? filtered(at->second, filter) : std::nullopt)
      out.push_back(std::move(*match));
  return for_answer(std::move(out));
}

std::vector<event> history_book::newest_fencing(std::size_t count) const {
  std::vector<event> out;
  for (auto at = incidents_.all().rbegin(); at != incidents_.all().rend() && out.size() < count; ++at)
    if (is_about_fencing(at->second.data.kind)) out.push_back(at->second);
  return for_answer(std::move(out));
}

std::vector<event> history_book::kept_with_incidents() const {
  std::vector<event> out;
  for (const auto& [index, e] : incidents_.all())
    if (is_before_tail(index)) out.push_back(e);
  out.insert(out.end(), tail_.begin(), tail_.end());
  return out;
}

std::optional<event> history_book::find(log_index index) const {
  const auto found = std::ranges::lower_bound(tail_, index, {}, &event::index);
  return found != tail_.end() && found->index == index ? std::optional(*found) : std::nullopt;
}

bool history_book::needs_files(std::size_t count, const event_filter& filter) const {
  const auto from = kept_from();
  if (!from || (filter.since && *from < *filter.since)) return false;
  std::size_t matches = 0;
  for (auto e = tail_.rbegin(); e != tail_.rend() && matches < count; ++e)
    if (filtered(*e, filter)) ++matches;
  return matches < count;
}

std::vector<event> for_answer(std::vector<event> newest_first) {
  std::size_t bytes = 0;
  for (auto& e : newest_first) {
    e.what = text_of(e);
    limit_parts(e, bytes);
  }
  std::reverse(newest_first.begin(), newest_first.end());
  return newest_first;
}

} // namespace troupe::history
