#include "actors/alerts/mark.hpp"

#include "messages/types/digest.hpp"

#include <algorithm>

namespace troupe::alerts {

log_index mark::of(const std::string& recipient) const {
  auto found = ahead.find(key_of(recipient));
  return found == ahead.end() ? all : std::max(all, found->second);
}

std::string key_of(const std::string& recipient) {
  auto whole = short_digest_of(view_of(recipient));
  return to_hex(byte_view(whole).first(8));
}

} // namespace troupe::alerts
