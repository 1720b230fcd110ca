#include "tools/troupe/change_flags.hpp"

#include "messages/types/assert.hpp"
#include "messages/types/utf8.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

void add_change_flags(CLI::App& sub, talk_options& o) {
  sub.add_flag("--dry-run", o.dry_run, "Check and show the plan, but change nothing");
  sub.add_flag("--yes", o.yes, "Do not ask for confirmation");
  sub.add_flag("--if-needed", o.if_needed, "Succeed if there is nothing to do");
}

static void add_verbose_flag(CLI::App& sub, talk_options& o) {
  sub.add_flag("-v,--verbose", o.verbose, "Show the whole plan, and then make the change");
}

void add_request_options(CLI::App& sub, talk_options& o) {
  add_change_flags(sub, o);
  add_verbose_flag(sub, o);
  add_settle_options(sub, o);
  add_talk_options(sub, o);
}

void add_operation_options(CLI::App& sub, talk_options& o) {
  add_change_flags(sub, o);
  add_verbose_flag(sub, o);
  o.settle = true;
  auto* waits = add_default_settle_flag(sub);
  sub.add_flag_callback(
         "--no-settle", [&o] { o.settle = false; }, "Return when the cluster has accepted the operation")
      ->excludes(waits);
  add_talk_options(sub, o);
}

void add_reason_option(CLI::App& sub, std::string& note) {
  sub.add_option(reason_names, note, "The reason, recorded in the history")->check([](const std::string& text) {
    if (text.size() > command::max_note) return std::string("must be at most 1024 bytes long");
    const bool plain = std::ranges::none_of(text, [](unsigned char c) { return c == 127 || c < ' '; });
    return plain && valid_utf8(text) ? std::string() : std::string("must be one line of plain UTF-8 text");
  });
}

int after_catch_up(const talk_options& o, const work& run) {
  const console::ask_status barrier{.up_to_date = true, .scope = console::status_scope::nodes};
  const auto status = answer_to<console::node_status>(o, barrier);
  return status ? run() : fail(o, status.error());
}

bool asks_for_confirmation(const talk_options& o) {
  return on_terminal() && !o.yes && !o.dry_run;
}

bool confirmed(const talk_options& o, const std::string& question) {
  std::fflush(stdout);
  return !asks_for_confirmation(o) || typed(question, "yes");
}

bool confirmed_by_name(const talk_options& o, const std::string& question, const std::string& name) {
  std::fflush(stdout);
  return o.yes || o.dry_run || typed(question, name);
}

std::vector<std::string> split_at_commas(const std::vector<std::string>& arguments) {
  std::vector<std::string> out;
  for (const auto& argument : arguments)
    for (std::size_t at = 0, end = 0; at <= argument.size(); at = end + 1) {
      end = std::min(argument.find(',', at), argument.size());
      out.push_back(argument.substr(at, end - at));
    }
  return out;
}

// To several commands, an empty name means everything. So it must not slip into a list.
static std::vector<std::string> separate_names(const std::string& word, const std::vector<std::string>& arguments) {
  std::vector<std::string> names;
  const auto given = split_at_commas(arguments);
  for (const auto& name : given) {
    if (std::ranges::count(names, name) == 0) names.push_back(name);
    if (names.size() > console::max_tried_changes)
      throw CLI::ValidationError(word, fmt::format("give at most {} names", console::max_tried_changes));
  }
  if (given.size() > 1 && std::ranges::count(names, std::string()) > 0)
    throw CLI::ValidationError(word, "a name is empty");
  return names;
}

CLI::Option* add_names(CLI::App& sub, const std::string& word, std::vector<std::string>& names,
                       const std::string& what) {
  return sub.add_option_function<std::vector<std::string>>(
      word, [word, &names](const std::vector<std::string>& given) { names = separate_names(word, given); }, what);
}

CLI::Option* add_name_list(CLI::App& sub, const std::string& word, std::vector<std::string>& names,
                           const std::string& what) {
  return sub.add_option_function<std::string>(
      word, [word, &names](const std::string& given) { names = separate_names(word, {given}); },
      what + "; separate several with commas");
}

nlohmann::ordered_json with_changed(const talk_options& o, nlohmann::ordered_json result, bool changes) {
  result["changed"] = changes && !o.dry_run;
  if (o.dry_run) {
    result["dry_run"] = true;
    result["would_change"] = changes;
  }
  if (auto warnings = reported_warnings(); !warnings.empty() && !result.contains("warnings"))
    result["warnings"] = std::move(warnings);
  return result;
}

int end_dry_run(const talk_options& o, bool changes, nlohmann::ordered_json fields) {
  TROUPE_ASSERT(o.dry_run, "only a dry run ends here");
  if (o.json)
    print(with_changed(o, std::move(fields), changes));
  else
    std::puts(changes ? "Dry run: nothing was changed." : "Dry run: there is nothing to do.");
  return good;
}

int unchanged(const talk_options& o, const std::string& state, nlohmann::ordered_json fields) {
  if (o.json)
    print(with_changed(o, std::move(fields), false));
  else
    fmt::print("Nothing to do: {}.\n", state);
  return good;
}

int nothing_to_do(const talk_options& o, const console::refusal_cause& cause, const std::string& why,
                  const std::string& state, nlohmann::ordered_json fields) {
  return o.if_needed ? unchanged(o, state, std::move(fields)) : fail(o, cause, why);
}

int for_each_name(const talk_options& o, const std::vector<std::string>& names,
                  const std::function<int(std::size_t)>& act) {
  if (names.size() == 1) return act(0);
  auto results = nlohmann::ordered_json::array();
  nlohmann::ordered_json out;
  bool changes = false;
  int status = good;
  for (std::size_t i = 0; i < names.size() && status == good; ++i) {
    auto one = nlohmann::ordered_json::object();
    status = with_json_held(one, [&] { return act(i); });
    changes = changes || one.value("changed", false) || one.value("would_change", false);
    if (status != good) {
      out["error"] = one.value("error", std::string());
      for (const auto* field : {"kind", "subjects"})
        if (one.contains(field)) out[field] = one[field];
      const std::vector rest(names.begin() + static_cast<std::ptrdiff_t>(i) + 1, names.end());
      if (!rest.empty()) fail(fmt::format("nothing was done for {}", fmt::join(rest, ", ")));
    }
    one["name"] = names[i];
    results.push_back(std::move(one));
  }
  out["results"] = std::move(results);
  if (o.json) print(with_changed(o, std::move(out), changes));
  return status;
}

} // namespace troupe::cli
