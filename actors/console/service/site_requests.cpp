#include "actors/console/service/site_requests.hpp"

#include "messages/console/sites.hpp"

#include <fmt/format.h>

namespace troupe::console {

void confirm_site(caller_actor* self, const fence& asked) {
  const auto& state = self->state;
  const status_place where{state.set.self, state.set.root, state.directory,
                           fmt::format("node/console/{}", state.id.value)};
  gather_status(self, where, [self, asked](answer gathered) {
    const auto* status = std::get_if<node_status>(&gathered);
    if (status == nullptr) return answer_request(self, std::move(gathered));
    auto step = next_site_step(*status, asked);
    if (!step.confirm) return answer_request(self, answer_without_confirmation(*status, step));
    carry_out_step(self, std::move(*step.confirm), [self](answer a) { answer_request(self, std::move(a)); });
  });
}

} // namespace troupe::console
