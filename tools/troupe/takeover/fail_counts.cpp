#include "tools/troupe/takeover/fail_counts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace troupe::cli::takeover {

namespace fail_counts_detail {

// Followed by RESOURCE#OPERATION_INTERVAL.
constexpr std::string_view count_prefix = "fail-count-", time_prefix = "last-failure-";
constexpr std::int64_t infinite_count = 1'000'000;

struct node_failures {
  std::int64_t count = 0, last = 0;
};

std::int64_t number_in(std::string_view text) {
  if (text.ends_with("INFINITY")) return text.starts_with('-') ? 0 : infinite_count;
  std::int64_t out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

std::int64_t unix_time(stamp at) {
  return std::chrono::floor<std::chrono::seconds>(at.time_since_epoch()).count();
}

// By resource and node.
std::map<std::pair<std::string, std::string>, node_failures> totals_of(const attribute_list& fail_counts) {
  std::map<std::pair<std::string, std::string>, node_failures> out;
  for (const auto& item : fail_counts) {
    const bool is_count = item.name.starts_with(count_prefix);
    const auto operation = item.name.substr((is_count ? count_prefix : time_prefix).size());
    auto& total = out[{operation.substr(0, operation.find('#')), item.node.text}];
    const auto number = number_in(item.value.value_or(""));
    if (is_count)
      total.count += std::clamp<std::int64_t>(number, 0, infinite_count);
    else
      total.last = std::max(total.last, number);
  }
  return out;
}

} // namespace fail_counts_detail

command::directive directive_for(const failure_ban& ban) {
  command::directive out{.kind = command::directive_kind::ban, .subject = ban.resource};
  out.note = "failed there under Pacemaker";
  out.node = node_name{ban.node};
  if (ban.promoted) out.role = config::role::promoted;
  if (ban.expires != 0) out.expires = stamp{std::chrono::seconds{ban.expires}};
  return out;
}

attribute_list fail_count_attributes(const std::string& cib) {
  using namespace fail_counts_detail;
  const auto document = parse_xml(cib);
  attribute_list out;
  for (const auto& state : document.select_nodes("/cib/status/node_state"))
    for (const auto& pair : state.node().select_nodes("transient_attributes/*/nvpair"))
      if (const std::string name = pair.node().attribute("name").value();
          name.starts_with(count_prefix) || name.starts_with(time_prefix))
        out.push_back({node_name{state.node().attribute("uname").value()}, command::lifetime::reboot, name,
                       pair.node().attribute("value").value()});
  return out;
}

attribute_list fail_count_attributes(const std::vector<console::failure_line>& failures) {
  using namespace fail_counts_detail;
  attribute_list out;
  for (const auto& f : failures) {
    if (f.count == 0) continue;
    // Troupe avoids a node after a failed start. Pacemaker does that with an infinite count.
    const bool of_start = f.failed_starts > 0;
    const auto add = [&](std::string_view prefix, std::string value) {
      out.push_back({f.node, command::lifetime::reboot,
                     fmt::format("{}{}#{}_0", prefix, f.resource.text, of_start ? "start" : "monitor"),
                     std::move(value)});
    };
    add(count_prefix, of_start ? "INFINITY" : std::to_string(f.count));
    add(time_prefix, std::to_string(unix_time(f.last)));
  }
  return out;
}

bool is_attribute_of(const command::attribute_item& item, const failure_ban& ban) {
  using namespace fail_counts_detail;
  return item.node.text == ban.node && std::ranges::any_of(std::array{count_prefix, time_prefix}, [&](auto prefix) {
           const auto name = std::string(prefix) + ban.resource;
           return item.name == name || item.name.starts_with(name + "#");
         });
}

std::vector<failure_ban> failure_bans(const attribute_list& fail_counts, const config::cluster& target, stamp now) {
  using namespace fail_counts_detail;
  std::vector<failure_ban> out;
  for (const auto& [key, total] : totals_of(fail_counts)) {
    const auto r = std::ranges::find(target.resources, resource_name{key.first}, &config::resource::name);
    if (r == target.resources.end() || total.count == 0) continue;
    const auto threshold = r->failure_threshold > 0 ? std::int64_t{r->failure_threshold} : infinite_count;
    // Below the threshold, a failed promotion with on-fail=demote still prevents the next one on that node.
    failure_ban ban{key.first, key.second, total.count < threshold};
    if (ban.promoted && !r->promotable) continue;
    if (r->failure_timeout && total.last > 0)
      ban.expires = total.last + std::chrono::ceil<std::chrono::seconds>(*r->failure_timeout).count();
    if (ban.expires == 0 || ban.expires > unix_time(now)) out.push_back(std::move(ban));
  }
  return out;
}

} // namespace troupe::cli::takeover
