#include "actors/alerts/news.hpp"

#include "actors/cluster/record_text.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/command/command_codec.hpp"
#include "messages/config/ticket.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::alerts {

namespace {

using facts = std::map<std::string, std::string>;

// Pacemaker's words for how an operation ended.
constexpr const char *status_done = "0", *status_timed_out = "2", *status_error = "4";

std::string with_note(std::string text, const std::string& note) {
  return note.empty() ? text : std::move(text) + ": " + note;
}

} // namespace

struct news::maker {
  const news& to;
  log_index at;
  const command::command& from;
  const cluster::kept_news& kept;
  std::size_t acts_ended = 0;
  std::vector<event> out{};

  void add(config::alert_event kind, const node_name& node, std::string text, facts more) {
    out.push_back({kind, at, out.size(), from.from.at, node.text, std::move(text), std::move(more)});
  }
  void add_node(const node_name& node, const char* desc, std::string text) {
    auto number = to.numbers_.find(node);
    add(config::alert_event::node, node, std::move(text),
        {{"desc", desc}, {"nodeid", number == to.numbers_.end() ? "0" : std::to_string(number->second)}});
  }
  void add_fencing(const node_name& target, bool good, const std::string& note) {
    auto text = with_note(fmt::format("Fencing of {} {}", target.text, good ? "succeeded" : "failed"), note);
    add(config::alert_event::fencing, target, text, {{"task", "reboot"}, {"rc", good ? "0" : "1"}, {"desc", text}});
  }
  void add_operation(const node_name& node, const resource_name& resource, const std::string& task, int exit_code,
                     const char* status, const std::string& note) {
    bool good = exit_code == 0 && status == status_done;
    auto desc = good                         ? std::string("ok")
                : status == status_timed_out ? "Timed Out"
                                             : agents::ocf::meaning_of(exit_code);
    add(config::alert_event::resource, node,
        with_note(fmt::format("{} of {} on {}: {}", task, resource.text, node.text, desc), note),
        {{"rsc", resource.text},
         {"task", task},
         {"interval", "0"},
         {"target_rc", "0"},
         {"rc", std::to_string(exit_code)},
         {"status", status},
         {"exec_time", "0"},
         {"desc", desc}});
  }

  void operator()(const command::node_joined& c) { add_node(c.node, "member", c.node.text + " has joined"); }
  void operator()(const command::node_left& c) { add_node(c.node, "lost", c.node.text + " has left in order"); }
  void operator()(const command::node_lost& c) {
    auto text = with_note(c.node.text + " is lost", c.evidence);
    if (kept.rests) text += "; that makes three times within an hour, so services keep off it for the next one";
    add_node(c.node, "lost", std::move(text));
  }
  void operator()(const command::fence_failed& c) { add_fencing(c.target, false, c.note); }
  void operator()(const command::fence_proof& c) {
    if (c.kind != config::proof_kind::assumed) return add_fencing(c.target, true, c.note);
    add_node(c.target, "lost", c.target.text + " is taken for dead, without a proof: fencing is off");
  }
  void operator()(const command::fork_report& c) {
    add_node(c.node, "forked", cluster::fork_text(c.node, c.journal.value()));
  }
  void operator()(const command::ticket_set& c) {
    (*this)(command::attributes{
        {{{}, command::lifetime::forever, config::ticket_attribute(c.name), std::string(name_of(c.state))}}});
  }
  void operator()(const command::attributes& c) {
    for (const auto& item : c.items)
      add(config::alert_event::attribute, item.node,
          fmt::format("{} of {} is {}", item.name, item.node.empty() ? "the cluster" : item.node.text,
                      item.value.value_or("gone")),
          {{"attribute_name", item.name}, {"attribute_value", item.value.value_or("")}});
  }
  void operator()(const command::report& c) {
    for (const auto& item : c.items) {
      if (const auto* done = std::get_if<command::act_done>(&item)) ended(c.node, *done);
      if (const auto* seen = std::get_if<command::monitored>(&item))
        add_operation(c.node, seen->resource, "monitor", seen->healthy ? 0 : seen->exit_code,
                      seen->healthy ? status_done : status_error, seen->note);
    }
  }
  void ended(const node_name& node, const command::act_done& d) {
    auto task = std::string(config::name_of(kept.actions.at(acts_ended++)));
    auto status = d.end == command::act_end::ok      ? status_done
                  : d.end == command::act_end::stuck ? status_timed_out
                                                     : status_error;
    add_operation(node, d.resource, task, d.end == command::act_end::stuck ? std::max(1, d.exit_code) : d.exit_code,
                  status, d.note);
  }
  template <class Other>
  void operator()(const Other&) {} // an operator's word, or a step on the way
};

void news::configure(const std::vector<config::node>& nodes) {
  numbers_.clear();
  for (const auto& n : nodes) numbers_.emplace(n.name, numbers_.size() + 1);
}

std::vector<event> news::of(log_index at, const cluster::kept_news& kept) const {
  auto c = command::decode(kept.what);
  TROUPE_ASSERT(c, "the kernel keeps only what it can read");
  maker make{*this, at, *c, kept};
  std::visit(make, c->what);
  return std::move(make.out);
}

} // namespace troupe::alerts
