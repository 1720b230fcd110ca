// What all pages are made of. Texts of users, agents and nodes become text nodes and nothing else.

const SVG = "http://www.w3.org/2000/svg";
const SIGNS = { good: "●", off: "○", busy: "~", bad: "!", danger: "!" }; // as in the console: never colour alone
const WORDS = { good: "OK", off: "off", busy: "in progress", bad: "problem", danger: "critical" };

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (name === "at") element.style.transform = `translate(${value[0]}px, ${value[1]}px)`;
    else if (value !== undefined && value !== false) element.setAttribute(name, value === true ? "" : value);
  }
  element.append(...children.flat(Infinity).filter((child) => child !== undefined && child !== null && child !== false));
  return element;
}

export function el(tag, attributes, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

export function svg(tag, attributes, ...children) {
  return fill(document.createElementNS(SVG, tag), attributes, children);
}

const keyOf = (node) => node.dataset?.key;
const alike = (a, b) => a.nodeType === b.nodeType && a.nodeName === b.nodeName && keyOf(a) === keyOf(b);

function adopt(old, fresh) {
  if (old.nodeType === Node.TEXT_NODE) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return;
  }
  for (const { name } of [...old.attributes])
    if (name !== "open" && name !== "style" && !fresh.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of fresh.attributes)
    if (name !== "style" && old.getAttribute(name) !== value) old.setAttribute(name, value);
  if (old.style.transform !== fresh.style.transform) old.style.transform = fresh.style.transform;
  draw(old, ...fresh.childNodes);
}

// Makes the element's content that of `fresh`, and keeps what is there already: so a focus, a selection and what somebody
// has typed outlive the news, and what moves can be seen to move.
export function draw(element, ...fresh) {
  const wanted = fresh.flat(Infinity).filter((child) => child !== undefined && child !== null && child !== false)
    .map((child) => (child instanceof Node ? child : document.createTextNode(child)));
  const keys = new Set(wanted.map(keyOf));
  for (const old of [...element.childNodes]) if (keyOf(old) !== undefined && !keys.has(keyOf(old))) old.remove();
  let next = element.firstChild;
  for (const child of wanted) {
    let same = next;
    if (keyOf(child) !== undefined) while (same && !alike(same, child)) same = same.nextSibling;
    if (same && alike(same, child)) {
      if (same === next) next = next.nextSibling;
      else element.insertBefore(same, next);
      adopt(same, child);
    } else {
      element.insertBefore(child, next);
      if (next && keyOf(next) === undefined && keyOf(child) === undefined) {
        const replaced = next;
        next = next.nextSibling;
        replaced.remove();
      }
    }
  }
  while (next) {
    const rest = next;
    next = next.nextSibling;
    rest.remove();
  }
}

export function mark(is, word = WORDS[is] ?? is) {
  return el("span", { class: `mark ${is}` }, el("span", { "aria-hidden": "true" }, SIGNS[is] ?? "?"),
    el("span", { class: "unseen" }, `${word}: `));
}

// Commands stand between backticks.
export function prose(text) {
  return text.split("`").map((part, i) => (i % 2 === 1 ? el("code", {}, part) : part));
}

export const to = (...parts) => `#/${parts.map(encodeURIComponent).join("/")}`;

export function section(title, ...children) {
  return el("section", { "data-key": title }, el("h2", {}, title), children);
}

export function texts(title, lines, how = "") {
  return lines?.length > 0 && section(title, el("ul", { class: `texts ${how}` }, lines.map((line) => el("li", {}, prose(line)))));
}

const ruler = document.createElement("canvas").getContext("2d");

// Of a text in a picture, in pixels.
export function widthOf(text) {
  ruler.font = `12.5px ${getComputedStyle(document.body).fontFamily}`;
  return Math.ceil(ruler.measureText(text).width);
}

export function cut(text, room) {
  if (widthOf(text) <= room) return text;
  let end = text.length;
  while (end > 1 && widthOf(`${text.slice(0, end)}…`) > room) --end;
  return `${text.slice(0, end)}…`;
}

export const day = (at) => at.slice(0, 10);
export const clock = (at) => at.slice(11, 19); // of cluster time, which is in UTC everywhere

export function seconds(milliseconds) {
  const whole = Math.round(milliseconds / 1000);
  if (milliseconds < 100) return "< 0.1 s";
  if (milliseconds < 10000) return `${Math.floor(milliseconds / 100) / 10} s`;
  if (whole < 120) return `${whole} s`;
  if (whole < 3600) return `${Math.floor(whole / 60)} min ${whole % 60} s`;
  return `${Math.floor(whole / 3600)} h ${Math.floor((whole % 3600) / 60)} min`;
}
