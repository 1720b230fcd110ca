// Whether the data may be old, and how old it is. The page and the dialog show the same sign.
import { sentence } from "./connection.js";
import { el, mark, prose, seconds } from "./parts.js";

// In milliseconds:
const MAX_SILENCE = 5000; // troupe-web sends a sign of life every 3 s
const MAX_LAG = 1000;     // from an event to the status that includes it
const MAX_CHANGES = 100;

let confirmed; // when the data was last known to be current; undefined: there is none
let lost;      // why no news can come; empty: it can
let live;      // the present stream has sent a status
let index, noQuorumSince;
let changes;   // that the status does not include yet, oldest first: { index, at, awaited }

export function reset() {
  [confirmed, lost, live, index, noQuorumSince, changes] = [undefined, "", false, 0, undefined, []];
}
reset();

export function lose(why) {
  [lost, live] = [why, false];
}

export function reconnect() {
  live = false;
}

// `awaited`: the user has made the change, so no delay is tolerated.
export function expect(newest, awaited = false) {
  if (newest <= index) return;
  changes.splice(MAX_CHANGES);
  changes.push({ index: newest, at: Date.now(), awaited });
}

export function hear(name, told) {
  if (name === "cluster") {
    [lost, live] = [told.trouble, !told.trouble];
    if (live) {
      if (told.index < index) changes = []; // another cluster
      index = told.index;
      changes = changes.filter((change) => change.index > index);
      noQuorumSince = told.no_quorum_for === undefined ? undefined : Date.now() - 1000 * told.no_quorum_for;
    }
  }
  if (name === "events" && live && told.events.length > 0) expect(told.events.at(-1).index);
  if (name === "age") confirmed = Date.now() - told;
  if (live) confirmed = Date.now();
}

// Undefined if the data is current. `disconnected`: no news can come.
export function doubt() {
  const now = Date.now(), since = Math.min(confirmed ?? now, noQuorumSince ?? now, changes[0]?.at ?? now);
  const age = confirmed === undefined ? undefined : now - since;
  if (lost) return { why: lost, age, disconnected: true };
  if (now - confirmed > MAX_SILENCE) return { why: "No answer from troupe-web", age, disconnected: true };
  if (changes.some((change) => change.awaited || now - change.at > MAX_LAG))
    return { why: "The cluster has changed. Waiting for the new state", age };
  return noQuorumSince === undefined ? undefined : { why: "No quorum", age, hasCurrentProblems: true };
}

export function sign(old) {
  if (!old) return false;
  const is = old.disconnected || old.hasCurrentProblems ? "danger" : "bad";
  // A screen reader announces the cause, but not each second of the age.
  return el("p", { class: `finding old ${is}` }, mark(is), el("span", {},
    old.age !== undefined && el("b", {}, `The data shown is ${seconds(Math.max(1, Math.floor(old.age / 1000)) * 1000)} old. `),
    el("span", { role: "alert" }, prose(sentence(old.why.replace(/^(?!troupe)./, (first) => first.toUpperCase()))))));
}
