// troupe diff [OLD] [NEW]: what is different between two configurations.
#include "conf/cluster/difference.hpp"
#include "conf/reader_view.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <algorithm>

namespace troupe::cli {

namespace diff_command {

struct options : file_options {
  std::vector<std::string> what;
};

struct side {
  std::string name; // "version 44", "cluster.toml"
  config::cluster configuration;
};
using use_side = std::function<int(side)>;

// A number is a version, all else a file; unset: the one in force.
int with_side(const options& o, const std::optional<std::string>& what, const use_side& use) {
  auto version = what ? parse_integer(*what) : std::nullopt;
  if (what && !version) {
    const auto use_file = [&](const config::cluster* active_nodes) {
      auto file = read_cluster(*what, active_nodes);
      return file.cluster ? use({*what, std::move(*file.cluster)}) : refuse(o, file);
    };
    if (!o.keep_nodes) return use_file(nullptr);
    return with_configuration(o, {}, [&](const console::config_answer& a) { return use_file(&a.configuration); });
  }
  return with_configuration(o, version, [&](const console::config_answer& a) {
    return use({"version " + std::to_string(a.version.value), a.configuration});
  });
}

std::vector<console::change_line> lines_of(const std::vector<conf::change>& changes) {
  std::vector<console::change_line> out;
  for (const auto& c : changes) {
    auto kind = c.kind == conf::change::what::added     ? console::change_kind::added
                : c.kind == conf::change::what::removed ? console::change_kind::removed
                                                        : console::change_kind::changed;
    out.push_back({kind, c.subject, c.details, c.restarts});
  }
  return out;
}

int compare(const options& o, const side& before, const side& after) {
  const bool is_partial = conf::has_hidden_values(before.configuration) || conf::has_hidden_values(after.configuration);
  const auto visible = [&](const side& s) { return is_partial ? conf::reader_view(s.configuration) : s.configuration; };
  auto changes = lines_of(conf::difference(visible(before), visible(after)));
  if (o.json)
    print({{"from", before.name}, {"to", after.name}, {"changes", changes_json(changes)}});
  else if (changes.empty())
    std::printf("%s and %s %s\n", before.name.c_str(), after.name.c_str(),
                is_partial ? "have no visible difference" : "are the same");
  else
    std::printf("from %s to %s\n%s", before.name.c_str(), after.name.c_str(), changes_text(changes).c_str());
  if (is_partial) fail("values that are hidden from read-only users were not compared. Run the command as root.");
  return changes.empty() && !is_partial ? good : bad;
}

// The newest that is in force no more.
int with_previous(const options& o, const std::function<int(const std::string&)>& use) {
  return ask_for<console::version_list>(o, console::ask_versions{}, [&](const console::version_list& all) {
    auto old = std::ranges::find(all.versions, false, &console::version_line::in_force);
    if (old == all.versions.end())
      return fail(o, because(refusal_kind::unknown_version),
                  "no earlier configuration is stored; to compare with a file, run `troupe diff FILE`");
    return use(std::to_string(old->version.value));
  });
}

int run(const options& o) {
  if (o.what.empty()) {
    return with_previous(o, [&](const std::string& old) {
      auto asked = o;
      asked.what = {old};
      return run(asked);
    });
  }
  bool file = o.what.size() == 1 && !parse_integer(o.what[0]); // what it would change
  std::optional<std::string> from = file ? std::nullopt : std::optional(o.what[0]);
  std::optional<std::string> to = file                ? std::optional(o.what[0])
                                  : o.what.size() > 1 ? std::optional(o.what[1])
                                                      : std::nullopt;
  return with_side(o, from, [&](const side& before) {
    return with_side(o, to, [&](const side& after) { return compare(o, before, after); });
  });
}

} // namespace diff_command

void add_diff(CLI::App& troupe, work& chosen) {
  auto& sub =
      declare(troupe, "diff", "Compare two configurations",
              "  troupe diff\n"
              "  troupe diff cluster.toml\n"
              "  troupe diff 44\n"
              "  troupe diff 44 95\n"
              "These show the last change, what a file would change, the changes since a version, and those between "
              "two\n"
              "versions. `troupe history --versions` lists the versions. Keys are printed as `troupe set` accepts "
              "them,\n"
              "below their section. The exit status is 0 if the configurations are the same, and 1 if they differ.");
  auto o = std::make_shared<diff_command::options>();
  const auto add_side = [o](const std::string& side) { o->what.push_back(side); };
  sub.add_option_function<std::string>("FIRST", add_side, "A version number or a file")->type_name("FILE");
  sub.add_option_function<std::string>("SECOND", add_side, "The version or file to compare it with")->type_name("FILE");
  add_keep_nodes(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return diff_command::run(*o); }; });
}

} // namespace troupe::cli
