#include "actors/attributes/attributes.hpp"

#include "messages/config/secret_reference.hpp"

namespace troupe::attributes {

namespace {

caf::error because(std::string why) {
  return caf::make_error(caf::sec::runtime_error, std::move(why));
}

void settle(attributes_actor* self, const std::vector<ticket>& done, refusal how) {
  auto& state = self->state;
  for (auto number : done) {
    auto found = state.waiting.extract(number);
    if (found.empty()) continue; // was answered before
    if (how == refusal::none)
      found.mapped().by.deliver(attribute_noted{});
    else
      found.mapped().by.deliver(because(std::string(name_of(how))));
  }
}

void rearm(attributes_actor* self) {
  auto& state = self->state;
  auto first = state.again_at;
  for (auto& [number, one] : state.waiting)
    if (!first || one.until < *first) first = one.until;
  state.alarm.set(self, first);
  state.alarm.set(self, state.delayed.next_deadline(state.leads));
}

void go_on(attributes_actor* self);

// `answered` gets no outcome if the ledger's queue was full.
void submit(attributes_actor* self, command::body what, std::function<void(std::optional<outcome>)> answered) {
  auto c = command::from_node(self->state.self, std::move(what));
  self->request(self->state.ledger, caf::infinite, cluster::submit{"attributes", std::move(c)})
      .then(
          [self, answered](const cluster::told_outcome& told) {
            answered(told.answer);
            go_on(self);
          },
          [self, answered](const caf::error&) {
            answered(std::nullopt);
            self->state.again_at = env::now_of(self) + desk_retry;
            go_on(self);
          });
}

void go_on(attributes_actor* self) {
  auto& state = self->state;
  rearm(self);
  if (state.again_at && env::now_of(self) < *state.again_at) return;
  state.again_at.reset();
  if (auto next = state.delayed.next())
    submit(self, std::move(*next), [self](std::optional<outcome> result) { self->state.delayed.answered(result); });
  if (auto next = state.notes.next())
    submit(self, std::move(*next), [self](std::optional<outcome> result) {
      if (!result) return self->state.notes.not_taken();
      settle(self, self->state.notes.answered(*result), result->refused);
    });
  if (auto next = state.findings.next())
    submit(self, std::move(*next), [self](std::optional<outcome> result) { self->state.findings.answered(result); });
}

void on_findings(attributes_actor* self, publish_findings& p) {
  if (p.source == command::finding_source::cluster && !self->state.leads) return;
  self->state.findings.set(p.source, std::move(p.findings));
  go_on(self);
}

void on_leader(attributes_actor* self, bool leads) {
  self->state.leads = leads;
  if (!leads) self->state.findings.release(command::finding_source::cluster);
  rearm(self);
}

// Not through the ledger's queue, which would deliver an outdated write to a later leader.
void write_delayed(attributes_actor* self) {
  auto& state = self->state;
  cluster::propose_now all;
  for (auto& write : state.delayed.due_writes(env::now_of(self))) {
    auto& c = all.commands.emplace_back();
    c.from.why = reason::result;
    c.from.by.node = state.self;
    c.what = std::move(write);
  }
  if (!all.commands.empty()) self->send(state.ledger, std::move(all));
}

template <class News>
void follow(attributes_actor* self, const News& news) {
  auto& state = self->state;
  state.notes.take(news);
  state.delayed.take(news, state.notes, env::now_of(self));
  state.findings.take(news);
  go_on(self);
}

void on_time(attributes_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (state.leads) write_delayed(self);
  state.delayed.clean_up(now);
  for (auto at = state.waiting.begin(); at != state.waiting.end();) {
    auto& one = at->second;
    if (now < one.until) {
      ++at;
      continue;
    }
    if (one.for_ever)
      one.by.deliver(because("the attribute is not committed yet: no leader confirmed it. It may still take effect"));
    else
      one.by.deliver(attribute_noted{});
    at = state.waiting.erase(at);
  }
  go_on(self);
}

caf::result<attribute_noted> on_note(attributes_actor* self, const note_attribute& asked_for) {
  auto& state = self->state;
  auto promise = self->make_response_promise();
  auto taken_in = state.delayed.note(state.notes, asked_for.what, state.ignores_delays ? duration{} : asked_for.delay);
  if (taken_in.how == taken::same) {
    promise.deliver(attribute_noted{});
  } else if (taken_in.how == taken::full) {
    promise.deliver(because("too many attribute changes are waiting to be committed"));
  } else {
    bool for_ever = asked_for.what.lasts == command::lifetime::forever;
    state.waiting[taken_in.number] = {promise, env::now_of(self) + (for_ever ? long_patience : patience), for_ever};
  }
  go_on(self);
  return caf::delegated<attribute_noted>{};
}

console::attribute_list list_of(const book& notes, bool complete) {
  console::attribute_list out;
  if (complete) {
    for (auto& [key, value] : notes.all(book::secrets::omitted))
      console::append(out.items, out.left_out, command::attribute_item{key.node, key.lasts, key.name, std::move(value)},
                      console::max_all_attributes);
    return out;
  }
  std::size_t bytes = 0;
  for (auto& [key, value] : notes.all()) {
    if (key.name.starts_with(config::secret_attribute)) value = "(sealed)";
    bytes += key.name.size() + value.size();
    if (bytes > console::max_listed)
      ++out.left_out;
    else
      console::append(out.items, out.left_out, command::attribute_item{key.node, key.lasts, key.name, value});
  }
  return out;
}

} // namespace

caf::behavior attributes(attributes_actor* self, const watching::directory_ptr& directory, node_name name,
                         caf::actor ledger, bool ignores_delays) {
  self->publish(directory, "node/attributes", "attributes");
  self->state.self = std::move(name);
  self->state.findings = finding_publisher(self->state.self);
  self->state.ignores_delays = ignores_delays;
  self->state.ledger = std::move(ledger);
  self->send(self->state.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  return {
      [=](const cluster::state_is& s) { follow(self, *s.whole); },
      [=](const cluster::state_changed& s) { follow(self, *s.what); },
      [=](const cluster::leader_is& l) { on_leader(self, l.ours); },
      [=](publish_findings& p) { on_findings(self, p); },
      [=](const cluster::not_proposed&) {}, // due_writes() repeats them
      [=](const note_attribute& asked_for) { return on_note(self, asked_for); },
      [=](const read_attribute& r) { return attribute_read{self->state.delayed.read(self->state.notes, r.what)}; },
      [=](list_attributes asked) { return list_of(self->state.notes, asked.complete); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) on_time(self);
      },
  };
}

} // namespace troupe::attributes
