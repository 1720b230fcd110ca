// The services' part of a status, for people: a line a resource, groups with their members, clones with their
// instances; and a sentence for everything that is not as it should be, with what frees it. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "tools/client/views/view.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <string>
#include <vector>

namespace troupe::cli {

inline constexpr std::size_t max_sentences = 50; // of one kind in a text; --json has them all

// Holders come sorted by resource.
template <class Visit>
void for_each_holder(const console::cluster_status& c, const resource_name& r, Visit visit) {
  auto [first, last] = std::equal_range(c.holders.begin(), c.holders.end(), console::holder_line{.resource = r},
                                        [](auto& a, auto& b) { return a.resource < b.resource; });
  for (; first != last; ++first) visit(*first);
}

std::string services_text(const std::vector<service_row>& rows, bool colours = false);
// Of one service: where it runs, how it is, and the same as a word for programs.
std::string runs_on(const console::cluster_status& c, const console::service_line& s);
std::string state_text(const console::cluster_status& c, const console::service_line& s);
std::string_view word_of(console::service_state s);
void add_service_findings(const console::cluster_status& c, std::vector<console::finding>& out);
void add_services_json(const console::cluster_status& c, nlohmann::ordered_json& out);

} // namespace troupe::cli
