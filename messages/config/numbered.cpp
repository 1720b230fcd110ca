#include "messages/config/numbered.hpp"

#include "messages/types/assert.hpp"

namespace troupe::config {

void add_numbered(cluster& to, const resource& written) {
  TROUPE_ASSERT(written.clone && written.clone->max, "only so many instances can be numbered");
  group all;
  all.name = group_name{written.name.text};
  all.numbered = true;
  for (std::uint32_t number = 0; number < *written.clone->max; ++number) {
    auto one = written;
    one.name = resource_name{written.name.text + ":" + std::to_string(number)};
    one.numbered = instance_number{number, *written.clone->max, written.clone->node_max};
    one.clone.reset();
    all.members.push_back(one.name);
    to.resources.push_back(std::move(one));
  }
  to.groups.push_back(std::move(all));
}

resource as_written(resource instance) {
  if (!instance.numbered) return instance;
  instance.name = resource_name{written_name(instance)};
  instance.clone = clone_options{.max = instance.numbered->max, .node_max = instance.numbered->node_max};
  return instance;
}

std::string written_name(const resource& r) {
  return r.numbered ? r.name.text.substr(0, r.name.text.rfind(':')) : r.name.text;
}

} // namespace troupe::config
