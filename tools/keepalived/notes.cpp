#include "tools/keepalived/notes.hpp"

#include <fmt/format.h>

namespace troupe::keepalived {

std::string to_text(const place& at) {
  return at.line == 0 ? at.file : fmt::format("{}:{}", at.file, at.line);
}

void notes::add(note_kind kind, const place& at, const std::string& keyword, std::string text) {
  if (all_.size() > max_notes) return;
  if (all_.size() == max_notes) {
    kind = note_kind::error;
    text =
        fmt::format("more than {} settings must be reported. Remove the sections that are not about VRRP", max_notes);
  }
  failed_ = failed_ || kind == note_kind::error;
  all_.push_back({kind, at, keyword, std::move(text)});
}

} // namespace troupe::keepalived
