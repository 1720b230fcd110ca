// The first screen, below the problems: resources, replicas, nodes, recent outages and operator requests.
import { button, command } from "./actions.js";
import { canAct } from "./connection.js";
import { outageLine, picture } from "./failover.js";
import { map } from "./map.js";
import { el, mark, prose, section, to } from "./parts.js";

const LATEST = 4;  // outages
const FEW_STEPS = 6; // of an outage whose chart fits here
const FEW = 14;    // services
const MOST_UNFOLDED = 30, LEAST_FOLDED = 4; // services in all, and in one fold
const WIDE = 908, APART = 32; // pixels, as in the style: from where on there are two columns, and what is between them

function matches(service, ip, filter) {
  const text = `${service.name} ${ip ?? ""} ${service.group} ${service.runs_on} ${service.state}`.toLowerCase();
  return filter.toLowerCase().split(/\s+/).every((word) => text.includes(word));
}

const runsOn = (text) => el("td", {}, text.split(/(\(promoted\),?)/).map((part, i) => (i % 2 ? el("span", { class: "whole" }, part) : part)));

export function serviceRows(services, addresses) {
  let group = "";
  return services.flatMap((service) => {
    const head = service.group && service.group !== group
      && el("tr", { class: "group", "data-key": `group/${service.group}` },
        el("th", { colspan: 3, scope: "colgroup" }, el("a", { href: to("service", service.group) }, service.group), " (group)"));
    group = service.group;
    const ip = addresses.get(service.name);
    const row = el("tr", { class: group ? "member" : "", "data-key": `service/${service.name}` },
      el("th", { scope: "row" }, el("span", { class: "named" }, mark(service.is), el("span", {},
        el("a", { href: to("service", service.name) }, service.name), ip && [" ", el("span", { class: "ip" }, ip)]))),
      runsOn(service.runs_on), el("td", { class: `state ${service.is}` }, service.state));
    return head ? [head, row] : [row];
  });
}

// Healthy resources that run alike become one row. Problems and virtual IPs always have their own.
function foldedBodies(all, addresses, view) {
  const isWell = (service) => service.is === "good" || service.is === "off";
  const folds = [...Map.groupBy(all.filter((each) => isWell(each) && !addresses.has(each.name)),
    (each) => `${each.runs_on}/${each.state}`)].filter(([, members]) => members.length >= LEAST_FOLDED)
    .sort(([a], [b]) => a.localeCompare(b));
  const folded = new Set(folds.flatMap(([, members]) => members));
  const body = (key, ...rows) => el("tbody", { "data-key": key }, rows);
  return [
    body("problems", serviceRows(all.filter((each) => !isWell(each)), addresses)),
    body("single", serviceRows(all.filter((each) => isWell(each) && !folded.has(each)), addresses)),
    folds.map(([key, members]) => body(key, el("tr", {},
      el("th", { scope: "row", class: "whole" }, mark(members[0].is), el("button", { type: "button", class: "fold", "data-fold": key,
        "aria-expanded": `${view.unfolded.has(key)}` }, `${members.length} resources`)),
      runsOn(members[0].runs_on), el("td", { class: `state ${members[0].is}` }, members[0].state)),
    view.unfolded.has(key) && serviceRows(members, addresses)))];
}

function services({ cluster, addresses }, view) {
  const shown = cluster.services.filter((service) => matches(service, addresses.get(service.name), view.filter));
  return section("Resources",
    (cluster.services.length > 8 || view.filter !== "") && el("div", { class: "tools" },
      el("input", { type: "search", id: "filter", value: view.filter, placeholder: "Filter by name, IP, node or state",
        "aria-label": "Filter resources" })),
    el("table", { class: "services", "data-key": "table" },
      el("thead", {}, el("tr", {}, ["Resource", "Runs on", "State"].map((name) => el("th", { scope: "col" }, name)))),
      shown.length > MOST_UNFOLDED && !view.filter ? foldedBodies(shown, addresses, view)
        : el("tbody", { "data-key": "all" }, serviceRows(shown, addresses))),
    shown.length === 0 && el("p", { class: "faint" }, cluster.services.length === 0 ? "No resources are configured." : "No matches."));
}

function replicas(rows) {
  return rows.length > 0 && section("Replicas", el("table", { class: "replicas" },
    el("thead", {}, el("tr", {}, ["Resource", "Node", "Synchronous", "Lag"].map((name) => el("th", { scope: "col" }, name)))),
    el("tbody", {}, rows.map((row) => el("tr", { "data-key": `${row[0]}/${row[1]}` }, row.map((cell) => el("td", {}, cell)))))));
}

function outages(all, width) {
  const [newest, ...older] = all.slice(0, LATEST);
  const charted = newest?.over && newest.steps.length <= FEW_STEPS;
  return section("Recent outages",
    !newest ? el("p", { class: "faint" }, "No unplanned outage is recorded.") : charted ? picture(newest, width) : outageLine(newest),
    older.map(outageLine),
    newest && (older.length > 0 || !charted) && el("p", {}, el("a", { href: to("outages") }, "Show the steps of each outage")));
}

function requests(all) {
  return all.length > 0 && section("Operator requests", el("ul", { class: "plain requests" }, all.map((request) =>
    el("li", { "data-key": `${request.subject}/${request.what}/${request.by}` },
      el("span", {}, el("b", {}, request.subject), `: ${request.what}`,
        el("span", { class: "detail faint" }, request.by, request.more && [": ", prose(request.more)])),
      request.undo && (button(request.undo) || command(request.undo))))));
}

function notices(all) {
  return all.length > 0 && section("Notices", el("ul", { class: "texts" },
    all.map((notice) => el("li", {}, prose([`${notice.what}.`, ...notice.details].join(" "))))));
}

// A wide window has two columns. The outages go below the resources if those are few or folded.
export function overview(known, view, width) {
  const { cluster } = known;
  const wide = width >= WIDE, side = wide ? Math.floor((width - APART) * 0.46) : width;
  const left = cluster.services.length <= FEW || cluster.services.length > MOST_UNFOLDED;
  // A failed first start counts as planned, and without quorum nothing is recorded: an empty list would then mislead.
  const recent = (known.failovers.length > 0 || cluster.is !== "danger")
    && outages(known.failovers, wide && left ? width - APART - side : side);
  return el("div", { class: "overview" },
    el("div", { "data-key": "left" }, services(known, view), replicas(cluster.replicas), left && recent),
    el("div", { "data-key": "right" },
      cluster.nodes.length > 0 && section("Nodes", map(cluster, side),
        el("p", { class: "summary" }, cluster.summary), el("p", { class: "survives" }, prose(cluster.survives)),
        el("p", { class: "faint" }, `Select a resource or a node for its details and ${canAct() ? "actions" : "commands"}.`)),
      !left && recent, requests(cluster.requests), notices(cluster.findings.filter((finding) => !finding.wrong))));
}
