#include "tools/troupe/confirm_site.hpp"

#include "messages/console/sites.hpp"
#include "messages/types/text.hpp"
#include "tools/client/settle/poll.hpp"
#include "tools/troupe/change_flags.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli {

namespace site_confirmation {

using settle::result_kind, settle::verdict;

constexpr std::size_t max_resources_named = 12;
// A request can lose a race against an election or a fence device. A refusal that repeats is final.
constexpr std::size_t max_refusals = 5; // for each node
constexpr int tolerates_until_lost = 4; // an election, and the longest silence that a new leader permits

std::vector<std::string> names_in(const std::vector<console::confirmed_node>& nodes) {
  std::vector<std::string> names;
  for (const auto& each : nodes) names.push_back(each.node.text);
  return names;
}

std::string question(const console::cluster_status& c, const std::string& site,
                     const std::vector<console::confirmed_node>& nodes) {
  std::set<std::string> held;
  for (const auto& h : c.holders)
    if (std::ranges::count(nodes, h.node, &console::confirmed_node::node) > 0) held.insert(h.resource.text);
  std::vector<std::string> named(held.begin(), held.end());
  if (named.size() > max_resources_named) {
    named.resize(max_resources_named);
    named.push_back(fmt::format("and {} more", held.size() - max_resources_named));
  }
  auto stake = held.empty() ? std::string("No resources are known to run there.")
                            : fmt::format("They may still be running {}.", fmt::join(named, ", "));
  return fmt::format(
      "Site {} has the nodes {}. {}\n"
      "If you confirm, the other nodes take over immediately.\n"
      "If the site is only cut off, resources can run twice (split brain) and their data can be corrupted.\n"
      "Confirm only if all these nodes are powered off. No fence device verifies this.\n"
      "Type the site's name to confirm: ",
      site, fmt::join(names_in(nodes), ", "), stake);
}

// Repeats the request until the daemon has confirmed all nodes (messages/console/sites.hpp).
class confirmation {
public:
  confirmation(const talk_options& o, console::fence request)
    : options_(o)
    , request_(std::move(request)) {}

  std::optional<no_answer> objection() {
    auto trial = request_;
    trial.site->dry_run = true;
    auto heard = ask(options_, trial);
    const auto* answer = std::get_if<console::answer>(&heard);
    if (answer != nullptr && !std::holds_alternative<console::failed>(*answer)) return std::nullopt;
    return error_in(std::move(heard));
  }

  std::optional<no_answer> run(duration patience) {
    const auto v = settle::poll_until(patience, [&] { return advance(); }, {});
    if (v.reached()) return std::nullopt;
    if (v.kind == result_kind::blocked) return error_;
    return no_answer{bad, "timed out. Check `troupe status`, then confirm again.",
                     because(refusal_kind::not_settled, {{"site", request_.target.text}})};
  }

  [[nodiscard]] std::vector<std::string> remaining() const {
    const auto status = answer_to<console::node_status>(options_, console::ask_status{});
    if (!status || !status->cluster) return names_in(request_.site->nodes);
    return texts_of(console::next_site_step(*status, request_).remaining);
  }

  [[nodiscard]] log_index index() const { return index_; }

private:
  verdict advance() {
    for (std::size_t step = 0; step < request_.site->nodes.size(); ++step, ++request_.site->round) {
      auto heard = ask(options_, request_);
      const auto* answer = std::get_if<console::answer>(&heard);
      if (std::get_if<console::noted>(answer) != nullptr) break;
      const auto* done = std::get_if<console::ordered>(answer);
      if (done != nullptr) index_ = done->what.index;
      if (done != nullptr && done->what.refused == refusal::nothing_changes) return {};
      if (done != nullptr && done->what.refused == refusal::none) continue;
      const bool unanswered = answer == nullptr;
      error_ = done != nullptr
                   ? no_answer{bad, std::string(plain_text(done->what.refused)), cause_of(request_, done->what.refused)}
                   : error_in(std::move(heard));
      const bool disproved = error_.cause.subjects.contains("site") && done == nullptr;
      if (unanswered || disproved || ++refusals_ >= max_refusals * request_.site->nodes.size())
        return {result_kind::blocked};
    }
    return {result_kind::pending};
  }

  const talk_options& options_;
  console::fence request_;
  no_answer error_{bad, {}};
  std::size_t refusals_ = 0;
  log_index index_;
};

} // namespace site_confirmation

int confirm_site_off(const talk_options& o, const console::node_status& shown, const std::string& site,
                     const std::string& reason) {
  using namespace site_confirmation;
  const auto& c = *shown.cluster;
  const auto nodes = console::nodes_of_site(c, site);
  confirmation all(o, {node_name{site}, log_index{}, reason, console::site_confirmation{nodes}});
  if (const auto error = all.objection()) return fail(o, *error);
  if (o.dry_run) {
    if (!o.json) fmt::print("These nodes would be marked as fenced: {}\n", fmt::join(names_in(nodes), ", "));
    return end_dry_run(o, true, {{"applied", false}, {"site", site}, {"nodes", names_in(nodes)}});
  }
  if (!confirmed_by_name(o, question(c, site, nodes), site)) return fail_unconfirmed(o);
  if (const auto error = all.run(std::chrono::seconds{o.wait} + tolerates_until_lost * c.limits.tolerate))
    return fail(o, error->cause,
                fmt::format("site {} is not completely fenced (remaining: {}): {}", site,
                            fmt::join(all.remaining(), ", "), error->why));
  auto outcome = fmt::format("Site {} ({}) is marked as fenced: you confirmed that it is off", site,
                             fmt::join(names_in(nodes), ", "));
  if (o.json)
    print({{"applied", true},
           {"outcome", outcome},
           {"index", all.index().value},
           {"site", site},
           {"nodes", names_in(nodes)},
           {"changed", true}});
  else
    std::puts(outcome.c_str());
  return good;
}

} // namespace troupe::cli
