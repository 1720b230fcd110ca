#include "actors/console/compat/level_9/leave_by_mark.hpp"

#include "actors/attributes/attributes.hpp"
#include "actors/cluster/attributes/leaving_mark.hpp"

namespace troupe::console::operation_request_detail {

// Calls then() when the log says whether this node is about to leave, or after a second without a leader.
void mark_leaving(const request_channel& to, std::optional<session_id> session, const std::function<void()>& then) {
  const attributes::note_attribute mark{cluster::leaving_mark(to.evaluator.self, session)};
  to.self->request(to.parts.attributes, caf::infinite, mark)
      .then([then](const attributes::attribute_noted&) { then(); }, fail(to));
}

// Two nodes that leave at the same time each find that the cluster can spare them. So each marks itself
// in the log, which puts them in an order, and then counts the earlier ones as gone.
void leave_by_mark(const request_channel& to) {
  const operations::leave what{to.evaluator.self};
  const auto withdraw = [to](const answer& why) { mark_leaving(to, {}, [to, why] { to.reply(why); }); };
  const auto check_again = [=] { if_spare(to, what, what.node, [to] { leave_now(to); }, withdraw); };
  if_spare(to, what, what.node, [=] { mark_leaving(to, to.parts.session, check_again); }, to.reply);
}

} // namespace troupe::console::operation_request_detail
