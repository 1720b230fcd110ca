// The rules of a location as they are for one of its resources. They may speak of that resource: `value-source` of its
// parameters and meta attributes, "%1" in the name of an attribute of what `rsc-pattern` has matched in its id.
#pragma once

#include "messages/types/time.hpp"
#include "tools/pacemaker/cib/cib.hpp"

#include <deque>
#include <string>
#include <vector>

namespace troupe::pacemaker::cib {

class own_rules {
public:
  own_rules(const contents& from, const constraint& location, text resource_id, stamp now);
  own_rules(const own_rules&) = delete;
  own_rules& operator=(const own_rules&) = delete;

  // They look into this object, and into the CIB.
  [[nodiscard]] const std::vector<scored_rule>& all() const { return rules_; }

private:
  void fill_in(condition& c);
  text with_matches(text name);

  const contents& from_;
  text pattern_, id_;
  stamp now_;
  std::deque<std::string> names_;
  std::vector<scored_rule> rules_;
};

} // namespace troupe::pacemaker::cib
