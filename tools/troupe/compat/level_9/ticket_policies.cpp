#include "tools/troupe/compat/level_9/ticket_policies.hpp"

#include "messages/command/released_notes.hpp"
#include "messages/types/text.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace troupe::cli::ticket_compat {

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
    print({{"ticket", o.name}, {"is", is}, {"fenced", fenced}, {"left_alone", after.frozen}, {"changed", true}});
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
          .note = lifted ? "" : troupe::compat::ticket_note(ticket),
          .ticket = ticket};
}

// First what keeps who runs from being stopped, then the word.
int revoke(const options& o, const std::vector<config::ticket>& needed, const console::cluster_status& c) {
  auto after = of_loss(needed, c);
  auto nodes = join_names(after.fenced);
  if (o.dry_run) {
    if (!nodes.empty()) fail("warning: " + nodes + " would be fenced.");
    return give_order(o, command::ticket_set{o.name, command::ticket_state::revoked}, {});
  }
  if (!nodes.empty() && asks_for_confirmation(o) &&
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

} // namespace troupe::cli::ticket_compat
