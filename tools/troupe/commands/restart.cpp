// troupe restart: the cluster carries the restart out (actors/operations/restart.cpp), and this command follows it.
#include "tools/client/views/status/status_findings.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/operations/client.hpp"
#include "tools/troupe/settling.hpp"

#include <fmt/format.h>

namespace troupe::cli {

namespace restart_command {

using settle::result_kind;

struct options : talk_options {
  command::directive what{.kind = command::directive_kind::restart};
  std::vector<std::string> subjects;
  bool allow_outage = false;
};

nlohmann::ordered_json request_fields(log_index id, const std::optional<operations::explained_cause>& refused = {}) {
  return {{"applied", !refused},
          {"outcome", refused ? refused->text : "applied"},
          {"index", id.value},
          {"changed", !refused}};
}

int await_result(const options& o, log_index id, const settle_wait& until_settled) {
  const auto began = settle::clock_now();
  const auto view = await_operation(o, id, o.settle_timeout);
  const auto waited = [&] { return std::chrono::floor<std::chrono::milliseconds>(settle::clock_now() - began); };
  const auto fields = [&](result_kind kind) {
    auto out = request_fields(id);
    out["settled"] = kind == result_kind::reached;
    out["result"] = settle::result_name(kind);
    out["waited_ms"] = waited().count();
    return out;
  };
  if (!view)
    return fail_request(o, view.error(),
                        fields(view.error().status == unreachable ? result_kind::unreachable : result_kind::timeout));
  if (!has_succeeded(view->line)) return fail_operation(o, view->line, fields(result_kind::blocked));

  // Resources that are only colocated with it may still be following a new primary.
  talk_options rest = o;
  rest.settle_timeout -= std::min<duration>(rest.settle_timeout, waited());
  const auto v = until_settled(rest);
  if (!v.reached())
    return fail_request(o,
                        {{{.kind = name_of(cause_kind::not_ready), .resource = resource_name{o.what.subject}},
                          "restarted, but not settled: " + v.reason},
                         v.kind == result_kind::unreachable ? unreachable : bad},
                        fields(v.kind));
  if (o.json)
    print(fields(v.kind));
  else
    fmt::print("Settled after {:.1f} s.\n", static_cast<double>(waited().count()) / 1000);
  return good;
}

operations::restart operation_of(const options& o) {
  return {o.what.subject, o.what.node, o.allow_outage};
}

int run_operation(const options& o) {
  if (o.dry_run) {
    const auto preview = accepted_preview(o, operation_of(o));
    return preview ? show_preview(o, *preview, {{"applied", false}}) : fail_request(o, preview.error());
  }
  const auto until_settled = o.settle ? wait_from_now(o, {.names = {o.what.subject}}) : settle_wait{};
  const auto id = begin_operation(o, {operation_of(o), o.what.note});
  if (!id) return fail_request(o, id.error());
  const auto checked = await_admission(o, *id, std::chrono::seconds{o.wait});
  if (checked && checked->line.ended == operations::ending::refused)
    return fail_operation(o, checked->line, request_fields(*id, checked->line.why));
  if (!o.json) fmt::print("Restart of {} requested (operation {})\n", o.what.subject, id->value);
  std::fflush(stdout);
  if (o.settle) return await_result(o, *id, until_settled);
  if (o.json) print(request_fields(*id));
  return good;
}

// The cluster would refuse a restart while that of a related resource is in progress, so each is checked alone.
int check_each(const std::vector<options>& all) {
  for (const auto& o : all)
    if (const auto preview = accepted_preview(o, operation_of(o)); !preview) return fail_request(o, preview.error());
  return good;
}

int run(const options& o, const console::node_status& s) {
  if (!s.cluster) return fail(o, because(refusal_kind::no_cluster), why_no_cluster(s));
  std::vector<options> all(o.subjects.size(), o);
  std::vector<named_order> cancellations;
  for (std::size_t i = 0; i < all.size(); ++i) {
    all[i].what.subject = o.subjects[i];
    all[i].settle = o.settle || i + 1 < all.size(); // one after the other
    cancellations.push_back({o.subjects[i], {all[i].what}, "Restart of " + o.subjects[i] + " cancelled"});
  }
  if (o.what.lifted) return give_orders(o, cancellations);
  if (all.size() > 1)
    if (const int status = check_each(all); status != good) return status;
  return for_each_name(o, o.subjects, [&](std::size_t i) { return run_operation(all[i]); });
}

} // namespace restart_command

void add_restart(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "restart", "Restart a resource or group; a clone node by node",
                      "  troupe restart web\n"
                      "  troupe restart redis --reason 'new certificate'\n"
                      "  troupe restart redis --node n2\n\n"
                      "Resources that depend on it stop first and start again afterwards. A clone gets\n"
                      "a rolling restart, with the promoted instance last. Nothing stops that could not\n"
                      "start again, and the first failure aborts the restart. The command waits for the\n"
                      "result. If it is interrupted, the cluster still completes the restart.");
  auto o = std::make_shared<restart_command::options>();
  add_names(sub, "RESOURCE", o->subjects, "The resources or groups, which restart in this order")->required();
  auto* node = sub.add_option("--node", o->what.node.text, "Restart only the instance on this node")->type_name("NODE");
  node->check([](const std::string& text) { return text.empty() ? "must not be empty" : ""; });
  sub.add_flag("--cancel", o->what.lifted, "Restart no further instances")->excludes(node);
  sub.add_flag("--allow-outage", o->allow_outage, "Stop a primary even if no replica can be promoted");
  add_reason_option(sub, o->what.note);
  add_duration_option(sub, "--timeout", o->settle_timeout, "Stop waiting after this time (default: 10m)");
  add_operation_options(sub, *o);
  sub.callback([o, &chosen] {
    chosen = [o] {
      return ask_for<console::node_status>(*o, console::ask_status{},
                                           [&](const auto& s) { return restart_command::run(*o, s); });
    };
  });
}

} // namespace troupe::cli
