// troupe ticket: lists, grants and revokes tickets. The cluster applies their `on-loss` policies.
#include "messages/config/ticket.hpp"

#include "conf/toml/nearest.hpp"
#include "messages/types/text.hpp"
#include "tools/client/views/claim_text.hpp"
#include "tools/client/views/refusal_text.hpp"
#include "tools/client/views/show.hpp"
#include "tools/troupe/change.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/terminal.hpp"

#include <fmt/format.h>

#include <algorithm>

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

nlohmann::ordered_json result_json(const options& o, command::ticket_state state,
                                   const operations::revocation_progress& done) {
  return {{"ticket", o.name}, {"is", name_of(state)}, {"fenced", texts_of(done.fenced)}, {"left_alone", done.frozen}};
}

int report(const options& o, command::ticket_state state, bool changed,
           const operations::revocation_progress& done = {}) {
  if (o.json) return print(with_changed(o, result_json(o, state, done), changed)), good;
  fmt::print("ticket {} is {}\n", o.name, name_of(state));
  for (const auto& node : done.fenced) fmt::print("Fencing of {} requested\n", node.text);
  for (const auto& subject : done.frozen) fmt::print("{} is frozen: it keeps running in maintenance\n", subject);
  return good;
}

// On a terminal, the request names the nodes that the operator has seen. The cluster fences no others.
or_error<operations::revoke_ticket> confirmed_revocation(const options& o) {
  operations::revoke_ticket request{.ticket = o.name, .may_fence_any = true};
  if (!asks_for_confirmation(o)) return request;
  const auto preview = preview_operation(o, request);
  if (!preview) return std::unexpected(preview.error());
  if (preview->judged.refusal) return std::unexpected(request_error{*preview->judged.refusal});
  request.may_fence_any = false;
  if (const auto& supposed = preview->judged.supposed)
    request.may_fence = std::get<operations::revocation_progress>(supposed->step).fenced;
  const auto question = fmt::format("{} will be fenced, because resources there depend on this ticket. Type the "
                                    "ticket's name to confirm: ",
                                    fmt::join(texts_of(request.may_fence), ", "));
  if (request.may_fence.empty() || typed(question, o.name)) return request;
  return std::unexpected(error_of({.kind = name_of(cause_kind::not_confirmed)}));
}

bool is_revoked(const options& o) {
  const auto list = answer_to<console::attribute_list>(o, console::ask_attributes{.complete = true});
  return list && std::ranges::any_of(list->items, [&](const command::attribute_item& a) {
           return a.node.empty() && a.name == config::ticket_attribute(o.name) &&
                  a.value == name_of(command::ticket_state::revoked);
         });
}

int try_revocation(const options& o) {
  const auto preview = accepted_preview(o, operations::revoke_ticket{.ticket = o.name, .may_fence_any = true});
  if (!preview) return fail_request(o, preview.error());
  const auto& supposed = preview->judged.supposed;
  const auto done =
      supposed ? std::get<operations::revocation_progress>(supposed->step) : operations::revocation_progress{};
  const auto fields = result_json(o, command::ticket_state::revoked, done);
  if (done.fenced.empty() && is_revoked(o)) return end_dry_run(o, false, fields);
  if (!o.json && !done.fenced.empty()) fmt::print("{} would be fenced.\n", fmt::join(texts_of(done.fenced), ", "));
  return show_preview(o, *preview, fields);
}

// Returns when the fencing is requested.
int revoke(const options& o) {
  if (o.dry_run) return try_revocation(o);
  const bool was_revoked = is_revoked(o);
  const auto request = confirmed_revocation(o);
  if (!request) return fail_request(o, request.error());
  const auto view = begin_operation(o, {*request}).and_then([&](log_index id) { return read_operation(o, id); });
  if (!view) return fail_request(o, view.error());
  if (view->line.ended == operations::ending::refused) return fail_operation(o, view->line);
  const auto& done = std::get<operations::revocation_progress>(view->full.step);
  const auto unfenced = operations::unfenced_holders(done);
  if (!unfenced || !o.json) report(o, command::ticket_state::revoked, !was_revoked || !done.fenced.empty(), done);
  if (!unfenced) return good;
  return fail_request(o, {operations::explained(*request, *unfenced)},
                      result_json(o, command::ticket_state::revoked, done));
}

// Another ticket or an operator may keep a frozen resource in maintenance.
int grant_or_standby(const options& o, command::ticket_state state, const console::cluster_status& before) {
  const console::order request{command::ticket_set{o.name, state}};
  show_plan_if_verbose(o, {request});
  const auto done = answer_to<console::ordered>(o, request);
  if (!done) return fail(o, done.error().why);
  if (done->what.refused != refusal::none) return fail(o, refusal_text(request, done->what.refused));
  report_warnings(done->warnings);
  report(o, state, !done->unchanged);
  const command::directive_origin own{command::origin_kind::ticket, o.name};
  for (const auto& d : before.directives) {
    const auto claims = claims_in(d);
    if (o.json || d.kind != command::directive_kind::maintenance) continue;
    if (std::ranges::count(claims, own, &console::directive_line::origin) == 0) continue;
    for (const auto& claim : claims)
      if (claim.origin != own) std::puts(remaining_claim_text(claim).c_str());
  }
  return good;
}

int show(const options& o, const std::vector<config::ticket>& all) {
  return ask_for<console::attribute_list>(
      o, console::ask_attributes{.complete = true}, [&](const console::attribute_list& list) -> int {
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

int change(const options& o) {
  return ask_for<console::node_status>(o, console::ask_status{}, [&](const console::node_status& s) -> int {
    if (!s.cluster)
      return fail(o, because(refusal_kind::no_cluster),
                  "this node is not in a cluster yet. Run `troupe init` to create one.");
    if (o.what == "revoke") return revoke(o);
    const auto state = o.what == "grant" ? command::ticket_state::granted : command::ticket_state::standby;
    if (o.dry_run) return give_order(o, command::ticket_set{o.name, state}, {});
    return grant_or_standby(o, state, *s.cluster);
  });
}

// `on-loss = "freeze"` asks that a revocation stops nothing.
std::vector<command::directive> stops_of(const options& o, const std::vector<config::ticket>& needed) {
  std::vector<command::directive> out;
  for (const auto& t : needed)
    if (o.what == "standby" || (o.what == "revoke" && t.on_loss != config::ticket_loss::freeze))
      out.push_back(settle::stop_of(t.what, t.promoted));
  return out;
}

int run(const options& o) {
  return ask_for<console::config_answer>(o, console::ask_config{}, [&](const console::config_answer& a) -> int {
    auto needed = tickets_of(a.configuration, o.name);
    if (o.what.empty() || o.what == "list") return show(o, needed);
    if (o.name.empty())
      return fail(o, because(refusal_kind::invalid_argument),
                  "the ticket name is missing: troupe ticket " + o.what + " NAME");
    if (needed.empty()) {
      std::vector<std::string> names;
      for (const auto& t : tickets_of(a.configuration, {})) names.push_back(t.name);
      return fail(o, because(refusal_kind::unknown_name, {{"name", o.name}}),
                  "there is no ticket '" + o.name + "'; " + conf::suggestion(o.name, names, "tickets"));
    }
    return with_settle(o, {.stops = stops_of(o, needed)}, [&] { return change(o); });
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
                      "of each [[ticket]]. Both return when the resources have stopped, except for\n"
                      "those that `revoke` freezes.");
  auto o = std::make_shared<ticket_detail::options>();
  sub.add_option("WHAT", o->what, "list, grant, standby or revoke")
      ->check(CLI::IsMember({"list", "grant", "standby", "revoke"}));
  sub.add_option("NAME", o->name, "The ticket")->type_name("TICKET");
  add_request_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return ticket_detail::run(*o); }; });
}

} // namespace troupe::cli
