// Who did what, and what followed from it.
import { availability } from "./availability.js";
import { picture } from "./failover.js";
import { clock, day, el, prose, section, to } from "./parts.js";

const MOST = 500; // rows of one page, and events of one answer

// The recent events and those that were loaded for this page, oldest first.
export function eventsOf({ events, older }) {
  return [...new Map([...(older?.events ?? []), ...events].map((event) => [event.index, event])).values()]
    .sort((a, b) => a.index - b.index);
}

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
    availability(known.availability),
    el("h2", {}, "Recent unplanned outages"),
    known.failovers.map((outage) => picture(outage, width)),
    el("p", { class: "faint" }, known.failovers.length === 0 && "No unplanned outage is recorded. ",
      prose("For planned and older outages, run `troupe history --outages`.")),
  ];
}

// `before`: the index that ends an older page.
export function timeline(known, view, before) {
  const all = (before ? known.older?.events : known.events.slice(-MOST)) ?? [], words = view.filter.toLowerCase().split(/\s+/);
  const shown = all.filter((event) => words.every((word) => `${event.what} ${event.user} ${event.node}`.toLowerCase().includes(word)))
    .reverse();
  const hasOlder = before ? known.older?.complete === false : all.length === MOST;
  const pages = (before || hasOlder) && el("p", { class: "next" }, before && el("a", { href: to("timeline") }, "Newest events"),
    hasOlder && el("a", { href: to("timeline", `${all[0].index}`) }, "Older events"));
  const nothing = before && !known.older ? "Loading ..." : all.length === 0 ? "No events."
    : `No matches from ${day(all[0].at)} ${clock(all[0].at)}Z to ${day(all.at(-1).at)} ${clock(all.at(-1).at)}Z.`;
  const days = [...new Set(shown.map((event) => day(event.at)))];
  return [
    el("h1", {}, "History"),
    el("div", { class: "tools" },
      el("input", { type: "search", id: "filter", value: view.filter, placeholder: "Filter", "aria-label": "Filter events" })),
    pages,
    days.map((each) => el("div", { "data-key": each }, el("h2", {}, `${each}, UTC`),
      eventRows(shown.filter((event) => day(event.at) === each)))),
    shown.length === 0 && el("p", { class: "faint" }, nothing),
    shown.length > 20 && pages && pages.cloneNode(true),
  ];
}

export function event(known, subject, isNumber) {
  const all = eventsOf(known), self = all.find((each) => `${each.index}` === subject);
  if (!self) return el("p", { class: "faint" }, isNumber && !known.older ? "Loading ..." : "This node's history has no such event.");
  const before = all.filter((each) => self.causes.includes(each.index));
  const after = all.filter((each) => each.causes.includes(self.index));
  const who = self.user ? `${self.user} on ${self.node}` : self.node;
  return [
    section(`Event ${self.index}`, el("p", {}, self.what),
      self.refused && el("p", { class: "bad" }, `rejected: ${self.refused}`),
      el("p", { class: "faint" }, `${day(self.at)} ${clock(self.at)}Z, ${who}${self.why ? ` (${self.why})` : ""}`)),
    before.length > 0 && section("Causes", eventRows(before)),
    after.length > 0 && section("Effects", eventRows(after)),
  ];
}
