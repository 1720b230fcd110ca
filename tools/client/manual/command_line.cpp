#include "tools/client/manual/command_line.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace troupe::manual {

namespace {

// "TEXT:{on,off}" is how the parser writes what a value must be one of.
std::vector<std::string> choices_of(const std::string& type) {
  std::vector<std::string> out;
  auto begin = type.find('{');
  auto end = type.find('}', begin);
  if (begin == std::string::npos || end == std::string::npos) return out;
  std::string one;
  for (auto c : type.substr(begin + 1, end - begin - 1) + ",")
    if (c != ',')
      one += c;
    else
      out.push_back(std::move(one)), one.clear();
  return out;
}

struct meaning {
  std::string_view word;
  kind is;
  std::string_view named{};
};
constexpr std::array<meaning, 11> meanings{{{"FILE", kind::file},
                                            {"SOCKET", kind::file},
                                            {"DIR", kind::folder},
                                            {"SUBJECT", kind::name},
                                            {"NODE", kind::name, "nodes"},
                                            {"RESOURCE", kind::name, "resources"},
                                            {"ALERT", kind::name, "alerts"},
                                            {"TICKET", kind::name, "tickets"},
                                            {"SECRET", kind::name, "secrets"},
                                            {"VERSION", kind::name, "versions"},
                                            {"KEY", kind::name, "keys"}}};

void set_kind(option& o, const std::string& type) {
  if (!o.choices.empty()) {
    o.value = kind::choice;
    return;
  }
  const auto* found =
      std::ranges::find_if(meanings, [&](const meaning& m) { return m.word == type || m.word == o.word; });
  if (found == meanings.end()) return;
  o.value = found->is;
  o.named = found->named;
}

option read(const CLI::Option& from) {
  option out;
  for (const auto& name : from.get_snames()) out.names.push_back("-" + name);
  for (const auto& name : from.get_lnames()) out.names.push_back("--" + name);
  out.what = from.get_description();
  out.required = from.get_required();
  out.repeated = from.get_items_expected_max() > 1;
  auto type = from.get_type_name();
  if (from.get_items_expected_max() > 0) {
    out.choices = choices_of(type);
    auto plain = type.substr(0, type.find_first_of(": "));
    out.word = from.get_positional() ? from.get_name(true) : plain;
    if (out.word.empty()) out.word = "VALUE";
    set_kind(out, plain);
  }
  return out;
}

void read_options(const CLI::App& app, command& into) {
  for (const auto* each : app.get_options()) {
    auto o = read(*each);
    if (!o.names.empty()) into.options.push_back(o);
    o.names.clear(); // a value may be both a positional argument and an option
    if (each->get_positional()) into.places.push_back(std::move(o));
  }
  for (const auto* group : app.get_subcommands({}))
    if (group->get_name().empty()) read_options(*group, into); // options of which one is to be chosen
}

command read_command(const CLI::App& app) {
  command out{app.get_name(), app.get_description(), app.get_footer(), {}, {}, app.get_group()};
  read_options(app, out);
  return out;
}

} // namespace

program read(const CLI::App& app) {
  program out{read_command(app), {}};
  for (const auto* sub : app.get_subcommands({}))
    if (!sub->get_name().empty()) out.commands.push_back(read_command(*sub));
  return out;
}

} // namespace troupe::manual
