// troupe edit: the configuration in your editor, then its plan, then a question.
#include "conf/saved_text.hpp"
#include "conf/toml/tree.hpp"
#include "tools/client/child_process.hpp"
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
  auto before = std::signal(SIGINT, SIG_IGN); // it is for the editor
  auto ended = spawn_child({.arguments = {"/bin/sh", "-c", editor() + " \"$1\"", "sh", path}}).transform(wait_for_exit);
  std::signal(SIGINT, before);
  if (!ended) return "cannot start the editor: " + ended.error().text;
  return ended->status == 0 ? "" : "the editor (" + editor() + ") failed: " + ended->text;
}

// Until it can be used, or somebody has enough; nullopt: it is still the same.
result<std::optional<cluster_file>> read_again(const file_options& o, const std::string& text) {
  for (;;) {
    if (auto why = edited(o.file); !why.empty()) return failure(why);
    if (auto now = conf::read_text_file(o.file, conf::max_file); now && now->text == text)
      return std::optional<cluster_file>();
    auto file = read_to_run(o);
    if (file.cluster || !on_terminal()) return std::optional(std::move(file));
    if (!typed("The configuration has errors. Type e to edit it again: ", "e")) return std::optional(std::move(file));
  }
}

int run(change_options o) {
  return with_current_configuration(o, [&](const console::config_answer& now) {
    auto text = config_text(now);
    private_file mine(text);
    if (!mine.why_not().empty()) return fail(o, mine.why_not());
    o.file = mine.path();
    auto read = read_again(o, text);
    if (!read) return fail(o, because(refusal_kind::nothing_changes), read.error().text + "; nothing was changed");
    auto& file = *read;
    if (!file)
      return nothing_to_do(o, because(refusal_kind::nothing_changes), "nothing was changed", "the file was not edited");
    auto status =
        file->cluster ? change_to(o, now.version.value, std::move(*file->cluster), file->found) : refuse(o, *file);
    if (status == good && !o.dry_run) return status;
    mine.keep();
    fail("your changes are saved in " + mine.path());
    return status == good ? status : int{bad};
  });
}

} // namespace edit_command

void add_edit(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "edit", "Edit the configuration in your editor",
                      "  troupe edit\n"
                      "  troupe edit -m 'second virtual IP for the shop'\n\n"
                      "Opens the active configuration in $VISUAL or $EDITOR, validates the result,\n"
                      "shows the plan and asks for confirmation. If someone else changes the\n"
                      "configuration in the meantime, your change is refused and saved to a file.\n\n"
                      "The cluster does not store comments. If you maintain your own cluster.toml, edit\n"
                      "that file and use `troupe apply`.");
  auto o = std::make_shared<change_options>();
  add_change_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return edit_command::run(*o); }; });
}

} // namespace troupe::cli
