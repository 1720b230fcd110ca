// The page: hears of the cluster by a stream of events, and draws what its address names. It judges nothing; how well
// something is, it is told.
import { actionOf } from "./actions.js";
import { canAct, follow, login, signIn, signOut } from "./connection.js";
import { closeDialog, openDialog, updateDialog } from "./dialog.js";
import { actor, actors, fencing, links } from "./machinery.js";
import { overview } from "./overview.js";
import { draw, el, prose, to } from "./parts.js";
import { problems } from "./problems.js";
import { node, service } from "./subjects.js";
import { event, outages, timeline } from "./timeline.js";

const PATIENCE = 10000; // milliseconds without a sign of life
const NO_CONNECTION = "No connection to troupe-web. The data shown is out of date.";
const MOST_EVENTS = 2000;
const MARGINS = 32; // pixels that the style leaves beside the content

const nothing = () => ({
  cluster: undefined, events: [], failovers: [], addresses: new Map(), why: undefined, actions: [], facts: {}, trouble: "",
});
const known = nothing();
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
  actions: (told) => { known.actions = told; },
  addresses: (told) => { known.addresses = new Map(told.map((each) => [each.resource, each.ip])); },
  facts: (told) => { known.facts[told.about] = told; },
  full: (told) => { known.why = { why_not: told.trouble }; },
  alive: () => {},
};

function hear(name, told) {
  heard = Date.now();
  known.trouble = "";
  hears[name]?.(told);
  show();
}

function forget() {
  stream?.close();
  closeDialog();
  Object.assign(known, nothing());
  show();
}

// After an orderly end the page connects again at once, and so learns why: the token may have been revoked.
function ended({ why, again }) {
  if (login.needed) return forget();
  if (again) return connect();
  known.trouble = why ? `${why} The data shown is out of date.` : NO_CONNECTION;
  show();
}

function connect() {
  stream?.close();
  if (login.needed) return;
  const { page, subject, detail } = place;
  const wanted = new URLSearchParams(page === "event" || page === "outages" ? {} : { page, subject, detail });
  wanted.set("tab", `${TAB}.${turn++}`);
  heard = Date.now();
  stream = follow(`live?${wanted}`, hear, ended);
}

setInterval(() => {
  if (document.hidden || login.needed || (Date.now() - heard < PATIENCE && stream.open)) return;
  known.trouble ||= NO_CONNECTION;
  show();
  connect();
}, 2000);

// --- what is shown ---
function loginForm() {
  return el("form", { id: "login", "data-key": "login" }, el("h1", {}, "Sign in"),
    login.refusal && el("p", { class: "bad", role: "alert" }, prose(login.refusal)),
    el("label", { for: "token" }, "API token"),
    el("div", { class: "tools" },
      el("input", { type: "password", id: "token", required: true, autocomplete: "off", pattern: "\\s*[!-~]+\\s*" }),
      el("button", { class: "primary" }, "Sign in")),
    el("p", { class: "faint" }, prose("To get a token, run `troupe token create --api NAME` as root on a node. "
      + "The page forgets the token when you reload or close it.")));
}

function content(width) {
  const { page, subject, detail } = place;
  if (login.needed) return loginForm();
  if (!known.cluster?.nodes) return [];
  switch (page) {
    case "overview": return overview(known, view, width);
    case "outages": return outages(known, width);
    case "timeline": return timeline(known, view);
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

function tabs() {
  const all = { Overview: ["overview"], Outages: ["outages"], History: ["timeline", "event"], Fencing: ["fencing"],
    Debug: ["links", "actors", "actor"] };
  return Object.entries(all).map(([name, pages]) =>
    el("a", { href: name === "Overview" ? "#/" : to(pages[0]), "aria-current": pages.includes(place.page) && "page" }, name));
}

function where({ cluster }) {
  return [el("b", {}, cluster?.name || "Troupe"),
    cluster?.seen_by ? ` connected to ${cluster.seen_by}${canAct() ? " " : ", read-only"}` : "",
    cluster && canAct() && el("button", { type: "button", id: "sign-out" }, "Sign out")];
}

// A hidden page has no connection, so its title must not state the health.
function title() {
  const { cluster } = known, name = place.subject || cluster?.name || "Troupe";
  if (document.hidden) return name;
  if (login.needed) return "Troupe – Sign in";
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
    const asked = at("login");
    draw(at("state"), !login.needed && problems(known, place));
    draw(at("where"), where(known));
    draw(at("pages"), !login.needed && tabs());
    draw(at("main"), content(at("main").clientWidth - MARGINS));
    if (!asked) at("token")?.focus();
    updateDialog(known);
  });
}

function go() {
  place = read(location.hash);
  Object.assign(known, { why: undefined, actions: [], facts: {} });
  Object.assign(view, { filter: "" });
  draw(at("main"));
  show();
  connect();
}

addEventListener("hashchange", () => {
  closeDialog();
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
at("main").addEventListener("submit", (submit) => {
  submit.preventDefault();
  signIn(at("token").value.trim());
  go();
  at("main").focus();
});
document.addEventListener("click", (click) => {
  const action = actionOf(click.target);
  if (action) openDialog(action, forget);
  if (click.target.id !== "sign-out") return;
  signOut();
  forget();
});
go();
