// The steps of a dry run. A long plan is summarized by action and node.
import { el, prose } from "./parts.js";

const FEW = 10; // steps or lines that are shown without a click

// Probes and placement decisions do not touch a service.
export const stepsOf = (plan) => (plan?.steps ?? []).filter((step) => step.kind !== "look" && step.kind !== "place");

const list = (lines) => el("ol", { class: "steps" }, lines.map((line) => el("li", {}, line)));

export function stepList(steps) {
  const all = steps.map((step) => step.what);
  if (all.length <= FEW) return list(all);
  const alike = Map.groupBy(steps, (step) => (step.action && step.resource ? `${step.action}/${step.node}` : step.what));
  return [
    el("ul", { class: "texts" }, [...alike.values()].map(([first, ...rest]) => el("li", {},
      rest.length > 0 && first.action ? `${first.action} ${rest.length + 1} resources on ${first.node}` : first.what))),
    el("details", { "data-key": "steps" }, el("summary", {}, `Show all ${all.length} steps`), list(all))];
}

export function unresolved(plan) {
  if (!plan) return false;
  const lines = [plan.refused, ...plan.waits.map((wait) => wait.what), ...plan.others,
    ...plan.conflicts.map((conflict) => `${conflict.resource} cannot run: ${conflict.rules.join("; ")}`),
    (plan.cut || plan.left_out > 0) && "The plan is too long to show completely."].filter(Boolean);
  const texts = (some) => el("ul", { class: "texts bad" }, some.map((line) => el("li", {}, prose(line))));
  return lines.length > 0 && [el("h2", {}, "Not resolved by this plan"), texts(lines.slice(0, FEW)),
    lines.length > FEW && el("details", {}, el("summary", {}, `and ${lines.length - FEW} more`), texts(lines.slice(FEW)))];
}
