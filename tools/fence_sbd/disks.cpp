#include "tools/fence_sbd/disks.hpp"

#include "agents/fence/sbd/layout.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <poll.h>
#include <unistd.h>

namespace troupe::fence_sbd {

namespace disks_detail {

struct child {
  std::string disk;
  pid_t id = -1;
  int from = -1; // its answer: a letter, then the text
  std::string said{};
};

child begin(const errand& what, const std::string& disk) {
  std::array<int, 2> ends{};
  child c{disk};
  if (::pipe(ends.data()) != 0) return c;
  c.id = ::fork();
  if (c.id == 0) {
    auto a = run(what, disk);
    auto text = static_cast<char>('0' + static_cast<int>(a.is)) + a.text;
    auto written = ::write(ends[1], text.data(), text.size());
    ::_exit(written == static_cast<ssize_t>(text.size()) ? 0 : 1);
  }
  ::close(ends[1]);
  c.from = ends[0];
  return c;
}

answer heard(const child& c) {
  if (c.said.empty()) return {verdict::unknown, c.disk + ": the disk operation ended without a result"};
  auto is = static_cast<verdict>(std::clamp(c.said[0] - '0', 0, 2));
  return {is, c.said.size() > 1 ? c.disk + ": " + c.said.substr(1) : ""};
}

// True: it has said all.
bool listen_to(child& c) {
  std::array<char, 512> some{};
  auto got = ::read(c.from, some.data(), some.size());
  if (got > 0) c.said.append(some.data(), static_cast<std::size_t>(got));
  if (got > 0) return false;
  ::close(c.from);
  c.from = -1;
  return true;
}

// False: nobody has said anything within so many milliseconds; -1 is no limit.
bool hear_some(std::vector<child>& children, int limit, std::vector<answer>& answers) {
  std::vector<pollfd> open;
  for (const auto& c : children) open.push_back({c.from, POLLIN, 0});
  if (::poll(open.data(), open.size(), limit) == 0) return false;
  for (std::size_t i = 0; i < open.size(); ++i)
    if (open[i].revents != 0 && listen_to(children[i])) answers.push_back(heard(children[i]));
  return true;
}

} // namespace disks_detail

using namespace disks_detail;

bool decided(const std::vector<answer>& answers, std::size_t disks, poll_of_disks& out) {
  auto needed = agents::sbd::majority(disks);
  for (auto is : {verdict::yes, verdict::no}) {
    auto count = static_cast<std::size_t>(std::ranges::count(answers, is, &answer::is));
    if (count >= needed) out.is = is;
  }
  if (out.is == verdict::unknown && answers.size() < disks) return false;
  out.text.clear();
  out.yes.clear();
  for (const auto& a : answers)
    if (a.is == verdict::yes)
      out.yes.push_back(a.text);
    else if (!a.text.empty())
      out.text += (out.text.empty() ? "" : "; ") + a.text;
  return true;
}

poll_of_disks ask_all(const errand& what, const std::vector<std::string>& disks, std::chrono::seconds patience) {
  std::vector<child> children;
  for (const auto& d : disks) children.push_back(begin(what, d));
  std::vector<answer> answers;
  poll_of_disks out;
  for (const auto& c : children)
    if (c.id < 0) answers.push_back(heard(c));
  while (!decided(answers, disks.size(), out)) hear_some(children, -1, answers);
  if (patience.count() > 0) {
    auto limit = static_cast<int>(std::chrono::milliseconds(patience).count());
    while (answers.size() < disks.size() && hear_some(children, limit, answers)) {
    }
    for (const auto& c : children)
      if (c.from >= 0) answers.push_back({verdict::unknown, c.disk + ": the disk is not responding"});
    decided(answers, disks.size(), out);
  }
  // Nobody waits for one that its disk holds.
  for (const auto& c : children)
    if (c.id > 0) ::kill(c.id, SIGKILL);
  return out;
}

} // namespace troupe::fence_sbd
