#include "actors/threads/offload.hpp"

#include "actors/threads/thinker.hpp"

#include <exception>

namespace troupe::threads {

namespace offloading {

struct step {};
struct step_ended {
  std::exception_ptr error{};
};

// CAF dereferences a null pointer when it spawns a function without arguments, so the work is one.
template <class Runner>
caf::behavior run_step(Runner* self, std::function<void()> given) {
  return {[self, work = std::make_shared<std::function<void()>>(std::move(given))](step) {
    step_ended ended;
    try {
      std::exchange(*work, nullptr)(); // what it has captured is freed here too, before the actor continues
    } catch (...) {
      ended.error = std::current_exception();
    }
    self->quit();
    return ended;
  }};
}

void await_step(caf::event_based_actor* self, const caf::actor& runner, std::function<void()> then) {
  self->request(runner, caf::infinite, step{})
      .await(
          [then = std::move(then)](const step_ended& ended) {
            if (ended.error) std::rethrow_exception(ended.error);
            then();
          },
          [self](const caf::error& e) { self->quit(e); });
}

} // namespace offloading

void offload(caf::event_based_actor* self, std::function<void()> work, std::function<void()> then) {
  offloading::await_step(self, self->spawn(offloading::run_step<step_runner>, std::move(work)), std::move(then));
}

void offload_query(caf::event_based_actor* self, std::function<void()> work, std::function<void()> then) {
  offloading::await_step(self, self->spawn(offloading::run_step<thinker>, std::move(work)), std::move(then));
}

} // namespace troupe::threads
