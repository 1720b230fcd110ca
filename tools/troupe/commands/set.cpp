// troupe set KEY VALUE, or KEY=VALUE...: single values of the configuration.
#include "conf/cluster/set_key.hpp"
#include "tools/troupe/catalog/key_arguments.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace set_command {

// The parser would split a value in brackets if all arguments were one list.
struct options : change_options {
  std::string first;
  std::optional<std::string> second;
  std::vector<std::string> more;
  bool unset = false;
};

// A name in quotes may contain '='.
std::size_t end_of_key(const std::string& text) {
  char quote = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (quote == 0 && text[i] == '=') return i;
    if (quote == '"' && text[i] == '\\')
      ++i;
    else if (text[i] == quote)
      quote = 0;
    else if (quote == 0 && (text[i] == '"' || text[i] == '\''))
      quote = text[i];
  }
  return std::string::npos;
}

result<std::vector<conf::key_change>> changes_in(const options& o) {
  const auto several = failure("write KEY VALUE for one key, or KEY=VALUE for each of several keys");
  const bool assigns = end_of_key(o.first) != std::string::npos;
  if (o.unset == (assigns || o.second)) return failure("give either a value or --unset");
  if (!assigns && !o.more.empty()) return several;
  if (!assigns) return std::vector{o.unset ? conf::key_change{o.first} : catalog::change_of_key(o.first, *o.second)};
  std::vector<std::string> arguments{o.first};
  if (o.second) arguments.push_back(*o.second);
  arguments.insert(arguments.end(), o.more.begin(), o.more.end());
  std::vector<conf::key_change> out;
  for (const auto& text : arguments) {
    const auto end = end_of_key(text);
    if (end == std::string::npos) return several;
    const auto key = text.substr(0, end);
    if (std::ranges::count(out, key, &conf::key_change::key) > 0)
      return failure("key '" + key + "' is given twice; remove one");
    out.push_back(catalog::change_of_key(key, text.substr(end + 1)));
  }
  return out;
}

int run(const options& o) {
  const auto changes = changes_in(o);
  if (!changes) return fail(o, changes.error().text, usage);
  return with_current_configuration(o, [&](const console::config_answer& now) {
    auto sections = conf::sections_of(now.configuration);
    result<std::string> text;
    for (const auto& change : *changes) {
      text = conf::set_key(sections, change);
      if (!text) return fail(o, because(refusal_kind::invalid_argument, {{"key", change.key}}), text.error().text);
    }
    auto file = read_text_to_run(o, generated_text, *text);
    if (!file.cluster) return refuse(o, file);
    return change_part(o, now, std::move(*file.cluster), file.found);
  });
}

} // namespace set_command

void add_set(CLI::App& troupe, work& chosen) {
  auto& sub = declare(
      troupe, "set", "Change single keys of the configuration",
      "  troupe set resource.site.params.port 8080\n"
      "  troupe set cluster.tolerate 3s -m 'a slow switch'\n"
      "  troupe set resource.db.stickiness=100 access.cleanup=alice,bob\n"
      "  troupe set resource.site.params.port --unset\n"
      "  troupe set 'resource.db.monitor[1].on-fail' fence\n"
      "  troupe set cluster.health.yellow -- -infinity\n"
      "KEY is a key of cluster.toml(5) with its section. Monitors are counted from 0. The command shows the plan\n"
      "and, on a terminal, asks for confirmation. `troupe rollback` undoes the change.");
  auto o = std::make_shared<set_command::options>();
  sub.add_option("KEY", o->first, "Section and key, or KEY=VALUE")->required();
  sub.add_option("VALUE", o->second, "Value as in cluster.toml; a string needs no quotes, and a list no brackets");
  sub.add_option("MORE", o->more, "After KEY=VALUE: further keys in that form, for the same change");
  sub.add_flag("--unset", o->unset, "Remove the key, so that its default applies");
  add_change_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return set_command::run(*o); }; });
}

} // namespace troupe::cli
