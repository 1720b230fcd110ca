// The keys of [[location]], [[ticket]], [[colocation]] and [[order]].
#include "conf/table/sections.hpp"
#include "conf/toml/units.hpp"
#include "messages/actions.hpp"
#include "messages/config/condition.hpp"

namespace troupe::conf::rows {

// "db", or with a role or an action: { promoted = "db" }.
template <class Tag>
struct reference {
  std::string name;
  std::optional<Tag> tag;
};
using in_role = reference<config::role>;
using with_action = reference<config::action>;

template <class Tag>
static format<reference<Tag>> reference_with(const std::vector<Tag>& tags) {
  strings words;
  for (auto tag : tags) words.emplace_back(name_of(tag));
  auto read = [=](const slot& s) -> std::optional<reference<Tag>> {
    reference<Tag> out;
    if (!std::holds_alternative<table>(s.held.content)) {
      out.name = as_name_text()(s).value_or("");
      return out;
    }
    table_reader in(s);
    int found = 0;
    for (auto tag : tags)
      if (in.read(name_of(tag), out.name, as_name_text())) {
        out.tag = tag;
        ++found;
      }
    in.finish();
    if (found == 1) return out;
    return s.wrong("must name exactly one resource", "write \"NAME\" or { " + words.front() + " = \"NAME\" }");
  };
  auto write = [](const reference<Tag>& r) {
    return r.tag ? tagged_value(std::string(name_of(*r.tag)), r.name) : value{{}, r.name};
  };
  return {plain_or_tagged(name_of_resource().type, words, name_of_resource().type), read, write};
}

// The `resource` key of a location or a ticket.
template <class S>
static row<S> subject_key(const char* description) {
  auto get = [](const S& s) {
    return in_role{s.what, s.promoted ? std::optional(config::role::promoted) : std::nullopt};
  };
  auto set = [](S& s, const in_role& r) {
    s.what = r.name;
    s.promoted = r.tag.has_value();
  };
  return computed_key<S>("resource", get, set, reference_with<config::role>({config::role::promoted}), description)
      .required(R"("web")");
}

static format<std::string> node_condition() {
  auto read = [](const slot& s) -> std::optional<std::string> {
    auto given = as_text(config::max_condition)(s);
    if (!given) return std::nullopt;
    if (auto parsed = config::read_condition(*given); !parsed) return s.wrong("invalid condition", parsed.error().text);
    return given;
  };
  return checked_text(string_type("condition", config::max_condition, "\\S",
                                  {"pingd > 0", "node != n1", "site == berlin and hour in 9-17"}),
                      read);
}

// Health attributes are the only names that start with '#'.
static std::optional<std::string> read_attribute_name(const slot& s) {
  const auto* given = std::get_if<std::string>(&s.held.content);
  if (given != nullptr && given->starts_with("#health") && name_fault(given->substr(1)).empty()) return *given;
  return as_name_text()(s);
}

static row<config::location> location_score_key() {
  using preference = std::pair<score, std::string>; // a fixed score, or the attribute that has the score
  auto fixed = any_score();
  auto read = [fixed](const slot& s) {
    preference out;
    if (std::holds_alternative<table>(s.held.content)) {
      table_reader in(s);
      in.require("attribute", out.second, read_attribute_name, R"(add it, for example attribute = "pingd")");
      in.finish();
    } else {
      out.first = fixed.read(s).value_or(score{});
    }
    return std::optional(out);
  };
  auto write = [fixed](const preference& p) {
    return p.second.empty() ? fixed.write(p.first) : tagged_value("attribute", p.second);
  };
  auto attribute =
      string_type("name", config::max_name + 1, "^(#health|[A-Za-z0-9])[A-Za-z0-9._-]*$", {"pingd", "#health-disk"});
  auto get = [](const config::location& l) { return preference{l.weight, l.score_of}; };
  auto set = [](config::location& l, const preference& p) { std::tie(l.weight, l.score_of) = p; };
  return computed_key<config::location>(
             "score", get, set, format<preference>{plain_or_tagged(fixed.type, {"attribute"}, attribute), read, write},
             "Preference for these nodes; `-infinity` bans the resource. `attribute` needs `where`, takes the score "
             "from that node attribute, and bans nodes that do not have it.")
      .required("50");
}

static void check_node_or_where(config::location& l, const slot& s) {
  if (!slot_below(s, "where")) return;       // validation reports a missing node
  if (l.where.empty()) l.where = "anywhere"; // the invalid condition is reported already
  if (auto node = slot_below(s, "node"))
    node->wrong("cannot be combined with `where`", R"(move it into the condition: where = "node == n1")");
  l.node = {};
}

section_spec location_section() {
  using config::location;
  row_list<location> keys{
      subject_key<location>("The resource or group. With `promoted`, the constraint applies only to its promotion."),
      key("node", &location::node, typed<node_name>(name_of_node()), "The node. Set either `node` or `where`."),
      key("where", &location::where, node_condition(), "Selects all nodes for which the condition is true."),
      location_score_key(),
      key("look", &location::look, boolean(),
          "If false, the resource is not probed on the banned nodes, so nothing waits for them and an instance started "
          "there by hand is not detected. Needs the score `-infinity` and nodes selected by name."),
  };
  return listed_section("location", &config::cluster::locations, "Makes a resource prefer or avoid nodes.", keys,
                        check_node_or_where);
}

section_spec ticket_section() {
  using config::ticket;
  using loss = config::ticket_loss;
  row_list<ticket> keys{
      key("name", &ticket::name, name({"billing", "site-a"}),
          "Name of the ticket. Several resources can depend on one ticket.")
          .required(R"("billing")"),
      subject_key<ticket>("The resource or group that needs the ticket. With `promoted`, only its promotion does."),
      key("on-loss", &ticket::on_loss,
          one_of<loss>({{"stop", loss::stop}, {"freeze", loss::freeze}, {"fence", loss::fence}}),
          "Effect of `troupe ticket revoke`. `stop`: stop or demote the resource. `freeze`: keep it running in "
          "maintenance until the ticket is granted again or put in standby. `fence`: fence its nodes."),
  };
  return listed_section("ticket", &config::cluster::tickets,
                        "Lets a resource run only while a ticket is granted to this cluster.", keys);
}

static row<config::colocation> colocated_key(const char* called, std::string config::colocation::* what,
                                             std::optional<config::role> config::colocation::* role,
                                             const char* description) {
  using enum config::role;
  auto get = [=](const config::colocation& c) { return in_role{c.*what, c.*role}; };
  auto set = [=](config::colocation& c, const in_role& r) {
    c.*what = r.name;
    c.*role = r.tag;
  };
  return computed_key<config::colocation>(called, get, set,
                                          reference_with<config::role>({started, promoted, unpromoted}), description);
}

section_spec colocation_section() {
  using config::colocation;
  row_list<colocation> keys{
      colocated_key("resource", &colocation::what, &colocation::what_role, "The dependent resource or group.")
          .required(R"("web")"),
      colocated_key("with", &colocation::with, &colocation::with_role, "The resource or group that it follows.")
          .required(R"("db")"),
      key("score", &colocation::weight, any_score(),
          "`infinity`: only on the same node. `-infinity`: never on the same node. A number is a preference."),
      key("by", &colocation::by, name({"site"}),
          "A node attribute. Nodes with the same value, such as a site, count as one place."),
      key("influence", &colocation::influence, boolean(), "If false, `with` does not move to keep `resource` running.")
          .if_unset("`critical` of `resource`"),
  };
  return listed_section("colocation", &config::cluster::colocations,
                        "Keeps resources together (affinity) or apart (anti-affinity).", keys);
}

section_spec order_section() {
  using config::action;
  using config::order;
  using kind = config::order_kind;
  auto step = reference_with<action>({action::start, action::stop, action::promote, action::demote});
  auto get_first = [](const order& o) { return with_action{o.first, o.first_action}; };
  auto set_first = [](order& o, const with_action& r) {
    o.first = r.name;
    o.first_action = r.tag.value_or(action::start);
  };
  auto get_then = [](const order& o) { return with_action{o.then, o.then_action}; };
  auto set_then = [](order& o, const with_action& r) {
    o.then = r.name;
    o.then_action = r.tag.value_or(brings_up(o.first_action) ? action::start : action::stop);
  };
  row_list<order> keys{
      computed_key<order>("first", get_first, set_first, step, "The earlier action. A name alone means its start.")
          .required(R"("db")"),
      key("or", &order::or_first, list_of(name_of_resource(), 1, config::max_choices - 1),
          "Alternatives to the resource in `first`. Any one of them is enough."),
      key("at-least", &order::at_least, count(1, config::max_instances),
          "How many instances of `first` and its alternatives are needed."),
      computed_key<order>("then", get_then, set_then, step,
                          "The later action. A name alone means its start after a start or promotion, and its stop "
                          "after a stop or demotion.")
          .required(R"("web")"),
      key("kind", &order::kind,
          one_of<kind>({{"mandatory", kind::mandatory}, {"optional", kind::optional}, {"serial", kind::serial}}),
          "`optional` applies only if both actions are due. With `serial`, neither resource depends on the other, but "
          "they never start or stop at the same time, and `first` goes first."),
      key("symmetrical", &order::symmetrical, boolean(), "Apply the reverse order when stopping."),
  };
  return listed_section("order", &config::cluster::orders, "Makes an action wait for an action of another resource.",
                        keys);
}

} // namespace troupe::conf::rows
