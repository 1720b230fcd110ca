// libnftables, loaded when the first gate is installed. With the libraries that it needs, it would add 0.8 MiB of
// locked memory to every daemon. It is always the system's copy, which can read whatever the system's `nft` has
// written.
#pragma once

#include "messages/types/result.hpp"

#include <cstdint>
#include <memory>
#include <string>

struct nft_ctx;

namespace troupe::agents::address {

class nft_library {
public:
  static result<nft_library> open();

  result<void> run(const std::string& commands); // one transaction
  // Notifications about these transactions carry this netlink port.
  [[nodiscard]] std::uint32_t port() const;

private:
  struct closer {
    void operator()(nft_ctx* context) const;
  };
  std::unique_ptr<nft_ctx, closer> context_;
  int socket_ = -1; // belongs to the context
};

} // namespace troupe::agents::address
