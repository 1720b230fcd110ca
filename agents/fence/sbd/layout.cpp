#include "agents/fence/sbd/layout.hpp"

#include "messages/types/assert.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

namespace troupe::agents::sbd {

namespace layout_detail {

constexpr std::string_view maker = "SBD_SBD_";
constexpr std::byte known_version{2};
constexpr std::size_t slots_at = 9, sector_at = 12, watchdog_at = 16, loop_at = 24, msgwait_at = 28, header_size = 64;

std::uint32_t number_at(byte_view in, std::size_t at) {
  std::uint32_t out = 0;
  for (auto b : in.subspan(at, sizeof(out))) out = out << 8U | std::to_integer<std::uint32_t>(b);
  return out;
}

std::string text_at(byte_view in, std::size_t at) {
  std::string out;
  for (; at < in.size() && out.size() <= max_name && in[at] != std::byte{0}; ++at) out += std::to_integer<char>(in[at]);
  return out;
}

} // namespace layout_detail

using namespace layout_detail;

result<header> read_header(byte_view start) {
  if (start.size() < header_size || !std::ranges::equal(start.first(maker.size()), view_of(maker)))
    return failure("not an SBD disk; initialize it with `sbd -d DISK create`");
  if (start[maker.size()] != known_version)
    return failure(fmt::format("unsupported SBD format version {}", std::to_integer<int>(start[maker.size()])));
  header h{number_at(start, sector_at), std::to_integer<std::uint32_t>(start[slots_at]), number_at(start, watchdog_at),
           number_at(start, loop_at), number_at(start, msgwait_at)};
  bool sound = h.sector >= 512 && h.sector <= max_sector && (h.sector & (h.sector - 1)) == 0 && h.slots > 0;
  if (!sound) return failure("the SBD header is damaged; initialize the disk with `sbd -d DISK create`");
  return h;
}

std::string fault_of(const header& h) {
  if (h.watchdog == 0 || h.watchdog > longest_wait || h.msgwait > longest_wait)
    return fmt::format("invalid SBD timeouts: watchdog {} s, msgwait {} s", h.watchdog, h.msgwait);
  if (h.msgwait >= h.watchdog + leeway) return {};
  return fmt::format("msgwait ({} s) is too short for the watchdog timeout ({} s): initialize the disk again with a "
                     "msgwait of at least {} s (sbd -4)",
                     h.msgwait, h.watchdog, h.watchdog + leeway);
}

std::optional<std::string> owner_of(byte_view sector) {
  if (sector.empty() || sector[0] != std::byte{1}) return std::nullopt;
  return text_at(sector, 1);
}

bool same_node(std::string_view a, std::string_view b) {
  auto lower = [](char c) { return std::tolower(static_cast<unsigned char>(c)); };
  return std::ranges::equal(a, b, {}, lower, lower);
}

std::optional<message> message_in(byte_view sector) {
  if (sector.empty() || sector[0] > static_cast<std::byte>(message::crashdump)) return std::nullopt;
  return static_cast<message>(sector[0]);
}

byte_buffer letter(const header& h, message what, std::string_view sender) {
  TROUPE_ASSERT(h.sector > 1 + max_name, "a name fits into a sector");
  byte_buffer out(h.sector);
  out[0] = static_cast<std::byte>(what);
  std::ranges::copy(view_of(sender.substr(0, max_name)), out.begin() + 1);
  return out;
}

std::string disks_set_in(std::string_view settings) {
  constexpr std::string_view name = "SBD_DEVICE=";
  std::string found; // the last one counts, as in a shell
  for (auto line : split_fields(settings, "\n")) {
    line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    if (!line.starts_with(name)) continue;
    line.remove_prefix(name.size());
    bool quoted = line.starts_with('"') || line.starts_with('\'');
    found = quoted ? line.substr(1, line.find(line[0], 1) - 1) : line.substr(0, line.find_first_of(" \t#"));
  }
  return found;
}

result<std::vector<std::string>> disks_in(std::string_view list) {
  std::vector<std::string> out(1);
  for (char c : list) {
    if (std::string_view(",; \t").find(c) != std::string_view::npos)
      out.emplace_back();
    else
      out.back() += c;
  }
  std::erase(out, "");
  if (out.empty() || out.size() > max_disks) return failure("specify one to three disks");
  for (const auto& path : out) {
    if (path[0] != '/') return failure(fmt::format("'{}' is not an absolute path; use /dev/disk/by-id/...", path));
    if (std::ranges::count(out, path) > 1) return failure(fmt::format("{} is listed twice", path));
  }
  return out;
}

} // namespace troupe::agents::sbd
