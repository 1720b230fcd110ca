// For tests of the repair.
#pragma once

#include "actors/scheduler/native/fixture.hpp"

#include <doctest/doctest.h>

namespace troupe::scheduler::native_fixture {

inline constexpr std::int64_t never = -score::limit;

inline config::resource promotable(std::string name) {
  auto r = plain(std::move(name));
  r.promotable.emplace().score = 10;
  r.target = config::role::promoted;
  return r;
}

inline config::resource interleaved(std::string name) {
  auto r = cloned(std::move(name));
  r.clone->interleave = true;
  return r;
}

inline config::resource using_cpus(std::string name, std::int32_t cpus, std::int32_t priority = 0) {
  auto r = plain(std::move(name));
  r.uses["cpu"] = cpus;
  r.priority = priority;
  return r;
}

inline config::colocation with_primary(const char* what, const char* other) {
  auto k = with(what, other);
  k.with_role = config::role::promoted;
  return k;
}

inline void give_cpus(config::cluster& c, const std::vector<std::int32_t>& cpus) {
  for (std::size_t n = 0; n < cpus.size(); ++n) c.nodes[n].capacity["cpu"] = cpus[n];
}

// Commits the placement, which must then confirm itself.
inline std::string committed(world& w, const std::string& resources) {
  w.commit();
  CHECK_FALSE(w.commit());
  return w.places(resources);
}

// "a=n1 b=n2*": one place for each word, promoted with a star.
inline void assign(world& w, const std::string& places) {
  std::map<std::string, std::vector<command::placement>> by_name;
  std::istringstream words(places);
  for (std::string word; words >> word;) {
    const auto at = word.find('=');
    const bool promoted = word.ends_with('*');
    by_name[word.substr(0, at)].push_back({node_name{word.substr(at + 1, word.size() - at - (promoted ? 2 : 1))}, 0,
                                           promoted ? config::role::promoted : config::role::started});
  }
  command::assigned all;
  for (auto& [name, own] : by_name) all.items.push_back({resource_name{name}, std::move(own)});
  REQUIRE(w.log.say(all) == refusal::none);
}

} // namespace troupe::scheduler::native_fixture
