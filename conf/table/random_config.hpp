// For tests: random valid configurations, generated from the key table, so a new row is covered without further work.
#pragma once

#include "conf/table/key_table.hpp"
#include "messages/types/random.hpp"

namespace troupe::conf {

// A random walk through configurations. Each step replaces one section with a random one.
class random_config {
public:
  // All configurations can run at `level`.
  random_config(std::uint64_t seed, std::uint32_t level);

  // Steps to a configuration in which `key` of `section` is written. False: none was found, and nothing has changed.
  bool step(const section_spec& section, const key_spec& key);
  [[nodiscard]] const config::cluster& current() const { return current_; }

private:
  bool one_in(std::uint64_t n) { return random_.below(n) == 0; }
  std::int64_t number(std::int64_t least, std::int64_t most);
  std::string text(const value_type& type);
  value any(const value_type& type);
  table any(const key_specs& keys, const key_spec* wanted);
  value with_section(const section_spec& section, table content);

  random_source random_;
  std::uint32_t level_;
  value root_;
  config::cluster current_;
};

} // namespace troupe::conf
