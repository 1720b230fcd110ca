#include "tools/pacemaker/cib/outline.hpp"

#include "messages/types/utf8.hpp"
#include "tools/pacemaker/cib/cib.hpp"

#include <algorithm>
#include <cstring>
#include <string_view>

namespace troupe::pacemaker::cib {

namespace outline_detail {

constexpr std::size_t nowhere = std::string_view::npos;

// The unconsumed part of a stream. Searches read ahead as far as they need. Positions count from offset().
class window {
public:
  explicit window(std::istream& source)
    : source_(source) {}

  [[nodiscard]] std::size_t offset() const { return offset_; }
  [[nodiscard]] std::string_view bytes() const { return std::string_view{buffer_}.substr(start_); }

  // A search has reached the limit of one piece.
  [[nodiscard]] bool overflowed() const { return overflowed_; }

  // The result is valid until the next search.
  std::string_view consume(std::size_t size) {
    auto taken = bytes().substr(0, size);
    start_ += taken.size();
    offset_ += taken.size();
    return taken;
  }

  std::size_t find(std::string_view needle, std::size_t from = 0) {
    do {
      auto all = bytes();
      // string_view::find would stop at every '<'.
      if (const auto* hit = memmem(all.data() + from, all.size() - from, needle.data(), needle.size()))
        return static_cast<std::size_t>(static_cast<const char*>(hit) - all.data());
      from = std::max(from, all.size() - std::min(all.size(), needle.size()));
    } while (read_more());
    return nowhere;
  }

  // The position after the tag that begins at `at`. A '>' in an attribute value does not end the tag.
  std::size_t after_tag(std::size_t at) {
    for (char quote = 0; at < bytes().size() || read_more(); ++at) {
      const char c = bytes()[at];
      if (quote ? c == quote : c == '"' || c == '\'')
        quote = quote ? '\0' : c;
      else if (!quote && c == '>')
        return at + 1;
    }
    return nowhere;
  }

private:
  bool read_more() {
    buffer_.erase(0, start_);
    start_ = 0;
    auto size = buffer_.size();
    overflowed_ = size + outline_chunk > max_bytes;
    if (overflowed_) return false;
    // Doubling from here on would need up to three times the limit.
    if (size >= max_bytes / 8) buffer_.reserve(max_bytes);
    buffer_.resize(size + outline_chunk);
    source_.read(buffer_.data() + size, outline_chunk);
    buffer_.resize(size + static_cast<std::size_t>(source_.gcount()));
    return buffer_.size() > size;
  }

  std::istream& source_;
  std::string buffer_;
  std::size_t start_ = 0;
  std::size_t offset_ = 0;
  bool overflowed_ = false;
};

// True for UTF-8 without a NUL, a comment, a CDATA section or a processing instruction.
bool has_only_elements(std::string_view xml) {
  for (const char mark : {'!', '?'})
    for (auto at = xml.find(mark, 1); at != nowhere; at = xml.find(mark, at + 1))
      if (xml[at - 1] == '<') return false;
  return xml.find('\0') == nowhere && valid_utf8(xml);
}

std::size_t size_of_state(window& in) {
  auto end = in.after_tag(0);
  if (end == nowhere || in.bytes()[end - 2] == '/') return end;
  auto closing = in.find("</node_state", end);
  return closing == nowhere ? nowhere : in.after_tag(closing);
}

} // namespace outline_detail

std::optional<outline> outline_of(std::istream& source) {
  using namespace outline_detail;
  window in{source};
  outline out;
  const auto end = in.find("</configuration>");
  if (end == nowhere || !valid_utf8(in.bytes().substr(0, end))) return {};
  out.frame = in.consume(end);
  for (;;) {
    auto between = in.consume(in.find("<node_state"));
    if (in.overflowed() || out.frame.size() + between.size() > max_bytes) return {};
    // A "-->" means that the "</configuration>" above was inside a comment.
    if (!has_only_elements(between) || between.find("-->") != nowhere) return {};
    out.frame += between;
    if (in.bytes().empty()) return out;
    auto size = size_of_state(in);
    if (size == nowhere) return {};
    out.states.push_back({in.offset(), size});
    if (!has_only_elements(in.consume(size))) return {};
  }
}

} // namespace troupe::pacemaker::cib
