#include "tools/troupe/rolling/output.hpp"

#include "messages/types/text.hpp"
#include "tools/client/shell_words.hpp"
#include "tools/troupe/change_flags.hpp"

#include <fmt/format.h>

namespace troupe::cli::rolling {

void announce(const options& o, const std::string& line) {
  if (o.json) return;
  std::puts(line.c_str());
  std::fflush(stdout);
}

void announce_plan(const options& o, const node_list& nodes) {
  announce(o, fmt::format("Command: {}\nNodes, in order: {}", shell_line(o.words), fmt::join(texts_of(nodes), ", ")));
}

bool is_confirmed(const options& o) {
  return confirmed(o, "Type yes to start: ");
}

nlohmann::ordered_json result_json(const options& o, result_kind kind, const node_list& done,
                                   const node_list& remaining) {
  return {{"result", settle::result_name(kind)},
          {"dry_run", o.dry_run},
          {"done", texts_of(done)},
          {"remaining", texts_of(remaining)}};
}

int conclude(const options& o, const verdict& v, const node_list& done, const node_list& remaining) {
  auto out = result_json(o, v.kind, done, remaining);
  if (v.reached()) {
    out = with_changed(o, std::move(out), !done.empty() || !remaining.empty());
  } else {
    out["error"] = v.reason;
    out = with_cause(std::move(out), because(v.kind == result_kind::unreachable ? refusal_kind::unreachable
                                                                                : refusal_kind::not_settled));
  }
  if (o.json) print(out);
  if (v.reached()) return good;
  fail(v.reason);
  return v.kind == result_kind::unreachable ? unreachable : bad;
}

} // namespace troupe::cli::rolling
