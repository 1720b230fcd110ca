#include "actors/console/service/reader_answers.hpp"

#include "actors/console/service/veil.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/console/console_codec.hpp"

namespace troupe::console {

framed_answer frame_answer(const answer& a) {
  if (const auto bytes = encode(a); bytes.size() <= max_answer) return {frame(bytes)};
  return {frame(encode(failed{"the response is too large to send", because(refusal_kind::too_large)})), true};
}

// A program would take the mask for the value.
static void refuse_masked_value(answer& a) {
  const auto* one = std::get_if<attribute_value>(&a);
  if (one != nullptr && one->value && one->value->find(conf::mask) != std::string::npos)
    a = failed{"the value contains a password, and is hidden from read-only users. Run the command as root.",
               because(refusal_kind::permission_denied)};
}

caf::behavior reader_answers(reader_answers_actor* self, const watching::directory_ptr& directory) {
  self->publish(directory, "node/console/masking", "masking");
  return {[self](mask_answer& asked) -> framed_answer {
    if (threads::has_ended(self->current_sender())) return {};
    auto& known = self->state.known;
    try {
      known.learn(asked.configurations);
      known.set_local(std::move(asked.local));
      const config::cluster unknown;
      if (asked.with_values)
        hide_secrets(asked.what, known.all());
      else
        hide_values(asked.what, known.all(), asked.configurations.empty() ? unknown : *asked.configurations.front());
      refuse_masked_value(asked.what);
      return frame_answer(asked.what);
    } catch (const std::logic_error& e) { // a bug in one answer must not end those of all readers
      return frame_answer(failed{std::string("internal error: ") + e.what(), because(refusal_kind::failed)});
    }
  }};
}

} // namespace troupe::console
