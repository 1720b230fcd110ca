// The availability of each service, with one bar for each day.
import { day, el, prose, seconds, section, to } from "./parts.js";

const DAY = 86400000; // milliseconds
const MOST = 100; // services; those with the lowest availability

function daysOf({ since, until }) {
  const first = Date.parse(day(since)), count = (Date.parse(day(until)) - first) / DAY + 1;
  return Array.from({ length: count }, (_, i) => day(new Date(first + i * DAY).toISOString()));
}

function downtime({ unplanned_ms: unplanned, planned_ms: planned }) {
  return [unplanned > 0 && `${seconds(unplanned)} unplanned`, planned > 0 && `${seconds(planned)} planned`].filter(Boolean).join(", ");
}

// The height tells the kind too, so that colour is not the only sign.
function bar(line, date) {
  const totals = line.days.find((each) => each.day === date);
  const isCovered = line.covered_from && day(line.covered_from) <= date && date <= day(line.covered_until);
  const [kind, text] = !isCovered ? ["uncovered", "not covered"]
    : totals?.unplanned_ms > 0 ? ["unplanned", downtime(totals)]
      : totals?.planned_ms > 0 ? ["planned", downtime(totals)]
        : totals?.stopped_ms > 0 ? ["stopped", `stopped on request for ${seconds(totals.stopped_ms)}`] : ["up", "no downtime"];
  return el("li", { class: kind, title: `${date}: ${text}` }, totals && el("span", { class: "unseen" }, `${date}: ${text}`));
}

function row(line, days) {
  const outages = line.outages > 0 && `${line.outages} ${line.outages === 1 ? "outage" : "outages"}, longest ${seconds(line.longest_ms)}`;
  return el("li", { "data-key": line.name },
    el("p", {}, el("a", { href: to("service", line.name) }, line.name), el("b", {}, line.percent === null ? "–" : `${line.percent.toFixed(3)}%`)),
    el("ol", { class: "days" }, days.map((date) => bar(line, date))),
    el("p", { class: "faint" }, [downtime(line), outages, line.note].filter(Boolean).join("; ") || "no downtime"));
}

export function availability(report) {
  if (!report?.services) return section("Availability", el("p", { class: "faint" }, prose(report?.why_not ?? "Loading ...")));
  const days = daysOf(report), more = report.services.length - MOST;
  const worst = [...report.services].sort((a, b) => (a.percent ?? 100) - (b.percent ?? 100)).slice(0, MOST);
  return section("Availability",
    el("p", { class: "faint" }, `${days[0]} to ${days.at(-1)}, UTC. Each bar is one day.`),
    el("ul", { class: "availability" }, worst.map((line) => row(line, days))),
    more > 0 && el("p", { class: "faint" }, prose(`For the other ${more} services, run \`troupe history --availability\`.`)));
}
