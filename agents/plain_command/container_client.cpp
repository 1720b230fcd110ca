#include "agents/plain_command/container_client.hpp"

#include <algorithm>
#include <initializer_list>
#include <vector>

namespace troupe::agents::plain_command {

namespace client_detail {

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> list) {
  return std::ranges::find(list, word) != list.end();
}

std::string_view base_name(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

// An option before the subcommand, whose value is the next word.
bool takes_value(std::string_view option, bool of_compose) {
  if (of_compose)
    return is_one_of(option, {"-f", "--file", "-p", "--project-name", "--project-directory", "--profile", "--env-file",
                              "--ansi", "--parallel", "--progress", "-H", "--host", "--context", "--log-level"});
  return is_one_of(option, {"-H", "--host", "-c", "--context", "--config", "-l", "--log-level", "--tlscacert",
                            "--tlscert", "--tlskey", "-n", "--namespace", "--address", "--connection", "--url"});
}

// A program or a word of the shell that runs a command from its arguments.
bool is_wrapper(std::string_view word) {
  return word.find('=') != std::string_view::npos ||
         is_one_of(base_name(word),
                   {"sh",      "ash",  "bash",  "dash",    "ksh",     "zsh",  "busybox", "sudo",    "doas",  "su",
                    "runuser", "sg",   "env",   "nice",    "ionice",  "chrt", "taskset", "stdbuf",  "nohup", "setsid",
                    "setpriv", "tini", "flock", "prlimit", "timeout", "time", "exec",    "command", "eval",  "if",
                    "then",    "else", "elif",  "while",   "until",   "do",   "{",       "!"});
}

// Quotes are dropped, so the script of `sh -c` is split like the line around it.
std::vector<std::vector<std::string>> simple_commands(std::string_view line) {
  constexpr std::string_view between_commands = ";|&()`\n";
  constexpr std::string_view between_words = " \t\r'\"";
  std::vector<std::vector<std::string>> out(1);
  bool in_word = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    const char c = line[at];
    if (c == '\\') {
      if (line.substr(at + 1).starts_with('\n')) ++at;
    } else if (between_commands.find(c) != std::string_view::npos) {
      out.emplace_back();
      in_word = false;
    } else if (between_words.find(c) != std::string_view::npos) {
      in_word = false;
    } else {
      if (!in_word) out.back().emplace_back();
      out.back().back() += c;
      in_word = true;
    }
  }
  return out;
}

} // namespace client_detail

std::string container_client(std::span<const std::string> arguments) {
  using namespace client_detail;
  if (arguments.empty()) return {};
  std::string name(base_name(arguments.front()));
  if (!is_one_of(name, {"docker", "docker-compose", "nerdctl", "podman", "podman-remote"})) return {};
  bool has_daemon = name != "podman";
  for (std::size_t at = 1; at < arguments.size(); ++at) {
    const auto& word = arguments[at];
    if (word.starts_with('-')) {
      has_daemon |= is_one_of(word.substr(0, word.find('=')), {"-r", "--remote", "-c", "--connection", "--url"});
      if (takes_value(word, name.ends_with("compose"))) ++at;
      continue;
    }
    name += " " + word;
    if (is_one_of(word, {"container", "compose"})) continue;
    return has_daemon && is_one_of(word, {"run", "start", "restart", "exec", "attach", "up"}) ? name : "";
  }
  return {};
}

std::string container_client_in(std::string_view line) {
  for (const auto& words : client_detail::simple_commands(line)) {
    const bool is_wrapped = !words.empty() && client_detail::is_wrapper(words.front());
    for (std::size_t at = 0; at < words.size() && (at == 0 || is_wrapped); ++at)
      if (auto found = container_client(std::span(words).subspan(at)); !found.empty()) return found;
  }
  return {};
}

} // namespace troupe::agents::plain_command
