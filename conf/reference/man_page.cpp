#include "conf/reference/key_text.hpp"
#include "conf/reference/reference.hpp"

namespace troupe::conf {

namespace man_detail {

constexpr const char* introduction = R"(.SH NAME
cluster.toml \- configuration of a Troupe cluster
.SH DESCRIPTION
This TOML 1.0 file defines the nodes, resources, constraints, fence devices and alerts of a cluster.
\fBtroupe check\fR reports all errors in a file, \fBtroupe init\fR forms a cluster from it, and \fBtroupe apply\fR
commits a new version. The cluster replicates the applied version; \fBtroupe config\fR prints it.
.PP
A key such as \fBmonitor.interval\fR can also be written as \fBmonitor = { interval = "10s" }\fR.
Unknown keys are errors. \fBtroupe schema\fR prints a JSON Schema for editors.
.SH TYPES
.TP
.B duration
A string with a whole number and ms, s, m, h or d, such as "10s".
.TP
.B score
An integer from \-1000000 to 1000000, "infinity" or "\-infinity".
.TP
.B name
Up to 63 letters, digits, dots, underscores and hyphens, starting with a letter or digit.
.TP
.B address
A host name or an IP address, with an optional port (default 5410): "n1", "10.0.0.1" or "[fd00::1]:5410".
A name is resolved when the file is read, and the cluster stores the IP address.
.TP
.B path
An absolute path.
.TP
.B parameters
A table of up to 256 strings, integers and booleans.
The value { secret = "NAME" } refers to a secret from \fBtroupe secret set\fR.
.TP
.B condition
Tests of node attributes, the node name or UTC time, joined by \fBand\fR, \fBor\fR and parentheses:
"not pingd or pingd < 1", "node != n3", "site == berlin and hour in 9\-17", "anywhere".
)";

constexpr const char* ending = R"(.SH EXAMPLE
A virtual IP and a web server that run together:
.PP
.nf
[resource.vip]
agent = "ocf:heartbeat:IPaddr2"
params = { ip = "10.0.0.10", cidr_netmask = 24 }
monitor = { interval = "10s" }

[resource.web]
agent = "systemd:nginx"
monitor = { interval = "10s" }

[group.site]
members = ["vip", "web"]
.fi
.SH SEE ALSO
.BR troupe (1),
.BR node.toml (5),
.BR trouped (8)
.PP
The package's documentation has complete examples, and docs/reference/cluster-toml.md explains each feature.
)";

// One line of text, with `code` in bold.
std::string line(std::string_view text) {
  std::string out = "\\&";
  bool bold = false;
  for (char c : text) {
    if (c == '`') {
      bold = !bold;
      out += bold ? "\\fB" : "\\fR";
    } else if (c == '-' || c == '\\') {
      out += c == '-' ? "\\-" : "\\e";
    } else {
      out += c;
    }
  }
  return out + "\n";
}

} // namespace man_detail

std::string man_page(const std::string& version) {
  using namespace man_detail;
  auto out = ".TH CLUSTER.TOML 5 \"\" \"Troupe " + version + "\" \"File formats\"\n.nh\n.ad l\n" + introduction;
  for (const auto& section : key_table()) {
    out += ".SH " + line(section.heading()) + line(summary_of(section));
    for (const auto& e : entries_of(section.keys))
      out += ".TP\n" + line("`" + e.name + "`") + line(e.description) + ".br\n" +
             line("Type: " + e.type + (e.required ? ". Required." : ". Default: " + e.fallback + "."));
  }
  return out + ending;
}

} // namespace troupe::conf
