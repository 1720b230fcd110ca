// troupe manual, troupe completion: what others read of this command's own table.
#include "conf/node_file.hpp"
#include "tools/client/manual/completion.hpp"
#include "tools/client/manual/man_page.hpp"
#include "tools/client/views/names.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <cstdio>
#include <cstdlib>
#include <memory>

namespace troupe::cli {

namespace manual_detail {

int say(const std::string& text) {
  std::fputs(text.c_str(), stdout);
  return good;
}

// For a shell that completes a line: without a daemon there is nothing to offer, and nothing to complain of.
int say_names(const std::string& kind) {
  talk_options quickly;
  const auto* named = std::getenv("TROUPE_SOCKET");
  quickly.socket = named != nullptr ? named : conf::node_file{}.control;
  quickly.wait = 1;
  auto heard = kind == "versions" ? ask(quickly, console::ask_versions{}) : ask(quickly, console::ask_config{});
  const auto* told = std::get_if<console::answer>(&heard);
  if (const auto* kept = std::get_if<console::version_list>(told))
    for (const auto& v : kept->versions) say(std::to_string(v.version.value) + "\n");
  if (const auto* found = std::get_if<console::config_answer>(told))
    for (const auto& name : names_in(found->configuration, kind)) say(name + "\n");
  return good;
}

} // namespace manual_detail

void add_manual(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "manual", "Print the troupe(1) manual page",
                      "  troupe manual | man -l -\n\n"
                      "The output is roff source. If Troupe is installed, run `man troupe` instead.");
  sub.callback([&troupe, &chosen] {
    chosen = [&troupe] {
      return manual_detail::say(
          manual::man_page(manual::read(troupe), {1, TROUPE_VERSION,
                                                  "/etc/troupe/node.toml       node configuration\n"
                                                  "/etc/troupe/identity.key    private key of this node\n"
                                                  "/run/troupe/control.sock    control socket of the daemon\n",
                                                  ".BR trouped (8),\n.BR node.toml (5),\n.BR cluster.toml (5)"}));
    };
  });
}

void add_completion(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "completion", "Print a completion script for bash, zsh or fish",
                      "  source <(troupe completion bash)\n"
                      "  troupe completion fish > ~/.config/fish/completions/troupe.fish\n\n"
                      "The packages install these scripts. The scripts call `troupe completion names`\n"
                      "to get node, resource and group names from the local daemon.");
  auto what = std::make_shared<std::string>();
  sub.add_option("SHELL", *what, "The shell")->required()->check(CLI::IsMember({"bash", "zsh", "fish", "names"}));
  auto kind = std::make_shared<std::string>();
  sub.add_option("KIND", *kind, "With `names`: list only this kind")
      ->check(CLI::IsMember({"nodes", "resources", "alerts", "tickets", "secrets", "versions", "keys"}));
  sub.callback([&troupe, &chosen, what, kind] {
    chosen = [&troupe, what, kind] {
      if (*what == "names") return manual_detail::say_names(*kind);
      auto known = manual::read(troupe);
      if (*what == "bash") return manual_detail::say(manual::bash_completion(known));
      return manual_detail::say(*what == "zsh" ? manual::zsh_completion(known) : manual::fish_completion(known));
    };
  });
}

} // namespace troupe::cli
