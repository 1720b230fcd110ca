#include "conf/cluster/cluster_file.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/condition.hpp"

namespace troupe::conf {

namespace constraints_detail {

template <class T>
struct qualified { // "db" or { promote = "db" }
  std::optional<T> how;
  std::string name;
};

// `choices`: what may stand before the name.
template <class T>
converter<qualified<T>> as_qualified(std::vector<std::pair<std::string, T>> choices) {
  return [choices = std::move(choices)](const slot& s) -> std::optional<qualified<T>> {
    qualified<T> out;
    if (std::holds_alternative<std::string>(s.held.content)) {
      auto name = as_name_text()(s);
      if (!name) return std::nullopt;
      out.name = std::move(*name);
      return out;
    }
    table_reader in(s);
    int found = 0;
    for (const auto& [word, how] : choices)
      if (in.read(word, out.name, as_name_text())) {
        out.how = how;
        ++found;
      }
    in.finish();
    if (!in.is_table() || found == 1) return out;
    return s.wrong(found == 0 ? "names nothing" : "names more than one",
                   "write \"NAME\" or { " + choices.front().first + " = \"NAME\" }");
  };
}

auto as_acting() {
  using enum config::action;
  return as_qualified<config::action>({{"start", start}, {"stop", stop}, {"promote", promote}, {"demote", demote}});
}

auto as_in_role() {
  using enum config::role;
  return as_qualified<config::role>({{"started", started}, {"promoted", promoted}, {"unpromoted", unpromoted}});
}

std::optional<std::string> condition_text(const slot& s) {
  auto text = as_text(config::max_condition)(s);
  if (!text) return std::nullopt;
  if (auto read = config::read_condition(*text); !read) return s.wrong("not a condition", read.error().text);
  return text;
}

struct wanted { // score = 50, or { attribute = "pingd" }
  score weight;
  std::string attribute;
};

// Agents name those of health with a '#' before.
std::optional<std::string> as_attribute(const slot& s) {
  auto* text = std::get_if<std::string>(&s.held.content);
  if (text && text->starts_with("#health") && name_fault(text->substr(1)).empty()) return *text;
  return as_name_text()(s);
}

std::optional<wanted> as_wanted(const slot& s) {
  wanted out;
  if (!std::holds_alternative<table>(s.held.content)) {
    auto weight = as_score()(s);
    if (!weight) return std::nullopt;
    out.weight = *weight;
    return out;
  }
  table_reader in(s);
  in.require("attribute", out.attribute, converter<std::string>{as_attribute}, "which one of a node says how much: attribute = \"pingd\"");
  in.finish();
  return out;
}

} // namespace constraints_detail

config::location read_location(const slot& s) {
  table_reader in(s);
  config::location l;
  constraints_detail::qualified<config::role> what;
  in.require("resource", what, constraints_detail::as_qualified<config::role>({{"promoted", config::role::promoted}}),
             "which resource or group");
  l.what = what.name;
  l.promoted = what.how.has_value();
  if (auto where = in.take("where")) {
    l.where = constraints_detail::condition_text(*where).value_or("anywhere"); // a fault was told
    if (auto node = in.take("node")) node->wrong("stands beside `where`", "say it there: where = \"node == n1\"");
  } else {
    in.require("node", l.node, as_name<node_name>(), "which node");
  }
  constraints_detail::wanted score;
  in.require("score", score, constraints_detail::as_wanted,
             "how much it is wanted there: a number, \"infinity\" or \"-infinity\"");
  l.weight = score.weight;
  l.score_of = score.attribute;
  in.read("look", l.look, as_flag());
  in.finish();
  return l;
}

config::ticket read_ticket(const slot& s) {
  table_reader in(s);
  config::ticket t;
  in.require("name", t.name, as_name_text(), "which one, as `troupe ticket grant` will call it");
  constraints_detail::qualified<config::role> what;
  in.require("resource", what, constraints_detail::as_qualified<config::role>({{"promoted", config::role::promoted}}),
             "which resource or group needs it");
  t.what = what.name;
  t.promoted = what.how.has_value();
  using config::ticket_loss;
  in.read("on-loss", t.on_loss,
          as_choice<ticket_loss>(
              {{"stop", ticket_loss::stop}, {"freeze", ticket_loss::freeze}, {"fence", ticket_loss::fence}}));
  in.finish();
  return t;
}

config::order read_order(const slot& s) {
  table_reader in(s);
  config::order o;
  constraints_detail::qualified<config::action> first, then;
  in.require("first", first, constraints_detail::as_acting(),
             "what comes first: first = \"db\" or { promote = \"db\" }");
  in.require("then", then, constraints_detail::as_acting(), "what comes then: then = \"web\"");
  o.first = first.name;
  o.first_action = first.how.value_or(config::action::start);
  o.then = then.name;
  o.then_action = then.how.value_or(o.first_action);
  // An action that only the first can mean is no default for the other: after a promotion comes a start.
  if (!then.how && o.first_action == config::action::promote) o.then_action = config::action::start;
  if (!then.how && o.first_action == config::action::demote) o.then_action = config::action::stop;
  in.read("kind", o.kind,
          as_choice<config::order_kind>(
              {{"mandatory", config::order_kind::mandatory},
               {"optional", config::order_kind::optional},
               {"serial", config::order_kind::serial}}));
  in.read("symmetrical", o.symmetrical, as_flag());
  in.read("or", o.or_first, as_list(as_name_text(), 1, config::max_choices - 1));
  in.read("at-least", o.at_least, as_count(1, config::max_instances));
  in.finish();
  return o;
}

config::colocation read_colocation(const slot& s) {
  table_reader in(s);
  config::colocation c;
  constraints_detail::qualified<config::role> what, with;
  in.require("resource", what, constraints_detail::as_in_role(), "which resource or group goes where the other is");
  in.require("with", with, constraints_detail::as_in_role(), "with which one: with = \"db\" or { promoted = \"db\" }");
  c.what = what.name;
  c.what_role = what.how;
  c.with = with.name;
  c.with_role = with.how;
  in.read("score", c.weight, as_score());
  in.read("by", c.by, as_name_text());
  if (auto said = in.take("influence")) c.influence = as_flag()(*said);
  in.finish();
  return c;
}

} // namespace troupe::conf
