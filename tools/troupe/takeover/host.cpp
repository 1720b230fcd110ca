#include "tools/troupe/takeover/host.hpp"

#include "conf/file.hpp"
#include "tools/client/child_process.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sys/mman.h>

namespace troupe::cli::takeover {

namespace host_detail {

constexpr int timeout_status = 124; // of timeout(1)
constexpr std::size_t max_error_text = 600;

result<std::string> content_of(const agents::descriptor& file) {
  return conf::read_file(fmt::format("/proc/self/fd/{}", file.get()), max_script_output).map([](auto read) {
    return std::move(read.text);
  });
}

std::string one_line(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
  text.erase(text.find_last_not_of(" .") + 1);
  return text.substr(text.size() - std::min(text.size(), max_error_text));
}

} // namespace host_detail

std::vector<std::string> ssh_command(const std::string& destination, bool with_terminal) {
  return {"ssh", with_terminal ? "-t" : "-T", "-o", "BatchMode=yes", "-o", "ConnectTimeout=10", destination};
}

result<host> reach(const std::string& name, const std::string& address) {
  const auto by_address = run_script({name, address}, "true");
  if (by_address) return host{name, address};
  if (run_script({name, name}, "true")) return host{name, name};
  return failure(fmt::format("{}. Make sure that `ssh {}` works as root without a password or a question",
                             by_address.error().text, address));
}

result<std::string> run_script(const host& on, const std::string& script, duration timeout) {
  using namespace host_detail;
  const agents::descriptor output(::memfd_create("output", MFD_CLOEXEC)), errors(::memfd_create("errors", MFD_CLOEXEC));
  if (!output || !errors) return failure("cannot create a temporary file in memory");
  const auto seconds = std::to_string(std::chrono::ceil<std::chrono::seconds>(timeout).count());
  std::vector<std::string> arguments{"/usr/bin/env", "timeout", "--kill-after=5", seconds};
  if (!on.destination.empty()) std::ranges::copy(ssh_command(on.destination), std::back_inserter(arguments));
  arguments.emplace_back("sh");
  // The braces keep a truncated script from running. Without CHARSET, GLib makes Pacemaker's commands reject
  // arguments that are not ASCII.
  const auto input =
      "{\nset -e\nunset CIB_file CIB_shadow TROUPE_CONTROL\n"
      "export LC_ALL=C CHARSET=UTF-8 PATH=\"/usr/lib/troupe/pacemaker:$PATH:/usr/local/bin:/usr/sbin:/sbin\"\n" +
      script + "\n} </dev/null\n";
  const auto child =
      spawn_child({.arguments = arguments, .input = input, .output = output.get(), .errors = errors.get()});
  if (!child) return tl::unexpected(child.error());
  const auto exited = wait_for_exit(*child);
  if (exited.status == 0) return content_of(output);
  const auto cause =
      exited.status == timeout_status ? "timed out after " + seconds + " s" : one_line(content_of(errors).value_or(""));
  return failure((on.name.empty() ? "" : on.name + ": ") + (cause.empty() ? exited.text : cause));
}

void change(const host& on, const std::string& script, duration timeout) {
  must(run_script(on, "lock=/run/troupe-takeover.lock\n(umask 077; : >>$lock)\nexec 9<$lock\nflock 9\n" + script,
                  timeout));
}

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

} // namespace troupe::cli::takeover
