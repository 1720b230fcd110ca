// The fence agent "sbd", which belongs to Troupe: it ends a machine by a message on shared disks, which that machine's
// own sbd daemon obeys. It is called like any fence agent: parameters on standard input, the answer as an exit code.
//
//   off      writes the message and reads it back, on a majority of the disks; on none, if no majority answers
//   status   off: the message has lain there for msgwait, and still does, on a majority. on: there is none
//   on       nothing: a machine that was reset starts by itself. The message stays until its sbd takes it away
//   monitor  this node's own sbd obeys, and has a watchdog. Disks that fail, and are too few to matter, are printed
//
// `status` waits for msgwait itself, whoever has written the message: nobody has to remember when that was.
#include "agents/fence/sbd/layout.hpp"
#include "messages/types/text.hpp"
#include "tools/fence_sbd/disks.hpp"
#include "tools/fence_sbd/watchdog.hpp"

#include <fmt/format.h>

#include <iostream>
#include <map>
#include <optional>
#include <sstream>

namespace troupe::fence_sbd {

namespace main_detail {

constexpr int good = 0, failed = 1, is_off = 2;
constexpr std::uint32_t usual_wait = 10, slack = 5, longest_rejoin = 200; // seconds

using given = std::map<std::string, std::string>;

constexpr std::size_t max_input = std::size_t{1} << 20; // bytes

// Nothing if the input is too long.
std::optional<given> read_parameters() {
  std::string text(max_input + 1, '\0');
  text.resize(static_cast<std::size_t>(std::cin.read(text.data(), std::ssize(text)).gcount()));
  if (text.size() > max_input) return std::nullopt;
  given out;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);)
    if (auto at = line.find('='); at != std::string::npos) out[line.substr(0, at)] = line.substr(at + 1);
  return out;
}

std::optional<std::uint32_t> rejoin_in(const std::string& text) {
  if (text.empty()) return errand{}.rejoin;
  const auto out = parse_integer<std::uint32_t>(text);
  return out && *out <= longest_rejoin ? out : std::nullopt;
}

int fail(const std::string& why) {
  std::cerr << why << "\n";
  return failed;
}

// How long a call takes hangs on the disks; whoever calls goes by what is said here.
int describe(const std::vector<std::string>& disks, std::uint32_t rejoin) {
  auto wait = usual_wait;
  if (!disks.empty())
    if (auto times = ask_all({task::times}, disks); times.is == verdict::yes)
      for (const auto& said : times.yes)
        wait = std::max(wait, static_cast<std::uint32_t>(std::stoul(said.substr(said.rfind(' ') + 1))));
  std::cout << fmt::format(R"(<?xml version="1.0"?>
<resource-agent name="sbd" shortdesc="Resets a node through a message on shared disks">
<parameters>
<parameter name="devices" required="0"><shortdesc>one to three disks, separated by commas; default: SBD_DEVICE in /etc/default/sbd</shortdesc><content type="string"/></parameter>
<parameter name="plug"><shortdesc>name of the node's slot</shortdesc><content type="string"/></parameter>
<parameter name="rejoin"><shortdesc>time allowed for a node to rejoin after its reset</shortdesc><content type="second" default="60"/></parameter>
<parameter name="power_timeout"><shortdesc>time allowed for delivering a message</shortdesc><content type="second" default="{}"/></parameter>
</parameters>
<actions><action name="on"/><action name="off"/><action name="status"/><action name="monitor"/><action name="metadata"/></actions>
</resource-agent>
)",
                           wait + rejoin + slack);
  return good;
}

int status(const std::vector<std::string>& disks, const errand& what) {
  auto found = ask_all(what, disks);
  if (found.is == verdict::unknown) return fail(found.text);
  std::cout << (found.is == verdict::yes ? "Status: OFF\n" : "Status: ON\n");
  return found.is == verdict::yes ? is_off : good;
}

int monitor(const std::vector<std::string>& disks, const std::string& self) {
  // Who is shot by nobody over these disks has no sbd, and only needs to read them.
  auto found =
      ask_all({self.empty() ? task::times : task::listen, self, self}, disks, std::chrono::seconds{longest_test});
  if (found.is != verdict::yes) return fail(found.text);
  if (!self.empty() && !sbd_has_watchdog())
    return fail("sbd runs on this node without a watchdog, so the node would not reset if it lost its disks");
  std::cout << found.text;
  return good;
}

int carry_out(const given& p) {
  auto value = [&](const char* name) { return p.contains(name) ? p.at(name) : std::string(); };
  auto action = value("action");
  auto disks = agents::sbd::disks_in(value("devices"));
  if (action == "metadata")
    return describe(disks ? *disks : std::vector<std::string>(), rejoin_in(value("rejoin")).value_or(errand{}.rejoin));
  if (!disks) return fail("devices: " + disks.error().text);
  if (action == "monitor") return monitor(*disks, value("self"));
  if (value("plug").empty()) return fail("the plug parameter (the target node) is missing");
  if (action == "on") return good;
  auto rejoin = rejoin_in(value("rejoin"));
  if (!rejoin) return fail("rejoin: '" + value("rejoin") + "' must be a number of seconds, at most 200");
  if (action == "status") return status(*disks, {task::watch, value("plug"), value("self"), *rejoin});
  if (action != "off") return fail("'" + action + "' is not a supported action");
  // One disk is enough to end the machine. Where that could not be proved, it would only cost its services.
  if (auto usable = ask_all({task::times}, *disks); usable.is != verdict::yes) return fail(usable.text);
  auto sent = ask_all({task::send, value("plug"), value("self")}, *disks);
  return sent.is == verdict::yes ? good : fail(sent.text);
}

} // namespace main_detail
} // namespace troupe::fence_sbd

int main(int argc, char**) {
  using namespace troupe::fence_sbd::main_detail;
  if (argc > 1)
    return fail("troupe-fence-sbd is a fence agent for trouped. It takes no arguments and reads its "
                "parameters from standard input");
  const auto parameters = read_parameters();
  if (!parameters)
    return fail(fmt::format("standard input is longer than {} bytes. Pass one NAME=VALUE on each line", max_input));
  return carry_out(*parameters);
}
