// For actors that follow only a few tables of the state, with one overload of `row()` for each:
//
//   for_each_followed_row(whole, [this](const auto& c) -> decltype(this->row(c)) { row(c); });
//
// The return type makes the lambda reject the other tables, so they are not read.
#pragma once

#include "actors/cluster/changes.hpp"

#include <concepts>

namespace troupe::cluster {

// Presents each record as a change, in the order of state::for_each().
template <class Row>
void for_each_followed_row(const state& whole, Row row) {
  whole.for_each_table([&]<class Table>([[maybe_unused]] const Table& rows) {
    using one_change = row_change<typename Table::key_type>;
    if constexpr (std::invocable<Row&, const one_change&>)
      for (const auto& [key, found] : rows) row(one_change{key, found});
  });
}

template <class Row>
void for_each_followed_row(const delta& news, Row row) {
  const auto visit = [&]<class Change>([[maybe_unused]] const Change& one) {
    if constexpr (std::invocable<Row&, const Change&>) row(one);
  };
  for (const auto& one : news.changes) std::visit(visit, one);
}

} // namespace troupe::cluster
