// Alerts: programs run unchanged, with the same environment.
#include "conf/cluster/defaults.hpp"
#include "tools/pacemaker/cib/rules.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/draft.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::import_cib {

void drafter::alerts() {
  std::set<std::string> taken;
  for (const auto& from : from_.alerts) {
    auto said = [&](const cib::nv_sets& sets) {
      return cib::evaluate(
          sets, {.now = in_.now, .attribute = {}, .standard = {}, .provider = {}, .agent = {}, .op_name = {}});
    };
    auto meta = said(from.meta);
    if (auto enabled = meta.find("enabled"); enabled != meta.end() && !cib::is_true(enabled->second, true)) {
      remark("alert", fmt::format("alert {}: disabled; left out", from.id));
      continue;
    }
    config::alert a;
    a.name = config::alert_name(usable_name(from.id));
    if (from.path.empty() || from.path[0] != '/' || !taken.insert(a.name.text).second) {
      differs("alert",
              fmt::format("alert {}: the path is not absolute, or the name is already in use; left out", from.id));
      continue;
    }
    a.program = from.path;
    a.user = "hacluster"; // as Pacemaker runs it
    a.timeout = conf::alert_timeout;
    auto take = [&](config::alert& to, const cib::nv_sets& params, const std::map<cib::text, cib::text>& options) {
      for (const auto& [name, value] : said(params)) to.params[std::string{name}] = value;
      if (auto timeout = options.find("timeout"); timeout != options.end())
        if (auto ms = cib::to_interval_ms(timeout->second))
          to.timeout =
              std::clamp<duration>(std::chrono::milliseconds{*ms}, std::chrono::seconds{1}, std::chrono::minutes{10});
      if (auto format = options.find("timestamp-format"); format != options.end()) to.timestamp_format = format->second;
    };
    take(a, from.params, meta);
    a.events = {conf::usual_events.begin(), conf::usual_events.end()};
    if (!from.selected.empty()) a.events = from.selected;
    if (from.names_attributes)
      differs("alert",
              fmt::format("alert {}: receives changes of all attributes, not only the selected ones", from.id));
    // Who has options of his own has an alert of his own.
    const auto shared = a;
    std::size_t apart = 0;
    for (const auto& r : from.recipients) {
      auto own = shared;
      take(own, r.params, said(r.meta));
      if (!cib::is_true(said(r.meta)["enabled"], true)) {
        remark("alert", fmt::format("alert {}: its recipient {} is not enabled; left out", from.id, r.value));
      } else if (own == shared && a.recipients.size() < config::max_recipients) {
        a.recipients.emplace_back(r.value);
      } else {
        own.recipients = {std::string{r.value}};
        do own.name.text = fmt::format("{}-{}", a.name.text.substr(0, config::max_name - 8), ++apart);
        while (!taken.insert(own.name.text).second);
        out_.cluster.alerts.push_back(std::move(own));
      }
    }
    if (from.recipients.empty() || !a.recipients.empty()) out_.cluster.alerts.push_back(std::move(a));
  }
  for (auto& all = out_.cluster.alerts; all.size() > config::max_alerts; all.pop_back())
    differs("alert", fmt::format("alert {}: more than {} alerts; left out", all.back().name.text, config::max_alerts));
  std::ranges::sort(out_.cluster.alerts, {}, &config::alert::name);
  if (out_.cluster.alerts.empty()) return;
  // Pacemaker lets hacluster do everything. These two rights neither stop a resource nor fence a node by command.
  for (auto right : {config::right::attributes, config::right::cleanup}) out_.cluster.access[right] = {"hacluster"};
  remark("alert", "alert programs may query the cluster, set attributes and clean up failures. If they do more, add "
                  "hacluster to other keys of [access]");
}

} // namespace troupe::pacemaker::import_cib
