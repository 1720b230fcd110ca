// The catalog of findings: the name, urgency and texts of each kind. The kinds are listed in kinds.hpp.
#pragma once

#include "messages/findings/finding.hpp"

#include <span>
#include <string_view>

namespace troupe::console {

// How a finding is labelled for people, the worst first. The middle three have severity `pending`.
enum class urgency : std::uint8_t { danger, critical, warning, progress, notice };

// The subject that a finding shares with others of the same cause.
enum class finding_scope : std::uint8_t { none, quorum, node, resource, device, network };

enum class finding_area : std::uint8_t { general, fencing };

// Advice that needs quorum is withheld without it. Confirmations have their own rule: see advises_confirmation().
enum class advice_needs : std::uint8_t { nothing, quorum };

// In the texts, {x} stands for a value of the finding (text.cpp). A part in <> is omitted if a value in it is empty.
struct kind_entry {
  finding_kind kind;
  std::string_view name;
  urgency label;
  finding_scope scope;
  finding_area area;
  std::string_view what;
  std::string_view impact{};
  std::string_view way_out{};
  std::string_view next_command{};
  advice_needs needs{}; // also if the finding brings its own command
};

[[nodiscard]] std::span<const kind_entry> finding_catalog();
[[nodiscard]] const kind_entry& entry_of(finding_kind kind);
[[nodiscard]] bool advises_confirmation(finding_kind kind);           // that its node is off
[[nodiscard]] finding_kind finding_kind_named(std::string_view name); // `other` if the name is unknown
[[nodiscard]] urgency urgency_of(const finding& f);

} // namespace troupe::console
