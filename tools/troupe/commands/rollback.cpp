// troupe rollback [VERSION]: a configuration that was in force is so again.
#include "conf/cluster/rebase.hpp"
#include "conf/membership/without_node.hpp"
#include "tools/client/views/config_text.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace rollback_command {

struct options : change_options {
  std::optional<std::uint64_t> version;
};

int to(options o, std::uint64_t version, std::uint64_t present) {
  if (o.note.empty()) o.note = fmt::format("rollback to version {}", version);
  return with_configuration(o, version, [&](const console::config_answer& old) {
    return with_configuration(o, present, [&](const console::config_answer& active) {
      if (const auto text = returning_resources_text(active.configuration, old); !o.json && !text.empty())
        std::puts(text.c_str());
      auto next = conf::with_nodes_of(old.configuration, active.configuration);
      if (!o.json && !conf::changed_keys(old.configuration, next).empty())
        std::puts("Nodes that have joined, or were replaced or removed since that version, stay as they are.");
      o.restored = old.restored;
      return change_to(o, present, std::move(next), {});
    });
  });
}

// The newest that is in force no more.
int run(const options& o) {
  return ask_for<console::version_list>(o, console::ask_versions{}, [&](const console::version_list& all) {
    std::optional<std::uint64_t> present, before;
    for (const auto& v : all.versions) {
      if (v.in_force)
        present = v.version.value;
      else if (!before)
        before = v.version.value;
    }
    if (!present) return fail(o, "this node cannot determine the active version. Run the command on another node.");
    if (o.version) return to(o, *o.version, *present);
    if (!before)
      return fail(o, because(refusal_kind::unknown_version),
                  "no earlier configuration is stored: there has been no change since the cluster was created");
    return to(o, *before, *present);
  });
}

} // namespace rollback_command

void add_rollback(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "rollback", "Restore an earlier configuration version",
                      "  troupe rollback\n"
                      "  troupe rollback 44 -m 'the new port is blocked'\n\n"
                      "Run `troupe history --versions` to list the stored versions. The command shows\n"
                      "the plan, and asks for confirmation on a terminal. A rollback creates a new\n"
                      "version, so a second `troupe rollback` undoes the first. It neither removes\n"
                      "a node that has joined, nor adds one that was removed.\n\n"
                      "A removed resource comes back with its stop request, bans and maintenance, but\n"
                      "without its start and move requests, failures, promotion scores and tickets.");
  auto o = std::make_shared<rollback_command::options>();
  sub.add_option("VERSION", o->version, "The version to restore (default: the previous one)");
  add_change_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return rollback_command::run(*o); }; });
}

} // namespace troupe::cli
