// The output of a resource's failed agents. The stream is shared by all pages and has none, so it comes from the API.
import { call, canAct } from "./connection.js";
import { el, prose, section } from "./parts.js";

const RETRY = 2000; // milliseconds

let asked = {}; // { about, pending, outputs, retryAt }

export function forgetOutput() {
  asked = {};
}

async function load(subject, about, show) {
  const mine = asked = { about, subject, pending: true, outputs: asked.subject === subject ? asked.outputs : undefined };
  const { status, body } = await call(`why/${encodeURIComponent(subject)}`);
  Object.assign(mine, { pending: false }, status === 200 ? { outputs: body.outputs } : { retryAt: Date.now() + RETRY });
  show();
}

// `rows`: of the resource, or of the group's members. `show` draws the page again.
export function agentOutput(subject, rows, show) {
  const failures = rows.map((row) => row.failed).join("");
  if (!failures) return false;
  const about = subject + failures;
  if (canAct() && !asked.pending && (asked.about !== about || asked.retryAt < Date.now())) load(subject, about, show);
  const outputs = canAct() ? asked.subject === subject && asked.outputs : [];
  if (!outputs) return section("Agent output", el("p", { class: "faint" }, "Loading ..."));
  return section("Agent output", outputs.map((output, i) =>
    el("details", { class: "output", "data-key": `${output.resource}/${output.node}`, open: i === 0 },
      el("summary", {}, `Failed ${output.action} of ${output.resource} on ${output.node}`), el("pre", {}, output.text))),
  outputs.length === 0 && el("p", { class: "faint" }, prose("Output can contain secrets, so only an API token with the right "
    + `\`values\` gets it here. Run \`troupe why ${subject}\` as root to see any output.`)));
}
