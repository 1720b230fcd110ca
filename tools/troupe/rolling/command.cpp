// troupe rolling: chooses the nodes, checks all of them, and updates one after the other.
#include "actors/console/health/status_rows.hpp"
#include "messages/console/procedure_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/directive_options.hpp"
#include "tools/troupe/rolling/node_update.hpp"
#include "tools/troupe/rolling/spare.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <fstream>

namespace troupe::cli::rolling {

using node_list = std::vector<node_name>;

static std::vector<std::string> texts_of(const node_list& nodes) {
  std::vector<std::string> out;
  for (const auto& node : nodes) out.push_back(node.text);
  return out;
}

static int conclude(const options& o, const verdict& v, const node_list& done, const node_list& remaining) {
  nlohmann::ordered_json out{{"result", settle::result_name(v.kind)},
                             {"dry_run", o.dry_run},
                             {"done", texts_of(done)},
                             {"remaining", texts_of(remaining)}};
  if (!v.reached()) out["error"] = v.reason;
  if (o.json) print(out);
  if (v.reached()) return good;
  fail(v.reason);
  return v.kind == result_kind::unreachable ? unreachable : bad;
}

// Replicas are updated before primaries. The local node comes last, because its reboot ends this process.
static result<node_list> choose_nodes(const options& o, const console::node_status& s,
                                      const command::rolling_progress& resumed) {
  const auto& c = *s.cluster;
  for (const auto* names : {&o.nodes, &o.excluded})
    for (const auto& name : *names)
      if (find_member(c, node_name{name}) == nullptr)
        return failure("there is no node '" + name + "'. Run `troupe status` to list the names.");
  auto nodes = resumed.remaining;
  for (const auto& name : o.nodes)
    if (std::ranges::count(nodes, node_name{name}) == 0) nodes.push_back(node_name{name});
  if (nodes.empty()) {
    for (const auto& m : c.members) nodes.push_back(m.node);
    std::stable_partition(nodes.begin(), nodes.end(), [&](const auto& node) {
      return std::ranges::none_of(c.holders,
                                  [&](const auto& h) { return h.node == node && h.role == config::role::promoted; });
    });
  }
  std::erase_if(nodes, [&](const auto& node) {
    return find_member(c, node) == nullptr || std::ranges::count(o.excluded, node.text) > 0;
  });
  if (nodes.empty()) return failure("no node is left to update. Check --node and --exclude.");
  const bool begun = resumed.step != command::rolling_step::check && nodes.front() == resumed.remaining.at(0);
  std::stable_partition(nodes.begin() + (begun ? 1 : 0), nodes.end(), [&](const auto& node) { return node != s.node; });
  return nodes;
}

// Finds what would stop the update halfway, before anything changes.
static verdict check_all(const options& o, const node_list& nodes, const node_name& self) {
  if (auto v = settle::wait_for(o, {}, progress_printer(o)); !v.reached()) return v;
  for (const auto& node : nodes) {
    std::set<resource_name> stopping;
    if (auto v = settle::poll_until(
            o.settle_timeout, [&] { return check_spare(o, node, stopping); }, progress_printer(o));
        !v.reached())
      return v;
    for (const auto& r : stopping)
      announce(o, fmt::format("{} will be unavailable while {} is drained.", r.text, node.text));
    if (auto shell = remote_shell::connect(o, node, node == self); !shell) return stop_because(shell.error().text);
  }
  return {};
}

static int update_all(const options& o, run_record& record, const node_name& self) {
  auto& p = record.progress;
  node_list done;
  while (!p.remaining.empty()) {
    const auto node = p.remaining.front();
    if (auto v = update_node(o, record, self); !v.reached()) {
      const bool resumable = record.release();
      const int status = conclude(o, v, done, p.remaining);
      if (resumable)
        fail(
            fmt::format("the update has stopped at {}{}. Fix the cause, then run `troupe rolling --resume -- COMMAND`.",
                        node.text, p.step == command::rolling_step::check ? "" : ", which may still be in standby"));
      return status;
    }
    announce(o, node.text + ": done");
    done.push_back(node);
    p = {.remaining = {p.remaining.begin() + 1, p.remaining.end()}};
  }
  const auto v = record.finish();
  if (v.reached()) announce(o, "Rolling update completed.");
  return conclude(o, v, done, {});
}

static int cancel_update(const options& o, const console::cluster_status& c, const command::rolling_progress& p) {
  const command::directive lift{.kind = command::directive_kind::rolling, .lifted = true, .note = "cancelled"};
  const int status = give_order(o, lift, "Rolling update cancelled");
  const auto& node = p.remaining.front().text;
  if (status == good && find_directive(c, command::directive_kind::standby, node) != nullptr)
    announce(o, fmt::format("{0} stays in standby. Run `troupe unstandby {0}` when it is ready.", node));
  return status;
}

static std::string conflict(const options& o, const console::node_status& s, const command::rolling_progress& p) {
  if (may_be_running(s, p) && !o.force)
    return fmt::format(
        "another rolling update is running on {} as process {}: {}. If that process has ended, add --resume --force.",
        p.runner.text, p.runner_pid, console::rolling_text(p));
  if (o.resume) return {};
  return "an earlier rolling update is not complete: " + console::rolling_text(p) +
         ". Add --resume, or run `troupe rolling --cancel`.";
}

static int start_update(const options& o) {
  const auto first = settle::query<console::node_status>(o, console::ask_status{});
  if (!first) return conclude(o, first.error(), {}, {});
  if (auto why = why_unsupported(*first, command::directive_kind::rolling); !why.empty()) return fail(o, why);
  auto s = first;
  const auto read = [&] { return (s = settle::quorate_status(o, true)) ? verdict{} : s.error(); };
  if (auto v = settle::poll_until(std::chrono::seconds{o.wait}, read, progress_printer(o)); !v.reached())
    return conclude(o, v, {}, {});
  const auto stored = stored_progress(*s->cluster);
  if (!stored && (o.resume || o.cancel)) return fail(o, "there is no unfinished rolling update");
  if (o.cancel) return cancel_update(o, *s->cluster, *stored);
  if (auto why = stored ? conflict(o, *s, *stored) : ""; !why.empty())
    return conclude(o, stop_because(why), {}, stored->remaining);

  run_record record(o, stored);
  auto& p = record.progress;
  const auto nodes = choose_nodes(o, *s, p);
  if (!nodes) return fail(o, nodes.error().text);
  if (stored && nodes->front() != p.remaining.front()) p = {};
  p.remaining = *nodes;
  if (o.skip && p.step == command::rolling_step::check)
    return fail(
        o, fmt::format("the update of {0} has not begun. Use --exclude {0} to leave it out.", nodes->front().text));
  if (o.skip) p.step = command::rolling_step::restore;
  announce(o, fmt::format("Command: {}\nNodes, in order: {}", shell_line(o.words), fmt::join(texts_of(*nodes), ", ")));
  if (auto v = stored ? verdict{} : check_all(o, *nodes, s->node); !v.reached()) return conclude(o, v, {}, *nodes);
  if (o.dry_run) {
    announce(o, "Dry run: nothing was changed.");
    return conclude(o, {}, {}, *nodes);
  }
  if (on_terminal() && !o.yes && !typed("Type yes to start: ", "yes"))
    return fail(o, "not confirmed; nothing was done");
  return update_all(o, record, s->node);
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
  sub.add_flag("--allow-outage", o->allow_outage, "Continue even if resources stop or quorum is lost");
  sub.add_option("--ssh", o->ssh, "The ssh command, such as 'ssh -l admin'");
  auto* dry = sub.add_flag("--dry-run", o->dry_run, "Check all nodes and ssh, and change nothing");
  auto* resume = sub.add_flag("--resume", o->resume, "Continue an update that has stopped")->excludes(nodes);
  sub.add_flag("--skip", o->skip, "Do not repeat the command on the current node")->needs(resume);
  sub.add_flag("--force", o->force, "Resume even if the first process may still run")->needs(resume);
  sub.add_flag("--cancel", o->cancel, "Abandon an unfinished update")->excludes(resume)->excludes(words)->excludes(dry);
  sub.add_flag("--yes", o->yes, "Do not ask for confirmation");
  add_reason_option(sub, o->reason);
  add_talk_options(sub, *o);
  sub.callback([o, pause, &chosen] {
    o->words = rolling::verbatim_command(o->words);
    const auto line = rolling::shell_line(o->words);
    if (pause->count() == 0 && rolling::mentions_reboot(line)) o->pause = std::chrono::minutes{1};
    chosen = [o, line] {
      if (!o->cancel && (line.empty() || line.starts_with('-')))
        return fail(*o, "a command is required after --. Example: troupe rolling -- reboot", usage);
      if (o->settle_timeout == duration{}) return fail(*o, "--timeout must be greater than zero", usage);
      return rolling::start_update(*o);
    };
  });
}

} // namespace troupe::cli
