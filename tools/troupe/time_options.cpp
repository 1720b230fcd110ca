#include "tools/troupe/time_options.hpp"

namespace troupe::cli {

result<duration> parse_time_option(const std::string& text, const time_limits& limits) {
  const bool number = !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
  auto read = conf::parse_duration_up_to(number && limits.bare_seconds ? text + "s" : text,
                                         std::max(limits.most, conf::longest));
  if (read && *read < limits.least) return failure("use at least " + conf::text_of(limits.least));
  if (read && *read > limits.most) return failure("use at most " + conf::text_of(limits.most));
  return read;
}

static CLI::Option* add_checked_time(CLI::App& sub, const std::string& name, const std::string& what,
                                     const time_limits& limits, const std::function<void(duration)>& store) {
  return sub
      .add_option_function<std::string>(
          name, [limits, store](const std::string& text) { store(parse_time_option(text, limits).value()); }, what)
      ->type_name("TIME")
      ->check([limits](const std::string& text) {
        const auto read = parse_time_option(text, limits);
        return read ? std::string() : read.error().text;
      });
}

CLI::Option* add_duration_option(CLI::App& sub, const std::string& name, duration& value, const std::string& what,
                                 const time_limits& limits) {
  return add_checked_time(sub, name, what, limits, [&value](duration read) { value = read; });
}

CLI::Option* add_duration_option(CLI::App& sub, const std::string& name, std::optional<duration>& value,
                                 const std::string& what) {
  return add_checked_time(sub, name, what, {}, [&value](duration read) { value = read; });
}

CLI::Option* add_wait_option(CLI::App& sub, unsigned& seconds, const std::string& what) {
  const auto store = [&seconds](duration read) {
    seconds = static_cast<unsigned>(std::chrono::ceil<std::chrono::seconds>(read).count());
  };
  return add_checked_time(sub, "--wait", what, {std::chrono::seconds{1}, std::chrono::hours{1}}, store)
      ->default_str(conf::text_of(std::chrono::seconds{seconds}));
}

} // namespace troupe::cli
