// The metadata that agents have printed, in ~/.cache/troupe. A change of the configuration needs that of every agent,
// and most are scripts that take 10 to 100 ms.
#pragma once

#include "agents/processes.hpp"

#include <optional>

namespace troupe::cli {

class metadata_cache {
public:
  // An entry belongs to this call, and to the present version of its program's file.
  explicit metadata_cache(const agents::command& call);

  [[nodiscard]] std::optional<std::string> read() const;
  void write(const std::string& metadata) const; // an error only costs time

private:
  std::string file_; // empty: nothing is cached
};

} // namespace troupe::cli
