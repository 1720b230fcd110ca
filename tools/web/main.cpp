// troupe-web: the cluster in a browser, as the daemon of this node sees it. A process of its own, which asks and never
// orders. Exit status: 0 ended as asked, 1 it could not listen, 2 wrong usage.
#include "conf/node_file.hpp"
#include "conf/toml/units.hpp"
#include "tools/client/manual/man_page.hpp"
#include "tools/web/server.hpp"

#include <CLI/CLI.hpp>

#include <csignal>
#include <cstdio>
#include <iostream>

namespace troupe::web {

namespace {

bool is_of_this_machine_only(const std::string& listen) {
  return listen.starts_with("127.") || listen.starts_with("[::1]:");
}

int serve(const server_options& o, const std::string& socket) {
  sigset_t ends; // before any other thread begins, which inherits it
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN); // a browser that goes
  hub pages(socket);
  server all(o, pages);
  if (!all.trouble().empty()) {
    std::fprintf(stderr, "troupe-web: cannot listen on %s: %s\n", o.listen.c_str(), all.trouble().c_str());
    return 1;
  }
  std::fprintf(stderr, "troupe-web: http://%s/\n", o.listen.c_str());
  if (!is_of_this_machine_only(o.listen))
    std::fprintf(stderr,
                 "troupe-web: warning: anyone who can reach this address has read-only access. Use a reverse proxy "
                 "for authentication.\n");
  int which = 0;
  sigwait(&ends, &which);
  pages.end(); // whoever looks is let go, so that the server's threads end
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
  CLI::App app("Serve a live, read-only web view of a Troupe cluster", "troupe-web");
  app.set_version_flag("--version", "troupe-web " TROUPE_VERSION, "Print the version and exit");
  troupe::web::server_options o;
  std::string socket = troupe::conf::node_file{}.control;
  bool manual = false;
  app.add_option("--listen", o.listen, "ADDRESS:PORT, or [ADDRESS]:PORT for IPv6")
      ->check([](const std::string& text) { return troupe::web::address_fault(text); })
      ->capture_default_str();
  app.add_option("--name", o.names, "Accept this host name besides the address and localhost (repeatable)");
  app.add_option("--socket", socket, "The daemon's socket (`control` in node.toml)")
      ->envname("TROUPE_SOCKET")
      ->capture_default_str();
  app.add_flag("--manual", manual, "Print the manual page (roff source) and exit");
  app.footer("Examples:\n"
             "  troupe-web\n"
             "  ssh -L 7631:127.0.0.1:7631 n1    # then open http://127.0.0.1:7631/\n"
             "  troupe-web --listen 10.0.0.1:7631 --name n1.example.org\n\n"
             "The page cannot change the cluster. There is no authentication: anyone who can\n"
             "reach the port sees the output of `troupe status`, `why` and `history`, and of\n"
             "the agents.");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? 0 : 2;
  }
  return manual ? troupe::web::write_manual(app) : troupe::web::serve(o, socket);
}
