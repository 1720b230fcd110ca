#include "tools/troupe/catalog/drill.hpp"

#include "messages/config/node_kinds.hpp"
#include "messages/config/plugs.hpp"
#include "messages/config/trust.hpp"
#include "tools/client/views/json_values.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <fmt/format.h>

#include <sstream>

namespace troupe::cli::catalog {

namespace {

using console::check_kind;
using console::check_result;
using console::check_task;

constexpr duration resource_time_limit = std::chrono::minutes{5}; // its calls, and the wait for a free slot

constexpr std::array result_names{"passed", "skipped", "warning", "inconclusive", "unchecked", "failed"};

void resolve_inconclusive(std::vector<check_report>& reports) {
  auto key_of = [](const check_report& r) { return std::pair(r.subject, console::conditions_of(r.line)); };
  std::set<decltype(key_of(reports.front()))> passed;
  for (const auto& r : reports)
    if (r.line.result == check_result::passed) passed.insert(key_of(r));
  for (auto& r : reports)
    if (r.line.result == check_result::inconclusive && passed.contains(key_of(r))) r.line.result = check_result::failed;
}

nlohmann::ordered_json check_json(const check_report& r) {
  using json = nlohmann::ordered_json;
  const auto& line = r.line;
  return {{"node", r.node.text},
          {"resource", text_or_null(r.task == check_task::device ? "" : r.subject)},
          {"device", text_or_null(r.task == check_task::device ? r.subject : "")},
          {"check", console::check_name(line.kind)},
          {"result", result_names.at(static_cast<std::size_t>(line.result))},
          {"item", text_or_null(line.item)},
          {"target", text_or_null(line.target.text)},
          {"missing_dependency", text_or_null(line.missing_dependency.text)},
          {"exit_code", line.exit_code ? json(*line.exit_code) : json()},
          {"detail", line.detail},
          {"output", line.output}};
}

std::string heading_of(const check_report& r) {
  const auto& line = r.line;
  if (r.subject.empty()) return r.node.text;
  auto where = r.subject + (r.task == check_task::device ? " from " : " on ") + r.node.text;
  if (line.kind == check_kind::device) return where + ", monitor";
  if (line.kind == check_kind::plug) return fmt::format("{}, target {} (plug {})", where, line.target.text, line.item);
  bool has_item = line.kind != check_kind::validate && !line.item.empty();
  return where + ", " + console::check_name(line.kind) + (has_item ? " " + line.item : "");
}

void print_check(const check_report& r) {
  constexpr int indent = 14;
  const auto& line = r.line;
  const auto* label =
      line.result == check_result::failed ? "FAILED" : result_names.at(static_cast<std::size_t>(line.result));
  fmt::print("{:{}}{}{}\n", label, indent, heading_of(r), line.detail.empty() ? "" : ": " + line.detail);
  std::istringstream output(line.output);
  for (std::string text; std::getline(output, text);)
    if (line.detail.find(text) == std::string::npos) fmt::print("{:{}}| {}\n", "", indent, text);
  if (line.result == check_result::inconclusive)
    fmt::print("{:{}}{} depends on {}, which is not active on {}. This may be the only cause.\n", "", indent, r.subject,
               line.missing_dependency.text, r.node.text);
}

} // namespace

std::vector<check_job> resource_jobs(const config::cluster& c, const std::set<resource_name>& resources) {
  std::vector<check_job> out;
  std::set<resource_name> addresses;
  for (const auto& r : c.resources)
    if (config::is_address(r) && !r.drill) addresses.insert(r.name);
  for (const auto& n : c.nodes) {
    auto never = config::never_on(c, n.name);
    for (const auto& r : resources)
      if (!n.witness && !never.contains(r))
        out.push_back({n.name, check_task::resource, r.text, resource_time_limit, {}, addresses.contains(r)});
  }
  return out;
}

std::vector<check_job> device_jobs(const config::cluster& c, const std::vector<std::string>& names) {
  std::vector<check_job> out;
  for (const auto& d : c.devices) {
    if (!names.empty() && std::ranges::count(names, d.name.text) == 0) continue;
    auto calls = 2 + std::ssize(d.targets); // metadata, monitor and the plugs
    for (const auto& [target, plugs] : d.plugs) calls += std::ssize(config::plugs_in(plugs, d)) - 1;
    for (const auto& n : c.nodes) // a periodic check may have to finish first
      if (config::uses_device(c, n.name, d))
        out.push_back({n.name, check_task::device, d.name.text, 2 * calls * d.timeout + d.budget});
  }
  return out;
}

int show_checks(const talk_options& o, std::vector<check_report> reports, bool verbose) {
  resolve_inconclusive(reports);
  std::ranges::stable_sort(reports, {}, [](const check_report& r) { return std::tie(r.task, r.subject, r.node); });
  bool ok = std::ranges::none_of(reports, [](const auto& r) { return r.line.result >= check_result::unchecked; });
  auto checks = nlohmann::ordered_json::array();
  std::map<check_result, std::size_t> counts;
  for (const auto& r : reports) {
    ++counts[r.line.result];
    if (o.json)
      checks.push_back(check_json(r));
    else if (verbose || r.line.result >= check_result::warning)
      print_check(r);
  }
  std::vector<std::string> totals;
  for (const auto& [result, count] : counts)
    totals.push_back(fmt::format("{} {}", count,
                                 result == check_result::warning ? "with a warning"
                                                                 : result_names.at(static_cast<std::size_t>(result))));
  if (o.json)
    print({{"ok", ok}, {"checks", checks}});
  else if (totals.empty())
    std::puts("There is nothing to check.");
  else
    fmt::print("Checks: {}.\n", fmt::join(totals, ", "));
  return ok ? good : bad;
}

} // namespace troupe::cli::catalog
