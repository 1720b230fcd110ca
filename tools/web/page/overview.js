// The first screen, below the problems: resources, nodes, recent outages and operator requests.
import { button, command } from "./actions.js";
import { canAct } from "./connection.js";
import { outageLine, picture } from "./failover.js";
import { map } from "./map.js";
import { el, mark, prose, section, to } from "./parts.js";

const LATEST = 4;  // outages
const FEW_STEPS = 6; // of an outage whose chart fits here
const FEW = 14;    // services
const WIDE = 908, APART = 32; // pixels, as in the style: from where on there are two columns, and what is between them

const matches = (service, ip, filter) =>
  `${service.name} ${ip ?? ""} ${service.group} ${service.runs_on} ${service.state}`.toLowerCase().includes(filter.toLowerCase());

export function serviceRows(services, addresses) {
  let group = "";
  return services.flatMap((service) => {
    const head = service.group && service.group !== group
      && el("tr", { class: "group", "data-key": `group/${service.group}` },
        el("th", { colspan: 3, scope: "colgroup" }, el("a", { href: to("service", service.group) }, service.group), " (group)"));
    group = service.group;
    const name = service.folded > 0 ? service.name : el("a", { href: to("service", service.name) }, service.name);
    const ip = addresses.get(service.name);
    const row = el("tr", { class: group ? "member" : "", "data-key": `service/${service.name}/${service.folded && service.runs_on}` },
      el("th", { scope: "row" }, mark(service.is), name, ip && [" ", el("span", { class: "ip" }, ip)]),
      el("td", {}, service.runs_on),
      el("td", { class: `state ${service.is}` }, service.state));
    return head ? [head, row] : [row];
  });
}

function services({ cluster, addresses }, view) {
  const folds = cluster.folded && !view.unfolded && !view.filter;
  const shown = folds ? cluster.folded
    : cluster.services.filter((service) => matches(service, addresses.get(service.name), view.filter));
  return section("Resources",
    cluster.services.length > 8 && el("div", { class: "tools" },
      el("input", { type: "search", id: "filter", placeholder: "Filter by name, IP, node or state", "aria-label": "Filter resources" }),
      cluster.folded && !view.filter && el("button", { type: "button", "data-do": "unfold" },
        folds ? `Show all ${cluster.services.length}` : "Collapse healthy resources")),
    el("table", { class: "services" },
      el("thead", {}, el("tr", {}, ["Resource", "Runs on", "State"].map((name) => el("th", { scope: "col" }, name)))),
      el("tbody", {}, serviceRows(shown, addresses))),
    shown.length === 0 && el("p", { class: "faint" }, cluster.services.length === 0 ? "No resources are configured." : "No matches."));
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

// A wide window has two columns. The outages go below the resources if those are few.
export function overview(known, view, width) {
  const { cluster } = known;
  const wide = width >= WIDE, side = wide ? Math.floor((width - APART) * 0.46) : width;
  const left = (cluster.folded ?? cluster.services).length <= FEW;
  // A failed first start counts as planned, and without quorum nothing is recorded: an empty list would then mislead.
  const recent = (known.failovers.length > 0 || cluster.is !== "danger")
    && outages(known.failovers, wide && left ? width - APART - side : side);
  return el("div", { class: "overview" },
    el("div", { "data-key": "left" }, services(known, view), left && recent),
    el("div", { "data-key": "right" },
      cluster.nodes.length > 0 && section("Nodes", map(cluster, side),
        el("p", { class: "summary" }, cluster.summary), el("p", { class: "survives" }, prose(cluster.survives)),
        el("p", { class: "faint" }, `Select a resource or a node for its details and ${canAct() ? "actions" : "commands"}.`)),
      !left && recent, requests(cluster.requests), notices(cluster.findings.filter((finding) => !finding.wrong))));
}
