#include "tools/troupe/takeover/host.hpp"

#include "conf/file.hpp"
#include "tools/troupe/takeover/framing.hpp"

#include <fmt/format.h>

#include <sys/mman.h>

namespace troupe::cli::takeover {

namespace host_detail {

constexpr std::size_t max_direct_script = 60'000;          // bytes; the input must fit in a pipe
constexpr std::size_t upload_part = max_direct_script / 4; // quoting can make four bytes of one

result<std::string> run_directly(const host& on, const std::string& script, duration timeout) {
  const agents::descriptor output(::memfd_create("output", MFD_CLOEXEC));
  if (!output) return failure("cannot create a temporary file in memory");
  // Without CHARSET, GLib makes Pacemaker's commands reject arguments that are not ASCII.
  const std::string preamble =
      "set -e\nunset CIB_file CIB_shadow TROUPE_CONTROL\n"
      "export LC_ALL=C CHARSET=UTF-8 PATH=\"/usr/lib/troupe/pacemaker:$PATH:/usr/local/bin:/usr/sbin:/sbin\"\n";
  // The braces keep a truncated script from running.
  const auto ended = run_remote(on.login, {.line = as_root("sh"),
                                           .timeout = timeout,
                                           .input = "{\n" + framed_script(preamble + script) + "\n} </dev/null\n",
                                           .output = output.get(),
                                           .terminal = ssh_terminal::no,
                                           .interruptible = false});
  const auto prefix = on.name.empty() ? "" : on.name + ": ";
  if (!ended.succeeded()) return failure(prefix + ended.text);
  const auto printed = conf::read_file(fmt::format("/proc/self/fd/{}", output.get()), max_script_output);
  if (!printed) return std::unexpected(printed.error());
  if (auto own = framed_output(printed->text)) return std::move(*own);
  return failure(prefix + "the login did not run the script. Check that its startup files do not read standard input");
}

result<std::string> upload_and_run(const host& on, const std::string& script, duration timeout) {
  auto made = run_directly(on, "mktemp /run/troupe-takeover.XXXXXX", timeout);
  if (!made) return made;
  const auto file = shell_quoted(first_line(*made));
  for (std::size_t at = 0; at < script.size(); at += upload_part)
    if (auto sent =
            run_directly(on, "printf %s " + shell_quoted(script.substr(at, upload_part)) + " >>" + file, timeout);
        !sent)
      return sent;
  return run_directly(on, fmt::format("script=$(cat {0})\nrm {0}\neval \"$script\"", file), timeout);
}

} // namespace host_detail

result<host> reach(const std::string& ssh, const std::string& name, const std::string& address) {
  const auto login = find_login(ssh, {address, name});
  if (!login)
    return failure(fmt::format("{}: {}. Make sure that `{} {}` works without a password or a question, or set another "
                               "login with --ssh 'ssh -l USER'",
                               name, login.error().text, ssh, address));
  const host found{name, *login};
  if (const auto tried = run_script(found, "true"); !tried)
    return failure(tried.error().text + ". The login must be root, or be allowed to run `sudo sh` without a password");
  return found;
}

std::string as_root(const std::string& command) {
  return "exec sh -c " +
         shell_quoted(fmt::format("if [ \"$(id -u)\" = 0 ]; then exec {0}; else exec sudo -n -H {0}; fi", command));
}

result<std::string> run_script(const host& on, const std::string& script, duration timeout) {
  using namespace host_detail;
  return script.size() <= max_direct_script ? run_directly(on, script, timeout) : upload_and_run(on, script, timeout);
}

std::string with_lock(const std::string& script) {
  return "lock=/run/troupe-takeover.lock\n(umask 077; : >>$lock)\nexec 9<$lock\nflock 9\n" + script;
}

void change(const host& on, const std::string& script, duration timeout) {
  must(run_script(on, with_lock(script), timeout));
}

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

} // namespace troupe::cli::takeover
