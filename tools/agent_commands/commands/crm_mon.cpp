// The options of crm_mon, and where its report goes.
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/views/monitor.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <thread>
#include <unistd.h>

namespace troupe::agent_commands {

namespace {

enum class report_format : std::uint8_t { text, html, xml, legacy_xml, simple };

struct monitor_call {
  report_format format{};
  monitor_options how{};
  std::string request{}, file{}, pid_file{};
  bool daemonize = false;
  duration interval{};
  [[nodiscard]] bool is_xml() const { return format == report_format::xml || format == report_format::legacy_xml; }
};

// `list` is the value of --include or --exclude.
void change_sections(monitor_options& how, const std::string& list, bool include) {
  const std::set<std::string> all{"attributes",
                                  "bans",
                                  "counts",
                                  "dc",
                                  "failcounts",
                                  "failures",
                                  "fencing-failed",
                                  "fencing-pending",
                                  "fencing-succeeded",
                                  "maint-mode",
                                  "nodes",
                                  "operations",
                                  "options",
                                  "resources",
                                  "stack",
                                  "tickets",
                                  "times"};
  std::istringstream names(list);
  for (std::string name; std::getline(names, name, ',');) {
    if (include && name.starts_with("bans:")) how.ban_prefix = std::exchange(name, "bans").substr(std::strlen("bans:"));
    if (name == "all" || name == "none")
      how.sections = (name == "all") == include ? all : std::set<std::string>{};
    else if (name == "summary")
      change_sections(how, "stack,dc,times,counts,maint-mode", include);
    else if (name == "fencing")
      change_sections(how, "fencing-failed,fencing-pending,fencing-succeeded", include);
    else if (!all.contains(name))
      throw command_error(
          usage, fmt::format("unknown section '{}': use all, none, summary, fencing, {}", name, fmt::join(all, ", ")));
    else if (include)
      how.sections.insert(name);
    else
      how.sections.erase(name);
  }
}

void set_fence_history(monitor_options& how, const std::string& level) {
  if (level.size() > 1 || level.find_first_not_of("0123") != std::string::npos)
    throw command_error(usage, "the level of --fence-history must be 0 to 3");
  change_sections(how, level == "1" ? "fencing-failed,fencing-pending" : "fencing", level != "0");
}

void read_sections(options& in, monitor_call& c, bool for_agent) {
  const std::map<std::string_view, std::string> shortcuts{{"failcounts", "failcounts"},
                                                          {"tickets", "tickets"},
                                                          {"show-node-attributes", "attributes"},
                                                          {"neg-locations", "bans:"},
                                                          {"include", ""}};
  change_sections(c.how, c.is_xml() ? "all" : "summary,nodes,resources,failures,fencing-failed,fencing-pending", true);
  if (for_agent) c.how.sections.erase("fencing-succeeded"); // reading the history would slow down every monitor
  for (const auto& o : in.all_of({"include", "exclude", "failcounts", "tickets", "show-node-attributes",
                                  "neg-locations", "fence-history", "hide-headers", "quiet"})) {
    if (o.name == "fence-history")
      set_fence_history(c.how, o.value);
    else if (shortcuts.contains(o.name))
      change_sections(c.how, shortcuts.at(o.name) + o.value, true);
    else
      change_sections(c.how, o.name == "exclude" ? o.value : o.name == "quiet" ? "times" : "summary", false);
  }
  if (c.how.sections.contains("operations") && !(c.is_xml() && c.how.sections.contains("failcounts")))
    throw command_error(unimplemented,
                        "Troupe keeps no operation history. Add --exclude=operations, or run `troupe history`.");
}

void read_format(options& in, monitor_call& c) {
  using enum report_format;
  const std::map<std::string, report_format> formats{{"text", text}, {"console", text}, {"html", html}, {"xml", xml}};
  auto chosen = in.command({"output-as", "as-xml", "as-html", "simple-status"});
  c.file = chosen.name == "as-html" ? chosen.value : in.value("output-to").value_or("");
  if (c.file == "-") c.file.clear();
  if (chosen.name == "as-xml") c.format = legacy_xml;
  if (chosen.name == "as-html") c.format = html;
  if (chosen.name == "simple-status") c.format = simple;
  if (chosen.name != "output-as") return;
  if (!formats.contains(chosen.value))
    throw command_error(usage, "unknown output format '" + chosen.value + "': use text, xml or html");
  c.format = formats.at(chosen.value);
}

std::string rendered(session& s, const monitor_call& c) {
  pugi::xml_document doc;
  if (c.format == report_format::simple) return simple_status(s);
  if (c.format == report_format::text) return monitor_report(s, c.how, {});
  if (c.format == report_format::html) return page_of(monitor_report(s, c.how, {}), c.interval);
  bool legacy = c.format == report_format::legacy_xml;
  auto root = legacy ? add_element(doc, "crm_mon", {{"version", pacemaker_version}}) : begin_result(doc, c.request);
  monitor_report(s, c.how, root);
  return legacy ? xml_text(root) : end_result(root);
}

// The file of a running monitor must not keep showing a healthy cluster when the daemon is gone.
std::string rendered_or_error(session& s, const monitor_call& c) try {
  return rendered(s, c);
} catch (const command_error& e) {
  pugi::xml_document doc;
  auto text = std::string(e.what()) + "\n";
  if (c.is_xml()) return end_result(begin_result(doc, c.request), e.code, e.what());
  return c.format == report_format::html ? page_of(text, c.interval) : text;
}

// A regular file is replaced atomically. Anything else, such as /dev/stdout, must not be replaced.
bool write_file(const std::string& path, const std::string& text) {
  std::error_code missing;
  auto status = std::filesystem::symlink_status(path, missing);
  bool replace = missing || std::filesystem::is_regular_file(status);
  auto next = replace ? path + ".new" : path;
  std::ofstream file(next);
  file << text;
  file.close();
  return file && (!replace || std::rename(next.c_str(), path.c_str()) == 0);
}

void require_written(const std::string& path, const std::string& text) {
  if (!write_file(path, text)) throw command_error(error, path + ": " + std::strerror(errno));
}

void run_monitor(session& s, const monitor_call& c) {
  if (c.file.empty()) return void(s.out += rendered(s, c));
  require_written(c.file, c.daemonize ? rendered_or_error(s, c) : rendered(s, c));
  if (!c.daemonize) return;
  auto child = ::fork();
  if (child < 0) throw command_error(error, std::string("cannot fork: ") + std::strerror(errno));
  if (child > 0) { // the parent writes the file, so that it exists when the command returns
    if (!c.pid_file.empty()) require_written(c.pid_file, std::to_string(child) + "\n");
    return;
  }
  ::setsid();
  int nothing = ::open("/dev/null", O_RDWR);
  for (int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(nothing, fd);
  for (;;) {
    std::this_thread::sleep_for(c.interval);
    s.forget();
    s.err.clear();
    write_file(c.file, rendered_or_error(s, c)); // a full disk may have room next time
  }
}

} // namespace

call crm_mon(const word_list& words, const surroundings& from) {
  using namespace std::chrono_literals;
  options in({{'1', "one-shot"},
              {'X', "as-xml"},
              {'h', "as-html", takes::value},
              {'s', "simple-status"},
              {0, "output-as", takes::value},
              {0, "output-to", takes::value},
              {'I', "include", takes::value},
              {'U', "exclude", takes::value},
              {0, "node", takes::value},
              {0, "resource", takes::value},
              {'n', "group-by-node"},
              {'r', "inactive"},
              {'f', "failcounts"},
              {'c', "tickets"},
              {'m', "fence-history", takes::maybe},
              {'L', "neg-locations", takes::maybe},
              {'A', "show-node-attributes"},
              {'D', "hide-headers"},
              {'Q', "quiet"},
              {'j', "pending"},
              {'N', "disable-ncurses"},
              {0, "text-fancy"},
              {'d', "daemonize"},
              {'p', "pid-file", takes::value},
              {'i', "interval", takes::value}},
             words);
  monitor_call c{.request = fmt::format("crm_mon {}", fmt::join(words, " "))};
  read_format(in, c);
  read_sections(in, c, !from.resource.empty());
  c.how.inactive = in.flag("inactive");
  c.how.by_node = in.flag("group-by-node");
  if (c.format != report_format::simple) {
    c.how.node = in.value("node").value_or("");
    c.how.resource = in.value("resource").value_or("");
  }
  for (auto* filter : {&c.how.node, &c.how.resource})
    if (*filter == "*") filter->clear();
  c.daemonize = in.flag("daemonize");
  c.pid_file = in.value("pid-file").value_or("");
  c.interval = std::max<duration>(in.time("interval", 5s), 1s);
  in.accept({"one-shot", "pending", "disable-ncurses", "text-fancy"});
  in.refuse_unread();
  if (c.daemonize && c.file.empty()) throw command_error(usage, "--daemonize requires --output-to");
  if (c.format == report_format::xml && c.file.empty())
    return {[c](session& s, pugi::xml_node xml) { monitor_report(s, c.how, xml); }, true};
  return {[c](session& s, pugi::xml_node) { run_monitor(s, c); }};
}

} // namespace troupe::agent_commands
