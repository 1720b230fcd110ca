#include "tools/web/route_command.hpp"

#include "conf/toml/units.hpp"
#include "tools/client/views/since.hpp"
#include "tools/web/request.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>

namespace troupe::web {

namespace route_command {

struct words {
  std::vector<std::string> options, arguments;
  bool dry_run = false, settle = false;
};

// The error does not repeat the text, which may be a misplaced token.
result<void> check_name(const std::string& text, std::string_view place) {
  const auto colon = text.find(':'); // an instance of a numbered clone is NAME:NUMBER
  const bool is_instance = colon < text.size() - 1 && text.size() - colon <= max_instance_suffix &&
                           text.find_first_not_of("0123456789", colon + 1) == std::string::npos;
  if (auto fault = conf::name_fault(is_instance ? text.substr(0, colon) : text); !fault.empty())
    return failure(fmt::format("{}: {}", place, fault));
  return {};
}

result<void> check_time(const std::string& text, std::string_view place) {
  if (cli::parse_since(text, stamp{})) return {};
  return failure(fmt::format("{}: use an age such as 2h, or a time such as 2027-01-31T14:00:00Z", place));
}

result<void> add_argument(words& out, const std::string& text, std::string_view place) {
  return check_name(text, place).transform([&] { out.arguments.push_back(text); });
}

result<void> read_query(const route& r, std::string_view query, words& out) {
  const auto parameters = parameters_of(query);
  if (!parameters) return std::unexpected(parameters.error());
  if (parameters->size() > max_arguments) return failure(fmt::format("use at most {} parameters", max_arguments));
  for (const auto& [key, value] : *parameters) {
    const auto known = std::ranges::find(r.query, std::string_view(key), &query_parameter::name);
    if (known == r.query.end()) {
      std::string names;
      for (const auto& each : r.query) names += fmt::format("{}`{}`", names.empty() ? "" : ", ", each.name);
      return failure(names.empty() ? "this route takes no parameters" : "unknown parameter; use " + names);
    }
    const auto check = known->form == value_form::time ? check_time : check_name;
    if (auto checked = check(value, fmt::format("parameter `{}`", key)); !checked) return checked;
    if (known->option.empty())
      out.arguments.push_back(value);
    else
      out.options.push_back(fmt::format("{}={}", known->option, value));
  }
  return {};
}

result<void> read_arguments(const nlohmann::json& list, words& out) {
  if (!list.is_array() || !std::all_of(list.begin(), list.end(), [](const auto& each) { return each.is_string(); }))
    return failure("`arguments` must be a list of strings");
  for (std::size_t i = 0; i < list.size(); ++i)
    if (auto added = add_argument(out, list[i].get<std::string>(), fmt::format("`arguments[{}]`", i)); !added)
      return added;
  return {};
}

result<void> read_reason(const route& r, const nlohmann::json& value, words& out) {
  if (!value.is_string()) return failure("`reason` must be a string");
  const auto text = value.get<std::string>();
  if (text.empty()) return {};
  if (!r.takes_reason) return failure(fmt::format("`{}` records no reason. Remove `reason`.", r.command));
  if (text.find('\0') != std::string::npos) return failure("`reason` must not contain a NUL character");
  out.options.push_back("--reason=" + text);
  return {};
}

result<void> read_expiry(const route& r, const nlohmann::json& value, words& out) {
  if (!r.can_expire) return failure(fmt::format("`{}` cannot expire. Remove `expires`.", r.command));
  if (!value.is_string() || !conf::parse_duration(value.get<std::string>()))
    return failure(R"(`expires` must be a duration with a unit, such as "30m" or "1d")");
  out.options.push_back("--expires=" + value.get<std::string>());
  return {};
}

result<void> read_field(const route& r, const std::string& key, const nlohmann::json& value, words& out) {
  if (key == "arguments") return read_arguments(value, out);
  if (key == "reason") return read_reason(r, value, out);
  if (key == "expires") return read_expiry(r, value, out);
  if (key != "dry_run" && key != "settle")
    return failure("unknown field; use `arguments`, `reason`, `expires`, `dry_run` or `settle`");
  if (!value.is_boolean()) return failure(fmt::format("`{}` must be true or false", key));
  (key == "settle" ? out.settle : out.dry_run) = value.get<bool>();
  return {};
}

result<void> read_body(const route& r, std::string_view body, words& out) {
  const auto fields = nlohmann::json::parse(body, nullptr, /*allow_exceptions=*/false);
  if (!fields.is_object()) return failure(R"(the body must be a JSON object, such as {"arguments": ["n2"]})");
  for (const auto& each : fields.items())
    if (auto read = read_field(r, each.key(), each.value(), out); !read) return read;
  if (out.arguments.size() < r.least_arguments || out.arguments.size() > r.most_arguments)
    return failure(fmt::format("wrong number of `arguments`; `{}` takes {}", r.command, r.usage));
  return {};
}

result<void> read_input(const route& r, const route_input& in, words& out) {
  if (auto read = read_query(r, in.query, out); !read) return read;
  if (r.changes()) return read_body(r, in.body, out);
  if (r.placeholder.empty()) return {};
  return add_argument(out, std::string(in.path.substr(r.path.size())), "the end of the path");
}

} // namespace route_command

result<command_line> command_line_of(const route& r, const route_input& in, const std::string& socket) {
  route_command::words given;
  if (!r.action.empty()) given.arguments.emplace_back(r.action);
  if (auto read = route_command::read_input(r, in, given); !read) return std::unexpected(read.error());

  std::vector<std::string> out{std::string(r.command), "--json", "--socket=" + socket,
                               fmt::format("--wait={}s", route_daemon_wait.count())};
  if (!r.option.empty()) out.emplace_back(r.option);
  const bool settles = given.settle && !given.dry_run;
  if (given.dry_run) out.emplace_back("--dry-run");
  if (settles) out.emplace_back("--settle");
  if (r.changes() && !r.waits && !settles && !given.dry_run) out.emplace_back("--no-settle");
  if (settles || r.waits)
    out.push_back(fmt::format("--timeout={}s", (settles ? longest_settle : longest_route_wait).count()));
  out.insert(out.end(), given.options.begin(), given.options.end());
  if (!given.arguments.empty()) out.emplace_back("--");
  out.insert(out.end(), given.arguments.begin(), given.arguments.end());
  return command_line{std::move(out), settles};
}

} // namespace troupe::web
