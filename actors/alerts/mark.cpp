#include "actors/alerts/mark.hpp"

#include "messages/types/digest.hpp"

#include <algorithm>

namespace troupe::alerts {

log_index position_of(const mark& m, const std::string& recipient) {
  auto found = m.ahead.find(key_of(recipient));
  return found == m.ahead.end() ? m.all : std::max(m.all, found->second);
}

std::string key_of(const std::string& recipient) {
  auto whole = short_digest_of(view_of(recipient));
  return to_hex(byte_view(whole).first(8));
}

} // namespace troupe::alerts
