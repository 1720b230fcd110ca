// troupe rolling: its options, and the choice between starting, resuming and cancelling an update.
#include "messages/console/status_rows.hpp"
#include "tools/client/shell_words.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/operations/remains.hpp"
#include "tools/troupe/rolling/earlier_update.hpp"
#include "tools/troupe/rolling/output.hpp"
#include "tools/troupe/rolling/runner.hpp"
#include "tools/troupe/settling.hpp"

#include <fstream>

namespace troupe::cli::rolling {

static int cancel_update(const options& o, const command::body& request, const node_name& node) {
  const int status = give_order(o, request, "Rolling update cancelled");
  if (status == good) report_held_node(o, node);
  return status;
}

static int start_update(const options& o) {
  const auto first = settle::query<console::node_status>(o, console::ask_status{});
  if (!first) return conclude(o, first.error(), {}, {});
  if (!first->cluster) return fail(o, why_no_cluster(*first));
  if (const auto outdated = outdated_cluster(*first)) return fail(o, *outdated);
  auto s = first;
  const auto read = [&] { return (s = settle::quorate_status(o, true)) ? verdict{} : s.error(); };
  if (auto v = settle::poll_until(std::chrono::seconds{o.wait}, read, progress_printer(o)); !v.reached())
    return conclude(o, v, {}, {});
  if (const auto* open = o.cancel && o.force ? open_rolling_update(*s->cluster) : nullptr)
    return cancel_update(o, command::operation_reported{open->id, {open->node, operations::rolling_event::released}},
                         open->node);
  const auto stored = stored_progress(*s->cluster);
  if (const auto* none = "there is no unfinished rolling update"; !stored && (o.resume || o.cancel))
    return nothing_to_do(o, because(refusal_kind::no_directive), none, none);
  const command::directive lift{.kind = command::directive_kind::rolling, .lifted = true, .note = "cancelled"};
  if (o.cancel) return cancel_update(o, lift, stored->remaining.front());
  if (auto why = stored ? conflict(o, *s, *stored) : ""; !why.empty())
    return fail_request(o, {{{name_of(cause_kind::update_unfinished), stored->remaining.front()}, why}},
                        result_json(o, result_kind::blocked, {}, stored->remaining));
  return run_update(o, s->node, stored);
}

// CLI11 reads an argument in brackets, such as '[ -d /srv ]', as a list. So the command is taken from the process's
// own arguments. Without `--` its beginning is unknown, and the result is empty.
static std::vector<std::string> verbatim_command(const std::vector<std::string>& parsed) {
  std::vector<std::string> all;
  std::ifstream arguments("/proc/self/cmdline");
  for (std::string word; std::getline(arguments, word, '\0');) all.push_back(word);
  if (std::ranges::none_of(all, [](const auto& word) { return word.starts_with('[') && word.ends_with(']'); }))
    return parsed;
  const auto separator = std::ranges::find(all, "--");
  return {separator == all.end() ? separator : separator + 1, all.end()};
}

// The reboot may be conditional, so this only makes the pause longer.
static bool mentions_reboot(const std::string& line) {
  return std::ranges::any_of(std::array{"reboot", "shutdown", "kexec"},
                             [&](const char* word) { return line.find(word) != std::string::npos; });
}

} // namespace troupe::cli::rolling

namespace troupe::cli {

void add_rolling(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "rolling", "Patch or reboot all nodes, one at a time",
                      "  troupe rolling --dry-run -- reboot\n"
                      "  troupe rolling --expect-reboot -- 'apt-get -y upgrade && reboot'\n"
                      "  troupe rolling --resume -- 'apt-get -y upgrade && reboot'\n\n"
                      "For each node: check that the cluster can spare it, drain it, run the command\n"
                      "over ssh, wait until the node is back, and end its standby. This node comes\n"
                      "last. The first problem stops the update, and you can resume it on any node.");
  auto o = std::make_shared<rolling::options>();
  o->settle_timeout = std::chrono::minutes{30};
  auto* words = sub.add_option("COMMAND", o->words, "The command to run on each node");
  auto* nodes = sub.add_option("--node", o->nodes, "Update only these nodes, in this order");
  auto* excluded = sub.add_option("--exclude", o->excluded, "Leave these nodes out");
  for (auto* list : {nodes, excluded}) list->type_name("NODE")->delimiter(',')->allow_extra_args(false);
  sub.add_flag("--expect-reboot", o->expect_reboot, "Continue only after the node has rebooted");
  auto* pause = add_duration_option(sub, "--pause", o->pause, "How long to watch for a reboot after the command");
  add_duration_option(sub, "--timeout", o->settle_timeout, "Limit for each step (default: 30m)");
  sub.add_flag("--allow-outage", o->allow_outage, "Accept a loss of quorum, and of resources with only one node");
  sub.add_option("--ssh", o->ssh, "The ssh command, such as 'ssh -l admin'");
  auto* resume = sub.add_flag("--resume", o->resume, "Continue an update that has stopped")->excludes(nodes);
  sub.add_flag("--skip", o->skip, "Do not repeat the command on the current node")->needs(resume);
  sub.add_flag("--force", o->force, "Resume, or cancel and free the node, even if the first process may still run");
  sub.add_flag("--cancel", o->cancel, "Abandon an unfinished update")->excludes(resume)->excludes(words);
  add_change_flags(sub, *o);
  add_default_settle_flag(sub);
  add_reason_option(sub, o->reason);
  add_talk_options(sub, *o);
  sub.callback([o, pause, &chosen] {
    o->words = rolling::verbatim_command(o->words);
    const auto line = shell_line(o->words);
    if (pause->count() == 0 && rolling::mentions_reboot(line)) o->pause = std::chrono::minutes{1};
    chosen = [o, line] {
      if (!o->cancel && (line.empty() || line.starts_with('-')))
        return fail(*o, "a command is required after --. Example: troupe rolling -- reboot", usage);
      if (o->force && !o->resume && !o->cancel) return fail(*o, "--force requires --resume or --cancel", usage);
      if (o->settle_timeout == duration{}) return fail(*o, "--timeout must be greater than zero", usage);
      return rolling::start_update(*o);
    };
  });
}

} // namespace troupe::cli
