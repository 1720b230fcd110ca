// crm_mon into a file, once or again and again. The file is replaced as a whole, so nobody reads half of one.
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/commands.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <thread>
#include <unistd.h>

namespace troupe::agent_commands {

namespace {

bool write_file(const std::string& path, const std::string& text) {
  auto next = path + ".new";
  auto* file = std::fopen(next.c_str(), "we");
  if (file == nullptr) return false;
  bool all = std::fwrite(text.data(), 1, text.size(), file) == text.size();
  all = std::fclose(file) == 0 && all;
  return all && std::rename(next.c_str(), path.c_str()) == 0;
}

std::string shown(const monitor_order& how) {
  auto told = ask_daemon(console::ask_status{});
  auto* s = std::get_if<console::node_status>(&told.what);
  if (how.as == monitor_order::form::xml) return s ? monitor_xml(*s) : std::string{};
  auto text = s ? monitor_text(*s) : std::string("The daemon on this node is not responding.\n");
  return how.as == monitor_order::form::html ? page_of(text, how.every) : text;
}

int no_file(const std::string& path) {
  return say_why(path + ": " + std::strerror(errno), error);
}

} // namespace

int watch_cluster(const monitor_order& how) {
  auto first = shown(how);
  if (how.file.empty()) return std::fwrite(first.data(), 1, first.size(), stdout) == first.size() ? ok : error;
  if (!write_file(how.file, first)) return no_file(how.file);
  if (!how.stays) return ok;
  auto child = ::fork();
  if (child < 0) return say_why(std::string("cannot fork: ") + std::strerror(errno), error);
  if (child > 0) { // whoever asks right after us whether it runs finds the file
    if (how.pid_file.empty() || write_file(how.pid_file, std::to_string(child) + "\n")) return ok;
    return no_file(how.pid_file);
  }
  ::setsid();
  int nothing = ::open("/dev/null", O_RDWR);
  for (int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(nothing, fd);
  for (;;) {
    std::this_thread::sleep_for(how.every);
    (void)write_file(how.file, shown(how)); // a disk that is full may have room again
  }
}

} // namespace troupe::agent_commands
