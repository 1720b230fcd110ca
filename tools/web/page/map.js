// The cluster's map: the nodes, and on each what runs there. A service that moves is seen to move.
import { cut, svg, to, widthOf } from "./parts.js";

const GAP = 10, PAD = 10, HEAD = 34, CHIP = 24, APART = 6, LEAST = 168; // pixels
const DOT = 14, HEADING = 22;
const MOST = 12; // services of a node that have their name on the map; more are dots, with their name on a touch

// Where each thing of a box stands, in lines; and how high they are together.
function flow(things, width, size) {
  let x = 0, y = 0;
  for (const thing of things) {
    if (x > 0 && x + thing.width > width) [x, y] = [0, y + size + APART];
    [thing.x, thing.y] = [x, y];
    x += thing.width + APART;
  }
  return things.length === 0 ? 0 : y + size;
}

function boxOf(title, holds, width, more) {
  const room = width - 2 * PAD, dots = holds.length > MOST;
  const things = holds.map((held) => {
    const plain = held.how === "running" || held.how === "";
    const text = cut(plain ? held.service : `${held.service} · ${held.how}`, room - 16);
    return { held, text, width: dots ? DOT : widthOf(text) + 16 };
  });
  const high = flow(things, room, dots ? DOT : CHIP);
  return { title, things, dots, width, height: HEAD + Math.max(high, CHIP) + PAD, ...more };
}

// Rows of boxes, each as high as its highest.
function place(boxes, columns, y) {
  for (let first = 0; first < boxes.length; first += columns) {
    const row = boxes.slice(first, first + columns);
    const height = Math.max(...row.map((box) => box.height));
    row.forEach((box, i) => Object.assign(box, { x: i * (box.width + GAP), y, height }));
    y += height + GAP;
  }
  return y;
}

function chips(box, used) {
  return box.things.map(({ held, text, width, x, y }) => {
    let key = `${held.service}/${held.ordinal ?? 0}`;
    if (used.has(key)) key += `@${box.title}`;
    used.add(key);
    const size = box.dots ? DOT : CHIP;
    return svg("a", { class: `chip ${held.is}`, href: to("service", held.service), "data-key": key,
      at: [box.x + PAD + x, box.y + HEAD + y], "aria-label": `${held.service} on ${box.title}: ${held.how}` },
    svg("title", {}, `${held.service}: ${held.how}`),
    svg("rect", { width, height: size, rx: box.dots ? 3 : 6 }),
    !box.dots && svg("text", { x: 8, y: 16.5 }, text));
  });
}

function frame(box) {
  const tag = box.part ?? "";
  const name = cut(box.title, box.width - 2 * PAD - 18 - (tag ? widthOf(tag) + 8 : 0));
  const parts = [svg("rect", { width: box.width, height: box.height, rx: 9 }),
    svg("circle", { cx: PAD + 4, cy: 18, r: 4.5 }),
    svg("text", { class: "name", x: PAD + 16, y: 22.5 }, name),
    svg("text", { class: "part", x: box.width - PAD, y: 22, "text-anchor": "end" }, tag)];
  const common = { class: `box ${box.is}`, "data-key": `box/${box.title}`, at: [box.x, box.y] };
  return box.href ? svg("a", { ...common, href: box.href, "aria-label": `${box.title}: ${box.state}` }, parts)
    : svg("g", common, parts);
}

export function map(cluster, width) {
  const columns = Math.max(1, Math.min(cluster.nodes.length, Math.floor((width + GAP) / (LEAST + GAP))));
  const each = (width - (columns - 1) * GAP) / columns;
  const boxes = cluster.nodes.map((node) => boxOf(node.name, node.holds, each, {
    is: node.is, state: node.state, site: node.site, href: to("node", node.name),
    part: node.state,
  }));
  const sites = [...new Set(boxes.map((box) => box.site))].sort((a, b) => !a - !b || a.localeCompare(b));
  const headings = [];
  let height = 0;
  for (const site of sites) {
    if (sites[0]) {
      headings.push(svg("text", { class: "site", "data-key": `site/${site}`, x: 2, y: height + 14 }, site ? `Site ${site}` : "No site"));
      height += HEADING;
    }
    height = place(boxes.filter((box) => box.site === site), columns, height);
  }
  const nowhere = cluster.services.filter((service) => service.nowhere)
    .map((service) => ({ service: service.name, ordinal: 0, how: "", is: service.is }));
  if (nowhere.length > 0) {
    const box = boxOf("not running", nowhere, width, { is: "bad nowhere", x: 0, y: height });
    boxes.push(box);
    height += box.height + GAP;
  }
  const used = new Set();
  const all = boxes.flatMap((box) => chips(box, used));
  all.sort((a, b) => (a.dataset.key < b.dataset.key ? -1 : 1)); // who keeps its place in the tree can glide
  return svg("svg", { class: "map", width, height: Math.max(height - GAP, 1), role: "group", "aria-label": "Map of the cluster" },
    svg("g", { "data-key": "sites" }, headings), svg("g", { "data-key": "boxes" }, boxes.map(frame)), svg("g", { "data-key": "chips" }, all));
}
