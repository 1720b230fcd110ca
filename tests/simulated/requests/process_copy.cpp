#include "tests/simulated/requests/process_copy.hpp"

#include "messages/types/assert.hpp"

#include <csignal>
#include <cstdio>
#include <sstream>
#include <sys/wait.h>
#include <unistd.h>

namespace troupe::sim::request_matrix {

std::set<std::string> texts_of(const facts& all, topic about) {
  std::set<std::string> texts;
  for (const auto& f : all)
    if (f.about == about) texts.insert(f.text);
  return texts;
}

[[noreturn]] static void work_and_exit(const std::function<facts()>& work, int pipe_end) {
  for (const int crash : {SIGSEGV, SIGABRT, SIGTERM, SIGINT})
    std::signal(crash, SIG_DFL); // only the original reports to doctest
  facts found;
  try {
    found = work();
  } catch (const std::exception& e) {
    found = {{topic::violation, std::string("exception: ") + e.what()}};
  }
  auto* out = ::fdopen(pipe_end, "w");
  for (const auto& f : found) std::fprintf(out, "%c%s%c", static_cast<char>(f.about), f.text.c_str(), '\0');
  ::_exit(std::fflush(nullptr) == 0 ? 0 : 1);
}

facts in_copy(const std::function<facts()>& work) {
  int ends[2];
  const bool has_pipe = ::pipe(ends) == 0;
  TROUPE_ASSERT(has_pipe, "the test can open a pipe");
  std::fflush(nullptr);
  const auto child = ::fork();
  TROUPE_ASSERT(child >= 0, "the test can fork");
  if (child == 0) work_and_exit(work, ends[1]);
  ::close(ends[1]);
  std::stringstream received;
  char buffer[4096];
  for (ssize_t size = 0; (size = ::read(ends[0], buffer, sizeof buffer)) > 0;) received.write(buffer, size);
  ::close(ends[0]);
  int status = -1;
  ::waitpid(child, &status, 0);
  if (status != 0) return {{topic::violation, "the process ended with wait status " + std::to_string(status)}};
  facts found;
  for (std::string line; std::getline(received, line, '\0');)
    found.insert({static_cast<topic>(line.at(0)), line.substr(1)});
  return found;
}

} // namespace troupe::sim::request_matrix
