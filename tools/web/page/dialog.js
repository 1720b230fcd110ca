// Runs one action: shows its command and its dry run, asks for confirmation, and follows it to its result.
import { label } from "./actions.js";
import { call, login, sentence } from "./connection.js";
import { doubt, expect, sign } from "./freshness.js";
import { serviceRows } from "./overview.js";
import { draw, el, mark, prose } from "./parts.js";
import { stepList, stepsOf, unresolved } from "./plan.js";
import { finding } from "./problems.js";

const DEBOUNCE = 250;  // milliseconds; an arrow key in the list of nodes does not start a dry run each time
const POLL = 1000;     // milliseconds between two questions about the result
const MAX_PROBLEMS = 3, MAX_NAMES = 12;

const dialog = document.getElementById("dialog");
const pause = (milliseconds) => new Promise((resume) => { setTimeout(resume, milliseconds); });
let current, known; // `current.result` is set from the confirmation on

const wordsOf = (run) => [...run.action.words, ...(run.node ? [run.node] : [])];
const quoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;

// Undefined if the dialog has been closed meanwhile.
async function ask(run, path, body) {
  const answer = await call(path, body);
  if (login.needed) run.signedOut();
  return run === current ? answer : undefined;
}

function post(run, more) {
  const [name, ...rest] = wordsOf(run);
  return ask(run, `commands/${name}`, { arguments: rest, ...more });
}

// --- what is shown ---
const warnings = (body) => (body.warnings ?? []).map((each) => finding({ is: "bad", label: "Warning", what: sentence(each.text) }));

function refusal({ status, body }, heading) {
  return { is: "danger", what: status === 403 ? "Not allowed" : heading,
    details: [sentence((body.error ?? body.outcome ?? `HTTP status ${status}`).replace(/^refused: /, ""))] };
}

function dryRun({ trial, changed }) {
  if (!trial) return el("p", { class: "faint" }, "Checking ...");
  if (trial.status !== 200)
    return [finding(refusal(trial, trial.status === 0 || trial.status >= 500 ? "The dry run failed" : "Refused")), warnings(trial.body)];
  const { body } = trial, steps = stepsOf(body.plan);
  return [
    changed && finding({ is: "bad", what: "The plan has changed, so nothing was done. Read it and confirm again." }),
    warnings(body),
    steps.length > 0 ? stepList(steps)
      : el("p", {}, body.would_change === false ? "There is nothing to do." : "No resource will be started, stopped or moved."),
    unresolved(body.plan),
  ];
}

// The dialog covers the page, so it repeats the subject's state and the problems.
function liveState({ action }) {
  const named = (name) => name && name === action.subject, { cluster, addresses } = known;
  if (!cluster || doubt()) return false;
  const services = cluster.services.filter((each) => named(each.name) || named(each.group));
  const node = services.length === 0 && cluster.nodes.find((each) => named(each.name));
  const held = node ? [...new Set(node.holds.map((each) => each.service))] : [];
  const wrong = cluster.findings.filter((each) => each.wrong);
  return [el("h2", {}, "Current state"), el("table", { class: "services" }, el("tbody", {}, serviceRows(services, addresses))),
    node && el("p", {}, mark(node.is), `${node.name}: ${node.state}. Active resources: `,
      held.length > MAX_NAMES ? `${held.length}` : held.join(", ") || "none"),
    wrong.slice(0, MAX_PROBLEMS).map((each) => finding({ ...each, details: [] })),
    wrong.length > MAX_PROBLEMS && el("p", {}, `and ${wrong.length - MAX_PROBLEMS} more`)];
}

function render() {
  const run = current;
  if (!run) return;
  const { action, result, trial } = run, possible = trial?.status === 200, risky = possible && trial.body.warnings?.length > 0;
  draw(dialog,
    el("h1", { id: "dialog-title" }, label(action)),
    el("div", { class: "top", "data-key": "old" }, sign(doubt())),
    !result && el("div", { "data-key": "fields" }, el("p", { class: "faint" }, prose(action.effect)),
      action.nodes && el("label", {}, el("span", {}, "Node"),
        el("select", { id: "node" }, action.nodes.map((name) => el("option", {}, name)))),
      action.takes_reason && el("label", {}, el("span", {}, "Reason"),
        el("input", { id: "reason", maxlength: 200, placeholder: "optional" }))),
    el("pre", { "data-key": "command" }, ["troupe", ...wordsOf(run), ...(run.reason ? ["--reason", quoted(run.reason)] : [])].join(" ")),
    el("div", { "data-key": "answer", role: "status" }, el("h2", {}, result ? "Result" : "Dry run: nothing is changed"),
      result ? [finding(result), warnings(run.answer ?? {})] : dryRun(run)),
    result && el("div", { "data-key": "state" }, liveState(run)),
    el("div", { class: "tools", "data-key": "buttons" },
      el("button", { type: "button", id: "close", "data-key": "close" }, result || (trial && !possible) ? "Close" : "Cancel"),
      !result && (!trial || possible) && el("button", { type: "button", id: "confirm", "data-key": "confirm", disabled: !possible,
        class: risky ? "primary risky" : "primary" }, risky ? "Confirm despite the warnings" : "Confirm")));
}

// --- what is done ---
async function tryOut(run, delay) {
  const turn = ++run.turn;
  Object.assign(run, { trial: undefined, changed: false });
  render();
  await pause(delay);
  if (turn !== run.turn) return;
  const trial = await post(run, { dry_run: true });
  if (turn !== run.turn) return;
  run.trial = trial;
  render();
}

// The texts are left out: they can contain a measurement, such as the lag of a replica.
function essence({ status, body }) {
  return JSON.stringify([status, stepsOf(body.plan).map((step) => [step.kind, step.action, step.resource, step.node]),
    (body.warnings ?? []).map((each) => [each.kind, each.node, each.resource])]);
}

function report(run, result) {
  run.result = result;
  render();
}

const isBusy = ({ body }) => body.kind === "busy";

// troupe-web ends a command after ten minutes, which also ends this loop.
async function lastAnswer(run, accepted) {
  const path = `results/${accepted.body.subjects.result}`;
  for (;;) {
    await pause(POLL);
    const answer = run === current && await ask(run, path);
    if (!answer || (answer.status !== 202 && !isBusy(answer))) return answer;
  }
}

// `followed`: the answer is the result of --settle. `polled`: it did not come with the request itself.
function resultOf(answer, followed, polled) {
  const { status, body } = answer;
  if (status === 200 || status === 202) {
    if (!followed) return { is: "bad", what: "Requested, but not followed", details: ["Too many changes are in progress. Check the state below."] };
    return body.remaining_claims?.length > 0 ? { is: "bad", what: "One request was cancelled, but others remain. See the operator requests." }
      : { is: "good", what: "Done" };
  }
  if (status === 409) return body.changed ? { ...refusal(answer, "Requested, but not completed"), is: "bad" } : refusal(answer, "Failed");
  const unknown = polled || ((status === 0 || status >= 500) && !isBusy(answer));
  const failure = refusal(answer, unknown ? "The result is unknown" : "Failed");
  if (status === 0) failure.details.push("Check the history before you repeat the change.");
  return failure;
}

// If troupe-web cannot follow one more change, the operator must still be able to make it.
async function carryOut(run) {
  const reason = run.reason ? { reason: run.reason } : {};
  let answer = await post(run, { ...reason, settle: true });
  const followed = answer && !isBusy(answer), polled = followed && answer.status === 202;
  if (answer && !followed) answer = await post(run, reason);
  if (polled) answer = await lastAnswer(run, answer);
  if (!answer) return;
  run.answer = answer.body;
  const newest = await ask(run, "history?last=1"); // the state below "Done" must include the change
  if (!newest) return;
  if (newest.status === 200 && newest.body.length > 0) expect(newest.body.at(-1).index, true);
  run.show();
  report(run, resultOf(answer, followed, polled));
}

// The dialog may have been open for long, so the dry run is repeated first.
async function confirm(run) {
  report(run, { is: "busy", what: "Checking the plan again ...", details: ["Nothing is done if you close this dialog now."] });
  document.getElementById("close").focus();
  const trial = await post(run, { dry_run: true });
  if (!trial) return;
  if (essence(trial) !== essence(run.trial)) {
    Object.assign(run, { trial, changed: true, result: undefined });
    render();
    if (run.reason) document.getElementById("reason").value = run.reason;
    if (run.node) document.getElementById("node").value = run.node;
    return;
  }
  report(run, { is: "busy", what: "In progress ...", details: ["The cluster continues if you close this dialog."] });
  return carryOut(run);
}

// `signedOut` is called if the token is rejected, and `show` to draw the page again.
export function openDialog(action, signedOut, show) {
  current = { action, signedOut, show, node: action.nodes?.[0], reason: "", turn: 0 };
  draw(dialog);
  tryOut(current, 0);
  dialog.showModal();
}

export function closeDialog() {
  current = undefined;
  dialog.close();
}

export function updateDialog(now) {
  known = now;
  render();
}

dialog.addEventListener("close", () => {
  if (dialog.open) return; // the event is late, and the next action has been opened
  current = undefined;
  // The button that opened the dialog may be gone.
  if (document.activeElement === document.body || dialog.contains(document.activeElement))
    document.getElementById("main").focus({ preventScroll: true });
});
dialog.addEventListener("input", ({ target }) => {
  if (target.id === "reason") {
    current.reason = target.value.trim();
    return render();
  }
  current.node = target.value;
  tryOut(current, DEBOUNCE);
});
// After a warning, Enter only leads to the button, whose label mentions the warning.
dialog.addEventListener("keydown", (press) => {
  if (press.key !== "Enter" || press.target.id !== "reason" || press.isComposing || press.repeat) return;
  press.preventDefault();
  const button = dialog.querySelector("#confirm:enabled");
  if (button?.classList.contains("risky")) button.focus();
  else if (button) confirm(current);
});
dialog.addEventListener("click", ({ target, detail }) => {
  if (detail > 1) return; // the second half of a double click would hit the button that has taken the first one's place
  if (target.id === "close") closeDialog();
  if (target.id === "confirm") confirm(current);
});
