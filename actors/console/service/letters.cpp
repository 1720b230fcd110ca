#include "actors/console/service/peers.hpp"
#include "messages/console/console_codec.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::console {

byte_buffer encode(const letter& l) {
  byte_buffer out;
  out.reserve(9 + l.content.size());
  put_le(out, static_cast<std::uint8_t>(l.what));
  put_le(out, l.number);
  out.insert(out.end(), l.content.begin(), l.content.end());
  return out;
}

std::optional<letter> decode_letter(byte_view bytes) {
  if (bytes.size() < 9) return std::nullopt;
  auto what = get_le<std::uint8_t>(bytes, 0);
  if (what < 1 || what > 4) return std::nullopt;
  return letter{static_cast<letter::is>(what), get_le<std::uint64_t>(bytes, 1), {bytes.begin() + 9, bytes.end()}};
}

namespace letter_lines {

template <class Line>
void move_to(std::vector<Line>& to, std::vector<Line>& from, std::uint64_t& left_out) {
  for (auto& line : from) append(to, left_out, std::move(line));
}

// Drops its second half; false: there is nothing to drop.
template <class Line>
bool halve(std::vector<Line>& lines, std::uint64_t& left_out) {
  auto half = lines.size() / 2;
  left_out += lines.size() - half;
  bool any = !lines.empty();
  lines.resize(half);
  return any;
}

} // namespace letter_lines

void append(node_facts& to, node_facts more) {
  using letter_lines::move_to;
  to.left_out += more.left_out;
  move_to(to.silent, more.silent, to.left_out);
  move_to(to.actors, more.actors, to.left_out);
  move_to(to.passed, more.passed, to.left_out);
  move_to(to.paths, more.paths, to.left_out);
  move_to(to.outputs, more.outputs, to.left_out);
  move_to(to.checks, more.checks, to.left_out);
  to.check_pending |= more.check_pending;
  move_to(to.devices, more.devices, to.left_out);
  move_to(to.builds, more.builds, to.left_out);
}

node_facts fitting(node_facts f, std::size_t max) {
  using letter_lines::halve;
  while (encode(answer{f}).size() > max) {
    bool any = halve(f.actors, f.left_out);
    any = halve(f.passed, f.left_out) || any;
    any = halve(f.paths, f.left_out) || any;
    any = halve(f.outputs, f.left_out) || any;
    any = halve(f.devices, f.left_out) || any;
    any = halve(f.checks, f.left_out) || any;
    if (!any) return {};
  }
  return f;
}

} // namespace troupe::console
