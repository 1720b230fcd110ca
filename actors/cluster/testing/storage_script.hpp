// For tests: the cluster of script.hpp with a device that shuts nodes out of a storage. db accepts that proof, redis
// does not.
#pragma once

#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/testing/script.hpp"

namespace troupe::cluster::test {

inline config::fence_device disks(const char* name = "disks", std::uint32_t level = 1) {
  config::fence_device d;
  d.name = device_name{name};
  d.agent = "fence_scsi";
  d.targets = {node_name{"n1"}, node_name{"n2"}, node_name{"n3"}};
  d.params = {{"devices", "/dev/sdb"}};
  d.level = level;
  d.timeout = 20s;
  d.budget = 60s;
  d.proves = config::proof_kind::storage;
  return d;
}

inline config::fence_device power_switch(std::uint32_t level = 1) {
  auto d = disks("ipmi", level);
  d.agent = "fence_x";
  d.params.clear();
  d.proves = config::proof_kind::power;
  return d;
}

inline config::cluster on_storage(std::vector<config::fence_device> devices = {disks()}) {
  auto c = three_nodes();
  c.devices = std::move(devices);
  c.resources[0].accepts.insert(config::proof_kind::storage);
  return c;
}

class storage_script : public script {
public:
  using says = command::storage_step;
  explicit storage_script(config::cluster c = on_storage())
    : script(std::move(c)) {}

  [[nodiscard]] command::storage_report word(const char* name, says what, const std::string& note = {}) const {
    node_name n{name};
    return {n, session(name), what, config::storage_fingerprint(s.config().value, n), note};
  }
  refusal tell(const char* name, says what, const std::string& note = {}) { return say(word(name, what, note), name); }
  refusal let_in(const char* name) {
    auto asked = tell(name, says::request);
    return asked == refusal::none ? tell(name, says::granted) : asked;
  }
  // All are let in, and db runs on n1.
  void db_runs() {
    assemble();
    for (const char* name : {"n1", "n2", "n3"}) let_in(name);
    run("db", "n1");
  }
  refusal shut_out(const char* target, const char* executor = "n2") {
    return say(command::fence_proof{node_name{target}, node(target).boot, config::proof_kind::storage,
                                    attempt_id(target), "read back"},
               executor);
  }
  refusal configure(config::cluster c) {
    return say(command::config_set{s.version_of(configuration_key{}), std::move(c)});
  }
  void pass(std::chrono::seconds time) {
    clock += time;
    say(command::tick{});
  }
  [[nodiscard]] access is(const char* name) const { return access_of(s, node_name{name}).is; }
};

} // namespace troupe::cluster::test
