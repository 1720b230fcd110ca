#include "tools/web/api_response.hpp"

#include <nlohmann/json.hpp>

#include <utility>

namespace troupe::web {

namespace api_statuses {

using enum cause_kind;

// Any other kind is 409: the state of the cluster does not allow the request.
constexpr std::pair<cause_kind, int> by_kind[] = {
    {still_running, 202},     {usage, 400},
    {invalid_argument, 400},  {too_large, 400},
    {invalid_token, 401},     {permission_denied, 403},
    {unknown_node, 404},      {unknown_resource, 404},
    {unknown_name, 404},      {unknown_device, 404},
    {unknown_operation, 404}, {unreachable, 503},
    {no_answer, 503},         {expired, 503},
    {no_quorum, 503},         {no_cluster, 503},
    {version_mismatch, 503},  {level_too_low, 503},
    {internal_error, 503},    {failed, 503},
};

std::string text_at(const nlohmann::json& object, const char* key) {
  const auto found = object.find(key);
  return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

int of_refusal(const nlohmann::json& refused) {
  const auto kind = text_at(refused, "kind");
  for (const auto& [known, status] : by_kind)
    if (kind == known) return status;
  const auto waited = text_at(refused, "result"); // docs/reference/json.md#wait
  return waited == "timeout" ? 202 : waited == "unreachable" ? 503 : 409;
}

api_response with_headers(int status, std::string body) {
  return {status, std::move(body), status == 401 ? "WWW-Authenticate: Bearer\r\n" : ""};
}

std::string refusal_body(const std::string& kind, const std::string& text,
                         const nlohmann::json& subjects = nlohmann::json::object()) {
  const nlohmann::json body{{"error", text}, {"kind", kind}, {"subjects", subjects}};
  return body.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

} // namespace api_statuses

api_response response_to_output(std::string output) {
  const auto read = nlohmann::json::parse(output, nullptr, /*allow_exceptions=*/false);
  if (!read.is_structured())
    return api_refusal(503, cause_kind::failed,
                       "the command ended without a result. Check the history before you repeat a change.");
  const bool refused = read.is_object() && !api_statuses::text_at(read, "error").empty();
  return api_statuses::with_headers(refused ? api_statuses::of_refusal(read) : 200, std::move(output));
}

api_response api_refusal(int status, cause_kind kind, const std::string& text) {
  return api_statuses::with_headers(status, api_statuses::refusal_body(name_of(kind), text));
}

api_response busy_refusal() {
  return {503, api_statuses::refusal_body("busy", "too many requests at once. Nothing was done. Try again."),
          "Retry-After: 1\r\n"};
}

api_response pending_response(const std::string& result_id) {
  return {202, api_statuses::refusal_body(name_of(cause_kind::still_running),
                                          "still in progress. Request /v1/results/" + result_id + ".",
                                          {{"result", result_id}})};
}

} // namespace troupe::web
