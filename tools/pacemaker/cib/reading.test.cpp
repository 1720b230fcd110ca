// Read piece by piece a CIB gives what it gives as a whole; and every way to be no CIB is said.
#include "tools/pacemaker/cib/reading.hpp"

#include <doctest/doctest.h>

#include <sstream>

namespace troupe::pacemaker::cib::reading_test {

std::string told(const node_state& s) {
  std::string text = std::string{s.uname} + ":";
  for (auto& set : s.transient)
    for (auto& [name, value] : set.values) text += " " + std::string{name} + "=" + std::string{value};
  for (auto& h : s.resources) {
    text += " " + std::string{h.id};
    for (auto& op : h.operations)
      text += "/" + std::string{op.operation} + "," + std::to_string(op.call_id) + "," + std::to_string(op.rc) + "," +
              std::to_string(op.status);
  }
  return text + "\n";
}

// All states and tickets, or the error.
std::string by_pieces(std::string_view text) {
  auto r = reading::begin(std::string{text});
  if (!r) return r.error().text;
  std::string all;
  for (;;) {
    auto s = (*r)->next();
    if (!s) return s.error().text;
    if (!*s) break;
    all += told(**s);
  }
  for (auto& t : (*r)->head().tickets) all += "ticket " + std::string{t.id} + "\n";
  return all;
}
std::string whole(std::string_view text) {
  auto c = parse(std::string{text});
  if (!c) return c.error().text;
  std::string all;
  for (auto& s : c->states) all += told(s);
  for (auto& t : c->tickets) all += "ticket " + std::string{t.id} + "\n";
  return all;
}

const std::string head = "<cib have-quorum=\"1\"><configuration><!-- <status> <node_state> --><nodes><node id=\"1\" "
                         "uname=\"n1\"/></nodes></configuration>";
const std::string first =
    "<node_state id=\"1\" uname=\"n1\"><lrm id=\"1\"><lrm_resources><lrm_resource id=\"db\" class=\"ocf\" "
    "provider=\"p\" type=\"D\">"
    "<lrm_rsc_op id=\"o\" operation=\"start\" call-id=\"5\" rc-code=\"0\" op-status=\"0\" interval=\"0\"/>"
    "<lrm_rsc_op id=\"p\" operation=\"monitor\" call_id=\"6\" transition-magic=\"2:198;1:2:0:u\"/>"
    "</lrm_resource></lrm_resources></lrm></node_state>";
const std::string second = "<node_state id='2' uname='a&gt;b>c'/>";
const std::string third =
    "<node_state id=\"3\" uname=\"n3\"><!-- </node_state> --><transient_attributes id=\"3\"><instance_attributes "
    "id=\"i\">"
    "<nvpair id=\"x\" name=\"standby\" value=\"on\"/></instance_attributes></transient_attributes></node_state>";
const std::string tickets = "<tickets><ticket_state id=\"T\" granted=\"true\"/></tickets>";

TEST_CASE("in pieces as in one: comments, empty states, what stands between them") {
  auto text = head + "\n<status>\n" + first + "<!-- <node_state uname=\"no\"/> -->" + second + "\n" + tickets + third +
              "</status></cib>\n";
  auto expected = "n1: db/start,5,0,0/monitor,6,198,2\na>b>c:\nn3: standby=on\nticket T\n";
  CHECK(whole(text) == expected);
  CHECK(by_pieces(text) == expected);
  CHECK(by_pieces("<?xml version=\"1.0\"?><out>" + text + "</out>") == expected);
}

TEST_CASE("in pieces as in one: states by themselves") {
  auto text = head + "<status>" + first + second + tickets + first + "</status></cib>";
  CHECK(by_pieces(text) == whole(text));
  CHECK(by_pieces(text).ends_with("a>b>c:\nn1: db/start,5,0,0/monitor,6,198,2\nticket T\n"));
}

TEST_CASE("node states are found wherever a read ends") {
  auto rest = head + "<status>" + first + second + "</status></cib>";
  for (std::size_t cut = 0; cut <= rest.size(); ++cut) {
    CAPTURE(cut);
    auto text = std::string(outline_chunk - cut, ' ') + rest;
    std::istringstream source{text};
    auto found = outline_of(source);
    REQUIRE(found);
    REQUIRE(found->states.size() == 2);
    CHECK(text.substr(found->states[0].offset, found->states[0].size) == first);
    CHECK(text.substr(found->states[1].offset, found->states[1].size) == second);
    CHECK(found->frame.substr(outline_chunk - cut) == head + "<status></status></cib>");
  }
}

TEST_CASE("a byte that is not UTF-8 is refused at any position of a node state") {
  for (std::size_t at = 0; at < 70; ++at) {
    auto name = std::string(70, 'n').replace(at, 1, "\xff");
    CHECK_FALSE(reading::begin(head + "<status><node_state uname='" + name + "'/></status></cib>"));
  }
}

TEST_CASE("without a node state, or with one where none belongs, it is read as one") {
  CHECK(by_pieces(head + "<status/></cib>") == "");
  CHECK(by_pieces(head + "</cib>") == "");
  CHECK(by_pieces("<cib><status>" + first + "</status><configuration/></cib>") ==
        whole("<cib><status>" + first + "</status><configuration/></cib>"));
  CHECK(by_pieces("<cib><status>" + first + "</status><configuration/></cib>") ==
        "n1: db/start,5,0,0/monitor,6,198,2\n");
}

TEST_CASE("bad texts: what is said of them as a whole") {
  auto good = head + "<status>" + first;
  std::string deep;
  for (int i = 0; i < 100; ++i) deep += "<x>";
  for (int i = 0; i < 100; ++i) deep += "</x>";
  for (auto& bad :
       {std::string{}, std::string{"<html/>"}, "<cib><status>" + first + "</status></cib>", good + "</status>",
        good.substr(0, good.size() - 20), good + "<node_state><lrm></node_state></status></cib>",
        head + "<status><node_state" + std::string(5000, ' '),
        head + "<status><node_state id=\"1\">" + deep + "</node_state></status></cib>"}) {
    CHECK(!parse(bad));
    CHECK(by_pieces(bad) == whole(bad));
  }
}

TEST_CASE("what was kept stays valid while more is read") {
  auto text = head + "<status>" + first + second + "</status></cib>";
  auto r = reading::begin(text);
  REQUIRE(r);
  auto kept = **(*r)->next();
  (*r)->keep_last();
  auto before = told(kept);
  while (*(*r)->next()) {
  }
  CHECK(told(kept) == before);
}

} // namespace troupe::pacemaker::cib::reading_test
