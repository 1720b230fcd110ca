// The top of every page: what is down, why, and what to do.
import { button } from "./actions.js";
import { el, mark, prose, to } from "./parts.js";

const MOST = 3; // problems that are shown without a click; of more, only the worst is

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

export function problems({ cluster }, place, areOld) {
  if (!cluster) return !areOld && finding({ is: "off", what: "Loading ..." });
  const wrong = cluster.findings.filter((each) => each.wrong);
  const total = finding({ is: areOld ? "off" : cluster.is, what: `${areOld ? "Last known health" : "Health"}: ${cluster.headline}` });
  if (wrong.length === 0) return total;
  if (place.page !== "overview")
    return finding({ ...wrong[0], details: [] }, " · ",
      el("a", { href: "#/" }, wrong.length > 1 ? `and ${wrong.length - 1} more` : "details"));
  const whole = (each) => finding(each, nextSteps(each, place)), [worst, ...rest] = wrong;
  if (wrong.length <= MOST) return wrong.map(whole);
  const names = [...new Set(rest.map((each) => each.resource || each.node).filter(Boolean))];
  return [total, whole(worst), el("details", { class: `finding ${rest[0].is}` },
    el("summary", {}, `${rest.length} more`, names.length > 0 && `: ${names.slice(0, 8).join(", ")}`, names.length > 8 && ", ..."),
    rest.map(whole))];
}
