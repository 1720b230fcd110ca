#include "conf/conflicts/plug_location.hpp"

#include "messages/config/plugs.hpp"

namespace troupe::conf {

// The first of these that is set, with its value. The later ones are older names of the same parameter.
static std::pair<std::string, std::string> first_parameter(const config::fence_device& d,
                                                           std::initializer_list<const char*> names) {
  for (const char* name : names)
    if (auto given = d.params.find(name); given != d.params.end()) return *given;
  return {};
}

spelling::endpoint endpoint_of(const config::fence_device& d, std::string_view address) {
  auto out = spelling::host_and_port(address);
  const auto port = first_parameter(d, {"ipport", "udpport"}).second;
  out.port = spelling::plug(port.empty() ? out.port : port);
  return out;
}

plug_location locate_plug(const config::fence_device& d, const node_name& target) {
  const auto address = first_parameter(d, {"ip", "ipaddr", "hostname"});
  std::pair<std::string, std::string> outlets;
  if (auto named = d.plugs.find(target); named != d.plugs.end())
    outlets.second = named->second;
  else if (d.targets.size() == 1)
    outlets = first_parameter(d, {"plug", "port", "uuid"});
  return {address.first, endpoint_of(d, address.second),
          config::plugs_in(outlets.second.empty() ? target.text : outlets.second, d), outlets.first};
}

} // namespace troupe::conf
