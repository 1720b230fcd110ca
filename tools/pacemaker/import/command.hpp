// `troupe import-cib`: a Pacemaker configuration as cluster.toml.
#pragma once

#include "agents/fence/proof.hpp"
#include "conf/check.hpp"
#include "messages/types/time.hpp"
#include "tools/pacemaker/import/corosync.hpp"

#include <functional>
#include <optional>
#include <string>

namespace troupe::pacemaker::import_cib {

struct arguments {
  std::string cib;
  std::string corosync;         // its corosync.conf; empty: none
  std::string output;           // empty: standard output
  std::optional<stamp> now;     // none: `clock`
  bool all = false;             // also what this version cannot carry out
  std::function<stamp()> clock; // time is handed in
  // Why a fence agent proves no death; empty: it does. None: known by its name alone.
  std::function<agents::fence::proof_ability(const std::string&)> no_proof;
  service_lookup find_service = installed_service;
  conf::more_checks check_here; // what `troupe check` adds to the rules of cluster.toml; may be empty
};

// The conversion itself. `args` only names the files. `more`: further notes for the result.
result<draft> convert(cib::contents head, const corosync& beside, const arguments& args, std::vector<note> more = {});

// 0: written; 1: the input is unusable, or the output cannot be written (said on stderr).
int import(const arguments& args);

} // namespace troupe::pacemaker::import_cib
