// troupe apply FILE: a new configuration, in the place of the one that its author has seen.
//
// A file that was cut off is a sound configuration without the rest, and one that was made from an old version undoes
// what others have changed. So a person is shown what goes, and asked; if the version that `troupe config` wrote into
// the file is no longer active, the whole plan is shown. If nobody can be asked, such a file is refused.
#include "conf/cluster/rebase.hpp"
#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/status/status_text.hpp"
#include "tools/troupe/added_sections.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/terminal.hpp"
#include "tools/troupe/whole_number.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace apply_detail {

struct options : change_options {
  std::optional<std::uint64_t> version;
  bool add = false;
};

constexpr unsigned script_waits = 5; // seconds for the warning; then the script goes on without it

// None: the daemon cannot tell.
std::optional<console::plan_answer> plan_of(const options& o, const config::cluster& next) {
  talk_options asking = o;
  if (!on_terminal()) asking.wait = std::min(o.wait, script_waits);
  auto plan = answer_to<console::plan_answer>(asking, plan_question(next));
  return plan ? std::optional(std::move(*plan)) : std::nullopt;
}

// False: somebody was asked, and does not want it.
bool wanted(const options& o, std::uint64_t version, const config::cluster& next) {
  const auto plan = plan_of(o, next);
  if (plan && plan->refused.empty() && !plan->changes.empty()) show_plan(o, *plan);
  const auto losses = plan ? std::optional(losses_text(*plan)) : std::nullopt;
  const bool costs = warn_of_cost(o, version, next);
  if (losses && losses->empty()) return !costs || confirmed(o);
  auto text = losses ? "this configuration removes or stops the following:\n" +
                       *losses : "cannot determine what this configuration removes or stops\n";
  if (losses || asks_for_confirmation(o)) std::fprintf(stderr, "troupe: %s", text.c_str());
  return confirmed(o);
}

int replace(const options& o, std::uint64_t present, cluster_file file) {
  const auto version = o.version.value_or(present);
  if (o.dry_run) return change_to(o, version, std::move(*file.cluster), file.found);
  // One that is not the present one is refused: nothing is lost.
  if (version == present && !wanted(o, version, *file.cluster)) return fail_unconfirmed(o);
  return give_configuration(o, version, std::move(*file.cluster), o.note, file.found);
}

// The file names another version than this node had. The node may only have been behind.
int replace_newer(const options& o, const console::config_answer& active, cluster_file file) {
  const auto present = active.version.value;
  if (file.based_on == present || conf::changed_keys(active.configuration, *file.cluster).empty())
    return replace(o, present, std::move(file));
  const auto state =
      fmt::format("{} is based on version {}, but version {} is active.", o.file, file.based_on.value(), present);
  if (!on_terminal() || o.yes || o.json)
    return fail(o, because(refusal_kind::conflict),
                fmt::format("refused: {0} Review the difference with `troupe diff {1} {2}`. Add --version {1} to "
                            "replace it. If the file is your master copy, delete its line `#:troupe-version`.",
                            state, present, o.file));
  fail("warning: " + state + " Check that the changes below undo nothing that you want to keep.");
  return change_to(o, present, std::move(*file.cluster), file.found);
}

int run(const options& o) {
  if (o.add) return add_sections(o);
  auto file = read_to_run(o);
  if (!file.cluster) return refuse(o, file);
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) {
    if (!s.cluster) return fail(o, because(refusal_kind::no_cluster), why_no_cluster(s));
    const auto present = s.cluster->configuration.value;
    if (o.version || file.based_on.value_or(present) == present) return replace(o, present, std::move(file));
    return with_current_configuration(o, [&](const auto& active) { return replace_newer(o, active, std::move(file)); });
  });
}

} // namespace apply_detail

void add_apply(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "apply", "Apply a cluster.toml as the new configuration",
                      "  troupe apply cluster.toml\n"
                      "  troupe apply cluster.toml --version 17\n"
                      "  troupe apply --add addresses.toml\n"
                      "  troupe apply cluster.toml -m 'second virtual IP for the shop'\n\n"
                      "Run this on any node. It lists what the change removes or stops, and asks for\n"
                      "confirmation on a terminal. With --dry-run, it shows the whole plan.\n\n"
                      "The file replaces the active version, including any changes that others have\n"
                      "made. If it came from `troupe config` and another version is active by now, a\n"
                      "terminal shows the difference and asks. A script, --yes and --json are refused\n"
                      "then. --version replaces the version that the file names.\n\n"
                      "Parameters are checked against the agents on this machine, as in `troupe check`.");
  auto o = std::make_shared<apply_detail::options>();
  sub.add_option("FILE", o->file, "The cluster.toml")->required();
  sub.add_option("--version", o->version, "Apply only if this version is active")
      ->type_name("VERSION")->check(whole_number(0));
  add_keep_nodes(sub, *o);
  sub.add_flag("--add", o->add, "Add the file's sections to the active configuration")
      ->excludes("--version")
      ->excludes("--keep-nodes");
  add_change_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return apply_detail::run(*o); }; });
}

} // namespace troupe::cli
