#include "actors/history/file_search.hpp"

#include <map>
#include <set>
#include <utility>

namespace troupe::history {

namespace searching {

class line_scan {
public:
  line_scan(const file_search& asked, const old_line_reader& read_old)
    : asked_(asked)
    , read_old_(read_old)
    , wanted_(asked.filter.subjects.begin(), asked.filter.subjects.end()) {
    wanted_.insert(console::value_name(console::event_kind::cluster_recovered));
  }

  void read(byte_view content) {
    std::string_view text(reinterpret_cast<const char*>(content.data()), content.size());
    for (auto end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
      take(text.substr(0, end));
      text.remove_prefix(end + 1);
    }
  }

  [[nodiscard]] const std::map<log_index, std::string_view>& candidates() const { return candidates_; }
  // The oldest entry that is neither a heading nor a copy.
  [[nodiscard]] const std::optional<console::event>& first() const { return first_; }

private:
  // Most lines are rejected here, without a checksum or a parse.
  [[nodiscard]] bool may_match(std::string_view line) const {
    if (asked_.filter.subjects.empty() || !has_named_fields(line)) return true;
    for (auto at = line.find('='); at != std::string_view::npos; at = line.find('=', at)) {
      const auto end = std::min(line.find('\t', at), line.size());
      if (wanted_.contains(line.substr(at + 1, end - at - 1))) return true;
      at = end;
    }
    return false;
  }

  void take(std::string_view line) {
    if (first_ && !may_match(line)) return;
    const auto e = parse_line(line, read_old_);
    if (!e) return;
    if (e->data.kind == console::event_kind::cluster_recovered) {
      const std::pair lineage{e->index, e->at};
      if (std::exchange(lineage_, lineage) == lineage) return; // the heading repeats it
      candidates_.erase(candidates_.lower_bound(e->index), candidates_.end());
    } else if (!first_ && !is_carried(line)) {
      first_ = e;
    }
    const auto& since = asked_.filter.since;
    if (e->index >= asked_.recent_from || (since && e->at < *since)) return;
    auto& kept = candidates_.try_emplace(e->index, line).first->second;
    if (is_carried(kept)) kept = line; // a copy has only the failed parts
  }

  const file_search& asked_;
  const old_line_reader& read_old_;
  std::set<std::string_view> wanted_;
  std::map<log_index, std::string_view> candidates_;
  std::optional<std::pair<log_index, stamp>> lineage_;
  std::optional<console::event> first_;
};

} // namespace searching

file_search begin_search(const history_book& book, std::size_t count, const console::event_filter& filter) {
  file_search out{count, filter, {}, book.kept().empty() ? log_index{UINT64_MAX} : book.kept().front().index};
  out.gap_end = book.gap_end();
  for (auto e = book.kept().rbegin(); e != book.kept().rend() && out.recent.size() < count; ++e)
    if (auto match = filtered(*e, filter)) out.recent.push_back(std::move(*match));
  std::reverse(out.recent.begin(), out.recent.end());
  return out;
}

console::event_list search_files(const file_search& asked, const env::disk_answer& files,
                                 const old_line_reader& read_old) {
  searching::line_scan scan(asked, read_old);
  for (const auto& content : files.results) scan.read(content);
  std::vector<console::event> found(asked.recent.rbegin(), asked.recent.rend());
  for (auto at = scan.candidates().rbegin(); at != scan.candidates().rend() && found.size() < asked.count; ++at)
    if (auto match = filtered(parse_line(at->second, read_old).value(), asked.filter))
      found.push_back(std::move(*match));
  console::event_list out{for_answer(std::move(found))};
  const bool has_rotated = !files.results.at(0).empty();
  if (has_rotated && scan.first() && scan.first()->index > log_index{1}) out.searched_from = scan.first()->at;
  out.searched_from = std::max(out.searched_from, asked.gap_end);
  return out;
}

} // namespace troupe::history
