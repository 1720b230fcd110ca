// troupe-web: the cluster in a browser, as the daemon of this node sees it. A process of its own, which has no
// right to change anything. Exit status: 0 ended as asked, 1 it could not start, 2 wrong usage.
#include "conf/node_file.hpp"
#include "conf/toml/units.hpp"
#include "tools/client/manual/man_page.hpp"
#include "tools/version/build_name.hpp"
#include "tools/web/command_runner.hpp"
#include "tools/web/server.hpp"

#include <CLI/CLI.hpp>

#include <csignal>
#include <cstdio>
#include <iostream>
#include <optional>

namespace troupe::web {

namespace {

bool is_of_this_machine_only(const std::string& listen) {
  return listen.starts_with("127.") || listen.starts_with("[::1]:");
}

struct listeners {
  server_options page;
  bool no_page = false;
  bool api = false;
  bool behind_proxy = false;
  std::string roles; // an address and a port; empty: none
};

bool is_listening(const server& s, const std::string& address) {
  if (s.trouble().empty()) return true;
  std::fprintf(stderr, "troupe-web: cannot listen on %s: %s\n", address.c_str(), s.trouble().c_str());
  return false;
}

int serve(const listeners& wanted, const std::string& socket) {
  sigset_t ends; // before any other thread begins, which inherits it
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN); // a browser that goes
  const auto& o = wanted.page;
  std::optional<api> commands;
  if (wanted.api) {
    const auto program = find_troupe_program();
    if (!program) {
      std::fprintf(stderr, "troupe-web: %s\n", program.error().text.c_str());
      return 1;
    }
    commands.emplace(*program, socket);
  }
  role_watch roles(socket);
  std::optional<hub> pages;
  std::optional<server> role_server, page_server;
  if (!wanted.roles.empty() &&
      !is_listening(role_server.emplace(server_options{wanted.roles}, nullptr, roles), wanted.roles))
    return 1;
  if (!wanted.no_page &&
      !is_listening(page_server.emplace(o, &pages.emplace(socket), roles, commands ? &*commands : nullptr), o.listen))
    return 1;
  if (page_server) std::fprintf(stderr, "troupe-web: http://%s/\n", o.listen.c_str());
  if (role_server) std::fprintf(stderr, "troupe-web: role URLs at http://%s/v1/resources/\n", wanted.roles.c_str());
  if (page_server && !commands && !is_of_this_machine_only(o.listen))
    std::fprintf(stderr,
                 "troupe-web: warning: anyone who can reach this address has read-only access. Use a reverse proxy "
                 "for authentication.\n");
  int which = 0;
  sigwait(&ends, &which);
  if (commands) commands->end();
  if (pages) pages->end(); // whoever looks is let go, so that the server's threads end
  return 0;
}

int write_manual(const CLI::App& app) {
  std::cout << manual::man_page(manual::read(app), {8, TROUPE_VERSION,
                                                    "/run/troupe/control.sock    control socket "
                                                    "of the daemon\n",
                                                    ".BR troupe (1),\n.BR trouped (8),\n.BR troupe-metrics (8)"});
  return std::cout.flush() ? 0 : 1;
}

std::string address_fault(const std::string& text) {
  auto read = conf::parse_address(text);
  return read ? std::string() : read.error().text;
}

} // namespace

} // namespace troupe::web

int main(int argc, char** argv) {
  CLI::App app("Serve a live web view and an HTTP API for a Troupe cluster", "troupe-web");
  app.set_version_flag("--version", std::string("troupe-web ") + troupe::build_name(), "Print the version and exit");
  troupe::web::listeners o;
  std::string socket = troupe::conf::node_file{}.control;
  bool manual = false;
  const auto is_address = [](const std::string& text) { return troupe::web::address_fault(text); };
  auto* page_address = app.add_option("--listen", o.page.listen, "ADDRESS:PORT, or [ADDRESS]:PORT for IPv6")
                           ->check(is_address)
                           ->capture_default_str();
  auto* names =
      app.add_option("--name", o.page.names, "Accept this host name besides the address and localhost (repeatable)");
  auto* roles = app.add_option("--roles", o.roles, "Also listen here, only for the role URLs of load balancers")
                    ->type_name("ADDRESS:PORT")
                    ->check(is_address);
  auto* api = app.add_flag("--api", o.api, "Serve the HTTP API, and require an API token for it and for the page");
  app.add_flag("--behind-proxy", o.behind_proxy, "Allow --api on an address that is not loopback")->needs(api);
  app.add_flag("--no-page", o.no_page, "Serve only the role URLs")
      ->needs(roles)
      ->excludes(page_address)
      ->excludes(names)
      ->excludes(api);
  app.add_option("--socket", socket, "The daemon's socket (`control` in node.toml)")
      ->envname("TROUPE_SOCKET")
      ->capture_default_str();
  app.add_flag("--manual", manual, "Print the manual page (roff source) and exit");
  app.footer("Examples:\n"
             "  troupe-web\n"
             "  ssh -L 7631:127.0.0.1:7631 n1    # then open http://127.0.0.1:7631/\n"
             "  troupe-web --name n1.example.org    # if a proxy passes on this host name\n"
             "  troupe-web --api\n"
             "  troupe-web --roles 10.0.0.1:7632 --no-page\n\n"
             "The role URLs /v1/resources/NAME/running and /v1/resources/NAME/promoted answer\n"
             "200 if the resource is ready in that role on this node, and otherwise 503.\n\n"
             "Without --api, the page is read-only and has no authentication: anyone who can\n"
             "reach the port sees the output of `troupe status`, `why` and `history`, and of\n"
             "the agents. That includes resources' parameters, with passwords masked.\n\n"
             "With --api, clients need a token from `troupe token create --api NAME`, and can\n"
             "run the commands that [access] allows for @NAME. There is no TLS: use ssh or a\n"
             "reverse proxy. /v1/openapi.json describes the routes.");
  try {
    app.parse(argc, argv);
    if (o.api && !o.behind_proxy && !troupe::web::is_of_this_machine_only(o.page.listen))
      throw CLI::ValidationError("--api", "tokens would cross the network without TLS. Listen on 127.0.0.1, or add "
                                          "--behind-proxy if only a proxy can reach " +
                                              o.page.listen + ".");
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? 0 : 2;
  }
  return manual ? troupe::web::write_manual(app) : troupe::web::serve(o, socket);
}
