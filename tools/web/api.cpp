#include "tools/web/api.hpp"

#include "tools/client/ask.hpp"
#include "tools/web/command_runner.hpp"
#include "tools/web/openapi.hpp"
#include "transport/enrollment/api_token.hpp"

#include <future>

namespace troupe::web {

namespace api_detail {

constexpr std::chrono::seconds queue_patience{3};
constexpr unsigned check_patience = 2; // seconds

// The threads of Debian's civetweb have a stack of 100 KiB, which is too small for the daemon's client.
template <class Work>
auto on_own_stack(const Work& work) {
  return std::async(std::launch::async, work).get();
}

} // namespace api_detail

api::api(std::string program, std::string socket)
  : program_(std::move(program))
  , socket_(std::move(socket))
  , document_(openapi_document(TROUPE_VERSION)) {}

std::optional<api_response> api::check(const std::string& token, bool of_change) {
  if (token.empty())
    return api_refusal(401, cause_kind::invalid_token,
                       "no API token. Send `Authorization: Bearer TOKEN`, with a token from `troupe token create --api "
                       "NAME`.");
  if (!token.starts_with(transport::enrollment::api_token_prefix))
    return api_refusal(401, cause_kind::invalid_token,
                       "this is not an API token. Create one with `troupe token create --api NAME`.");
  const auto slot = (of_change ? changes_.children : checks_).take(api_detail::queue_patience);
  if (!slot) return busy_refusal();
  // Any query would do. This one is cheap, and waits for no other.
  const cli::talk_options o{.socket = socket_, .wait = api_detail::check_patience, .api_token = token};
  const auto heard = api_detail::on_own_stack([&] {
    return cli::answer_to<console::node_status>(o, console::ask_status{.scope = console::status_scope::nodes});
  });
  if (heard) return std::nullopt;
  const auto& why = heard.error();
  if (why.cause.is(cause_kind::invalid_token)) return api_refusal(401, cause_kind::invalid_token, why.why);
  return api_refusal(503, why.cause.is(cause_kind::no_cluster) ? cause_kind::no_cluster : cause_kind::unreachable,
                     why.why);
}

api_response api::execute(const std::vector<std::string>& command, const std::string& token, std::chrono::seconds limit,
                          bool changes) {
  auto output = run_with_token(command, token, limit, ending_);
  if (output) return response_to_output(std::move(*output));
  return api_refusal(503, cause_kind::no_answer,
                     output.error().text + (changes ? ". Check the history before you repeat the change." : ""));
}

api_response api::settle(std::vector<std::string> command, const std::string& token) {
  const auto slot = changes_.result_waits.take(api_detail::queue_patience);
  if (!slot || ending_) return busy_refusal();
  const auto id = results_.start([this, command = std::move(command), token] {
    auto response = execute(command, token, longest_settle + longest_command, true);
    if (response.status == 202) response.status = 409; // the wait has timed out, and no later result follows
    return response;
  });
  return id ? results_.await(*id, longest_route_wait) : busy_refusal();
}

api_response api::run(const route& r, const route_input& in, const std::string& token) {
  auto command = command_line_of(r, in, socket_);
  if (!command) return api_refusal(400, cause_kind::usage, command.error().text);
  auto& words = command->words;
  auto& own = r.changes() ? changes_ : reads_;
  if (r.command.empty()) {
    const auto slot = own.result_waits.take(api_detail::queue_patience);
    return slot ? results_.await(std::string(in.path.substr(r.path.size())), longest_route_wait) : busy_refusal();
  }
  words.insert(words.begin(), program_);
  if (command->settles) return settle(std::move(words), token);

  const auto long_slot = r.waits ? own.waiting_children.take(api_detail::queue_patience) : slots::held();
  if (r.waits && !long_slot) return busy_refusal();
  const auto slot = own.children.take(api_detail::queue_patience);
  if (!slot || ending_) return busy_refusal();
  return api_detail::on_own_stack([&] { return execute(words, token, longest_command, r.changes()); });
}

} // namespace troupe::web
