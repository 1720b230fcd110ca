#include "actors/history/history_file.hpp"

#include <algorithm>
#include <utility>

namespace troupe::history {

using namespace console;

env::disk_request history_book::read() {
  return {env::read_all{history_older}, env::read_all{history_file}};
}

void history_book::opened(const env::disk_answer& files) {
  read_lines(files.results.at(0));
  size_ = read_lines(files.results.at(1));
  torn_ = size_ != files.results.at(1).size();
  if (lineage_) heading_ = line_of(*lineage_);
}

bool history_book::keep(event e) {
  if (e.data.kind == event_kind::cluster_recovered) {
    if (lineage_ && lineage_->index == e.index && lineage_->at == e.at) return false;
    lineage_ = e;
    for (; !tail_.empty() && tail_.back().index >= e.index; tail_.pop_back())
      parts_bytes_ -= weight_of(tail_.back().parts);
  } else if (e.index <= last_) {
    return false;
  }
  last_ = e.index;
  link_results(e, tail_);
  e.parts.shrink_to_fit();
  parts_bytes_ += weight_of(e.parts);
  tail_.push_back(std::move(e));
  for (; tail_.size() > max_kept_events || parts_bytes_ > max_kept_parts_bytes; tail_.pop_front()) {
    parts_bytes_ -= weight_of(tail_.front().parts);
    dropped_ = true;
  }
  return true;
}

std::uint64_t history_book::read_lines(byte_view content) {
  std::string_view text(reinterpret_cast<const char*>(content.data()), content.size());
  std::size_t at = 0;
  for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n', at)) {
    auto e = parse_line(text.substr(at, end - at));
    at = end + 1;
    if (e)
      keep(std::move(*e)); // entries repeat in the heading, and after a downgrade
    else
      ++damaged_;
  }
  return at;
}

bool history_book::note(event e) {
  if (!keep(std::move(e))) return false;
  auto line = line_of(tail_.back());
  if (waiting_.size() + line.size() <= max_unwritten)
    waiting_ += line;
  else
    ++lost_;
  return true;
}

std::optional<env::disk_request> history_book::next_write() {
  if (writing_ || waiting_.empty()) return std::nullopt;
  env::disk_request out;
  if (size_ >= max_history_file) {
    out = {env::sync_file{history_file}, env::rename_to{history_file, history_older}, env::sync_folder{}};
    size_ = 0;
    unsynced_ = 0;
    torn_ = false;
    waiting_.insert(0, heading_);
  }
  if (lineage_) heading_ = line_of(*lineage_);
  if (std::exchange(torn_, false)) out.push_back(env::set_size{history_file, size_});
  auto bytes = view_of(waiting_);
  out.push_back(env::write_at{history_file, size_, {bytes.begin(), bytes.end()}});
  size_ += waiting_.size();
  unsynced_ += waiting_.size();
  waiting_.clear();
  if (unsynced_ >= history_sync_every) {
    out.push_back(env::sync_file{history_file});
    unsynced_ = 0;
  }
  writing_ = true;
  return out;
}

std::optional<stamp> history_book::kept_from() const {
  return dropped_ && !tail_.empty() ? std::optional(tail_.front().at) : std::nullopt;
}

std::vector<event> history_book::newest(std::size_t count, const console::event_filter& filter) const {
  std::vector<event> out;
  for (auto e = tail_.rbegin(); e != tail_.rend() && out.size() < count; ++e)
    if (auto match = filtered(*e, filter)) out.push_back(std::move(*match));
  std::reverse(out.begin(), out.end());
  std::size_t bytes = 0;
  for (auto e = out.rbegin(); e != out.rend(); ++e) {
    e->what = text_of(*e);
    limit_parts(*e, bytes);
  }
  return out;
}

} // namespace troupe::history
