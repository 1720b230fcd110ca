// troupe attribute: what operators say of nodes, for locations and agents to go by.
#include "actors/fencing/slowest_off.hpp"
#include "conf/toml/units.hpp"
#include "messages/types/printable.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"
#include "tools/troupe/request_warnings.hpp"
#include "tools/troupe/settling.hpp"
#include "tools/troupe/shown_plan.hpp"

namespace troupe::cli {

namespace attribute_detail {

struct options : talk_options {
  std::vector<std::string> nodes;
  std::string what, name, value;
  bool until_reboot = false;
};

// The text of a success names no history entry.
int give_quietly(const options& o, const named_order& order) {
  const console::request request = console::order{order.what};
  return ask_for<console::ordered>(o, request, [&](const console::ordered& told_of) {
    if (told_of.what.refused != refusal::none) return say_outcome(o, request, told_of, {});
    report_warnings(told_of.warnings);
    std::puts(order.done.c_str());
    return int{good};
  });
}

int note(const options& o) {
  bool sets = o.what == "set";
  const auto& first = o.nodes.front();
  if (sets && o.value.empty())
    return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}),
                "set needs a value: troupe attribute set " + first + " " + o.name + " VALUE");
  if (!sets && !o.value.empty())
    return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}), "unset takes no value");
  if (sets && o.name == fencing::slowest_off_attribute) {
    auto time = conf::parse_duration(o.value);
    if (!time || *time > fencing::max_slowest_off || o.until_reboot)
      return fail(o, because(refusal_kind::invalid_argument, {{"name", o.name}}),
                  o.name + " must be a duration of at most " + conf::text_of(fencing::max_slowest_off) +
                      ", with a unit and without --until-reboot. Example: troupe attribute set " + first + " " +
                      o.name + " 45s");
  }
  const auto now = sets ? " is " + o.value : std::string(" is unset; the configured value applies, if there is one");
  // Orders, as they are in the operator's name; what agents note is in that of their node.
  std::vector<named_order> orders;
  for (const auto& node : o.nodes) {
    command::attribute_item item{
        node_name{node}, o.until_reboot ? command::lifetime::reboot : command::lifetime::forever, o.name, {}};
    if (sets) item.value = o.value;
    orders.push_back({node, command::attributes{{std::move(item)}}, printable(o.name + " of " + node + now)});
  }
  if (o.json || o.dry_run) return give_orders(o, orders);
  show_plan_if_verbose(o, requests_in(orders));
  if (orders.size() > 1)
    if (const int status = check_orders(o, orders); status != good) return status;
  return for_each_name(o, o.nodes, [&](std::size_t i) { return give_quietly(o, orders[i]); });
}

} // namespace attribute_detail

void add_attribute(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "attribute", "Set or unset a node attribute",
                      "  troupe attribute set n1 site berlin\n"
                      "  troupe attribute unset n1 site\n\n"
                      "Location constraints and agents read node attributes. A value set here overrides\n"
                      "`attributes` in [node.NAME]. Run `troupe attributes` to list all values.");
  auto o = std::make_shared<attribute_detail::options>();
  sub.add_option("SET_UNSET", o->what, "set or unset")->required()->check(CLI::IsMember({"set", "unset"}));
  add_name_list(sub, "NODE", o->nodes, "The node")->required();
  sub.add_option("NAME", o->name, "The attribute")->required();
  sub.add_option("VALUE", o->value, "The new value");
  sub.add_flag("--until-reboot", o->until_reboot, "Keep the value only until the node restarts or is lost");
  add_request_options(sub, *o);
  sub.callback(
      [o, &chosen] { chosen = [o] { return with_settle(*o, {}, [&] { return attribute_detail::note(*o); }); }; });
}

} // namespace troupe::cli
