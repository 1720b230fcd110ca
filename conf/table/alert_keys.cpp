// The keys of [alert.NAME].
#include "conf/cluster/defaults.hpp"
#include "conf/table/sections.hpp"
#include "messages/config/secret_reference.hpp"

namespace troupe::conf::rows {

static format<std::string> url_or_secret(const char* example) {
  const auto plain = text(config::max_url, {example});
  const auto secret = name({"chat"});
  auto read = [plain, secret](const slot& s) -> std::optional<std::string> {
    if (!std::holds_alternative<table>(s.held.content)) {
      auto url = plain.read(s);
      if (url && !config::secret_in(*url).empty()) return s.wrong("begins with a control character", "remove \\u0001");
      return url;
    }
    table_reader in(s);
    std::string called;
    in.require("secret", called, secret.read, R"(write { secret = "chat" }, and run `troupe secret set chat`)");
    in.finish();
    return called.empty() ? std::nullopt : std::optional(config::secret_reference(called));
  };
  auto write = [plain](const std::string& url) {
    const std::string called(config::secret_in(url));
    return called.empty() ? plain.write(url) : tagged_value("secret", called);
  };
  return {plain_or_tagged(plain.type, {"secret"}, secret.type), read, write};
}

section_spec alert_section() {
  using config::alert;
  using event = config::alert_event;
  using rank = config::alert_severity;
  using body = config::alert_format;
  auto events = set_of(one_of<event>({{"node", event::node},
                                      {"fencing", event::fencing},
                                      {"resource", event::resource},
                                      {"attribute", event::attribute}}));
  row_list<alert> keys{
      key("program", &alert::program, path("/usr/local/bin/alert"),
          "Program to run for each event, with Pacemaker's `CRM_alert_*` variables. It runs as the daemon's user and "
          "must exist on every node except light nodes. Set either `program` or `url`."),
      key("url", &alert::url, url_or_secret("https://chat.example.com/hook"),
          "Webhook that receives a POST with one JSON object. A redirect counts as a failure. Needs `curl` on every "
          "node except light nodes.")
          .sensitive()
          .since(feature::alert_secrets, is_tagged("secret")),
      key("recipients", &alert::recipients,
          list_of(text(config::max_url, {"admin@example.com"}), 1, config::max_recipients),
          "Each recipient is notified separately, and is passed as `CRM_alert_recipient` or as `recipient` in the JSON "
          "object.")
          .sensitive(),
      key("events", &alert::events, events, "Kinds of events to send.")
          .by_default(events.write({usual_events.begin(), usual_events.end()})),
      key("params", &alert::params, parameters(), "Environment variables for `program`, or HTTP headers for `url`.")
          .sensitive()
          .since(feature::alert_secrets, has_secret),
      key("timestamp-format", &alert::timestamp_format, text(config::max_time_format, {"%H:%M"}),
          "Format of `CRM_alert_timestamp`, as for `date`.")
          .if_unset(R"(`"%H:%M:%S.%6N"`)"),
      key("timeout", &alert::timeout, time_span(1s, 10min), "Time limit of one call.").by_default(alert_timeout),
      key("min-severity", &alert::min_severity,
          one_of<rank>({{"info", rank::info}, {"warning", rank::warning}, {"critical", rank::critical}}),
          "Send only events of this severity or higher."),
      key("fold-repeats", &alert::fold_repeats, time_span(0s, 24h),
          "Send an event once, count its repeats for this long, then send one summary. `0s` sends every repeat."),
      key("user", &alert::user, text(config::max_user_name, {"nobody"}),
          "The user that runs `program` or calls `url`, with its groups.")
          .if_unset("the daemon's user"),
      key("ca-file", &alert::ca_file, path("/etc/troupe/ca.pem"),
          "PEM file with the certificate authorities to trust for `url`.")
          .if_unset("the system's"),
      key("proxy", &alert::proxy, url_or_secret("http://proxy.example.com:3128"),
          "Proxy for `url`, such as `http://proxy:3128`.")
          .sensitive()
          .since(feature::alert_secrets, is_tagged("secret")),
      key("format", &alert::format, one_of<body>({{"json", body::json}, {"slack", body::slack}}),
          "Body of the webhook. `json` has all fields. `slack` has only `text`."),
  };
  return section_by_name("alert", &config::cluster::alerts, config::max_alerts, name({"mail", "chat"}),
                         "Runs a program or calls a webhook when a node, a resource or fencing changes.", keys);
}

} // namespace troupe::conf::rows
