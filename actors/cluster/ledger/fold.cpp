#include "actors/cluster/ledger/fold.hpp"

#include "actors/cluster/ledger/config_patches.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/rules/unreadable.hpp"
#include "messages/command/command_codec.hpp"

#include <new>
#include <stdexcept>

namespace troupe::cluster {

std::string fold::add(const std::vector<byte_buffer>& commands) {
  if (commands.size() == 1 && command::is_piece(commands.front())) {
    auto whole = in_pieces_.add(commands.front());
    return whole && *whole ? apply_next(**whole) : std::string{};
  }
  in_pieces_.forget();
  for (const auto& bytes : commands)
    if (auto why = apply_next(bytes); !why.empty()) return why;
  return {};
}

std::string fold::apply_next(const byte_buffer& bytes) {
  if (auto outgrown = why_not_on(content_); !outgrown.empty()) return outgrown;
  auto at = content_.index().next();
  auto read = command::decode(bytes);
  if (!read && !content_.has(feature::broken_command_refusal)) return read.error().text;
  if (!read) {
    (void)apply_unreadable(content_, at, read.error().text);
    return {};
  }
  try {
    expand_change(content_, read->what);
    (void)apply(content_, at, *read);
  } catch (const std::bad_alloc&) {
    throw;
  } catch (const std::exception& e) {
    return e.what();
  }
  return {};
}

} // namespace troupe::cluster
