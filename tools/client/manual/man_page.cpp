#include "tools/client/manual/man_page.hpp"

#include <algorithm>
#include <cctype>
#include <sstream>

namespace troupe::manual {

namespace {

// Nothing of a text is taken for a macro, and what can be typed can be copied.
std::string plain(const std::string& text) {
  std::string out;
  bool begins = true;
  for (auto c : text) {
    if (begins && (c == '.' || c == '\'')) out += "\\&";
    if (c == '\\')
      out += "\\e";
    else if (c == '-')
      out += "\\-";
    else
      out += c;
    begins = c == '\n';
  }
  return out;
}

std::string upper_case(std::string text) {
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  return text;
}

std::string named(const option& o) {
  std::string out;
  for (const auto& name : o.names) out += (out.empty() ? "\\fB" : ", \\fB") + plain(name) + "\\fR";
  if (o.word.empty()) return out;
  return out + (out.empty() ? "" : " ") + "\\fI" + plain(o.word) + "\\fR" + (o.repeated ? " ..." : "");
}

std::string usage(const std::string& program, const command& c) {
  std::string out = "\\fB" + plain(program + (c.name.empty() || c.name == program ? "" : " " + c.name)) + "\\fR";
  for (const auto& o : c.options)
    if (o.required) out += " " + named(o);
  if (std::ranges::any_of(c.options, [](const auto& o) { return !o.required; })) out += " [\\fIOPTIONS\\fR]";
  for (const auto& o : c.places) out += o.required ? " " + named(o) : " [" + named(o) + "]";
  return out;
}

void write_options(std::ostream& out, const command& c) {
  for (const auto* list : {&c.places, &c.options})
    for (const auto& o : *list) {
      out << ".TP\n" << named(o) << "\n" << plain(o.what);
      for (std::size_t i = 0; i < o.choices.size(); ++i) out << (i == 0 ? ": " : ", ") << plain(o.choices[i]);
      out << "\n";
    }
}

void write_lines(std::ostream& out, const std::string& text) {
  if (!text.empty()) out << ".PP\n.nf\n" << plain(text) << "\n.fi\n";
}

} // namespace

std::string man_page(const program& of, const page& about) {
  std::ostringstream out;
  const auto& name = of.itself.name;
  auto title = upper_case(name);
  out << ".TH " << title << " " << about.section << " \"\" \"Troupe " << about.version << "\" \""
      << (about.section == 8 ? "System administration" : "User commands") << "\"\n";
  out << ".SH NAME\n" << name << " \\- " << plain(of.itself.what) << "\n.SH SYNOPSIS\n";
  if (of.commands.empty())
    out << usage(name, of.itself) << "\n";
  else
    out << "\\fB" << name << "\\fR \\fICOMMAND\\fR [\\fIOPTIONS\\fR] ...\n";
  out << ".SH OPTIONS\n";
  write_options(out, of.itself);
  write_lines(out, of.itself.footer);
  std::string group;
  for (const auto& c : of.commands) {
    if (c.group != group) out << ".SH COMMANDS: " << upper_case(c.group) << "\n";
    group = c.group;
    out << ".SS " << usage(name, c) << "\n" << plain(c.what) << ".\n";
    write_options(out, c);
    write_lines(out, c.footer);
  }
  out << ".SH FILES\n.nf\n" << plain(about.files) << "\n.fi\n.SH SEE ALSO\n" << about.see_also << "\n";
  return out.str();
}

} // namespace troupe::manual
