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
  auto& sub = declare(troupe, "manual", "The manual page of this command, in the form that man reads",
                      "  troupe manual | man -l -\n"
                      "An installation has it as troupe(1).");
  sub.callback([&troupe, &chosen] {
    chosen = [&troupe] {
      return manual_detail::say(
          manual::man_page(manual::read(troupe), {1, TROUPE_VERSION,
                                                  "/etc/troupe/node.toml       this node\n"
                                                  "/etc/troupe/identity.key    who it is; never leaves it\n"
                                                  "/run/troupe/control.sock    where the daemon answers\n",
                                                  ".BR trouped (8),\n.BR node.toml (5),\n.BR cluster.toml (5)"}));
    };
  });
}

void add_completion(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "completion", "What a shell needs to complete the command line of `troupe`",
                      "  source <(troupe completion bash)\n"
                      "  troupe completion fish > ~/.config/fish/completions/troupe.fish\n"
                      "An installation has put it where bash, zsh and fish find it. `names` are those of the nodes,\n"
                      "resources and groups that the daemon of this node knows; the shells ask for them.");
  auto what = std::make_shared<std::string>();
  sub.add_option("SHELL", *what, "For whom")->required()->check(CLI::IsMember({"bash", "zsh", "fish", "names"}));
  auto kind = std::make_shared<std::string>();
  sub.add_option("KIND", *kind, "Of `names`: only those of this kind")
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
