// troupe report: one archive of what somebody needs who is to help, without passwords.
#include "agents/environment.hpp"
#include "conf/agent_environment.hpp"
#include "conf/file.hpp"
#include "conf/secrets.hpp"
#include "messages/promotion.hpp"
#include "tools/client/read_only.hpp"
#include "tools/client/ssh.hpp"
#include "tools/client/views/facts_text.hpp"
#include "tools/client/views/why_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/run_briefly.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <set>
#include <unistd.h>

namespace troupe::cli {

namespace report_detail {

namespace fs = std::filesystem;

constexpr std::size_t max_part = std::size_t{64} << 20; // bytes of one file; a larger one is left out
constexpr std::chrono::seconds patience{60};            // for each command

struct options : talk_options {
  std::string output;
  bool ssh = false;
};

struct part {
  const char* name;
  std::vector<std::string> command;
};

// What is asked with `troupe` itself, and what the machine says.
std::vector<part> parts_of(const std::string& self, const std::string& socket) {
  auto ours = [&](std::vector<std::string> words) {
    words.insert(words.begin(), self);
    words.insert(words.end(), {"--socket", socket});
    return words;
  };
  return {
      {"status.txt", ours({"status", "--all"})},
      {"status.json", ours({"status", "--json"})},
      {"history.txt", ours({"history", "--verbose", "--last", std::to_string(console::max_history)})},
      {"versions.txt", ours({"history", "--versions"})},
      {"cluster.toml", ours({"config"})},
      {"attributes.txt", ours({"attributes"})},
      {"plan.txt", ours({"plan"})},
      {"timers.txt", ours({"timers"})},
      {"troupe-version.txt", {self, "--version"}},
      {"journal.txt", {"journalctl", "--unit=trouped", "--lines=20000", "--no-pager", "--output=short-iso-precise"}},
      {"kernel.txt", {"uname", "--all"}},
      {"release.txt", {"cat", "/etc/os-release"}},
      {"packages.txt", {"dpkg-query", "--show", "troupe*", "resource-agents*", "fence-agents*", "sbd", "systemd"}},
      {"addresses.txt", {"ip", "-brief", "address"}},
      {"disks.txt", {"df", "--human-readable"}},
      {"memory.txt", {"free", "--mebi"}},
      {"load.txt", {"uptime"}}};
}

// The folder in which it comes together, for this user only; gone at the end.
class folder {
public:
  explicit folder(const std::string& name) {
    auto base = (fs::temp_directory_path() / "troupe-report-XXXXXX").string();
    if (::mkdtemp(base.data()) == nullptr) return;
    base_ = base;
    fs::create_directory(base_ / name);
    inner_ = base_ / name;
  }
  ~folder() {
    std::error_code ignored;
    if (!base_.empty()) fs::remove_all(base_, ignored);
  }
  folder(const folder&) = delete;
  folder& operator=(const folder&) = delete;

  [[nodiscard]] bool is_there() const { return !inner_.empty(); }
  [[nodiscard]] const fs::path& base() const { return base_; }
  [[nodiscard]] const fs::path& inner() const { return inner_; }

private:
  fs::path base_, inner_;
};

agents::command in_shell(std::vector<std::string> words, const std::string& script) {
  agents::command c;
  c.arguments = {"/bin/sh", "-c", script, "sh"};
  c.arguments.insert(c.arguments.end(), words.begin(), words.end());
  const char* home = std::getenv("HOME"); // of ssh
  c.environment = {{"PATH", agents::default_path}, {"LC_ALL", "C.UTF-8"}, {"HOME", home == nullptr ? "/" : home}};
  c.environment[read_only_variable] = "1";
  return c;
}

// Also of those that have been replaced: their passwords may still be good elsewhere, and stand in the history.
conf::secrets all_secrets(const options& o) {
  conf::secrets out;
  auto learn = [&](std::optional<log_index> version) {
    auto heard = ask(o, console::ask_config{version});
    if (const auto* a = std::get_if<console::answer>(&heard))
      if (const auto* c = std::get_if<console::config_answer>(a)) out.learn(c->configuration);
  };
  learn({});
  auto heard = ask(o, console::ask_versions{});
  if (const auto* a = std::get_if<console::answer>(&heard))
    if (const auto* list = std::get_if<console::version_list>(a))
      for (const auto& v : list->versions) learn(v.version);
  auto attributes = ask(o, console::ask_attributes{});
  if (const auto* list = std::get_if<console::attribute_list>(std::get_if<console::answer>(&attributes)))
    for (const auto& a : list->items)
      if (promoted_resource(a.name).empty()) out.learn(a.name, a.value.value_or(""));
  return out;
}

std::string outputs_of_failures(const options& o) {
  std::set<node_name> nodes;
  auto status = ask(o, console::ask_status{});
  if (const auto* s = std::get_if<console::node_status>(std::get_if<console::answer>(&status)); s && s->cluster)
    for (const auto& f : s->cluster->failures) nodes.insert(f.node);
  std::string out;
  for (const auto& node : nodes) {
    auto heard = ask(o, console::ask_why{node.text});
    if (const auto* why = std::get_if<console::explanation>(std::get_if<console::answer>(&heard)))
      for (const auto& output : why->outputs) out += agent_output_text(output) + "\n";
  }
  return out;
}

std::string facts_of_all(const options& o) {
  std::string out;
  for (auto what : {console::about::links, console::about::devices, console::about::actors, console::about::outputs}) {
    auto heard = ask(o, console::ask_node{{}, what, {}, 0});
    if (const auto* a = std::get_if<console::answer>(&heard)) {
      if (const auto* told = std::get_if<console::node_facts>(a)) out += facts_text(*told);
      if (const auto* no = std::get_if<console::failed>(a)) out += no->why + "\n";
    }
  }
  return out;
}

// Nothing is written before it is masked but into our own folder, which goes. Empty, or why not.
std::string keep(const fs::path& at, const std::string& text, const conf::secrets& known) {
  std::error_code ignored;
  fs::remove(at, ignored);
  auto made = conf::make_private_file(at.string(), known.masked(text));
  return made ? std::string() : made.error().text;
}

std::string collect(const options& o, const fs::path& into, const conf::secrets& known) {
  std::error_code unknown;
  auto self = fs::read_symlink("/proc/self/exe", unknown).string();
  for (const auto& p : parts_of(self, o.socket)) {
    auto at = into / p.name;
    auto words = p.command;
    words.insert(words.begin(), at.string());
    auto ran = run_briefly(in_shell(words, "out=$1; shift; \"$@\" >\"$out\" 2>&1; exit 0"), patience);
    auto text = conf::read_file(at.string(), max_part);
    auto said = text ? text->text : text.error().text;
    if (!ran) said += "\n" + ran.error().text;
    if (auto why = keep(at, said, known); !why.empty()) return why;
  }
  auto node_file = conf::read_file(conf::default_node_file, conf::max_file);
  auto settings = node_file ? conf::without_environment_values(node_file->text) : node_file.error().text;
  if (auto why = keep(into / "node.toml", settings, known); !why.empty()) return why;
  if (auto why = keep(into / "failures.txt", outputs_of_failures(o), known); !why.empty()) return why;
  return keep(into / "nodes.txt", facts_of_all(o), known);
}

// Each masks its own, and sends it packed.
void collect_others(const options& o, const console::node_status& s, const fs::path& into) {
  auto heard = ask(o, console::ask_config{});
  const auto* a = std::get_if<console::answer>(&heard);
  const auto* c = a == nullptr ? nullptr : std::get_if<console::config_answer>(a);
  if (c == nullptr) return;
  for (const auto& n : c->configuration.nodes) {
    if (n.name == s.node || n.addresses.empty()) continue;
    auto at = (into / (n.name.text + ".tar.gz")).string();
    auto words = ssh_arguments({n.addresses[0].host}, "troupe report --output -");
    words.insert(words.begin(), at);
    auto got = run_briefly(in_shell(words, "out=$1; shift; exec \"$@\" >\"$out\""), 4 * patience);
    if (got) continue;
    std::error_code ignored;
    fs::remove(at, ignored);
    std::fprintf(stderr, "troupe: no report from %s: ssh to %s: %s\n", n.name.text.c_str(), n.addresses[0].host.c_str(),
                 got.error().text.c_str());
  }
}

std::string name_of(const console::node_status* s) {
  if (s == nullptr) return "troupe-report";
  if (!s->cluster) return "troupe-report-" + s->node.text;
  auto at = std::chrono::floor<std::chrono::seconds>(s->cluster->now).time_since_epoch().count();
  return fmt::format("troupe-report-{}-{:%Y%m%d-%H%M%S}", s->node.text, fmt::gmtime(at));
}

int run(const options& o) {
  auto heard = ask(o, console::ask_status{});
  const auto* a = std::get_if<console::answer>(&heard);
  const auto* s = a == nullptr ? nullptr : std::get_if<console::node_status>(a);
  if (s == nullptr)
    fail("warning: the daemon is not responding. The report contains only local data, and passwords are masked only "
         "where a parameter name identifies them.");
  auto name = name_of(s);
  ::umask(0077);
  folder here(name);
  if (!here.is_there()) return fail(o, "cannot create a directory in " + fs::temp_directory_path().string());
  auto known = s == nullptr ? conf::secrets() : all_secrets(o);
  for (const auto& [variable, text] : conf::local_environment()) known.learn_variable(variable, text);
  if (auto why = collect(o, here.inner(), known); !why.empty()) return fail(o, why);
  if (o.ssh && s != nullptr) collect_others(o, *s, here.inner());
  auto to = o.output.empty() ? name + ".tar.gz" : o.output;
  bool piped = to == "-";
  auto packed = (here.base() / "all.tar.gz").string();
  if (auto done = run_briefly(in_shell({here.base().string(), packed, name}, "exec tar -C \"$1\" -czf \"$2\" \"$3\""),
                              patience);
      !done)
    return fail(o, "tar: " + done.error().text);
  std::error_code wrong;
  if (piped) {
    auto all = conf::read_file(packed, 4 * max_part);
    if (!all || std::fwrite(all->text.data(), 1, all->text.size(), stdout) != all->text.size() ||
        std::fflush(stdout) != 0)
      return fail(o, "the archive could not be written to standard output");
    return good;
  }
  fs::copy_file(packed, to, wrong);
  if (wrong) return fail(o, "cannot write " + to + ": " + wrong.message());
  if (o.json)
    print({{"file", to}});
  else
    std::printf("%s\n", to.c_str());
  return good;
}

} // namespace report_detail

void add_report(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "report", "Collect status, history, configuration and logs in an archive",
                      "  troupe report\n"
                      "  troupe report --ssh\n"
                      "  troupe report --output /tmp/n1.tar.gz\n\n"
                      "The archive contains this node's view of the cluster, diagnostics from all\n"
                      "nodes, and this node's daemon log. Values of parameters with password-like names\n"
                      "are masked everywhere. Check the archive for other confidential data before you\n"
                      "share it.");
  auto o = std::make_shared<report_detail::options>();
  sub.add_option("--output", o->output, "The archive to create, or - for standard output")->type_name("FILE");
  sub.add_flag("--ssh", o->ssh, "Also collect the other nodes' reports (needs ssh without a password)");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return report_detail::run(*o); }; });
}

} // namespace troupe::cli
