// troupe-metrics: what the daemon of this node knows, for Prometheus. A process of its own, which asks and never
// orders. Exit status: 0 ended as asked, 1 it could not listen or write, 2 wrong usage.
#include "conf/node_file.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/ask.hpp"
#include "tools/client/manual/man_page.hpp"
#include "tools/metrics/metrics.hpp"
#include "tools/version/build_name.hpp"

#include <CLI/CLI.hpp>

#include <csignal>
#include <cstdio>
#include <exception>
#include <future>
#include <iostream>
#include <memory>
#include <prometheus/collectable.h>
#include <prometheus/exposer.h>
#include <prometheus/text_serializer.h>

namespace troupe::metrics {

namespace {

constexpr unsigned patience = 3; // seconds for each question: Prometheus gives up after ten
// A connection occupies a thread of the HTTP library until it has sent its request.
constexpr const char* max_connections = "256";
constexpr const char* request_timeout_ms = "2000";

template <class Wanted>
std::optional<Wanted> asked(const std::string& socket, const console::request& what) {
  cli::talk_options o;
  o.socket = socket;
  o.wait = patience;
  o.read_only = true;
  auto heard = cli::answer_to<Wanted>(o, what);
  return heard ? std::optional(std::move(*heard)) : std::nullopt;
}

class node_metrics final : public prometheus::Collectable {
public:
  explicit node_metrics(std::string socket)
    : socket_(std::move(socket)) {}

  // The server's threads have a stack of 100 KiB: too little to read an answer.
  std::vector<prometheus::MetricFamily> Collect() const override {
    return std::async(std::launch::async, [this] { return collect(); }).get();
  }

private:
  [[nodiscard]] std::vector<prometheus::MetricFamily> collect() const {
    answers now;
    now.status = asked<console::node_status>(socket_, console::ask_status{});
    if (now.status && now.status->cluster) { // else there is neither
      now.config = asked<console::config_answer>(socket_, console::ask_config{});
      now.attributes = asked<console::attribute_list>(socket_, console::ask_attributes{});
      now.outages = asked<console::outage_list>(socket_, console::ask_history{.of_outages = true});
    }
    std::vector<prometheus::MetricFamily> out;
    for (const auto& from : families(now)) {
      prometheus::MetricFamily to{from.name, from.help, prometheus::MetricType::Gauge, {}};
      if (from.is_counter()) to.type = prometheus::MetricType::Counter;
      for (const auto& each : from.samples) {
        prometheus::ClientMetric sample;
        for (const auto& [name, value] : each.of) sample.label.push_back({name, printable(value)});
        sample.gauge.value = sample.counter.value = each.value;
        to.metric.push_back(std::move(sample));
      }
      out.push_back(std::move(to));
    }
    return out;
  }

  std::string socket_;
};

int serve(const std::string& listen, const std::string& socket) {
  sigset_t ends; // before the library's threads begin, which inherit it
  sigemptyset(&ends);
  sigaddset(&ends, SIGTERM);
  sigaddset(&ends, SIGINT);
  pthread_sigmask(SIG_BLOCK, &ends, nullptr);
  std::signal(SIGPIPE, SIG_IGN); // a daemon that goes while it is asked, a reader that has waited long enough
  auto all = std::make_shared<node_metrics>(socket);
  try {
    prometheus::Exposer exposer(std::vector<std::string>{"listening_ports", listen, "num_threads", max_connections,
                                                         "request_timeout_ms", request_timeout_ms});
    exposer.RegisterCollectable(all);
    for (auto port : exposer.GetListeningPorts()) std::fprintf(stderr, "troupe-metrics: listening on port %d\n", port);
    int which = 0;
    sigwait(&ends, &which);
  } catch (const std::exception& e) {
    std::fprintf(stderr, "troupe-metrics: cannot listen on %s: %s\n", listen.c_str(), e.what());
    return 1;
  }
  return 0;
}

int write_once(const std::string& socket) {
  prometheus::TextSerializer().Serialize(std::cout, node_metrics(socket).Collect());
  return std::cout.flush() ? 0 : 1;
}

int write_manual(const CLI::App& app) {
  std::cout << manual::man_page(manual::read(app),
                                {8, TROUPE_VERSION,
                                 "/usr/share/troupe/prometheus/troupe.rules.yml    alerting rules\n"
                                 "/run/troupe/control.sock                         control socket of the daemon\n",
                                 ".BR troupe (1),\n.BR trouped (8)"});
  return std::cout.flush() ? 0 : 1;
}

} // namespace

} // namespace troupe::metrics

int main(int argc, char** argv) {
  CLI::App app("Export the metrics of a Troupe cluster to Prometheus", "troupe-metrics");
  app.set_version_flag("--version", std::string("troupe-metrics ") + troupe::build_name(),
                       "Print the version and exit");
  std::string listen = "9664", socket = troupe::conf::node_file{}.control;
  bool once = false, manual = false;
  app.add_option("--listen", listen, "PORT (all IPv4 addresses), ADDRESS:PORT, or [::]:PORT for IPv6")
      ->capture_default_str();
  app.add_option("--socket", socket, "The daemon's socket (`control` in node.toml)")
      ->envname("TROUPE_SOCKET")
      ->capture_default_str();
  app.add_flag("--once", once, "Print the metrics once and exit");
  app.add_flag("--manual", manual, "Print the manual page (roff source) and exit");
  app.footer("Examples:\n"
             "  troupe-metrics --listen 127.0.0.1:9664\n"
             "  troupe-metrics --once | grep troupe_\n\n"
             "The metrics are served at http://NODE:9664/metrics. They include those of\n"
             "ha_cluster_exporter. Each node reports its own view, so scrape all nodes.");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& e) {
    return app.exit(e) == 0 ? 0 : 2;
  }
  if (manual) return troupe::metrics::write_manual(app);
  return once ? troupe::metrics::write_once(socket) : troupe::metrics::serve(listen, socket);
}
