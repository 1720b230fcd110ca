#include "agents/secret_processes.hpp"

#include "agents/alert/call.hpp"
#include "agents/alert/run_as.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "agents/ocf/operation.hpp"
#include "agents/text.hpp"
#include "conf/secrets.hpp"
#include "messages/config/secret_reference.hpp"

#include <algorithm>
#include <array>
#include <functional>

namespace troupe::agents {

namespace {

struct revealed {
  std::vector<std::string> values; // to be masked
  std::string missing;             // the name of one that this node cannot read
};

void reveal_environment(command& run, const secret_processes::finder& find, revealed& out) {
  for (auto at = run.environment.begin(); at != run.environment.end();) {
    auto name = std::string(config::secret_in(at->second));
    auto value = name.empty() ? std::nullopt : find(name);
    if (value) {
      at->second = *value;
      out.values.push_back(std::move(*value));
    } else if (!name.empty()) {
      out.missing = name;
      at = run.environment.erase(at);
      continue;
    }
    ++at;
  }
}

// Lines of `name=value`.
void reveal_input(command& run, const secret_processes::finder& find, revealed& out) {
  auto mark = "=" + std::string(config::secret_mark);
  for (auto at = run.input.find(mark); at != std::string::npos; at = run.input.find(mark, at + 1)) {
    auto begin = at + mark.size(), end = std::min(run.input.find('\n', at), run.input.size());
    auto name = run.input.substr(begin, end - begin);
    auto value = find(name);
    if (!value) out.missing = name;
    run.input.replace(at + 1, end - at - 1, value.value_or(""));
    if (value) out.values.push_back(std::move(*value));
  }
}

// In curl's configuration, a reference is the end of a quoted word.
void reveal_curl_input(command& run, const secret_processes::finder& find, revealed& out) {
  for (auto at = run.input.find(config::secret_mark); at != std::string::npos;
       at = run.input.find(config::secret_mark, at + 1)) {
    const auto begin = at + config::secret_mark.size(), end = std::min(run.input.find('"', at), run.input.size());
    const auto name = run.input.substr(begin, end - begin);
    auto value = find(name);
    if (!value) out.missing = name;
    const auto word = curl_word(value.value_or(""));
    run.input.replace(at, end - at, word, 1, word.size() - 2);
    if (value) out.values.push_back(std::move(*value));
  }
}

// Not the name of a file that has one; and nothing as short as "off", which a fence agent answers with.
bool is_password(std::string_view name, std::string_view value) {
  constexpr std::size_t shortest = 4;
  constexpr std::string_view of_resource = "OCF_RESKEY_";
  if (name.starts_with(alert::variable_prefix)) name.remove_prefix(alert::variable_prefix.size());
  if (name.starts_with(of_resource)) name.remove_prefix(of_resource.size());
  return conf::is_secret_name(name) && value.size() >= shortest && !conf::is_file_parameter(name);
}

void add_plain_passwords(const command& run, std::vector<std::string>& to) {
  const auto add_embedded = [&](std::string_view text) {
    for (auto& password : conf::embedded_passwords(text)) to.push_back(std::move(password));
  };
  for (const auto& [name, value] : run.environment)
    if (is_password(name, value)) to.push_back(value);
  for (const auto& [name, value] : run.environment)
    if (name.starts_with("OCF_RESKEY_") && !name.starts_with("OCF_RESKEY_CRM_meta_")) add_embedded(value);
  for (std::string_view rest = run.input; !rest.empty();) {
    auto line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    auto equals = line.find('=');
    if (equals == std::string_view::npos) continue;
    const auto value = line.substr(equals + 1);
    if (is_password(line.substr(0, equals), value)) to.emplace_back(value);
    add_embedded(value);
  }
  std::string words;
  for (const auto& argument : run.arguments) words += argument + " ";
  add_embedded(words);
}

bool begins_something(const command& run) {
  static constexpr std::array actions{"start", "promote", "migrate_from"};
  return !run.input.empty() || (run.arguments.size() > 1 && std::ranges::count(actions, run.arguments[1]) > 0);
}

void mask_output(exited& ended, const std::vector<std::string>& values, std::shared_ptr<const conf::secrets> of_node) {
  if (ended.output.empty() && ended.error_output.empty()) return;
  conf::secrets known;
  known.set_base(std::move(of_node));
  for (const auto& value : values) known.learn_value(value);
  ended.output = known.masked_values_in(ended.output);
  ended.error_output = known.masked_values_in(ended.error_output);
}

// Metadata is parsed, and needs no secret.
bool prints_metadata(const command& run) {
  return run.input.find("action=metadata\n") != std::string::npos ||
         (run.arguments.size() > 1 && run.arguments[1] == "meta-data");
}

} // namespace

secret_processes::secret_processes(processes& real, finder find, const variable_map& variables, conf::local_secrets all)
  : real_(real)
  , find_(std::move(find))
  , all_(std::move(all)) {
  auto known = std::make_shared<conf::secrets>();
  for (const auto& [name, value] : variables) known->learn_variable(name, value);
  variables_ = std::move(known);
  for (const auto& [name, value] : variables) variable_names_.push_back(name);
}

std::vector<std::string> secret_processes::with_former(const std::string& slice,
                                                       const std::vector<std::string>& present) {
  if (!told_.contains(slice)) {
    if (present.empty()) return {};
    if (told_.size() == max_slices_told) told_.erase(told_.begin());
  }
  auto& all = told_[slice];
  for (const auto& value : present) {
    std::erase(all, value);
    all.push_back(value);
  }
  while (all.size() > present.size() + max_former_passwords) all.erase(all.begin());
  return all;
}

void secret_processes::run(const scope_name& scope, command run, done on_end) {
  revealed all;
  const bool describes = prints_metadata(run);
  reveal_environment(run, find_, all);
  const bool is_alert = scope.slice.starts_with(alert::slices);
  if (is_alert)
    reveal_curl_input(run, find_, all);
  else
    reveal_input(run, describes ? [](const std::string&) { return std::optional<std::string>(""); } : find_, all);
  if (!all.missing.empty() && (is_alert || begins_something(run))) {
    auto prefix = run.input.empty() && !is_alert ? std::string(ocf::exit_reason_prefix) : std::string();
    return on_end(exited{static_cast<int>(ocf::code::configured),
                         false,
                         {},
                         prefix + "secret " + all.missing + " is not set for this node; run `troupe secret set " +
                             all.missing + "`\n"});
  }
  if (describes) return real_.run(scope, std::move(run), std::move(on_end));
  add_plain_passwords(run, all.values);
  std::erase(all.values, "");
  all.values = with_former(scope.slice, all.values);
  // Troupe's own calls, such as those of systemctl, do not get the variables.
  const bool has_variables =
      std::ranges::all_of(variable_names_, [&](const std::string& name) { return run.environment.contains(name); });
  auto of_node = run.output_is_prose && all_ ? all_() : run.output_is_prose || has_variables ? variables_ : nullptr;
  real_.run(scope, std::move(run),
            [values = std::move(all.values), of_node = std::move(of_node), on_end = std::move(on_end)](outcome how) {
              if (auto* ended = std::get_if<exited>(&how)) mask_output(*ended, values, of_node);
              on_end(std::move(how));
            });
}

} // namespace troupe::agents
