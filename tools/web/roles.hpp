// Role URLs: whether a resource is ready on this node, for the health checks of load balancers. Pure.
#pragma once

#include "messages/console/console.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace troupe::web {

struct role_question {
  std::string name; // of a resource or a group
  bool promoted = false;
  bool operator==(const role_question&) const = default;
};

// From "/v1/resources/NAME/running" or "/v1/resources/NAME/promoted".
std::optional<role_question> role_question_in(std::string_view path);
bool is_role_method(std::string_view method);

// The answers that follow from one status.
class role_table {
public:
  role_table() = default; // nothing is known: every answer is 503
  explicit role_table(const console::node_status& s);

  [[nodiscard]] int http_status(const role_question& q) const;

private:
  struct entry {
    bool running = false, promoted = false;
  };

  std::map<std::string, entry> entries_;
  bool has_all_names_ = false;
};

} // namespace troupe::web
