#include "tools/client/ssh.hpp"

#include "conf/toml/units.hpp"
#include "tools/client/settle/poll.hpp"

#include <algorithm>
#include <csignal>
#include <sys/mman.h>
#include <unistd.h>

namespace troupe::cli {

namespace ssh_detail {

constexpr int ssh_error = 255, signal_base = 128;
constexpr off_t max_error_text = 600;

// The end of the file, as one line.
std::string last_words(const agents::descriptor& file) {
  const auto size = std::max<off_t>(::lseek(file.get(), 0, SEEK_END), 0);
  const auto from = std::max<off_t>(size - max_error_text, 0);
  std::string text(static_cast<std::size_t>(size - from), ' ');
  if (::pread(file.get(), text.data(), text.size(), from) < 0) return {};
  std::ranges::replace_if(text, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
  text.erase(text.find_last_not_of(" .") + 1);
  return text;
}

// A shutdown may end the command before it ends the connection.
bool was_cut_off(const child_exit& ended) {
  const int status = ended.status.value_or(ssh_error);
  return status == ssh_error || status == signal_base + SIGTERM || status == signal_base + SIGHUP ||
         status == signal_base + SIGKILL;
}

} // namespace ssh_detail

std::vector<std::string> ssh_arguments(const ssh_target& target, const std::string& line, ssh_terminal terminal) {
  if (target.destination.empty()) return {"/bin/sh", "-c", line};
  std::vector<std::string> words{"/bin/sh", "-c", "exec " + target.program + " \"$@\"", "sh"};
  const auto set = [&](const char* option) { words.insert(words.end(), {"-o", option}); };
  set("BatchMode=yes");
  set("ConnectTimeout=10");
  set("ServerAliveInterval=10"); // a machine that resets closes no connection
  if (terminal != ssh_terminal::as_configured) set(terminal == ssh_terminal::yes ? "RequestTTY=yes" : "RequestTTY=no");
  words.insert(words.end(), {target.destination, line});
  return words;
}

remote_exit run_remote(const ssh_target& target, const remote_call& call) {
  using kind = remote_exit::kind;
  const agents::descriptor errors(::memfd_create("errors", MFD_CLOEXEC));
  if (!errors) return {kind::failure, "cannot create a temporary file in memory"};
  // timeout(1) also limits a command that outlives this process.
  const auto seconds = std::max(std::chrono::ceil<std::chrono::seconds>(call.timeout), std::chrono::seconds{1});
  std::vector<std::string> arguments{"/usr/bin/env", "timeout", "--kill-after=5"};
  if (call.interruptible) arguments.emplace_back("--foreground");
  arguments.push_back(std::to_string(seconds.count()));
  std::ranges::copy(ssh_arguments(target, call.line, call.terminal), std::back_inserter(arguments));

  const auto began = settle::clock_now();
  const auto child = spawn_child({.arguments = arguments,
                                  .input = call.input,
                                  .output = call.output,
                                  .errors = call.errors.value_or(errors.get())});
  if (!child) return {kind::failure, child.error().text};
  const auto ended = wait_for_exit(*child);
  if (ended.status == 0) return {kind::success, ended.text};
  if (settle::clock_now() - began >= seconds)
    return {kind::timeout, "timed out after " + conf::text_of(duration{seconds})};
  const auto said = ssh_detail::last_words(errors);
  return {ssh_detail::was_cut_off(ended) ? kind::disconnected : kind::failure, said.empty() ? ended.text : said};
}

result<ssh_target> find_login(const std::string& program, const std::vector<std::string>& destinations) {
  std::string first_error;
  for (const auto& destination : destinations) {
    const ssh_target target{destination, program};
    const auto ended = run_remote(target, {.line = "true"});
    if (ended.succeeded()) return target;
    if (first_error.empty()) first_error = "`" + program + " " + destination + " true`: " + ended.text;
  }
  return failure(first_error.empty() ? "the node has no address" : first_error);
}

} // namespace troupe::cli
