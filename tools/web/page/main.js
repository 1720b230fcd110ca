// The page: hears of the cluster by a stream of events, and draws what its address names. It judges nothing; how well
// something is, it is told.
import { actionOf } from "./actions.js";
import { canAct, follow, login, signIn, signOut } from "./connection.js";
import { closeDialog, openDialog, updateDialog } from "./dialog.js";
import * as freshness from "./freshness.js";
import { actor, actors, fencing, links } from "./machinery.js";
import { forgetOutput } from "./output.js";
import { overview } from "./overview.js";
import { draw, el, prose, to } from "./parts.js";
import { problems } from "./problems.js";
import { node, service } from "./subjects.js";
import { event, outages, timeline } from "./timeline.js";

const PATIENCE = 10000, RETRY = 2000, TICK = 500; // milliseconds
const NO_CONNECTION = "No connection to troupe-web";
const MOST_EVENTS = 2000;
const MARGINS = 32; // pixels that the style leaves beside the content

const ofPlace = () => ({ why: undefined, actions: [], facts: {}, older: undefined, availability: undefined, full: "" });
const nothing = () => ({ cluster: undefined, events: [], failovers: [], addresses: new Map(), ...ofPlace() });
const known = nothing();
const views = new Map(); // by page, so that Back finds its filter again
let view;
const TAB = crypto.getRandomValues(new Uint32Array(2)).join("-"); // by which the server knows whose page has been left
let stream, heard = 0, place = {}, turn = 0;

const at = (id) => document.getElementById(id);

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // it has a "%" that begins no escape
  }
}

function read(address) {
  const [page, subject, detail] = address.replace(/^#\/?/, "").split("/").map(decoded);
  return { page: page || "overview", subject: subject ?? "", detail: detail ?? "" };
}

// What the stream needs besides the cluster. An address that names nothing needs nothing.
function queryOf({ page, subject, detail }) {
  if (page === "timeline") return /^\d{1,15}$/.test(subject) ? { page, detail: subject } : {};
  if (page === "event") return /^\d{1,15}$/.test(subject) ? { page, subject } : {};
  if (["outages", "fencing", "links"].includes(page)) return { page };
  return subject && ["service", "node", "actors", "actor"].includes(page) ? { page, subject, detail } : {};
}

// --- what is told ---
const hears = {
  cluster: (told) => { if (told.nodes) known.cluster = told; },
  events: (told) => {
    known.events = [...(told.anew ? [] : known.events), ...told.events].slice(-MOST_EVENTS);
  },
  older: (told) => { known.older = told; },
  availability: (told) => { known.availability = told; },
  failovers: (told) => { known.failovers = told; },
  why: (told) => { known.why = told; },
  actions: (told) => { known.actions = told; },
  addresses: (told) => { known.addresses = new Map(told.map((each) => [each.resource, each.ip])); },
  facts: (told) => { known.facts[told.about] = told; },
  full: (told) => { known.full = told.trouble; },
};

function hear(name, told) {
  heard = Date.now();
  freshness.hear(name, told);
  hears[name]?.(told);
  show();
}

function forget() {
  stream?.close();
  closeDialog();
  Object.assign(known, nothing());
  freshness.reset();
  forgetOutput();
  show();
}

// After an orderly end the page connects again at once, and so learns why: the token may have been revoked.
function ended({ why, again }) {
  if (canAct() && !known.cluster && !again) signOut(`Cannot sign in: ${why ?? `${NO_CONNECTION}.`}`);
  if (login.needed) return forget();
  if (again) return connect();
  freshness.lose(why ?? NO_CONNECTION);
  show();
}

function connect() {
  stream?.close();
  if (login.needed || document.hidden) return;
  const wanted = new URLSearchParams(queryOf(place));
  wanted.set("tab", `${TAB}.${turn++}`);
  heard = Date.now();
  freshness.reconnect();
  stream = follow(`live?${wanted}`, hear, ended);
}

setInterval(() => {
  if (document.hidden || login.needed) return;
  if (Date.now() - heard > (stream?.open ? PATIENCE : RETRY)) {
    if (stream?.open) freshness.lose(NO_CONNECTION);
    connect();
  }
  if (freshness.doubt()) show();
}, TICK);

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
  if (!known.cluster) return [];
  if (known.full) return el("p", { class: "bad" }, known.full);
  switch (page) {
    case "overview": return overview(known, view, width);
    case "outages": return outages(known, width);
    case "timeline": return timeline(known, view, queryOf(place).detail);
    case "fencing": return fencing(known);
    case "links": return links(known, width);
    case "actors": return actors(known, subject);
    case "actor": return actor(known, subject, detail);
    case "service": return service(known, subject, show);
    case "node": return node(known, subject);
    case "event": return event(known, subject, "page" in queryOf(place));
    default: return el("p", {}, "There is no such page. ", el("a", { href: "#/" }, "Overview"));
  }
}

function tabs() {
  const all = { Overview: ["overview"], Outages: ["outages"], History: ["timeline", "event"], Fencing: ["fencing"],
    Debug: ["links", "actors", "actor"] };
  return Object.entries(all).map(([name, pages]) =>
    el("a", { href: name === "Overview" ? "#/" : to(pages[0]), "aria-current": pages.includes(place.page) && "page" }, name));
}

function where({ cluster }, old) {
  return [el("b", {}, cluster?.name || "Troupe"),
    cluster?.seen_by ? ` ${old?.disconnected ? "last " : ""}connected to ${cluster.seen_by}${canAct() ? " " : ", read-only"}` : "",
    cluster && canAct() && el("button", { type: "button", id: "sign-out" }, "Sign out")];
}

// A hidden page has no connection, so its title must not state the health.
function title() {
  const { cluster } = known, name = place.subject || cluster?.name || "Troupe";
  if (document.hidden) return name;
  if (login.needed) return "Troupe – Sign in";
  const old = freshness.doubt();
  if (old && !old.hasCurrentProblems) return `! ${name} – ${old.disconnected ? "No connection" : "Out of date"}`;
  return `${cluster?.is === "good" ? "" : "! "}${name}${cluster?.headline ? ` – ${cluster.headline}` : ""}`;
}

let due = false;
function show() { // at most once for each picture of the screen
  document.title = title();
  if (due) return;
  due = true;
  requestAnimationFrame(() => {
    due = false;
    const asked = at("login"), old = login.needed ? undefined : freshness.doubt();
    const problemsAreOld = Boolean(old && !old.hasCurrentProblems);
    draw(at("old"), freshness.sign(old));
    at("main").classList.toggle("dim", Boolean(old));
    at("state").classList.toggle("dim", problemsAreOld);
    draw(at("state"), !login.needed && problems(known, place, problemsAreOld));
    draw(at("where"), where(known, old));
    draw(at("pages"), !login.needed && tabs());
    draw(at("main"), content(at("main").clientWidth - MARGINS));
    if (!asked) at("token")?.focus();
    updateDialog(known);
  });
}

function go() {
  place = read(location.hash);
  Object.assign(known, ofPlace());
  const kind = place.page === "timeline" ? "timeline" : "overview";
  if (!views.has(kind)) views.set(kind, { filter: "", unfolded: new Set() });
  view = views.get(kind);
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
  freshness.lose("This tab was hidden. Connecting to troupe-web");
  show();
});
at("main").addEventListener("input", (input) => {
  if (input.target.id !== "filter") return;
  view.filter = input.target.value;
  show();
});
at("main").addEventListener("click", (click) => {
  const fold = click.target.closest("[data-fold]")?.dataset.fold;
  if (fold !== undefined && !view.unfolded.delete(fold)) view.unfolded.add(fold);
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
  if (action) openDialog(action, forget, show);
  if (click.target.id !== "sign-out") return;
  signOut();
  forget();
});
go();
