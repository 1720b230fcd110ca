// The expected words are those that Keepalived 2.2.7 shows with --dump-conf.
#include "tools/keepalived/syntax.hpp"

#include "tools/keepalived/test_files.hpp"

#include <doctest/doctest.h>

namespace troupe::keepalived::syntax_test {

using namespace testing;

std::string outline(const std::vector<statement>& block) {
  std::string out;
  for (const auto& s : block) {
    out += s.keyword;
    for (const auto& word : s.arguments) out += "|" + word;
    out += s.has_block ? "{" + outline(s.block) + "}" : ";";
  }
  return out;
}

struct parsed {
  notes found;
  std::string tree;
};

parsed read(const std::string& main, file_map files = {}) {
  files["n1/k.conf"] = main;
  parsed out;
  const auto lines = preprocess({"n1", "n1/k.conf", "n1"}, {"n1", "n2"}, in_memory(files), out.found);
  out.tree = outline(parse(lines, out.found));
  return out;
}

texts errors(const std::string& main, const file_map& files = {}) {
  return reported(read(main, files).found, note_kind::error);
}

TEST_CASE("comments, quotes and escapes") {
  CHECK(read("! a\n# b\nfall 2#c\nrise 3 ! d\n").tree == "fall|2;rise|3;");
  CHECK(read(R"(script "a#b !c {" root # "x")").tree == "script|a#b !c {|root;");
  CHECK(read(R"(a b" c "d 'e "f"' "")").tree == R"(a|b c d|e "f"|;)");
  CHECK(read(R"(a "\"q\" \x41\101\t\cA\\")").tree == "a|\"q\" AA\t\x01\\;");
  CHECK(read("auth_pass it's # a comment\n").tree == "auth_pass|it's;");
}

TEST_CASE("braces may be on any line") {
  for (const auto* text :
       {"a n {\nb {\nc\n}\n}\n", "a n\n{\nb\n\n{ c }\n}", "a n{b{c}}", "a n {\r\nb {\r\nc }\r\n}\r\n"})
    CHECK(read(text).tree == "a|n{b{c;}}");
  CHECK(read("\xEF\xBB\xBF"
             "a { }")
            .tree == "a{}");
}

TEST_CASE("unbalanced braces are refused with their line") {
  CHECK(errors("a {\n}\n}\n") == texts{"n1/k.conf:3"});
  CHECK(errors("\na {\nb {\n}\n") == texts{"n1/k.conf:2 a"});
  CHECK(errors("a { }\n{ }\n") == texts{"n1/k.conf:2"});
}

TEST_CASE("conditions select the lines of one node") {
  const auto got = read("@n1 a\n@n2 b\n@^n1 c\n@^n2 d\n@main e\n");
  CHECK(got.tree == "a;d;");
  CHECK(reported(got.found, note_kind::differs) == texts{"n1/k.conf:5 @main"});
}

TEST_CASE("definitions are replaced where they are used") {
  CHECK(read("$V=x ! c\na $V ${V}y $V/z ${U} $V\n").tree == "a|x|xy|$V/z|${U}|x;");
  CHECK(read("$A=10.${B}\n$B=0\n${A}.1\n$B=7\n${A}.1\n").tree == "10.0.1;10.7.1;");
  CHECK(read("@n1 $P=1\n@n2 $P=2\n$IF=@n2\n$IF b\na $P ${_INSTANCE} ${_HASH}\n").tree == "a|1|n1|#;");
  CHECK(read("$M= \\\n a ${N} { \\\n @n2 b \\\n $N=9 \\\n c $N \\\n }\n$N=1\n$M\n").tree == "a|1{c|9;}");
  CHECK(read("a ${_PWD}\ninclude d/x", {{"n1/d/x", "b ${_PWD}"}}).tree == "a|/etc/keepalived;b|/etc/keepalived/d;");
}

TEST_CASE("includes are relative to their file, and /etc/keepalived is the node's own copy") {
  const file_map files{{"n1/d/1.conf", "one\ninclude e/x\n"},
                       {"n1/d/2.conf", "two"},
                       {"n1/d/e/x", "deep"},
                       {"/etc/keepalived/d/1.conf", "foreign"}};
  for (const std::string line :
       {"include d/*.conf", "includea /etc/keepalived/d/*.conf", "@n1 includer ${_PWD}/d/?.conf"})
    CHECK(read("a {\n" + line + " # c\n}", files).tree == "a{one;deep;two;}");
  CHECK(reported(read("\ninclude none/*").found, note_kind::differs) == texts{"n1/k.conf:2 include"});
  CHECK(errors("includem none") == texts{"n1/k.conf:1 includem"});
  CHECK(errors("include x", {{"n1/x", "\n\ninclude k.conf"}}) == texts{"n1/x:3 include"});
}

TEST_CASE("every expansion is bounded") {
  CHECK(errors("$A=$A\n$A\n") == texts{"n1/k.conf:2"});
  CHECK(errors("$A=${A}${A}\n${A}\n") == texts{"n1/k.conf:2"});
  CHECK(errors("$A= \\\n$A \\\n$A\n$A\n") == texts{"n1/k.conf:4"});
  CHECK(errors(std::string(max_line_bytes + 1, 'a')) == texts{"n1/k.conf:1"});
  CHECK(errors(std::string(max_bytes + 1, '\n')) == texts{"n1/k.conf"});
  CHECK(errors(std::string("a\0b", 3)) == texts{"n1/k.conf"});
  CHECK(errors("~SEQ(N, 1, 3) a $N\n") == texts{"n1/k.conf:1 ~SEQ"});
  std::string nested;
  file_map chain;
  for (std::size_t i = 0; i <= max_block_depth; ++i) nested += "a {\n";
  for (std::size_t i = 0; i <= max_nesting; ++i) chain["n1/" + std::to_string(i)] = "include " + std::to_string(i + 1);
  CHECK(errors(nested) == texts{"n1/k.conf:17"});
  CHECK(errors("include 0", chain) == texts{"n1/16:1"});
}

TEST_CASE("an argument names its node") {
  const std::vector<node_file> expected{
      {"n1", "in/n1.conf", "n1"}, {"n2.example", "a=b", "n2"}, {"n3", "x/y=z/n3/keepalived.conf", "backup"}};
  CHECK(node_files({"in/n1.conf", "n2.example=a=b", "x/y=z/n3/keepalived.conf"}, {"n3=backup"}).value() == expected);
  for (const auto* nameless : {"/etc/keepalived/keepalived.conf", "keepalived.conf", "./keepalived.conf", "/dev/stdin",
                               "=a.conf", "n1=", "a b=c"})
    CHECK_FALSE(node_files({nameless}, {}).has_value());
  CHECK_FALSE(node_files({"n1.conf", "n1=b"}, {}).has_value());
  CHECK_FALSE(node_files({"n1.conf"}, {"n2=main"}).has_value());
}

} // namespace troupe::keepalived::syntax_test
