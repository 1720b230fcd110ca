// The top of every page: what is down, why, and what to do.
import { button } from "./actions.js";
import { el, mark, prose, to } from "./parts.js";

const MOST = 5; // problems that are shown without a click

function nextSteps({ action, resource, node }, place) {
  const [page, name] = resource ? ["service", resource] : ["node", node];
  const steps = [action && button(action),
    name && name !== place.subject && el("a", { href: to(page, name) }, `Details of ${name}`)].filter(Boolean);
  return steps.length > 0 && el("span", { class: "next" }, steps);
}

export function finding(each, ...more) {
  return el("p", { class: `finding ${each.is}` }, mark(each.is), el("span", {},
    el("b", {}, each.label && `${each.label}: `, prose(each.what)),
    (each.details ?? []).map((line) => el("span", { class: "detail" }, prose(line))), more));
}

export function problems(known, place) {
  const { cluster } = known, trouble = known.trouble || cluster?.trouble;
  if (trouble) return finding({ is: "danger", what: trouble });
  if (!cluster) return finding({ is: "off", what: "Loading ..." });
  const wrong = cluster.findings.filter((each) => each.wrong);
  if (wrong.length === 0) return finding({ is: cluster.is, what: `Health: ${cluster.headline}` });
  if (place.page !== "overview")
    return finding({ ...wrong[0], details: [] }, " · ",
      el("a", { href: "#/" }, wrong.length > 1 ? `and ${wrong.length - 1} more` : "details"));
  const whole = (each) => finding(each, nextSteps(each, place)), rest = wrong.slice(MOST);
  return [wrong.slice(0, MOST).map(whole),
    rest.length > 0 && el("details", { class: "finding bad" }, el("summary", {}, `and ${rest.length} more`), rest.map(whole))];
}
