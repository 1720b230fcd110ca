// The page: hears of the cluster by a stream of events, and draws what its address names. It judges nothing; how well
// something is, it is told.
import { actor, actors, fencing, links } from "./machinery.js";
import { overview } from "./overview.js";
import { draw, el, mark, prose, to } from "./parts.js";
import { node, service } from "./subjects.js";
import { event, timeline } from "./timeline.js";

const PATIENCE = 10000; // milliseconds without a sign of life
const MOST_EVENTS = 2000;
const MOST_FINDINGS = 5; // that stand above the services; the others are behind a click
const MARGINS = 32; // pixels that the style leaves beside the content

const known = { cluster: undefined, events: [], failovers: [], why: undefined, facts: {}, trouble: "" };
const view = { filter: "", unfolded: false };
const TAB = crypto.getRandomValues(new Uint32Array(2)).join("-"); // by which the server knows whose page has been left
let stream, heard = 0, place = {}, turn = 0;

const at = (id) => document.getElementById(id);

function read(address) {
  const [page, subject, detail] = address.replace(/^#\/?/, "").split("/").map(decodeURIComponent);
  return { page: page || "overview", subject: subject ?? "", detail: detail ?? "" };
}

// --- what is told ---
const hears = {
  cluster: (told) => { known.cluster = told; },
  events: (told) => {
    known.events = [...(told.anew ? [] : known.events), ...told.events].slice(-MOST_EVENTS);
    if (told.anew) known.failovers = [];
  },
  failovers: (told) => { known.failovers = told; },
  why: (told) => { known.why = told; },
  facts: (told) => { known.facts[told.about] = told; },
  full: (told) => { known.why = { why_not: told.trouble }; },
  alive: () => {},
};

function connect() {
  stream?.close();
  const { page, subject, detail } = place;
  const wanted = new URLSearchParams(page === "event" ? {} : { page, subject, detail });
  wanted.set("tab", `${TAB}.${turn++}`);
  stream = new EventSource(`live?${wanted}`);
  heard = Date.now();
  for (const [name, hear] of Object.entries(hears))
    stream.addEventListener(name, (message) => {
      heard = Date.now();
      known.trouble = "";
      hear(JSON.parse(message.data));
      show();
    });
  stream.onerror = () => {
    known.trouble = "No connection to troupe-web. The data shown is out of date.";
    show();
  };
}

setInterval(() => {
  if (document.hidden || (Date.now() - heard < PATIENCE && stream?.readyState !== EventSource.CLOSED)) return;
  known.trouble = "No connection to troupe-web. The data shown is out of date.";
  show();
  connect();
}, 2000);

// --- what is shown ---
function finding(each, more) {
  return el("p", { class: `finding ${each.is}` }, mark(each.is), el("span", {},
    el("b", {}, each.label && `${each.label}: `, prose(each.what)),
    more > 0 && [" · ", el("a", { href: "#/" }, `and ${more} more`)],
    (each.details ?? []).map((line) => el("span", { class: "detail" }, prose(line)))));
}

function state() {
  const { cluster } = known, trouble = known.trouble || cluster?.trouble;
  if (trouble) return finding({ is: "danger", what: trouble });
  if (!cluster) return finding({ is: "off", what: "Loading ..." });
  const wrong = cluster.findings.filter((each) => each.wrong);
  if (wrong.length === 0) return finding({ is: cluster.is, what: `Health: ${cluster.headline}` });
  if (place.page !== "overview") return finding({ ...wrong[0], details: [] }, wrong.length - 1);
  const rest = wrong.slice(MOST_FINDINGS);
  return [wrong.slice(0, MOST_FINDINGS).map((each) => finding(each)),
    rest.length > 0 && el("details", { class: "finding bad" }, el("summary", {}, `and ${rest.length} more`),
      rest.map((each) => finding(each)))];
}

function content(width) {
  const { page, subject, detail } = place;
  if (!known.cluster?.nodes) return [];
  switch (page) {
    case "overview": return overview(known, view, width);
    case "timeline": return timeline(known, view, width);
    case "fencing": return fencing(known);
    case "links": return links(known, width);
    case "actors": return actors(known, subject);
    case "actor": return actor(known, subject, detail);
    case "service": return service(known, subject);
    case "node": return node(known, subject);
    case "event": return event(known, subject);
    default: return el("p", {}, "There is no such page. ", el("a", { href: "#/" }, "Overview"));
  }
}

function pages(cluster) {
  const all = { overview: "#/", timeline: to("timeline"), fencing: to("fencing"),
    actors: to("actors", cluster?.seen_by ?? ""), links: to("links") };
  return Object.entries(all).map(([name, href]) => el("a", { href, "aria-current": place.page === name && "page" },
    name[0].toUpperCase() + name.slice(1)));
}

// A hidden page has no connection, so its title must not state the health.
function title() {
  const { cluster } = known, name = place.subject || cluster?.name || "Troupe";
  if (document.hidden) return name;
  if (known.trouble) return `! ${name} – No connection`;
  return `${cluster?.is === "good" ? "" : "! "}${name}${cluster?.headline ? ` – ${cluster.headline}` : ""}`;
}

let due = false;
function show() { // at most once for each picture of the screen
  document.title = title();
  if (due) return;
  due = true;
  requestAnimationFrame(() => {
    due = false;
    const { cluster } = known;
    draw(at("state"), state());
    draw(at("where"), el("b", {}, cluster?.name || "Troupe"), cluster?.seen_by
      && ` ${cluster.leader ? `leader ${cluster.leader}` : "no leader"}, connected to ${cluster.seen_by}`);
    draw(at("pages"), pages(cluster));
    draw(at("main"), content(at("main").clientWidth - MARGINS));
  });
}

function go() {
  place = read(location.hash);
  Object.assign(known, { why: undefined, facts: {} });
  Object.assign(view, { filter: "" });
  draw(at("main"));
  show();
  connect();
}

addEventListener("hashchange", () => {
  go();
  scrollTo(0, 0);
  at("main").focus({ preventScroll: true });
});
document.querySelector(".skip").addEventListener("click", (click) => { // its address would be that of a page
  click.preventDefault();
  at("main").focus();
});
addEventListener("resize", show);
// A browser has six connections for one address: pages that nobody sees leave them to the others.
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) return connect();
  stream?.close();
  show();
});
at("main").addEventListener("input", (input) => {
  if (input.target.id !== "filter") return;
  view.filter = input.target.value;
  show();
});
at("main").addEventListener("click", (click) => {
  if (click.target.closest("[data-do=unfold]")) view.unfolded = !view.unfolded;
  show();
});
go();
