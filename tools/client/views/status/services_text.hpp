// The resource table of a status: one line for each resource, and groups with their members. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "tools/client/views/view.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace troupe::cli {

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
std::string_view progress_word(config::action action); // "starting"
// It has the phase of a failed stop because of its on-fail setting, although no stop was tried.
bool is_blocked_by_on_fail(const console::cluster_status& c, const console::holder_line& h);

} // namespace troupe::cli
