// crm_attribute, crm_master and attrd_updater as one thing: which attribute is meant, and what is to become of it.
// Pure.
#pragma once

#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

#include <optional>
#include <string>
#include <vector>

namespace troupe::agent_commands {

struct surroundings {   // from the environment of the agent that calls
  std::string node;     // on which it runs
  std::string resource; // OCF_RESOURCE_INSTANCE; empty: no agent calls
  std::string host{};   // what the machine is called, where that is another name
  std::string agent_type{}; // OCF_RESOURCE_TYPE
  bool terminal = false;    // standard output is one
};

struct attribute_order {
  enum class what : std::uint8_t { query, update, remove, nothing }; // nothing: how long changes are gathered
  what wanted{};
  command::attribute_item item{};
  std::optional<std::string> otherwise{}; // what a query says where there is no value
  enum class show : std::uint8_t { value, sentence, attrd };
  show how{};
  bool of_all = false;                // a query is about every node
  std::optional<std::int32_t> adds{}; // an update says "value++" or "value+=N"
  // Pacemaker does something when this one is set: it is ordered here, and no attribute.
  std::optional<console::request> instead{};
  std::optional<std::string> pattern{}; // a query of all names that match; empty matches every name
  bool as_xml = false;
  duration delay{}; // of an update or removal
};

result<attribute_order> read_crm_attribute(const std::vector<std::string>& words, const surroundings& from);
result<attribute_order> read_crm_master(const std::vector<std::string>& words, const surroundings& from);
result<attribute_order> read_attrd_updater(const std::vector<std::string>& words, const surroundings& from);

// The number that stands there, with so much more; what is none counts as 0.
std::string increased(const std::optional<std::string>& value, std::int32_t by);

std::string scope_of(const command::attribute_item& item); // "crm_config", "nodes" or "status"
// What a query prints, with its end of line.
std::string text_of(const attribute_order& asked, const std::string& value);

} // namespace troupe::agent_commands
