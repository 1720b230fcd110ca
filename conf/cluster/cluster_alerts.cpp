#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/defaults.hpp"

namespace troupe::conf {

using namespace std::chrono_literals;

static converter<config::alert_event> as_event() {
  using enum config::alert_event;
  return as_choice<config::alert_event>(
      {{"node", node}, {"fencing", fencing}, {"resource", resource}, {"attribute", attribute}});
}

config::alert read_alert(const std::string& name, const slot& s) {
  table_reader in(s);
  config::alert a;
  a.name = config::alert_name(name);
  in.read("program", a.program, as_path());
  in.read("url", a.url, as_text(config::max_url));
  in.read("recipients", a.recipients, as_list(as_text(config::max_url), 1, config::max_recipients));
  std::vector<config::alert_event> events(usual_events.begin(), usual_events.end());
  in.read("events", events, as_list(as_event(), 1, 4));
  a.events = {events.begin(), events.end()};
  in.read("params", a.params, as_parameters());
  in.read("timestamp-format", a.timestamp_format, as_text(config::max_time_format));
  a.timeout = alert_timeout;
  in.read("timeout", a.timeout, as_duration(1s, 10min));
  in.finish();
  return a;
}

} // namespace troupe::conf
