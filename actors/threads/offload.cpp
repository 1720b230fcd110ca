#include "actors/threads/offload.hpp"

#include "actors/threads/thinker.hpp"

#include <exception>

namespace troupe::threads::offloading {

struct step {
  std::function<void()> work;
};
struct step_ended {
  std::exception_ptr error{};
};

} // namespace troupe::threads::offloading

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::threads::offloading::step)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(troupe::threads::offloading::step_ended)

namespace troupe::threads {

namespace offloading {

caf::behavior run_step(step_runner* self) {
  return {[self](step& asked) {
    step_ended ended;
    try {
      std::exchange(asked.work, nullptr)(); // what it has captured is freed here too, before the actor continues
    } catch (...) {
      ended.error = std::current_exception();
    }
    self->quit();
    return ended;
  }};
}

} // namespace offloading

void offload(caf::event_based_actor* self, std::function<void()> work, std::function<void()> then) {
  self->request(self->spawn(offloading::run_step), caf::infinite, offloading::step{std::move(work)})
      .await(
          [then = std::move(then)](const offloading::step_ended& ended) {
            if (ended.error) std::rethrow_exception(ended.error);
            then();
          },
          [self](const caf::error& e) { self->quit(e); });
}

} // namespace troupe::threads
