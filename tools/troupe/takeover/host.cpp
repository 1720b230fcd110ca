#include "tools/troupe/takeover/host.hpp"

#include "conf/file.hpp"

#include <fmt/format.h>

#include <sys/mman.h>

namespace troupe::cli::takeover {

result<host> reach(const std::string& ssh, const std::string& name, const std::string& address) {
  const auto login = find_login(ssh, {address, name});
  if (login) return host{name, *login};
  return failure(fmt::format("{}: {}. Make sure that `{} {}` works as root without a password or a question", name,
                             login.error().text, ssh, address));
}

result<std::string> run_script(const host& on, const std::string& script, duration timeout) {
  const agents::descriptor output(::memfd_create("output", MFD_CLOEXEC));
  if (!output) return failure("cannot create a temporary file in memory");
  // The braces keep a truncated script from running. Without CHARSET, GLib makes Pacemaker's commands reject
  // arguments that are not ASCII.
  const auto input =
      "{\nset -e\nunset CIB_file CIB_shadow TROUPE_CONTROL\n"
      "export LC_ALL=C CHARSET=UTF-8 PATH=\"/usr/lib/troupe/pacemaker:$PATH:/usr/local/bin:/usr/sbin:/sbin\"\n" +
      script + "\n} </dev/null\n";
  const auto ended = run_remote(on.login, {.line = "exec sh",
                                           .timeout = timeout,
                                           .input = input,
                                           .output = output.get(),
                                           .terminal = ssh_terminal::no,
                                           .interruptible = false});
  if (!ended.succeeded()) return failure((on.name.empty() ? "" : on.name + ": ") + ended.text);
  return conf::read_file(fmt::format("/proc/self/fd/{}", output.get()), max_script_output).map([](auto read) {
    return std::move(read.text);
  });
}

void change(const host& on, const std::string& script, duration timeout) {
  must(run_script(on, "lock=/run/troupe-takeover.lock\n(umask 077; : >>$lock)\nexec 9<$lock\nflock 9\n" + script,
                  timeout));
}

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

} // namespace troupe::cli::takeover
