// troupe edit: the configuration in your editor, then its plan, then a question.
#include "conf/file.hpp"
#include "conf/toml/tree.hpp"
#include "tools/client/views/config_text.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/terminal.hpp"

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace troupe::cli {

namespace edit_command {

// The passwords of fence devices stand in it: for nobody else to read, and gone at the end unless it could not be
// applied.
class private_file {
public:
  explicit private_file(const std::string& text) {
    const auto* own = std::getenv("XDG_RUNTIME_DIR");
    const auto* usual = std::getenv("TMPDIR");
    path_ = std::string(own != nullptr ? own : usual != nullptr ? usual : "/tmp") + "/troupe-XXXXXX.toml";
    auto fd = ::mkstemps(path_.data(), 5); // mode 0600
    if (fd < 0) {
      why_ = path_ + ": " + std::strerror(errno);
      path_.clear();
      return;
    }
    for (std::size_t at = 0; at < text.size() && why_.empty();) {
      auto written = ::write(fd, text.data() + at, text.size() - at);
      if (written > 0) at += static_cast<std::size_t>(written);
      if (written <= 0 && errno != EINTR) why_ = path_ + ": " + std::strerror(errno);
    }
    ::close(fd);
  }
  ~private_file() {
    if (!path_.empty() && !kept_) ::unlink(path_.c_str());
  }
  private_file(const private_file&) = delete;
  private_file& operator=(const private_file&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] const std::string& why_not() const { return why_; }
  void keep() { kept_ = true; }

private:
  std::string path_, why_;
  bool kept_ = false;
};

std::string editor() {
  for (const auto* name : {"VISUAL", "EDITOR"})
    if (const auto* told = std::getenv(name); told != nullptr && *told != 0) return told;
  return "editor"; // Debian's alternative
}

// Empty, or why it was not edited. The variable may have options in it, as everywhere: so a shell reads it.
std::string edited(const std::string& path) {
  auto line = editor() + " \"$1\"";
  std::string shell = "sh", option = "-c", name = "sh", file = path;
  char* arguments[] = {shell.data(), option.data(), line.data(), name.data(), file.data(), nullptr};
  auto before = std::signal(SIGINT, SIG_IGN); // it is for the editor
  pid_t child = 0;
  auto failed = ::posix_spawnp(&child, "sh", nullptr, nullptr, arguments, environ);
  int status = 0;
  while (failed == 0 && ::waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  std::signal(SIGINT, before);
  if (failed != 0) return std::strerror(failed);
  return WIFEXITED(status) && WEXITSTATUS(status) == 0 ? "" : "the editor (" + editor() + ") has failed";
}

// Until it can be used, or somebody has enough; nullopt: it is still the same.
std::optional<cluster_file> read_again(const file_options& o, const std::string& text) {
  for (;;) {
    if (auto why = edited(o.file); !why.empty()) return fail(why), std::nullopt;
    if (auto now = conf::read_file(o.file, conf::max_file); now && now->text == text) return std::nullopt;
    auto file = read_to_run(o);
    if (file.cluster || !on_terminal()) return file;
    if (!typed("It cannot be used. Type e to edit it again: ", "e")) return file;
  }
}

int run(change_options o) {
  return with_configuration(o, {}, [&](const console::config_answer& now) {
    auto text = config_text(now);
    private_file mine(text);
    if (!mine.why_not().empty()) return fail(o, mine.why_not());
    o.file = mine.path();
    auto file = read_again(o, text);
    if (!file) return fail(o, "nothing was changed");
    auto status =
        file->cluster ? change_to(o, now.version.value, std::move(*file->cluster), file->found) : refuse(o, *file);
    if (status == good) return status;
    mine.keep();
    return fail("what you have written stays in " + mine.path());
  });
}

} // namespace edit_command

void add_edit(CLI::App& troupe, work& chosen) {
  auto& sub = declare(
      troupe, "edit", "Change the configuration in your editor",
      "  troupe edit\n"
      "  troupe edit -m 'a second address for the shop'\n"
      "Opens what is in force in $VISUAL or $EDITOR. Afterwards it is checked, what would be done is shown, and\n"
      "you are asked. If somebody else has changed it meanwhile, yours is refused and kept as a file. Comments\n"
      "are not kept by the cluster: where you have a cluster.toml of your own, edit that.");
  auto o = std::make_shared<change_options>();
  add_change_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return edit_command::run(*o); }; });
}

} // namespace troupe::cli
