// An outage: one line, and a chart of its steps.
import { clock, cut, day, el, mark, seconds, svg, to, widthOf } from "./parts.js";

const ROW = 30, LINE = 15, BAR = 8, FOOT = 20; // pixels

// A step for the marks of the axis that people count in.
function stepFor(length, most) {
  const least = Math.max(length / most, 100);
  const power = 10 ** Math.floor(Math.log10(least));
  return [1, 2, 5, 10].map((n) => n * power).find((step) => step >= least);
}

function axis(failover, x, top, width) {
  const step = stepFor(failover.lasts, Math.max(2, Math.floor(width / 90)));
  const marks = [];
  for (let at = 0; at <= failover.lasts; at += step) marks.push(at);
  return marks.map((at) => svg("g", { class: "tick" },
    svg("line", { x1: x(at), x2: x(at), y1: 0, y2: top }),
    x(at) < width - 30 && svg("text", { x: x(at) + 3, y: top + 13 }, at === 0 ? clock(failover.at) : `+${seconds(at)}`)));
}

export function outageLine(outage) {
  const { resources, over } = outage;
  return el("p", { class: "outage" }, over ? mark("off", "ended") : mark("danger"), el("span", {},
    resources && el("b", {}, `${resources} `,
      over ? `down for ${seconds(outage.downtime)}` : "STILL DOWN since"),
    " ", el("a", { class: "when", href: to("event", `${outage.lost}`) }, `${day(outage.at)} ${clock(outage.at)}Z`),
    el("span", { class: "detail" }, outage.told)));
}

function wrapped(text, room) {
  const lines = [];
  for (const word of text.split(" "))
    if (lines.length > 0 && widthOf(`${lines.at(-1)} ${word}`) <= room) lines.push(`${lines.pop()} ${word}`);
    else lines.push(cut(word, room));
  return lines;
}

export function picture(failover, width) {
  const x = (at) => 1 + (at / Math.max(failover.lasts, 1)) * (width - 2);
  let height = 0;
  const rows = [...failover.steps].sort((a, b) => a.from - b.from).map((step, i) => {
    const from = x(step.from), long = Math.max(x(step.to) - from, 3), length = seconds(step.to - step.from);
    const top = height, lines = wrapped(step.what, width - widthOf(length) - 12), more = (lines.length - 1) * LINE;
    height += ROW + more;
    return svg("g", { class: `step ${step.is}`, "data-key": `${i}` },
      svg("text", {}, lines.map((line, n) => svg("tspan", { x: 0, y: top + 14 + n * LINE }, line))),
      svg("text", { class: "length", x: width, y: top + 14, "text-anchor": "end" }, length),
      svg("rect", { x: Math.min(from, width - 3), y: top + 19 + more, width: long, height: BAR, rx: 2 }));
  });
  const spoken = failover.steps.map((step) => `${step.what}: ${seconds(step.to - step.from)}`).join("; ");
  return el("figure", { class: "failover", "data-key": `${failover.lost}` },
    el("figcaption", {}, outageLine(failover)),
    rows.length > 0 && svg("svg", { width, height: height + FOOT, role: "img", "aria-label": spoken }, axis(failover, x, height, width), rows));
}
