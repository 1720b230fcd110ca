// Why a request was not carried out, for programs: the `kind` and `subjects` of --json (docs/reference/json.md).
#pragma once

#include "messages/causes/catalog.hpp"
#include "messages/command/outcome.hpp"

#include <map>
#include <string>

namespace troupe::console {

using refusal_kind = cause_kind;
refusal_kind kind_of(refusal r);

using refusal_subjects = std::map<std::string, std::string>; // "node" -> "n1"

// The kind travels as a word, so a client also passes on the kinds of a newer daemon.
struct refusal_cause {
  std::string kind{}; // empty: no cause was named
  refusal_subjects subjects{};
  [[nodiscard]] bool is(refusal_kind k) const { return kind == k; }
  bool operator==(const refusal_cause&) const = default;
};

// Subjects with an empty name are left out, and long names are cut.
refusal_cause because(refusal_kind kind, refusal_subjects subjects = {});

// `changed` lists the keys or requests that have changed.
std::string conflict_text(const std::string& changed);

} // namespace troupe::console
