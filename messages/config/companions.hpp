// The resources that groups and mandatory colocations put on the node of another one. A resource that must run with a
// clone and is ordered after it needs the instance on its own node: a broker elsewhere does not serve its clients.
#pragma once

#include "messages/config/model.hpp"

namespace troupe::config {

enum class companionship : std::uint8_t {
  none,
  beside,          // an instance of the other resource is on its node
  beside_promoted, // and that instance is promoted
};

struct companion {
  std::size_t resource = 0; // position in the configuration
  bool promoted = false;
};

class companions {
public:
  static constexpr std::size_t max_followed = 256; // for one resource; further companions are ignored

  explicit companions(const model& m);

  // Everything that is on a node if the resource runs there, or is promoted there.
  [[nodiscard]] std::vector<companion> of(const subject& r, bool promoted);
  [[nodiscard]] companionship between(const subject& r, bool promoted, const subject& other);

private:
  struct link {
    companion to;
    bool if_promoted = false;
  };
  std::vector<std::vector<link>> links_; // by resource
  std::vector<std::uint32_t> seen_;      // by resource and role: the last walk that reached it
  std::uint32_t walk_ = 0;
};

// A plain resource that must run with instances of clones, and is ordered after them.
struct follower {
  std::size_t who = 0;
  std::vector<companion> needs{};     // the instances
  std::vector<std::size_t> dragged{}; // the plain resources that it must run with
};
// Use model::followers(), which keeps the result.
[[nodiscard]] std::vector<follower> followers_of_clones(const model& m);

} // namespace troupe::config
