#include "tools/troupe/daemon_link.hpp"

#include "conf/node_file.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/conversation.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/troupe/time_options.hpp"

#include <cerrno>
#include <cstdio>
#include <poll.h>

namespace troupe::cli {

void add_talk_options(CLI::App& sub, talk_options& o) {
  o.socket = conf::node_file{}.control;
  sub.add_option("--socket", o.socket, "The daemon's socket (`control` in node.toml)")
      ->type_name("SOCKET")
      ->envname("TROUPE_SOCKET")
      ->capture_default_str();
  add_wait_option(sub, o.wait, "How long to wait for the daemon's response")
      ->each([&o](const std::string&) { o.wait_is_given = true; });
  sub.add_flag("--json", o.json, "Print the result as JSON");
}

int fail(const talk_options& o, const std::string& why, exit_status status) {
  return fail(o, no_answer{status, why});
}

int fail(const talk_options& o, const console::refusal_cause& cause, const std::string& why, exit_status status) {
  return fail(o, no_answer{status, why, cause});
}

int fail(const talk_options& o, const no_answer& error) {
  const auto of_status = error.status == usage         ? refusal_kind::usage
                         : error.status == unreachable ? refusal_kind::unreachable
                                                       : refusal_kind::failed;
  if (o.json) print(error_json(error.why, error.cause.kind.empty() ? because(of_status) : error.cause));
  fail(error.why);
  return error.status;
}

int fail_unconfirmed(const talk_options& o) {
  return fail(o, because(refusal_kind::not_confirmed), "not confirmed; nothing was done");
}

int follow(const talk_options& o, const console::watch& what,
           const std::function<std::optional<exit_status>(const console::answer&)>& show) {
  conversation talk;
  if (auto why = talk.open(o.socket, what); !why.empty()) return fail(o, why, unreachable);
  std::string ended;
  while (ended.empty()) {
    pollfd waits{talk.fd(), POLLIN, 0};
    if (::poll(&waits, 1, talk.patience()) < 0 && errno != EINTR) return fail(o, "cannot wait for the daemon");
    for (const auto& answer : talk.read(ended)) {
      if (auto status = show(answer)) return *status;
      std::fflush(stdout);
      if (std::ferror(stdout) != 0) return fail("the result could not be written to standard output");
    }
  }
  return fail(o, ended, unreachable);
}

static nlohmann::ordered_json* held_json = nullptr;

int with_json_held(nlohmann::ordered_json& held, const work& run) {
  struct restore {
    nlohmann::ordered_json* outer;
    ~restore() { held_json = outer; }
  } guard{std::exchange(held_json, &held)};
  return run();
}

void print(const nlohmann::ordered_json& value) {
  if (held_json != nullptr) return void(*held_json = value);
  std::printf("%s\n", printable_json(value.dump(2, ' ', false, nlohmann::json::error_handler_t::replace)).c_str());
}

std::string ordered(const talk_options& o, const console::request& r) {
  auto heard = ask(o, r);
  if (auto* none = std::get_if<no_answer>(&heard)) return none->why;
  auto& answer = std::get<console::answer>(heard);
  if (auto* failed = std::get_if<console::failed>(&answer)) return failed->why;
  auto* done = std::get_if<console::ordered>(&answer);
  if (done == nullptr || done->what.refused == refusal::none) return {};
  return refusal_text(r, done->what.refused);
}

} // namespace troupe::cli
