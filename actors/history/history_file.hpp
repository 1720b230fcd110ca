// The history's file: a line of text for each event, appended; when the file is full it becomes the older one, and the
// older one goes. history_line.hpp describes a line; a
// line that was damaged is left out and counted, a last one without its end is a torn write.
//
// Where a cluster was recovered, the commands of its new lineage take the numbers of those that this node alone had. A
// line says so, and takes the place of all from its number on. It heads each later file as well: the ledger tells of
// it at each start, and it must be known then.
//
// Copies of the retained incidents (incidents.hpp) follow that heading, so they outlive the file that first had them.
//
// It serves people and is no part of what must be durable: lines are synced when sync_every bytes have come together.
// What a power loss takes is told again by the ledger, which reads its log anew, unless a snapshot was made meanwhile.
// Rejected: a sync for each line, on the thread where the journal's syncs wait; SQLite, for a file that is only
// appended to.
#pragma once

#include "actors/env/disk.hpp"
#include "actors/history/history_line.hpp"
#include "actors/history/incidents.hpp"
#include "messages/console/console.hpp"

#include <deque>
#include <optional>

namespace troupe::history {

inline const std::string history_file = "history";
inline const std::string history_older = "history.old";
inline constexpr std::uint64_t max_history_file = std::uint64_t{4} << 20; // then it becomes the older one
inline constexpr std::size_t history_sync_every = std::size_t{64} << 10;
inline constexpr std::size_t max_kept_events = 4096; // in memory, beside the incidents
inline constexpr std::size_t max_unwritten = std::size_t{1} << 20; // bytes that wait for the disk; then lines are lost
inline constexpr std::size_t max_kept_parts_bytes = std::size_t{8} << 20; // in memory, by weight_of()

// Sorts entries that were collected newest first, and adds their text.
std::vector<console::event> for_answer(std::vector<console::event> newest_first);

class history_book {
public:
  static env::disk_request read();
  // The answer to read(). A torn end is cut by the first write.
  void opened(const env::disk_answer& files, const old_line_reader& read_old = {});

  // False: it was noted before.
  bool note(console::event e);
  // What is to be written now; nullopt: nothing, or the last request is not answered yet.
  std::optional<env::disk_request> next_write();
  void written() { writing_.reset(); }
  // The request has failed at this step. The next one repeats its lines.
  void write_failed(std::size_t step);

  [[nodiscard]] std::vector<console::event>
  newest(std::size_t count, const console::event_filter& filter = {}) const; // oldest first; with their text, for an answer
  [[nodiscard]] std::vector<console::event> newest_fencing(std::size_t count) const; // likewise
  [[nodiscard]] const std::deque<console::event>& kept() const { return tail_; }
  [[nodiscard]] std::vector<console::event> kept_with_incidents() const; // oldest first
  [[nodiscard]] std::optional<console::event> find(log_index index) const; // in kept()
  // Whether the files may have matches that newest() would omit.
  [[nodiscard]] bool needs_files(std::size_t count, const console::event_filter& filter) const;
  // The entries up to `index` that are not noted yet never will be. The line of the next entry records that.
  void skip_to(log_index index) { gap_open_ = gap_open_ || index > last_; }
  // The date of the first entry after the newest such gap.
  [[nodiscard]] std::optional<stamp> gap_end() const { return gap_end_; }
  // The date of the oldest entry in memory, if older ones were dropped.
  [[nodiscard]] std::optional<stamp> kept_from() const;
  [[nodiscard]] std::uint64_t damaged() const { return damaged_; }
  [[nodiscard]] std::uint64_t lost() const { return lost_; } // lines that did not fit while the disk was slow or failing

private:
  std::uint64_t read_lines(byte_view content, const old_line_reader& read_old); // the length of its whole lines
  bool keep(console::event e); // false: it is known, or out of order
  void drop_oldest();
  [[nodiscard]] std::string carried_lines() const;
  [[nodiscard]] bool is_before_tail(log_index index) const { return tail_.empty() || index < tail_.front().index; }

  std::deque<console::event> tail_; // at most max_kept_events, oldest first
  std::size_t parts_bytes_ = 0;     // of tail_
  bool gap_open_ = false;
  std::optional<stamp> gap_end_;
  incident_log incidents_;
  log_index last_;
  std::optional<console::event> lineage_; // how the present one began, if by a recovery
  std::string heading_;                   // the same as a line, as far as it is in the file
  std::string waiting_;
  std::uint64_t size_ = 0; // of the file, what waits not counted
  std::size_t unsynced_ = 0;
  bool torn_ = false;
  bool dropped_ = false; // from tail_
  struct open_write {
    std::string lines{};           // from waiting_
    std::uint64_t offset = 0;    // size_ before it
    std::size_t heading_size = 0; // of a new file, at the front of `lines`
    bool rotates = false;
  };
  std::optional<open_write> writing_;
  std::uint64_t damaged_ = 0;
  std::uint64_t lost_ = 0;
};

} // namespace troupe::history
