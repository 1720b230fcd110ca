// troupe ticket: whether this cluster may run what needs a ticket. What becomes of who runs when it is taken back are
// orders that any operator could give, and that show in `troupe status`: maintenance, or a fencing.
#include "messages/config/ticket.hpp"

#include "conf/toml/nearest.hpp"
#include "messages/command/released_notes.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace troupe::cli {

namespace ticket_detail {

struct options : talk_options {
  std::string what, name;
};

std::vector<config::ticket> tickets_of(const config::cluster& c, const std::string& name) {
  std::vector<config::ticket> out;
  for (const auto& t : c.tickets)
    if (name.empty() || t.name == name) out.push_back(t);
  return out;
}

// Where who needs it is now, in the role for which he does.
std::set<node_name> holders_of(const config::ticket& t, const console::cluster_status& c) {
  std::set<node_name> out;
  for (const auto& h : c.holders) {
    auto line = std::ranges::find(c.services, h.resource, &console::service_line::resource);
    bool meant = h.resource.text == t.what || (line != c.services.end() && line->group == t.what);
    if (meant && (!t.promoted || h.role == config::role::promoted)) out.insert(h.node);
  }
  return out;
}

struct consequences {
  std::set<std::string> frozen; // in maintenance, until the ticket is granted or on standby
  std::set<node_name> fenced;
};

bool in_maintenance(const std::string& what, const console::cluster_status& c) {
  return std::ranges::any_of(
      c.directives, [&](auto& d) { return d.kind == command::directive_kind::maintenance && d.subject == what; });
}

consequences of_loss(const std::vector<config::ticket>& needed, const console::cluster_status& c) {
  consequences out;
  for (const auto& t : needed) {
    auto on = holders_of(t, c);
    if (t.on_loss == config::ticket_loss::freeze && !on.empty() && !in_maintenance(t.what, c))
      out.frozen.insert(t.what);
    if (t.on_loss == config::ticket_loss::fence) out.fenced.insert(on.begin(), on.end());
  }
  return out;
}

int note(const options& o, command::ticket_state state, const consequences& after) {
  auto is = command::name_of(state);
  // An order, so that the history has who gave it.
  if (auto why = ordered(o, console::order{command::ticket_set{o.name, state}}); !why.empty()) return fail(o, why);
  std::vector<std::string> fenced;
  for (const auto& n : after.fenced) {
    if (auto why = ordered(o, console::fence{n, {}, {}}); !why.empty())
      return fail(o, fmt::format("the ticket is {}, but fencing of {} could not be requested: {}\n"
                                 "Run `troupe fence {}`.",
                                 is, n.text, why, n.text));
    fenced.push_back(n.text);
  }
  if (o.json)
    print({{"ticket", o.name}, {"is", is}, {"fenced", fenced}, {"left_alone", after.frozen}});
  else
    std::printf("ticket %s is %s\n", o.name.c_str(), std::string(is).c_str());
  for (const auto& n : fenced)
    if (!o.json) std::printf("Fencing of %s requested\n", n.c_str());
  return good;
}

command::directive maintenance(const std::string& what, bool lifted, const std::string& ticket) {
  return {.kind = command::directive_kind::maintenance,
          .subject = what,
          .lifted = lifted,
          .note = lifted ? "" : compat::ticket_note(ticket),
          .ticket = ticket};
}

// First what keeps who runs from being stopped, then the word.
int revoke(const options& o, const std::vector<config::ticket>& needed, const console::cluster_status& c) {
  auto after = of_loss(needed, c);
  std::string nodes;
  for (const auto& n : after.fenced) nodes += (nodes.empty() ? "" : ", ") + n.text;
  if (!nodes.empty() && on_terminal() &&
      !typed(fmt::format("{} will be fenced, because resources there depend on this ticket. Type the ticket's name "
                         "to confirm: ",
                         nodes),
             o.name))
    return fail(o, "not confirmed; nothing was done");
  for (const auto& what : after.frozen)
    if (auto why = ordered(o, console::order{maintenance(what, false, o.name)}); !why.empty())
      return fail(o, fmt::format("{} cannot be put into maintenance, so nothing was done: {}", what, why));
  return note(o, command::ticket_state::revoked, after);
}

// Granted, or on standby: what was frozen for it goes on, or is stopped.
int thaw(const options& o, command::ticket_state is, const console::cluster_status& c) {
  auto done = note(o, is, {});
  for (const auto& d : c.directives)
    if (done == good && d.kind == command::directive_kind::maintenance && d.ticket == o.name)
      if (auto why = ordered(o, console::order{maintenance(d.subject, true, {})}); !why.empty())
        return fail(o, fmt::format("{} is still in maintenance: {}", d.subject, why));
  return done;
}

int show(const options& o, const std::vector<config::ticket>& all) {
  return ask_for<console::attribute_list>(
      o, console::ask_attributes{}, [&](const console::attribute_list& list) -> int {
        auto state = [&](const std::string& name) -> std::string {
          auto found = std::ranges::find_if(
              list.items, [&](auto& a) { return a.node.empty() && a.name == config::ticket_attribute(name); });
          return found == list.items.end() ? "not granted" : *found->value;
        };
        std::vector<table_row> rows{{"TICKET", "STATE", "NEEDED BY", "ON LOSS"}};
        auto json = nlohmann::ordered_json::array();
        for (const auto& t : all) {
          auto whose = t.what + (t.promoted ? " (promoted)" : "");
          rows.push_back({t.name, state(t.name), whose, std::string(config::name_of(t.on_loss))});
          json.push_back({{"ticket", t.name},
                          {"is", state(t.name)},
                          {"resource", t.what},
                          {"promoted", t.promoted},
                          {"on_loss", config::name_of(t.on_loss)}});
        }
        if (o.json)
          print({{"tickets", json}});
        else
          std::fputs(all.empty() ? "No tickets are configured\n" : table_of(rows).c_str(), stdout);
        return good;
      });
}

int run(const options& o) {
  return ask_for<console::config_answer>(o, console::ask_config{}, [&](const console::config_answer& a) -> int {
    auto needed = tickets_of(a.configuration, o.name);
    if (o.what.empty() || o.what == "list") return show(o, needed);
    if (o.name.empty()) return fail(o, "the ticket name is missing: troupe ticket " + o.what + " NAME");
    if (needed.empty()) {
      std::vector<std::string> names;
      for (const auto& t : tickets_of(a.configuration, {})) names.push_back(t.name);
      return fail(o, "there is no ticket '" + o.name + "'; " + conf::suggestion(o.name, names, "tickets"));
    }
    return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) -> int {
      if (!s.cluster) return fail(o, "this node is not in a cluster yet. Run `troupe init` to create one.");
      if (o.what == "revoke") return revoke(o, needed, *s.cluster);
      return thaw(o, o.what == "grant" ? command::ticket_state::granted : command::ticket_state::standby, *s.cluster);
    });
  });
}

} // namespace ticket_detail

void add_ticket(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "ticket", "List, grant or revoke tickets for multi-site failover",
                      "  troupe ticket\n"
                      "  troupe ticket grant payments\n"
                      "  troupe ticket standby payments\n"
                      "  troupe ticket revoke payments\n\n"
                      "Resources that depend on a ticket run only while it is granted. Before you grant\n"
                      "a ticket, make sure that no other cluster holds it: Troupe does not check this.\n"
                      "`standby` stops the resources gracefully. `revoke` applies the `on-loss` policy\n"
                      "of each [[ticket]].");
  auto o = std::make_shared<ticket_detail::options>();
  sub.add_option("WHAT", o->what, "list, grant, standby or revoke")
      ->check(CLI::IsMember({"list", "grant", "standby", "revoke"}));
  sub.add_option("NAME", o->name, "The ticket")->type_name("TICKET");
  add_settle_options(sub, *o);
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return with_settle(*o, {}, [&] { return ticket_detail::run(*o); }); }; });
}

} // namespace troupe::cli
