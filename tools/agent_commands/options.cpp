#include "tools/agent_commands/options.hpp"

#include "agents/metadata.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <charconv>

namespace troupe::agent_commands {

options::options(std::vector<option> known, const std::vector<std::string>& words, exit_code if_unknown) {
  known.push_back({'V', "verbose"});
  auto read = read_arguments(known, words);
  if (!read) throw command_error(if_unknown, read.error().text + ". Troupe supports only some of Pacemaker's options.");
  given_ = std::move(*read);
}

std::vector<given> options::all_of(const std::set<std::string_view>& names) {
  std::vector<given> out;
  for (const auto& each : given_) {
    if (!names.contains(each.name)) continue;
    read_.insert(each.name);
    out.push_back(each);
  }
  return out;
}

given options::command(const std::set<std::string_view>& names) {
  auto all = all_of(names);
  return all.empty() ? given{} : all.back();
}

std::optional<std::string> options::value(std::string_view name) {
  auto last = command({name});
  return last.name.empty() ? std::nullopt : std::optional(last.value);
}

std::string options::required(std::string_view name) {
  auto found = value(name).value_or("");
  if (found.empty()) throw command_error(usage, fmt::format("--{} is required", name));
  return found;
}

duration options::time(std::string_view name, duration otherwise) {
  auto text = value(name);
  if (!text) return otherwise;
  if (auto read = agents::parse_time(*text)) return *read;
  throw command_error(usage, "'" + *text + "' is not a valid duration: use a number of seconds");
}

bool options::wants_xml() {
  auto format = value("output-as").value_or("text");
  if (format != "text" && format != "xml")
    throw command_error(usage, "unknown output format '" + format + "': use text or xml");
  return format == "xml";
}

void options::refuse_unread() const {
  for (const auto& each : given_) {
    if (each.name.empty() && !each.value.empty())
      throw command_error(usage, "unexpected argument '" + each.value + "'");
    if (!each.name.empty() && !read_.contains(each.name))
      throw command_error(unimplemented, fmt::format("Troupe does not support --{} in this call", each.name));
  }
}

std::optional<bool> flag_of(const std::string& word) {
  auto lower = lower_case(word);
  for (const auto* yes : {"true", "on", "yes", "y", "1"})
    if (lower == yes) return true;
  for (const auto* no : {"false", "off", "no", "n", "0"})
    if (lower == no) return false;
  return {};
}

std::optional<std::chrono::seconds> parse_iso_duration(std::string_view text) {
  using namespace std::chrono_literals;
  constexpr auto max_duration = 24h * 3653;
  std::chrono::seconds total{};
  auto skip = [&](char letter) {
    bool found = text.starts_with(letter);
    if (found) text.remove_prefix(1);
    return found;
  };
  auto add = [&](char unit, std::chrono::seconds length) {
    std::uint32_t count = 0;
    auto [end, bad] = std::from_chars(text.begin(), text.end(), count);
    if (bad != std::errc{} || end == text.end() || *end != unit) return;
    total += count * length;
    text = {end + 1, text.end()};
  };
  if (!skip('P')) return {};
  add('W', 7 * 24h);
  add('D', 24h);
  bool has_time = skip('T'); // Pacemaker also accepts P1H and P30S
  add('H', 1h);
  if (has_time) add('M', 1min);
  add('S', 1s);
  return text.empty() && total > 0s && total <= max_duration ? std::optional(total) : std::nullopt;
}

} // namespace troupe::agent_commands
