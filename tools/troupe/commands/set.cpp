// troupe set KEY VALUE: one value of the configuration.
#include "conf/cluster/set_key.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace set_command {

struct options : change_options {
  conf::key_change what;
  bool unset = false;
};

int run(const options& o) {
  if (o.unset == o.what.value.has_value()) return fail(o, "give either a value or --unset", usage);
  return with_current_configuration(o, [&](const console::config_answer& now) {
    auto text = conf::with_key(now.configuration, o.what);
    if (!text) return fail(o, because(refusal_kind::invalid_argument, {{"key", o.what.key}}), text.error().text);
    auto file = read_text_to_run(o, generated_text, *text);
    if (!file.cluster) return refuse(o, file);
    return change_part(o, now, std::move(*file.cluster), file.found);
  });
}

} // namespace set_command

void add_set(CLI::App& troupe, work& chosen) {
  auto& sub = declare(
      troupe, "set", "Change one key of the configuration",
      "  troupe set resource.site.params.port 8080\n"
      "  troupe set cluster.tolerate 3s -m 'a slow switch'\n"
      "  troupe set resource.site.params.port --unset\n"
      "  troupe set 'resource.db.monitor[1].on-fail' fence\n"
      "  troupe set cluster.health.yellow -- -infinity\n"
      "KEY is a key of cluster.toml(5) with its section. Monitors are counted from 0. The command shows the plan\n"
      "and, on a terminal, asks for confirmation. `troupe rollback` undoes the change.");
  auto o = std::make_shared<set_command::options>();
  sub.add_option("KEY", o->what.key, "Section and key")->required();
  sub.add_option("VALUE", o->what.value, "Value as in cluster.toml; a string needs no quotes");
  sub.add_flag("--unset", o->unset, "Remove the key, so that its default applies");
  add_change_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return set_command::run(*o); }; });
}

} // namespace troupe::cli
