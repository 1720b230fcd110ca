// Which resource each configured address belongs to. A machine knows only the IP address, and judges only resources.
#pragma once

#include "messages/config/virtual_ip.hpp"

#include <map>

namespace troupe::sim {

class address_book {
public:
  struct entry {
    std::string resource;
    std::string parameters; // as in process_table::service
  };

  void learn(const config::cluster& c); // earlier addresses stay, because they may still be on an interface
  [[nodiscard]] const entry& at(const config::virtual_ip& address) const;

private:
  std::map<config::virtual_ip, entry> entries_;
};

} // namespace troupe::sim
