// One spelling for values that name the same thing. Only the text is used: no name is resolved and no link is followed.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace troupe::conf::spelling {

// Without netmask, zone or brackets. Nothing if the text is not an IP address.
std::optional<std::string> ip_address(std::string_view text);

struct endpoint {
  std::string host, port; // the port is empty unless the text has one
};
// An IP address or a host name, optionally with a URL scheme and a port.
endpoint host_and_port(std::string_view text);

// A path, or `-U UUID`, `UUID=...` and the other forms that mount(8) takes.
std::string block_device(std::string_view text);

// "03" is plug 3, and "WEB1" is "web1".
std::string plug(std::string_view text);

// An IP address, an absolute path, or any other text.
std::string any_value(std::string_view text);

} // namespace troupe::conf::spelling
