// Who did what, and what followed from it.
import { picture } from "./failover.js";
import { clock, day, el, prose, section, to } from "./parts.js";

const MOST = 500; // rows; a filter finds what is older

export function eventRows(events) {
  return el("ol", { class: "events" }, events.map((event) =>
    el("li", { class: event.refused ? "refused" : event.user ? "ordered" : "", "data-key": `${event.index}` },
      el("time", { datetime: event.at.replace(" ", "T") }, clock(event.at)),
      el("a", { href: to("event", `${event.index}`) }, event.user && `${event.user}: `, event.what,
        event.refused && ` (rejected: ${event.refused})`))));
}

export function outages(known, width) {
  return [
    el("h1", {}, "Outages"),
    known.failovers.map((outage) => picture(outage, width)),
    el("p", { class: "faint" }, known.failovers.length === 0 && "No unplanned outage is recorded. ",
      prose("For planned and older outages, run `troupe history --outages`.")),
  ];
}

export function timeline(known, view) {
  const wanted = view.filter.toLowerCase();
  const shown = known.events.filter((event) => `${event.what} ${event.user} ${event.node}`.toLowerCase().includes(wanted))
    .slice(-MOST).reverse();
  const days = [...new Set(shown.map((event) => day(event.at)))];
  return [
    el("h1", {}, "History"),
    el("div", { class: "tools" },
      el("input", { type: "search", id: "filter", placeholder: "Filter", "aria-label": "Filter events" })),
    days.map((each) => el("div", { "data-key": each }, el("h2", {}, `${each}, UTC`),
      eventRows(shown.filter((event) => day(event.at) === each)))),
    shown.length === 0 && el("p", { class: "faint" }, wanted ? "No matches." : "No events yet."),
  ];
}

export function event(known, subject) {
  const self = known.events.find((each) => `${each.index}` === subject);
  if (!self) return el("p", { class: "faint" }, prose("This event is no longer available here. Run `troupe history`."));
  const before = known.events.filter((each) => self.causes.includes(each.index));
  const after = known.events.filter((each) => each.causes.includes(self.index));
  const who = self.user ? `${self.user} on ${self.node}` : self.node;
  return [
    section(`Event ${self.index}`, el("p", {}, self.what),
      self.refused && el("p", { class: "bad" }, `rejected: ${self.refused}`),
      el("p", { class: "faint" }, `${day(self.at)} ${clock(self.at)}Z, ${who}${self.why ? ` (${self.why})` : ""}`)),
    before.length > 0 && section("Causes", eventRows(before)),
    after.length > 0 && section("Effects", eventRows(after)),
  ];
}
