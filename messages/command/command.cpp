#include "messages/command/command.hpp"

namespace troupe::command {

TROUPE_DEFINE_SPECIAL_MEMBERS(body);

bool body::operator==(const body& other) const {
  return static_cast<const any_body&>(*this) == static_cast<const any_body&>(other);
}

bool is_enrollment(const body& what) {
  return std::holds_alternative<token_created>(what) || std::holds_alternative<token_revoked>(what) ||
         std::holds_alternative<node_removal>(what);
}

bool concerns_operation(const body& what) {
  return std::holds_alternative<operation_requested>(what) || std::holds_alternative<operation_cancelled>(what) ||
         std::holds_alternative<operation_reported>(what) || std::holds_alternative<operation_advanced>(what);
}

} // namespace troupe::command
