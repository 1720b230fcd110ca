// troupe restore FILE. The whole change is one log entry, so an interruption leaves either all of it or none.
// Only secrets that do not fit in that entry are set before it.
#include "actors/env/posix_basics.hpp"
#include "conf/file.hpp"
#include "conf/sealed.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/command/command_pieces.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"
#include "messages/findings/queries.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/printable.hpp"
#include "tools/client/settle/poll.hpp"
#include "tools/client/views/forecast/plan_text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/backup/changes_text.hpp"
#include "tools/troupe/backup/live_state.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/cluster_text.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/secret_copies.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <set>

namespace troupe::backup::restoring {

struct options : cli::talk_options {
  std::string file, passphrase_file, identity, note;
  merge_options merging;
  bool no_secrets = false, allow_conflicts = false;
  mutable std::optional<passphrase_input> passphrase;
};

using console::refusal_kind;

int refuse(const options& o, const console::refusal_cause& cause, const std::string& why) {
  return cli::fail(o, cause, "nothing was restored: " + printable(why));
}

int refuse(const options& o, refusal_kind kind, const std::string& why) {
  return refuse(o, console::because(kind), why);
}

// The passphrase is read only once, because it may be typed or come from a pipe.
result<secret_values> open_by_passphrase(const options& o, const sealed_secrets& sealed, const std::string& salt) {
  if (!o.passphrase) {
    const auto read = read_passphrase(o.passphrase_file, "Passphrase of the backup: ");
    if (!read) return std::unexpected(read.error());
    o.passphrase = *read;
  }
  for (const auto& candidate : std::set{o.passphrase->text, o.passphrase->as_saved}) {
    const auto key = key_from_passphrase(candidate, salt);
    if (!key) return std::unexpected(key.error());
    if (auto values = open_with(*key, sealed); !values.empty()) return values;
  }
  return failure("the passphrase is wrong");
}

// Returns those that it can open.
result<secret_values> open_sealed(const options& o, const sealed_secrets& sealed, const std::string& salt,
                                  const std::optional<public_key>& here) {
  if (!salt.empty() && !o.passphrase_file.empty()) return open_by_passphrase(o, sealed, salt);
  auto values = open_with_daemon(o, here, sealed);
  if (!o.identity.empty()) {
    const auto key = conf::read_identity(o.identity);
    if (!key) return std::unexpected(key.error());
    values.merge(open_with(*key, sealed));
  }
  const bool asks = !salt.empty() && values.size() < sealed.size() && cli::on_terminal();
  return asks ? open_by_passphrase(o, sealed, salt) : values;
}

result<std::string> open_file_key(const options& o, const sealed_secrets& key, const std::string& salt) {
  const auto values = open_sealed(o, key, salt, std::nullopt);
  if (!values) return std::unexpected(values.error());
  if (!values->empty()) return values->begin()->second;
  return failure("this node cannot decrypt the backup. Use --passphrase-file, or --identity with the key file of an "
                 "original node");
}

result<secret_values> open_secrets(const options& o, const contents& saved, const public_key& here) {
  if (o.no_secrets || saved.secrets.empty()) return secret_values{};
  auto values = open_sealed(o, saved.secrets, saved.salt, here);
  const auto names = values ? unopened(saved.secrets, *values) : std::string();
  if (names.empty()) return values;
  return failure(fmt::format("this node cannot decrypt these secrets: {}. Use {}--identity with the key file of an "
                             "original node. Or set them with `troupe secret set`, and use --no-secrets",
                             names, saved.salt.empty() ? "" : "--passphrase-file, or "));
}

command::config_set command_for(const changes& c, const secret_values& secrets) {
  command::config_set out{.configuration = c.configuration, .restored = {c.lifted, c.attributes}};
  out.restored.directives.insert(out.restored.directives.end(), c.set.begin(), c.set.end());
  for (const auto& n : c.configuration.nodes) {
    const config::entitlement entitled(c.configuration, n);
    for (const auto& [name, value] : secrets) {
      command::attribute_item copy{n.name, command::lifetime::forever, std::string(config::secret_attribute) + name};
      if (entitled.includes(name) && conf::can_seal_for(n.key)) copy.value = conf::seal(n.key, name, value);
      out.restored.attributes.push_back(std::move(copy));
    }
  }
  return out;
}

bool fits_one_entry(const command::config_set& order) {
  return order.restored.attributes.size() <= command::max_restored_items &&
         command::carriage_fault(command::encode({{.level = known_level}, order})).empty();
}

// Nodes that the restore adds get their copies from the others. Returns why it failed; empty: all are set.
std::string set_one_by_one(const options& o, const config::cluster& active, const secret_values& secrets) {
  for (const auto& [name, value] : secrets)
    if (auto why = cli::ordered(o, console::order{cli::copies_of_secret(active, name, &value)}); !why.empty())
      return fmt::format("cannot set secret {}: {}", name, why);
  return {};
}

int finish(const options& o, nlohmann::ordered_json report, bool differs, const std::string& text) {
  report["applied"] = differs && !o.dry_run;
  if (o.json)
    cli::print(cli::with_changed(o, std::move(report), differs));
  else
    fmt::print("{}\n", text);
  return cli::good;
}

int submit(const options& o, const command::config_set& order, const nlohmann::ordered_json& report) {
  return cli::ask_for<console::ordered>(
      o, console::order{order, console::change_terms{}}, [&](const console::ordered& done) {
        cli::report_warnings(done.warnings);
        if (done.what.refused == refusal::nothing_changes) return finish(o, report, false, "Nothing to restore.");
        if (!done.conflicts.empty())
          return refuse(o, cli::cause_of(done),
                        fmt::format("changed since the preview: {}. Run the restore again to see the new plan.",
                                    fmt::join(done.conflicts, ", ")));
        if (done.what.refused != refusal::none)
          return refuse(o, cli::cause_of(done), std::string(plain_text(done.what.refused)));
        return finish(o, report, true, fmt::format("Backup restored as version {}.", done.what.index.value));
      });
}

// A backup cannot be edited, so the keys that allow its conflicts are added here.
result<void> resolve_conflicts(const options& o, config::cluster& next, const config::cluster& active) {
  const auto traits = conf::agents_to_ask(next, &active).empty()
                          ? conf::agent_traits{}
                          : cli::check_agents(next, cli::daemon_agent_folders(o)).traits;
  for (const auto& found : conf::find_conflicts(next, traits, &active)) {
    if (!found.is_new) continue;
    if (!o.allow_conflicts)
      return failure(found.key.text() + ": " + found.what + ". To restore the backup anyway, add --allow-conflicts");
    cli::fail("warning: " + found.key.text() + ": " + found.what);
    conf::allow(next, found);
  }
  return {};
}

constexpr const char* maintenance_notice =
    "warning: the cluster is in maintenance, and starts no resource. The backup is from other machines, which may "
    "still "
    "run the resources. Make sure that they are off, then run `troupe maintenance off`.";

cli::settle::goal goal_of(const changes& c) {
  cli::settle::goal out;
  if (c.awaits_old_machines)
    for (const auto& r : c.configuration.resources) out.may_stop.insert(r.name);
  return out;
}

int restore_into(const options& o, const contents& saved, const console::backup_data& live, const node_name& here) {
  auto merged = merge(saved, live, o.merging, env::posix_calendar{}.now());
  if (!merged) return refuse(o, refusal_kind::invalid_configuration, merged.error().text);
  if (auto resolved = resolve_conflicts(o, merged->configuration, live.configuration); !resolved)
    return refuse(o, refusal_kind::invalid_configuration, resolved.error().text);
  const auto own_key = key_of(live.configuration, here);
  auto secrets = open_secrets(o, saved, own_key);
  if (!secrets) return refuse(o, refusal_kind::invalid_backup, secrets.error().text);
  for (const auto& [name, value] : open_with_daemon(o, own_key, by_name(live.secrets)))
    if (secrets->contains(name) && secrets->at(name) == value) secrets->erase(name);
  std::vector<std::string> names;
  for (const auto& [name, value] : *secrets) names.push_back(name);

  auto order = command_for(*merged, *secrets);
  secret_values set_before;
  if (!fits_one_entry(order)) {
    set_before = *secrets;
    order = command_for(*merged, {});
  }
  order.replaces = live.version;
  order.note = o.note.empty() ? "restore of the backup from " + date_text(saved.created) : o.note;
  const console::ask_plan question{
      .configuration = order.configuration, .restored = order.restored, .terms = console::change_terms{}};
  order.restored.as_of = live.of_operators.as_of;
  order.restored.from_backup = std::ranges::any_of(order.configuration.resources, [](const config::resource& r) {
    return r.promotable && r.promotable->by_position;
  });
  return cli::ask_for<console::plan_answer>(o, question, [&](const console::plan_answer& plan) {
    if (!plan.refused.empty()) return refuse(o, refusal_kind::invalid_configuration, plan.refused);
    auto report = changes_json(*merged, names);
    report["plan"] = cli::plan_json(plan);
    if (!o.json) fmt::print("{}{}\n", changes_text(*merged, names), cli::plan_to_confirm(o, plan));
    const bool differs = !plan.changes.empty() || !names.empty() || question.restored != command::restored_state{};
    if (o.dry_run) return finish(o, report, differs, "Dry run: nothing was changed.");
    if (!cli::confirmed(o, "Type yes to restore the backup: "))
      return refuse(o, refusal_kind::not_confirmed, "not confirmed");
    return cli::with_settle(o, goal_of(*merged), [&] {
      if (auto why = set_one_by_one(o, live.configuration, set_before); !why.empty())
        return refuse(o, refusal_kind::failed, why);
      const int status = submit(o, order, report);
      if (status == cli::good && merged->awaits_old_machines) cli::fail(maintenance_notice);
      return status;
    });
  });
}

int restore(options o, const contents& saved, const console::node_status& status) {
  o.merging.same_lineage = !saved.lineage.empty() && saved.lineage == lineage_of(status);
  return cli::ask_for<console::backup_data>(
      o, console::ask_backup{}, [&](const auto& live) { return restore_into(o, saved, live, status.node); });
}

// For the original machines after their data directories were lost.
int create_and_restore(const options& o, const contents& saved, const console::node_status& status) {
  if (o.dry_run)
    return refuse(o, refusal_kind::no_cluster,
                  "this node is not in a cluster, so there is no plan yet. Omit --dry-run to create the cluster");
  if (!cli::confirmed(o, "This node is not in a cluster. Type yes to create one from the nodes of the backup: "))
    return refuse(o, refusal_kind::not_confirmed, "not confirmed");
  const auto why = cli::ordered(o, console::init{empty_cluster(saved.configuration)});
  if (!why.empty())
    return refuse(o, refusal_kind::no_cluster,
                  "cannot create the cluster: " + why +
                      ". On new machines, run `troupe setup` and `troupe join` first");
  if (!o.json) fmt::print("Created cluster {} without resources.\n\n", saved.configuration.name);
  return restore(o, saved, status);
}

// Wiped voters get their old cluster back from any node that still has it, and then never have quorum. The daemon
// reports that only after its first election has failed.
std::string lost_journals(const options& o, console::node_status status) {
  std::string why;
  cli::settle::holds_within(std::chrono::seconds{15}, [&] {
    why.clear();
    if (!status.cluster || !status.health || !status.replica.leader.empty()) return true;
    for (const auto& p : status.health->problems) {
      if (!is_loss_of_journals(p.cause.kind)) continue;
      why = text_of(p.cause);
      if (!p.cause.node.empty()) return true; // it is named when all voters have answered
    }
    if (std::ranges::count(status.cluster->voters, console::standing::votes, &console::voter_line::as) > 0) return true;
    if (auto next = cli::answer_to<console::node_status>(o, console::ask_status{})) status = std::move(*next);
    return false;
  });
  return why;
}

int run(const options& o) {
  auto file = conf::read_file(o.file, max_file, check_start);
  if (!file) return refuse(o, refusal_kind::invalid_backup, file.error().text);
  const auto saved = parse_file(std::move(file->text), [&](const sealed_secrets& key, const std::string& salt) {
    return open_file_key(o, key, salt);
  });
  if (!saved) return refuse(o, refusal_kind::invalid_backup, o.file + ": " + saved.error().text);
  if (!o.json) fmt::print("Backup of cluster {} from {}\n\n", saved->configuration.name, date_text(saved->created));
  return cli::ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& status) {
    if (!status.cluster) return create_and_restore(o, *saved, status);
    if (const auto why = lost_journals(o, status); !why.empty()) return refuse(o, refusal_kind::no_quorum, why);
    return restore(o, *saved, status);
  });
}

} // namespace troupe::backup::restoring

void troupe::cli::add_restore(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "restore", "Restore a backup, also on new machines",
                      "  troupe restore cluster.backup --dry-run\n"
                      "  troupe restore cluster.backup --passphrase-file /root/passphrase\n\n"
                      "The command shows the plan and asks. Everything takes effect at once, so a\n"
                      "resource that was stopped never starts. Nodes keep their keys and addresses,\n"
                      "and newer protections such as fence devices and revoked rights stay.\n"
                      "On new machines, run `troupe setup` and `troupe join` first, with the original\n"
                      "node names. The cluster then begins in maintenance, because the old machines may\n"
                      "still run. When they are off, run `troupe maintenance off`.");
  auto o = std::make_shared<backup::restoring::options>();
  sub.add_option("FILE", o->file, "A file from `troupe backup`")->required();
  sub.add_option("--passphrase-file", o->passphrase_file, "Read the passphrase from this file")->type_name("FILE");
  sub.add_option("--identity", o->identity, "Decrypt with the key file of an original node")->type_name("FILE");
  sub.add_flag("--no-secrets", o->no_secrets, "Keep the current secrets");
  sub.add_flag("--exact", o->merging.exact, "Also undo newer requests, attributes, devices and rights");
  sub.add_flag("--add-nodes", o->merging.add_nodes, "Add missing nodes with their saved keys");
  sub.add_flag("--other-cluster", o->merging.other_cluster, "Accept a backup with another cluster name");
  sub.add_flag("--allow-conflicts", o->allow_conflicts, "Mark shared plugs, addresses and disks as intended");
  add_reason_option(sub, o->note);
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return backup::restoring::run(*o); }; });
}
