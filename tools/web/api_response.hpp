// The responses of the API: a command's JSON, with the HTTP status that its refusal selects. Pure.
#pragma once

#include "messages/causes/kinds.hpp"

#include <string>

namespace troupe::web {

struct api_response {
  int status = 200;
  std::string body{};    // JSON
  std::string headers{}; // besides the usual ones; each line ends in CRLF
};

// `output` is the standard output of a command with --json.
api_response response_to_output(std::string output);

// A refusal by troupe-web itself, in the form of a command's.
api_response api_refusal(int status, cause_kind kind, const std::string& text);
api_response busy_refusal();
api_response pending_response(const std::string& result_id);

} // namespace troupe::web
