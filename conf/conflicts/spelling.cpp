#include "conf/conflicts/spelling.hpp"

#include "messages/types/text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>

namespace troupe::conf::spelling {

// ".." is kept, because it may follow a symbolic link.
static std::string plain_path(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    auto part = text.substr(0, text.find('/'));
    text.remove_prefix(std::min(part.size() + 1, text.size()));
    if (!part.empty() && part != ".") out.append("/").append(part);
  }
  return out.empty() ? "/" : out;
}

// The device mapper joins the names with '-', and doubles each '-' inside them.
static std::string logical_volume_path(const std::string& mapped) {
  std::string out = "/dev/";
  bool split = false;
  for (std::size_t i = 0; i < mapped.size(); ++i) {
    bool doubled = mapped.compare(i, 2, "--") == 0;
    bool separates = mapped[i] == '-' && !doubled && !split;
    out += separates ? '/' : mapped[i];
    split = split || separates;
    if (doubled) ++i;
  }
  return split ? out : "/dev/mapper/" + mapped;
}

static std::string without_quotes(std::string text) {
  std::erase(text, '"');
  return std::string(trimmed(text));
}

std::optional<std::string> ip_address(std::string_view text) {
  std::string bare(trimmed(text.substr(0, text.find_first_of("/%"))));
  if (bare.starts_with('[')) bare.erase(0, 1);
  if (bare.ends_with(']')) bare.pop_back();
  std::array<char, INET6_ADDRSTRLEN> out{};
  if (in6_addr v6{}; ::inet_pton(AF_INET6, bare.c_str(), &v6) == 1) {
    std::string written = ::inet_ntop(AF_INET6, &v6, out.data(), out.size());
    constexpr std::string_view mapped = "::ffff:";
    return written.starts_with(mapped) && written.find('.') != std::string::npos ? written.substr(mapped.size())
                                                                                 : written;
  }
  // Like ip(8), inet_aton() reads a leading zero as octal.
  in_addr v4{};
  if (std::ranges::count(bare, '.') != 3 || bare.find_first_of(" \t\n") != std::string::npos ||
      ::inet_aton(bare.c_str(), &v4) == 0)
    return std::nullopt;
  return ::inet_ntop(AF_INET, &v4, out.data(), out.size());
}

endpoint host_and_port(std::string_view text) {
  if (auto scheme = text.find("://"); scheme != std::string_view::npos) text.remove_prefix(scheme + 3);
  endpoint out{lower_case(trimmed(text.substr(0, text.find('/')))), {}};
  auto colon = out.host.rfind(':');
  if (colon != std::string::npos && colon > 0 && (out.host.find(':') == colon || out.host[colon - 1] == ']')) {
    out.port = out.host.substr(colon + 1);
    out.host.resize(colon);
  }
  if (out.host.ends_with('.')) out.host.pop_back();
  out.host = ip_address(out.host).value_or(out.host);
  return out;
}

std::string block_device(std::string_view text) {
  std::string name(trimmed(text));
  if (name.starts_with('/')) name = plain_path(name);
  for (std::string_view prefix : {"-U", "--uuid=", "--uuid", "UUID=", "/dev/disk/by-uuid/"})
    if (name.starts_with(prefix)) return "UUID=" + lower_case(without_quotes(name.substr(prefix.size())));
  for (std::string_view prefix : {"-L", "--label=", "--label", "LABEL=", "/dev/disk/by-label/"})
    if (name.starts_with(prefix)) return "LABEL=" + without_quotes(name.substr(prefix.size()));
  for (std::string_view prefix : {"PARTUUID=", "/dev/disk/by-partuuid/"})
    if (name.starts_with(prefix)) return "PARTUUID=" + lower_case(without_quotes(name.substr(prefix.size())));
  for (std::string_view prefix : {"/dev/mapper/", "/dev/disk/by-id/dm-name-"})
    if (name.starts_with(prefix)) return logical_volume_path(name.substr(prefix.size()));
  return name;
}

std::string plug(std::string_view text) {
  auto name = lower_case(trimmed(text));
  if (!name.empty() && name.find_first_not_of("0123456789") == std::string::npos)
    name.erase(0, std::min(name.find_first_not_of('0'), name.size() - 1));
  return name;
}

std::string any_value(std::string_view text) {
  std::string value(trimmed(text));
  return value.starts_with('/') ? plain_path(value) : ip_address(value).value_or(value);
}

} // namespace troupe::conf::spelling
