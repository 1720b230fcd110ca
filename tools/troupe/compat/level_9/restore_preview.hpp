// A daemon up to level 9 does not refuse a restore whose preview is out of date, so the client compares once more. A
// request that arrives between this check and the log entry is not noticed.
#pragma once

#include "tools/client/ask.hpp"
#include "tools/troupe/backup/merge.hpp"

namespace troupe::backup {

inline bool is_preview_current(const cli::talk_options& o, const contents& saved, const console::backup_data& shown,
                               const merge_options& how, stamp now) {
  if (shown.of_operators.as_of != log_index{}) return true; // the daemon decides
  const auto live = cli::answer_to<console::backup_data>(o, console::ask_backup{});
  if (!live) return false;
  const auto before = merge(saved, shown, how, now), after = merge(saved, *live, how, now);
  return before && after && before->set == after->set && before->lifted == after->lifted &&
         before->attributes == after->attributes && shown.secrets == live->secrets;
}

} // namespace troupe::backup
