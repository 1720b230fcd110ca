// What the commands of Pacemaker are asked, as values: one for each command that agents call. Pure; commands.cpp
// carries them out. What is not understood is refused with a reason: nobody shall believe it done.
#pragma once

#include "messages/types/time.hpp"
#include "tools/agent_commands/attribute_order.hpp"

#include <variant>

namespace troupe::agent_commands {

struct node_question { // crm_node
  enum class what : std::uint8_t { name, number, name_of, list, partition, quorum };
  what wanted{};
  std::string number{}; // name_of
};

struct resource_order { // crm_resource
  enum class what : std::uint8_t { locate, nodes, cleanup, ban, settle, meta, parameter, operations };
  what wanted{};
  std::string resource{}; // empty: all
  std::string node{};     // cleanup, ban, operations
  std::string name{};     // meta, parameter
  duration patience{};    // settle
};

struct monitor_order { // crm_mon
  enum class form : std::uint8_t { text, xml, html };
  form as{};
  bool stays = false;     // in the background, and writes again and again
  std::string pid_file{}; // who that is
  std::string file{};     // empty: standard output
  duration every = std::chrono::seconds{5};
};

struct cib_question { // cibadmin
  std::optional<std::string> xpath{};
};
struct plan_question {}; // crm_simulate
struct fence_order {     // stonith_admin
  node_name target{};
  duration patience{};
};
struct version_question {};  // pacemakerd
struct controller_question { // crmadmin
  node_name node{};
};

using order = std::variant<attribute_order, node_question, resource_order, monitor_order, cib_question, plan_question,
                           fence_order, version_question, controller_question>;

// `command`: the name under which the program was called. An error: it is not understood, or this cluster has no such
// thing.
result<order> read_order(const std::string& command, const std::vector<std::string>& words, const surroundings& from);

} // namespace troupe::agent_commands
