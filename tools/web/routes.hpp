// The routes of the HTTP API. Each runs one `troupe` command with --json. The table drives the checks of a request, the
// command line and the OpenAPI document.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::web {

inline constexpr std::chrono::seconds longest_route_wait{20}; // for an operation, or for the cluster to settle
inline constexpr std::chrono::seconds longest_settle{600};    // of a command with `settle`, in several requests
inline constexpr std::size_t max_arguments = 256;
inline constexpr std::size_t max_instance_suffix = 8; // characters of ":NUMBER"
inline constexpr std::string_view openapi_path = "/v1/openapi.json";

enum class value_form : std::uint8_t { name, number, time };

struct query_parameter {
  std::string_view name;
  std::string_view option; // empty: an argument of the command, which may be repeated
  std::string_view meaning;
  value_form form = value_form::name;
};

struct route {
  std::string path;               // if it has a placeholder, the part before it
  std::string_view placeholder{}; // the name of the last segment, which becomes an argument
  std::string_view command{};     // empty: the route returns the result of an earlier request
  std::string_view option{};      // always passed
  std::string_view action{};      // always the first argument
  std::string_view id{};          // in the OpenAPI document; empty: the last fixed segment of the path
  std::string_view summary{};
  std::string_view result{}; // the name of the response's schema in the OpenAPI document
  bool waits = false;        // for up to longest_route_wait
  std::vector<query_parameter> query{};

  // Of a change, which is a POST.
  std::string_view right{}; // its key in [access]
  std::string_view usage{}; // its arguments
  std::size_t least_arguments = 0, most_arguments = 0;
  bool takes_reason = false;
  bool can_expire = false;

  [[nodiscard]] bool changes() const { return !right.empty(); }
  [[nodiscard]] std::string_view method() const { return changes() ? "POST" : "GET"; }
};

const std::vector<route>& routes();
const route* find_route(std::string_view path);

} // namespace troupe::web
