// Requests that read or set attributes.
#include "actors/attributes/attributes.hpp"
#include "actors/cluster/reports/known_secrets.hpp"
#include "actors/console/service/caller_requests.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/events/text.hpp"

namespace troupe::console::serving {

template <class Answered, class Asked, class Use>
void ask_book(caller_actor* self, Asked asked, Use use) {
  self->request(self->state.set.root, part_patience, node::ask_parts{})
      .then(
          [self, asked = std::move(asked), use](const node::node_parts& parts) {
            if (!parts.attributes)
              return reply(self, failed{"this node is not in a cluster yet. Run `troupe init` "
                                        "to create one.",
                                        because(refusal_kind::no_cluster)});
            self->request(parts.attributes, caf::infinite, asked)
                .then([self, use](Answered& told) { reply(self, use(told)); }, fail(self));
          },
          fail(self));
}

void carry_out(caller_actor* self, const ask_attribute& asked) {
  ask_book<attributes::attribute_read>(self, attributes::read_attribute{{asked.node, asked.lasts, asked.name}},
                                       [self, name = asked.name](attributes::attribute_read& told) {
                                         if (told.value && !self->state.may_all)
                                           told.value = cluster::masked_attribute(name, *told.value);
                                         return attribute_value{std::move(told.value)};
                                       });
}

void carry_out(caller_actor* self, const ask_attributes& asked) {
  ask_book<attribute_list>(self, attributes::list_attributes{asked.complete},
                           [](attribute_list& told) { return std::move(told); });
}

// What agents note goes to the log together, and in the name of the node. Who has a right to it is an operator.
void carry_out(caller_actor* self, const note_attribute& asked) {
  if (!self->state.may_all)
    return submit_then(self, command::attributes{{asked.what}}, {}, [self](const outcome& became) {
      if (became.refused == refusal::none) return reply(self, noted{});
      reply(self, failed{std::string(plain_text(became.refused)), because(kind_of(became.refused))});
    });
  ask_book<attributes::attribute_noted>(self, attributes::note_attribute{asked.what, asked.dampen},
                                        [](attributes::attribute_noted&) { return noted{}; });
}

} // namespace troupe::console::serving
