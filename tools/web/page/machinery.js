// What the nodes say of themselves: fence devices, actors, links.
import { el, mark, prose, section, to } from "./parts.js";
import { eventRows, eventsOf } from "./timeline.js";

const CELL = 76, NAMES = 120; // pixels that a matrix needs

function missing(told) {
  if (!told) return el("p", { class: "faint" }, "Loading ...");
  return [
    told.why_not && el("p", { class: "bad" }, told.why_not),
    told.silent && el("p", { class: "bad" }, `No answer from ${told.silent}.`),
    told.left_out > 0 && el("p", { class: "faint" }, `${told.left_out} entries omitted.`),
  ];
}

export function fencing(known) {
  const told = known.facts.devices;
  const history = eventsOf(known).filter((event) => event.fencing).reverse();
  const wrong = known.cluster.findings.filter((finding) => finding.fencing);
  return [
    el("h1", {}, "Fencing"),
    wrong.length > 0 && el("ul", { class: "texts" }, wrong.map((finding) =>
      el("li", {}, mark(finding.is), prose(finding.what),
        finding.details.map((line) => el("span", { class: "detail" }, prose(line)))))),
    section("Devices", missing(told),
      told?.devices?.length === 0 && el("p", { class: "faint" }, "No fence device is configured."),
      el("ul", { class: "plain" }, told?.devices?.map((device) => el("li", {}, mark(device.is), el("b", {}, device.name),
        ` for ${device.targets} `, el("span", { class: "faint" }, `checked from ${device.rehearsed}`),
        device.notes.map((note) => el("p", { class: note.is }, note.text)))) ?? [])),
    section("Fencing history", !known.older ? el("p", { class: "faint" }, "Loading ...")
      : history.length > 0 ? eventRows(history) : el("p", { class: "faint" }, "No fencing is recorded.")),
  ];
}

function debugTabs(known, current) {
  const tab = (name, href) => el("a", { href, "aria-current": name === current && "page" }, name);
  return el("nav", { class: "tabs", "aria-label": "Debug pages" }, tab("Links", to("links")),
    known.cluster.nodes.map((node) => tab(`Actors of ${node.name}`, to("actors", node.name))));
}

export function actors(known, subject) {
  const told = known.facts.actors;
  return [
    el("h1", {}, "Debug"), debugTabs(known, `Actors of ${subject}`),
    missing(told),
    told?.actors && el("table", { class: "numbers" },
      el("thead", {}, el("tr", {}, ["Actor", "Waiting", "Handled", "Busy for"].map((name) => el("th", { scope: "col" }, name)))),
      el("tbody", {}, told.actors.map((actor) => el("tr", { "data-key": actor.path },
        el("th", { scope: "row" }, el("a", { href: to("actor", subject, actor.path) }, actor.path)),
        [actor.waiting, actor.handled, actor.busy].map((value) => el("td", {}, `${value}`)))))),
  ];
}

export function actor(known, subject, path) {
  const told = known.facts.actors, self = told?.actor;
  return [
    el("h1", {}, path), el("p", {}, el("a", { href: to("actors", subject) }, `Actors of ${subject}`)), missing(told),
    told && !told.why_not && el("p", {}, self ? `${self.kind}: ${self.waiting} waiting, ${self.handled} handled`
      : "This actor has exited."),
    section("Messages, newest first",
      (told?.passed ?? []).length === 0 && el("p", { class: "faint" }, "No messages since this page was opened."),
      el("ol", { class: "events" }, [...(told?.passed ?? [])].reverse().map((message) =>
        el("li", { "data-key": `${message.number}` }, el("span", { class: "faint" }, `${message.number}`),
          el("span", {}, message.what, el("span", { class: "faint" }, message.from && ` from ${message.from}`)))))),
  ];
}

function matrix(told) {
  const path = (from, other) => told.paths.find((each) => each.from === from && each.to === other);
  return el("table", { class: "matrix" },
    el("thead", {}, el("tr", {}, el("th", { scope: "col" }, "From / to"), told.nodes.map((name) => el("th", { scope: "col" }, name)))),
    el("tbody", {}, told.nodes.map((from) => el("tr", {},
      el("th", { scope: "row" }, el("a", { href: to("node", from) }, from)), told.nodes.map((other) => {
        const found = path(from, other);
        return el("td", { class: !found ? "faint" : !found.up && "bad" }, from === other ? "·" : found?.text ?? "?");
      })))));
}

function list(told) {
  return el("ul", { class: "plain" }, told.paths.toSorted((a, b) => a.up - b.up).map((path) =>
    el("li", {}, `${path.from} to ${path.to}: `, el("span", { class: !path.up && "bad" }, path.text))));
}

export function links(known, width) {
  const told = known.facts.links;
  return [
    el("h1", {}, "Debug"), debugTabs(known, "Links"), missing(told),
    told?.nodes && (NAMES + CELL * told.nodes.length <= width ? matrix(told) : list(told)),
    el("p", { class: "faint" }, "Round-trip times are measured once a second while this page is open."),
  ];
}
