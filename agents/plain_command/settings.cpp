#include "agents/plain_command/settings.hpp"

#include "messages/config/secret_reference.hpp"
#include "messages/types/text.hpp"

#include <algorithm>

namespace troupe::agents::plain_command {

namespace settings_detail {

std::unexpected<parameter_fault> fault(std::string parameter, std::string what, std::string fix) {
  return std::unexpected(parameter_fault{std::move(parameter), std::move(what), std::move(fix)});
}

bool is_variable_name(std::string_view name) {
  const auto is_letter = [](char c) { return c == '_' || (lower_case(c) >= 'a' && lower_case(c) <= 'z'); };
  return !name.empty() && is_letter(name.front()) &&
         std::ranges::all_of(name, [&](char c) { return is_letter(c) || (c >= '0' && c <= '9'); });
}

// `rest` begins after the opening quote. Returns false if the quote is not closed.
bool take_quoted(std::string_view& rest, char quote, std::string& word) {
  constexpr std::string_view escapable = "\"\\$`\n";
  for (std::size_t at = 0; at < rest.size(); ++at) {
    if (rest[at] == quote) {
      rest.remove_prefix(at + 1);
      return true;
    }
    const bool escapes =
        quote == '"' && rest[at] == '\\' && at + 1 < rest.size() && escapable.find(rest[at + 1]) != escapable.npos;
    if (escapes) ++at;
    if (!escapes || rest[at] != '\n') word += rest[at];
  }
  return false;
}

// The quoting of a POSIX shell. Operators are refused: as arguments they would silently do something else.
std::expected<std::vector<std::string>, parameter_fault> split_words(std::string_view rest) {
  constexpr std::string_view operators = "|&;<>$`";
  std::vector<std::string> words;
  bool in_word = false;
  const auto word = [&]() -> std::string& {
    return std::exchange(in_word, true) ? words.back() : words.emplace_back();
  };
  while (!rest.empty()) {
    const char c = rest.front();
    rest.remove_prefix(1);
    if (ascii_whitespace.find(c) != std::string_view::npos) {
      in_word = false;
    } else if (c == '\'' || c == '"') {
      if (!take_quoted(rest, c, word()))
        return fault("command", "a quote in the command is not closed", "close it, or write a backslash before it");
    } else if (c == '\\') {
      if (rest.empty()) return fault("command", "the command ends with a backslash", "remove it, or double it");
      if (rest.front() != '\n') word() += rest.front();
      rest.remove_prefix(1);
    } else if (operators.find(c) != std::string_view::npos) {
      return fault("command", std::string("the command contains '") + c + "', but runs without a shell",
                   "put that argument in quotes, or use a shell: sh -c '...'");
    } else {
      word() += c;
    }
  }
  return words;
}

// 0 if the text is not a valid limit.
std::uint32_t open_files_in(std::string_view text) {
  constexpr std::uint32_t least = 16, most = 1'000'000'000; // Linux allows little more
  const auto number = parse_integer<std::uint32_t>(text).value_or(0);
  return number >= least && number <= most ? number : 0;
}

} // namespace settings_detail

std::expected<std::vector<std::string>, parameter_fault> read_arguments(std::string_view line) {
  using namespace settings_detail;
  auto words = split_words(line);
  if (!words) return words;
  if (words->empty() || words->front().empty())
    return fault("command", "the command is empty", "write the program and its arguments");
  const auto& first = words->front();
  if (const auto name = first.substr(0, first.find('=')); name != first && is_variable_name(name))
    return fault("command", "the command begins with the variable " + name + ", but runs without a shell",
                 "put /usr/bin/env before it. A resource also has the option --env, and the parameter env_" + name);
  return words;
}

std::optional<parameter_fault> check_shared_parameter(const std::string& name, const std::string& value) {
  using namespace settings_detail;
  if (name == "open_files" && open_files_in(value) == 0)
    return parameter_fault{name, "the limit of open files is not a number from 16 to 1000000000",
                           "write a number such as 65536"};
  if (!name.starts_with(variable_prefix)) return std::nullopt;
  const auto variable = name.substr(variable_prefix.size());
  if (is_variable_name(variable)) return std::nullopt;
  return parameter_fault{name, "'" + variable + "' is not a variable name",
                         "use letters, digits and '_', and do not begin with a digit"};
}

std::expected<settings, parameter_fault> read_settings(const config::parameters& given) {
  using namespace settings_detail;
  settings out;
  std::string line;
  for (const auto& [name, value] : given) {
    if (auto wrong = check_shared_parameter(name, value)) return std::unexpected(std::move(*wrong));
    if (name.starts_with(variable_prefix)) {
      out.variables[name.substr(variable_prefix.size())] = value;
      continue;
    }
    if (!config::secret_in(value).empty())
      return fault(name, name + " cannot be a secret, because the process list shows it",
                   "pass the secret in a variable: env_NAME = { secret = \"...\" }");
    if (name == "command") line = value;
    if (name == "user") out.user = value;
    if (name == "directory") out.directory = value;
    if (name == "open_files") out.open_files = open_files_in(value);
  }
  if (!out.directory.starts_with('/'))
    return fault("directory", "the directory is not an absolute path", "write a path that begins with '/'");
  auto arguments = read_arguments(line);
  if (!arguments) return std::unexpected(std::move(arguments.error()));
  out.arguments = std::move(*arguments);
  return out;
}

} // namespace troupe::agents::plain_command
