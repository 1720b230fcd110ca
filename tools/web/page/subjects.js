// A service: why here, what it waits for, what its agent said. A node: what it holds, its fence devices, whom it hears.
import { actionList } from "./actions.js";
import { el, mark, prose, section, texts, to } from "./parts.js";
import { agentOutput } from "./output.js";
import { serviceRows } from "./overview.js";
import { eventRows } from "./timeline.js";

const FEW = 6; // lines of the state that are shown without a click

function state(lines) {
  const paragraphs = lines.map((line) => el("p", {}, prose(line))), shown = lines.length > FEW + 2 ? FEW : lines.length;
  return section("State", paragraphs.slice(0, shown), lines.length > shown
    && el("details", { "data-key": "more" }, el("summary", {}, `and ${lines.length - shown} more`), paragraphs.slice(shown)));
}

function why(known) {
  const told = known.why;
  if (!told) return el("p", { class: "faint" }, "Loading ...");
  if (told.why_not) return el("p", { class: "bad" }, told.why_not);
  return [
    state(told.now ?? []),
    texts("Waiting", told.waits, "bad"),
  ];
}

const history = (known) => known.why?.chain?.length > 0 && section("History", eventRows(known.why.chain));

const definition = (known) => !known.why?.why_not && !!known.why?.definition &&
  section("Definition", el("pre", {}, known.why.definition));

function calls(told) {
  return told?.outputs?.length > 0 && section("Last agent calls", el("ul", { class: "plain" }, told.outputs.map((each) =>
    el("li", {}, `${each.call}, ${each.ago} ago: ${each.answer}`))));
}

export function service(known, subject, show) {
  const rows = known.cluster.services.filter((each) => each.name === subject || each.group === subject);
  return [
    el("h1", {}, subject),
    rows.length > 0 ? el("table", { class: "services" }, el("tbody", {}, serviceRows(rows, known.addresses)))
      : el("p", { class: "bad" }, `There is no resource or group ${subject}.`),
    (rows.length > 0 || !!known.why?.now) && why(known), agentOutput(subject, rows, show), actionList(known),
    calls(known.facts.outputs), definition(known),
    texts("Placement", known.why?.placement), history(known),
  ];
}

function devices(told, subject) {
  if (!told?.seen) return false;
  const rows = told.seen.filter((device) => device.targets.includes(subject) && device.node !== subject);
  const none = told.seen.every((device) => !device.targets.includes(subject));
  return section("Fence devices", told.silent ? el("p", { class: "bad" }, `No answer from ${told.silent}.`)
    : none && el("p", { class: "bad" }, told.none_for_it),
    el("ul", { class: "plain" }, rows.map((device) => el("li", {}, mark(device.is), `${device.device} from ${device.node}: `,
      el("span", { class: "faint" }, device.when), device.trouble && el("span", { class: "bad" }, ` ${device.trouble}`)))));
}

function hears(told) {
  return told?.paths?.length > 0 && section("Links", el("ul", { class: "plain" }, told.paths.map((path) =>
    el("li", {}, el("a", { href: to("node", path.to) }, path.to), el("span", { class: !path.up && "bad" }, path.up ? " up" : " down")))));
}

export function node(known, subject) {
  const self = known.cluster.nodes.find((each) => each.name === subject);
  const holds = self?.holds ?? [];
  return [
    el("h1", {}, subject),
    self ? el("p", {}, mark(self.is), [self.state, self.site && `site ${self.site}`, self.part, self.more].filter(Boolean).join("; "))
      : el("p", { class: "bad" }, `There is no node ${subject}.`),
    actionList(known), (!!self || !!known.why?.now) && why(known),
    holds.length > 0 && section("Resources", el("ul", { class: "plain" }, holds.map((held) =>
      el("li", {}, mark(held.is), el("a", { href: to("service", held.service) }, held.service), ` ${held.how}`)))),
    hears(known.facts.links), devices(known.facts.devices, subject), history(known),
  ];
}
