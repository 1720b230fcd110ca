// Rules of a CIB's locations as our conditions (messages/config/condition.hpp), and back.
#pragma once

#include "messages/config/condition.hpp"
#include "tools/pacemaker/cib/cib.hpp"

#include <pugixml.hpp>

#include <optional>
#include <set>

namespace troupe::pacemaker::import_cib {

// nullopt: it looks at something that no condition of ours can.
std::optional<config::condition> condition_of(const cib::condition& rule);

config::condition is_node(const std::string& name, config::relation is = config::relation::equal);
config::condition and_is_set(config::condition c, const std::string& attribute);
// Holds exactly where the other one does not.
config::condition negated(config::condition c);
// The same without what can never be, because there is no such node; nullopt: it can never hold.
std::optional<config::condition> of_known_nodes(const config::condition& c, const std::set<std::string>& nodes);

// As <rule> with its expressions; it has no score yet.
pugi::xml_node add_rule(pugi::xml_node parent, const config::condition& c);

} // namespace troupe::pacemaker::import_cib
