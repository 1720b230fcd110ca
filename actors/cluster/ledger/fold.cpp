#include "actors/cluster/ledger/fold.hpp"

#include "actors/cluster/ledger/config_patches.hpp"
#include "actors/cluster/rules/apply.hpp"
#include "actors/cluster/rules/unreadable.hpp"
#include "messages/command/command_codec.hpp"

#include <new>
#include <stdexcept>
#include <utility>

namespace troupe::cluster {

std::string fold::add(const std::vector<byte_buffer>& commands) {
  if (commands.size() == 1 && command::is_piece(commands.front())) {
    auto whole = in_pieces_.add(commands.front());
    if (!whole || !*whole) return {};
    if (!command::is_import_piece(commands.front())) return apply_next(**whole);
    if (auto imported = read_import(content_, **whole)) {
      content_ = std::move(*imported);
      old_data_ = nullptr;
    }
    return {};
  }
  in_pieces_.forget();
  for (const auto& bytes : commands)
    if (auto why = apply_next(bytes); !why.empty()) return why;
  return {};
}

void fold::finish() {
  if (auto* old_data = std::exchange(old_data_, nullptr)) content_ = old_data->finish(content_, content_.now(), {});
}

std::string fold::apply_next(const byte_buffer& bytes) {
  if (auto outgrown = why_not_on(content_); !outgrown.empty()) return outgrown;
  auto at = content_.index().next();
  auto read = command::decode(bytes);
  if (old_data_ != nullptr) {
    const auto done = old_data_->apply(content_, read);
    return done ? std::string{} : "cannot import entry " + std::to_string(at.value) + ": " + done.error().text;
  }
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
