// troupe recover: a majority of the voters is lost for good; this node goes on with the log that it has. It works on
// the data folder, while no trouped does.
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/env/posix_basics.hpp"
#include "actors/env/posix_folder.hpp"
#include "actors/env/posix_host.hpp"
#include "actors/history/history_file.hpp"
#include "actors/node/succession.hpp"
#include "conf/keys.hpp"
#include "conf/membership/local_files.hpp"
#include "conf/saved_text.hpp"
#include "messages/types/for_people.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/migrate/importer.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <pwd.h>
#include <set>
#include <sys/random.h>
#include <unistd.h>

namespace troupe::cli {

namespace recover_detail {

struct options : talk_options {
  std::string config = "/etc/troupe/node.toml";
  std::string data; // another folder than that of the configuration
  std::vector<std::string> gone;
};

struct here { // this node
  conf::node_file file;
  cluster::heir who;
  boot_id boot;
};

void fill_random(std::span<std::byte> out) {
  auto size = static_cast<ssize_t>(out.size());
  if (::getrandom(out.data(), out.size(), 0) != size) throw std::runtime_error("getrandom() failed");
}

std::string user() {
  auto* entry = ::getpwuid(::getuid());
  return fmt::format("{} ({})", entry != nullptr ? entry->pw_name : "", ::getuid());
}

result<here> read_node(const std::string& path) {
  auto text = conf::read_text_file(path, conf::max_file);
  if (!text) return std::unexpected(text.error());
  conf::diagnostics found;
  auto resolved = conf::parse_with_host_cache(*text, found);
  if (!resolved) return failure(path + " has errors\n" + found.text(path));
  const auto* file = &resolved->settings;
  auto identity = conf::read_identity(file->identity);
  if (!identity) return std::unexpected(identity.error());
  auto host = env::read_host(file->machine_id);
  if (!host) return std::unexpected(host.error());
  here out{*file, {file->name, {}, host->machine, identity->public_key(), file->listen}, host->boot};
  std::array<std::byte, 8> number{};
  fill_random(number);
  out.who.journal = journal_id{get_le<std::uint64_t>(number, 0) | 1}; // never 0
  return out;
}

result<env::disk_answer> run_on(env::posix_folder& folder, const env::disk_request& request) {
  auto done = folder.run(request);
  if (auto* bad = std::get_if<env::disk_failure>(&done)) return failure(bad->what);
  return std::get<env::disk_answer>(std::move(done));
}

result<std::unique_ptr<env::posix_folder>> open_folder(const std::string& path) {
  if (!std::filesystem::is_directory(path)) return failure(path + ": no such directory");
  auto folder = env::posix_folder::open(path);
  if (!folder) return failure(folder.error().text + ". If trouped is running, stop it first: `systemctl stop trouped`");
  return folder;
}

result<node::estate> read_estate(env::posix_folder& folder) {
  auto charter = run_on(folder, node::read_charter());
  if (!charter) return std::unexpected(charter.error());
  auto listed = run_on(folder, consensus::store::list());
  if (!listed) return std::unexpected(listed.error());
  std::vector<std::string> names(1);
  for (auto b : listed->results.at(0))
    b == std::byte{'\n'} ? void(names.emplace_back()) : names.back().push_back(static_cast<char>(b));
  std::erase(names, std::string());
  auto asked = consensus::store::read(names);
  auto read = run_on(folder, asked);
  if (!read) return std::unexpected(read.error());
  std::map<std::string, byte_buffer> files;
  for (std::size_t i = 0; i < asked.size(); ++i)
    files[std::get<env::read_all>(asked[i]).file] = std::move(read->results.at(i));
  auto history = run_on(folder, history::history_book::read());
  if (!history) return std::unexpected(history.error());
  return node::read_estate(node::parse_charter(*charter), names, files,
                           migrate::make_importer(std::move(history->results)).get());
}

result<std::vector<cluster::gone_node>> gone_nodes(const options& o) {
  std::vector<cluster::gone_node> out;
  for (const auto& word : o.gone) {
    auto at = word.find('=');
    if (at == std::string::npos || at == 0 || at + 1 == word.size() || word.size() > command::max_note / 4)
      return failure(
          "--gone " + word +
          ": expected NODE=WHY, where WHY states how you know that the node's data is wiped or permanently lost");
    out.push_back({node_name{word.substr(0, at)}, word.substr(at + 1)});
  }
  return out;
}

// --- what there is ---

stamp last_entry_at(const node::estate& e) {
  return cluster::date_of(e.state, e.state.now());
}

bool votes(const node::estate& e, const node_name& n) {
  return std::ranges::find(e.voters, n, &voter::node) != e.voters.end();
}

std::string state_text(const cluster::member& m) {
  constexpr std::array words{"never joined", "online", "restarting", "unreachable", "unclean", "offline", "offline"};
  return words.at(m.here.index());
}

// The released values of `state` in JSON.
std::string_view word_of(const cluster::member& m) {
  constexpr std::array words{"never seen", "here", "away for a planned restart", "suspected", "lost", "down", "left"};
  return words.at(m.here.index());
}

std::string held_by(const node::estate& e, const node_name& n) {
  std::set<std::string> all;
  cluster::for_each_holder_on(
      e.state, n, [&](const cluster::holder_key& key, const cluster::holder&) { all.insert(key.resource.text); });
  return join_names(all);
}

void show(const options& o, const here& us, const node::estate& e, const std::string& why_not) {
  const auto& c = e.state.config().value;
  auto of = to_hex(byte_view(e.formed.lineage.bytes).first(4));
  if (o.json) {
    auto members = nlohmann::ordered_json::array();
    for (const auto& [key, m] : e.state.all<cluster::member_key>())
      members.push_back({{"node", key.node.text},
                         {"state", word_of(m.value)},
                         {"votes", votes(e, key.node)},
                         {"ran", held_by(e, key.node)}});
    return print({{"cluster", c.name},
                  {"lineage", to_hex(e.formed.lineage.bytes)},
                  {"of", e.whose.node.text},
                  {"command", e.state.index().value},
                  {"at", text_of(last_entry_at(e))},
                  {"members", members},
                  {"why_not", why_not}});
  }
  std::printf("Cluster %s (lineage %s), as last recorded by %s: log entry %llu at %s\n\n", c.name.c_str(), of.c_str(),
              e.whose.node.text.c_str(), static_cast<unsigned long long>(e.state.index().value),
              date_text(last_entry_at(e)).c_str());
  std::vector<table_row> rows{{"NODE", "VOTES", "LAST STATE", "LAST KNOWN RESOURCES"}};
  for (const auto& [key, m] : e.state.all<cluster::member_key>())
    rows.push_back({key.node.text + (key.node == us.who.node ? " (this node)" : ""), votes(e, key.node) ? "yes" : "no",
                    state_text(m.value), held_by(e, key.node)});
  std::printf("%s\n", table_of(rows, "  ").c_str());
  if (!e.told.empty()) std::printf("%s\n", e.told.c_str());
  std::printf("%s\n", why_not.empty() ? "This node can recover the cluster. Run `troupe recover` on each surviving "
                                        "node, and continue on the node with the highest log entry."
                                      : why_not.c_str());
}

// --- and what is made of it ---

std::string consequences(const here& us, const node::estate& e, const std::vector<cluster::gone_node>& gone) {
  std::string out =
      fmt::format("{} will recover the cluster from the data of {}: log entry {} at {}. All later changes are lost.\n",
                  us.who.node.text, e.whose.node.text, e.state.index().value, date_text(last_entry_at(e)));
  std::string names;
  for (const auto& g : gone) {
    names += (names.empty() ? "" : ", ") + g.node.text + (g.node == us.who.node ? " (the old machine)" : "");
    auto ran = held_by(e, g.node);
    out += fmt::format("You confirm that {} is permanently lost ({}){}.\n", g.node.text, g.why,
                       ran.empty() ? ""
                                   : ": " + ran +
                                         " may start elsewhere immediately. A resource that is still running there "
                                         "will run twice. One whose `accepts` lacks \"operator\" stays blocked");
  }
  return out +
         fmt::format("\n"
                     "Risk of split brain: wipe the data directory (here: {}) on {} before trouped starts there "
                     "again.\n"
                     "Also wipe any node that was added after that log entry. Nodes that return with their old data "
                     "and have quorum\n"
                     "among themselves form a second cluster {}, and the two clusters fence each other.\n",
                     us.file.data, names, e.state.config().value.name);
}

int begin(const options& o, const here& us, env::posix_folder* to, node::estate e,
          const std::vector<cluster::gone_node>& gone) {
  auto name = e.state.config().value.name;
  std::fputs(consequences(us, e, gone).c_str(), stderr);
  if (!confirmed_by_name(o, "Type the cluster's name to recover: ", name)) return fail_unconfirmed(o);
  node::operator_word by{user(), {}, {}};
  by.at = env::posix_calendar{}.now();
  fill_random(by.fresh.bytes);
  bool reboot = node::must_reboot(e, us.who, gone, us.boot);
  auto made = node::begin_anew(std::move(e), us.who, gone, by);
  if (!made) return fail(o, made.error().text);
  if (o.dry_run) return end_dry_run(o, true, {{"cluster", name}, {"reboot", reboot}});
  // The journal's name first: with that alone the node is what it was.
  for (const auto& request : {node::write_reservation(us.who.journal), node::write_genesis(*made)})
    if (auto done = run_on(*to, request); !done) return fail(o, done.error().text);
  auto lineage = to_hex(made->lineage.bytes);
  if (o.json)
    print({{"cluster", name}, {"lineage", lineage}, {"reboot", reboot}, {"changed", true}});
  else
    std::printf("Cluster %s recovered on this node (lineage %s). %s\n", name.c_str(), lineage.substr(0, 8).c_str(),
                reboot ? "Reboot this machine, because it is marked as fenced." : "Start trouped.");
  return good;
}

int run(const options& o) {
  auto us = read_node(o.config);
  if (!us) return fail(o, us.error().text);
  auto gone = gone_nodes(o);
  if (!gone) return fail(o, gone.error().text, usage);
  const bool is_missing = !o.data.empty() && !std::filesystem::exists(us->file.data);
  if (is_missing && !o.dry_run) std::filesystem::create_directories(us->file.data);
  auto own = is_missing && o.dry_run ? std::unique_ptr<env::posix_folder>() : open_folder(us->file.data);
  if (!own) return fail(o, own.error().text);
  std::unique_ptr<env::posix_folder> copy;
  if (!o.data.empty()) {
    auto opened = open_folder(o.data);
    if (!opened) return fail(o, opened.error().text);
    copy = std::move(*opened);
  }
  auto e = read_estate(copy ? *copy : **own);
  if (!e) return fail(o, (o.data.empty() ? us->file.data : o.data) + ": " + e.error().text);
  e->is_copy = copy != nullptr;
  std::string why_not;
  if (copy && *own)
    if (auto had = read_estate(**own)) why_not = node::why_not_replace(*had, *e);
  if (why_not.empty()) why_not = node::why_not_recover(*e, us->who, *gone);
  if (gone->empty() || !why_not.empty()) {
    show(o, *us, *e, why_not);
    return why_not.empty() && !gone->empty() ? good : bad;
  }
  return begin(o, *us, own->get(), std::move(*e), *gone);
}

} // namespace recover_detail

void add_recover(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "recover", "Restore a cluster after permanent quorum loss, or from a backup",
                      "  troupe recover\n"
                      "  troupe recover --gone n2='disk destroyed' --gone n3='disk wiped'\n"
                      "  troupe recover --data /backup/troupe --gone n1=... --gone n2=... --gone n3=...\n\n"
                      "Stop trouped first. Without --gone, the command only shows this node's data and\n"
                      "what prevents recovery. Run it on each surviving node, and continue on the node\n"
                      "with the highest log entry.\n\n"
                      "To recover, give one --gone for every other node. This confirms that the node's\n"
                      "data directory is wiped or permanently lost. Powering it off is not enough: a\n"
                      "node that returns with its old data can cause split brain.\n\n"
                      "With --data, the cluster is restored from a backup of any node's data directory.");
  auto o = std::make_shared<recover_detail::options>();
  sub.add_option("--gone", o->gone, "NODE=WHY: confirm that the node's data is wiped or permanently lost");
  sub.add_option("--config", o->config, "The node configuration file")->type_name("FILE")->capture_default_str();
  sub.add_option("--data", o->data, "Restore from this copy of a data directory")->type_name("DIR");
  add_change_flags(sub, *o);
  sub.add_flag("--json", o->json, "Print the result as JSON");
  sub.callback([o, &chosen] { chosen = [o] { return recover_detail::run(*o); }; });
}

} // namespace troupe::cli
