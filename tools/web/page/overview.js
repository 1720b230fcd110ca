// What is wrong stands above every page. Here are the services with their nodes, the nodes, what the cluster survives, and
// what happened last.
import { picture } from "./failover.js";
import { map } from "./map.js";
import { el, mark, prose, section, to } from "./parts.js";
import { eventRows } from "./timeline.js";

const LATEST = 12; // events
const FEW = 14;    // services
const WIDE = 908, APART = 32; // pixels, as in the style: from where on there are two columns, and what is between them

const matches = (service, filter) =>
  `${service.name} ${service.group} ${service.runs_on} ${service.state}`.toLowerCase().includes(filter.toLowerCase());

export function serviceRows(services) {
  let group = "";
  return services.flatMap((service) => {
    const head = service.group && service.group !== group
      && el("tr", { class: "group", "data-key": `group/${service.group}` },
        el("th", { colspan: 3, scope: "colgroup" }, el("a", { href: to("service", service.group) }, service.group), " (group)"));
    group = service.group;
    const name = service.folded > 0 ? service.name : el("a", { href: to("service", service.name) }, service.name);
    const row = el("tr", { class: group ? "member" : "", "data-key": `service/${service.name}/${service.folded && service.runs_on}` },
      el("th", { scope: "row" }, mark(service.is), name), el("td", {}, service.runs_on),
      el("td", { class: `state ${service.is}` }, service.state));
    return head ? [head, row] : [row];
  });
}

function services(cluster, view) {
  const folds = cluster.folded && !view.unfolded && !view.filter;
  const shown = folds ? cluster.folded : cluster.services.filter((service) => matches(service, view.filter));
  return section("Resources",
    cluster.services.length > 8 && el("div", { class: "tools" },
      el("input", { type: "search", id: "filter", placeholder: "Filter by name, node or state", "aria-label": "Filter resources" }),
      cluster.folded && !view.filter && el("button", { type: "button", "data-do": "unfold" },
        folds ? `Show all ${cluster.services.length}` : "Collapse healthy resources")),
    el("table", { class: "services" },
      el("thead", {}, el("tr", {}, ["Resource", "Runs on", "State"].map((name) => el("th", { scope: "col" }, name)))),
      el("tbody", {}, serviceRows(shown))),
    shown.length === 0 && el("p", { class: "faint" }, cluster.services.length === 0 ? "No resources are configured." : "No matches."));
}

// On a wide window two columns: what is the shorter one by far gets the picture of the last failover.
export function overview(known, view, width) {
  const { cluster } = known;
  const wide = width >= WIDE, side = wide ? Math.floor((width - APART) * 0.46) : width;
  const left = wide && (cluster.folded ?? cluster.services).length <= FEW;
  const remarks = cluster.findings.filter((finding) => !finding.wrong);
  const failover = known.failovers.find((each) => each.failover);
  const last = failover
    && section("Last failover", picture(failover, left ? width - APART - side : side));
  return el("div", { class: "overview" },
    el("div", { "data-key": "left" }, services(cluster, view), left && last),
    el("div", { "data-key": "right" },
      cluster.nodes.length > 0 && section("Nodes", map(cluster, side),
        el("p", { class: "summary" }, cluster.summary), el("p", { class: "survives" }, prose(cluster.survives))),
      cluster.bans.length > 0 && section("Bans", el("ul", { class: "texts" }, cluster.bans.map((ban) => el("li", {}, prose(ban))))),
      remarks.length > 0 && el("ul", { class: "texts faint" },
        remarks.map((remark) => el("li", {}, prose([`${remark.what}.`, ...remark.details].join(" "))))),
      !left && last,
      section("Recent events", eventRows(known.events.slice(-LATEST).reverse()))));
}
