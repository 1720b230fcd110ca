#include "actors/cluster/reports/record_text.hpp"

#include "messages/types/calendar.hpp"

#include <fmt/format.h>

namespace troupe::cluster {

std::string attempt_detail(const attempt& a) {
  if (a.ended == attempt::end::executor_lost) return a.executor.text + " went offline or restarted during the attempt";
  if (!a.by_operator) return a.note;
  return a.ended == attempt::end::proved ? "confirmed by an operator" : "cancelled by an operator";
}

std::string failure_detail(const failures& f) {
  return f.note.empty() && f.operation == failed_operation::probe ? "detected by a probe" : f.note;
}

std::string fork_text(const node_name& stale, journal_id journal) {
  return fmt::format(
      "Split brain: the log of {0} forked from the cluster's log, probably after a restore from a "
      "snapshot. Changes made only on {0} are discarded (journal {1:016x}). Resources may have run twice: "
      "check their data. Then delete {2}* in the data directory of {0}.",
      stale.text, journal.value, forked_file_prefix);
}

std::string recovery_text(const recovery_record& r) {
  if (r.node.empty()) return r.summary;
  auto at = calendar_of(r.at);
  auto text = fmt::format("recovered {}-{:02}-{:02} {:02}:{:02}:{:02}Z by {} on {}", at.year, at.month, at.monthday,
                          at.hour, at.minute, at.second, r.user, r.node.text);
  for (const auto& g : r.gone)
    text += fmt::format("{}{} ({})", &g == r.gone.data() ? "; permanently lost: " : ", ", g.node.text, g.why);
  return text;
}

} // namespace troupe::cluster
