// A Pacemaker configuration as ours: what cluster.toml can say, and a note for all that it cannot.
//
// The import goes through the scheduler's input (cib/from_cib), where templates, tags, sets and rules are
// resolved already; what the scheduler does not need (parameters, timeouts, devices) comes from the CIB itself. What
// an operator has said of the moment (standby, maintenance) is no configuration of ours: notes tell the command.
//
// A note that `differs` says that the same state would be handled otherwise than by the CIB; the others do not matter
// to where things run now.
#pragma once

#include "agents/fence/proof.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/validate/validate.hpp"
#include "messages/config/condition.hpp"
#include "tools/pacemaker/cib/cib.hpp"
#include "tools/pacemaker/cib/from_cib.hpp"
#include "tools/pacemaker/cib/read.hpp"
#include "tools/pacemaker/import/services.hpp"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace troupe::pacemaker::import_cib {

namespace sched = pacemaker;

struct note {
  bool differs = false;
  std::string feature; // what has no counterpart: "utilization"
  std::string text;    // with the name of whose it is
  bool of_defaults = false; // it applies to most clusters, although their files do not mention it
};

struct draft {
  config::cluster cluster;                   // lists in the CIB's order
  std::vector<conf::named_section> sections; // all of them, in the CIB's order
  std::vector<note> notes;
  bool addresses_known = false; // not only stand-ins
  std::set<std::string> node_dependent{}; // ids of the resources whose parameters differ between nodes
  std::set<std::string> booth_tickets{};
  bool has_default_timeouts = false; // the CIB gives no timeout for some operation
};

// Why a fence agent proves no death, one sentence; empty: it does.
using proof_judge = std::function<agents::fence::proof_ability(const std::string& agent)>;
agents::fence::proof_ability known_by_name(const std::string& agent); // without asking the agent itself

// `can`: what is written. What it excludes is left out and noted; a configuration that is whole in the end passes
// validate() under it.
draft draft_of(const cib::contents& from, const sched::input& in, const conf::abilities& can,
               const proof_judge& no_proof = known_by_name, const service_lookup& find_service = {});

// What is said of several things is said once, with all their names: "a, b: no counterpart".
std::vector<note> merged(const std::vector<note>& notes);

// Everything that cluster.toml can say, whether this version carries it out or not.
conf::abilities all_abilities(const cib::contents& from);

// --- the work, in parts ---
class drafter {
public:
  drafter(const cib::contents& from, const sched::input& in, const conf::abilities& can, const proof_judge& no_proof,
          const service_lookup& find_service);
  draft run();

private:
  void differs(const std::string& feature, std::string text) { out_.notes.push_back({true, feature, std::move(text)}); }
  void remark(const std::string& feature, std::string text) { out_.notes.push_back({false, feature, std::move(text)}); }

  // draft.cpp
  void options();
  void shutdown_lock();
  void stickiness();
  void nodes();
  void attributes(const sched::node& n, config::node& to);
  void mend();
  bool mend_one(const conf::finding& f);

  // draft_attributes.cpp
  void cluster_attribute(cib::text name, cib::text value);
  [[nodiscard]] cib::rule_context context_on(const cib::node& node) const;
  std::map<cib::text, cib::text> parameter_values(const cib::resource& from); // with those of its group or clone
  void booth();

  // draft_resources.cpp
  void resources();
  void top(const cib::resource& from);
  bool primitive(const cib::resource& from);
  std::string standard_of(const cib::resource& from);
  void group(const cib::resource& from, std::optional<config::clone_options> clone);
  void clone(const cib::resource& from);
  void bundle(const cib::resource& from);
  bool can_be_numbered(const cib::resource& clone) const;
  std::string clone_id(const cib::resource& clone, const std::string& name); // empty: the default
  void number_last(const sched::resource& clone);
  void promotable(const cib::resource& clone, const cib::resource& inner, config::resource& to);
  void leave_out(const cib::resource& from, const std::string& feature, const std::string& why);
  config::parameters parameters(const cib::resource& from); // without those whose name is none here
  void meta(const sched::resource& from, config::resource& into);
  void unsaid_meta(const sched::resource& r);
  [[nodiscard]] const sched::resource& known(cib::text id) const;
  std::optional<std::string> name_for(const cib::resource& from, std::set<std::string>& taken);

  // draft_priorities.cpp
  void priorities();

  // draft_operations.cpp
  void operations(const cib::resource& from, config::resource& to);
  void monitor(const cib::resource& from, const cib::operation& op, config::resource& to);
  void migration(const cib::resource& from, config::resource& to);
  void borrowed_timeouts(const cib::resource& from, const config::resource& to);
  config::consequence on_fail(const cib::resource& from, cib::text operation, cib::text said);

  // draft_nodes.cpp: what nodes are and have, beside their names
  void placement();
  void light_node(const sched::node& n, config::node& to);
  void connection(const cib::resource& from);
  void guests(); // when all resources are known
  config::amounts amounts(const cib::nv_sets& said, cib::text whose);
  // draft_storage.cpp
  void shutter(const cib::resource& from, config::fence_device& d);
  void lock_manager(const cib::resource& from, config::resource& to);
  bool replaced_by_evacuation(const cib::resource& from); // true: it is left out
  void evacuation(const cib::resource& from, config::resource& to);
  void storage(); // when all devices and resources are known

  // draft_devices.cpp: devices are met in the CIB's order, and written when all are known, because levels are by target
  struct met_device {
    const cib::resource* from = nullptr;
    config::fence_device is;                                  // its level is still to be said
    std::size_t section = 0;                                  // its place among them
    std::map<std::uint32_t, std::vector<node_name>> levels{}; // whom it fences on which
  };
  using steps = std::vector<std::vector<std::size_t>>; // of devices_: those of one level, one level after the other
  void device(const cib::resource& from);
  void device_parameters(const cib::resource& from, const config::parameters& given, config::fence_device& d);
  [[nodiscard]] std::set<std::string> nodes_that_ban(const cib::resource& device) const;
  bool own_board(const cib::resource& from, config::fence_device& d);
  void one_machine(const cib::resource& from, config::fence_device& d);
  void host_map(const cib::resource& from, const std::string& text, config::fence_device& d);
  [[nodiscard]] node_name target_named(const std::string& name) const;
  void add_target(const cib::resource& from, const std::string& name, config::fence_device& d);
  void devices();
  steps steps_of(const node_name& target);
  [[nodiscard]] steps any_of_them(const node_name& target) const;
  [[nodiscard]] std::vector<const cib::fencing_level*> levels_of(const node_name& target) const;
  [[nodiscard]] bool is_meant(const cib::fencing_level& level, const sched::node& n) const;
  void write_device(const met_device& d, std::size_t& place);

  void alerts(); // draft_alerts.cpp

  // draft_constraints.cpp
  void constraints();
  [[nodiscard]] bool is_promotable(const std::string& name) const;
  void colocations();
  void orders();
  void add_order(config::order to, const std::string& id);
  void containers();
  void choices();
  bool is_of_connection(sched::resource_id r) const;
  void tickets();
  std::string named(sched::resource_id r, const std::string& constraint);

  // draft_locations.cpp
  void locations();
  std::set<const sched::location*> add_those_of_all_containers(const std::set<sched::constraint_id>& but);
  void add_as_it_is(const sched::location& l, const std::string& what);
  void add_location(const std::string& id, config::location l, bool exclusive);
  void add_rule_of(const cib::constraint& from, const std::string& what, const cib::scored_rule& rule);
  [[nodiscard]] bool is_zero_on_all_nodes(cib::text attribute) const;
  void tell_leftovers();
  void forbid_what_is_not_allowed();

  // draft_unsaid.cpp
  void unsaid(pugi::xml_node element, const std::string& whose);
  void unsaid_rule(pugi::xml_node set, pugi::xml_node rule, const std::string& whose);
  void unsaid_value(pugi::xml_node set, pugi::xml_node pair, const std::string& whose);

  const cib::contents& from_;
  const sched::input& in_;
  const conf::abilities& can_;
  const proof_judge& no_proof_;
  const service_lookup& find_service_; // empty: nothing is installed
  draft out_;
  std::map<std::string, sched::resource_id, std::less<>> ids_;
  std::map<std::string, std::string, std::less<>> name_of_; // id of what constraints may name -> our name
  // Where an order stands in the list, by its two actions.
  std::map<std::tuple<std::string, config::action, std::string, config::action>, std::size_t> orders_;
  std::set<std::string, std::less<>> left_out_, met_; // ids
  std::set<std::string> names_, device_names_;        // ours; resources and groups share theirs
  std::vector<met_device> devices_;
  // Where locations let it run, by our name: all of them, and those with resource-discovery=exclusive.
  std::map<std::string, std::vector<config::condition>> allowed_, allowed_exclusively_;
  bool by_watchdog_ = false;                          // a watchdog resets who is cut off, and that is relied on
  std::set<std::string, std::less<>> proves_nothing_; // ids of devices
};

// A name that ours may have: what is no letter, digit, '.', '_' or '-' becomes '-'.
std::string usable_name(std::string_view name);

// It is a clone or a bundle, or in one.
bool is_in_clone(const sched::input& in, const sched::resource& r);

} // namespace troupe::pacemaker::import_cib
