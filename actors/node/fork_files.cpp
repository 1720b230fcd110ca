#include "actors/node/fork_files.hpp"

#include "actors/consensus/journal/segment.hpp"
#include "actors/consensus/journal/snapshot_file.hpp"
#include "actors/consensus/journal/writer.hpp"
#include "actors/history/history_file.hpp"
#include "actors/node/charter_files.hpp"

#include <algorithm>
#include <sstream>

namespace troupe::node {

static std::vector<std::string> names_in_listing(byte_view listing) {
  std::vector<std::string> out;
  std::istringstream lines(std::string(reinterpret_cast<const char*>(listing.data()), listing.size()));
  for (std::string name; std::getline(lines, name);)
    if (env::is_valid_file_name(name)) out.push_back(name);
  return out;
}

env::disk_request set_data_aside(byte_view listing, const genesis& formed, journal_id journal) {
  env::disk_request request, move_history, move_log;
  auto append = [&](const env::disk_request& steps) { request.insert(request.end(), steps.begin(), steps.end()); };
  for (const auto& name : names_in_listing(listing)) {
    if (name.starts_with(fork_prefix) || name == members_file)
      request.emplace_back(env::remove_file{name});
    else if (name == history::history_file || name == history::history_older)
      move_history.emplace_back(env::rename_to{name, fork_prefix + name});
    else if (consensus::segment_number_of(name) || consensus::snapshot_slot_of(name))
      move_log.emplace_back(env::rename_to{name, fork_prefix + name});
  }
  byte_buffer marker;
  put_le(marker, journal.value);
  append({env::remove_file{fork_marker_file}, env::write_at{fork_marker_file, 0, marker},
          env::sync_file{fork_marker_file}});
  append(move_history);
  append(write_genesis(formed, fork_prefix + genesis_file));
  append(consensus::mark_doubtful("its log had forked"));
  append(move_log);
  request.emplace_back(env::sync_folder{});
  return request;
}

// The disk keeps files open, so only the listing shows that an operator has deleted one.
env::disk_request read_fork_marker() {
  return {env::read_all{fork_marker_file}, env::list_files{}};
}

std::optional<journal_id> parse_fork_marker(const env::disk_answer& answer) {
  if (std::ranges::count(names_in_listing(answer.results.at(1)), fork_marker_file) == 0) return std::nullopt;
  if (!answer.found.at(0) || answer.results.at(0).size() != sizeof(std::uint64_t)) return std::nullopt;
  return journal_id{get_le<std::uint64_t>(answer.results.at(0), 0)};
}

} // namespace troupe::node
