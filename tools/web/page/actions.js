// Buttons for the actions that troupe-web offers. Without a token they are shown as commands to type.
import { canAct } from "./connection.js";
import { el, prose, section } from "./parts.js";

export const label = ({ words }) => words.join(" ").replace(/^./, (first) => first.toUpperCase());

export const command = (action) => el("code", {}, ["troupe", ...action.words, ...(action.nodes ? ["NODE"] : [])].join(" "));

// The action is an attribute, because draw() keeps an old element and only updates its attributes.
export function button(action) {
  return canAct() && action.in_api && el("button", { type: "button", "aria-haspopup": "dialog",
    "data-key": action.words.join(" "), "data-action": JSON.stringify(action) }, label(action));
}

export function actionOf(element) {
  const text = element.closest("[data-action]")?.dataset.action;
  return text && JSON.parse(text);
}

export function actionList({ actions }) {
  const shown = actions.filter((action) => action.in_api || !canAct());
  return shown.length > 0 && section(canAct() ? "Actions" : "Commands",
    el("p", { class: "faint" }, canAct() ? "Each button first shows a dry run."
      : prose("This page is read-only. Run these commands on a node. Add `--dry-run` to see the effect first.")),
    el("ul", { class: "plain actions" }, shown.map((action) => el("li", { "data-key": action.words.join(" ") },
      button(action) || command(action), el("span", { class: "faint" }, prose(action.effect))))));
}
