// HTTP, by the library civetweb, which the metrics' library needs anyway. Only server.cpp knows it.
#pragma once

#include "tools/web/api.hpp"
#include "tools/web/hub.hpp"
#include "tools/web/role_watch.hpp"

#include <memory>
#include <string>
#include <vector>

struct mg_context;

namespace troupe::web {

struct server_options {
  std::string listen = "127.0.0.1:7631"; // an address and a port
  std::vector<std::string> names{};      // by which it is called, besides its addresses
};

class server { // from its beginning to its end
public:
  // Without `pages`, it has only the role URLs. With `commands`, all but those and the static files need a token.
  server(const server_options& o, hub* pages, role_watch& roles, api* commands = nullptr);
  ~server();
  server(const server&) = delete;
  server& operator=(const server&) = delete;

  [[nodiscard]] const std::string& trouble() const { return trouble_; } // why it does not listen; empty: it does

private:
  friend struct server_calls;

  hub* pages_;
  role_watch& roles_;
  api* api_;
  std::vector<std::string> names_;
  std::string trouble_;
  mg_context* context_ = nullptr;
};

} // namespace troupe::web
