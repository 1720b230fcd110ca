#include "tools/client/manual/completion.hpp"

#include "messages/types/text.hpp"
#include "tools/client/shell_words.hpp"

#include <algorithm>
#include <sstream>

namespace troupe::manual {

namespace {

std::vector<std::string> all_names(const command& c) {
  std::vector<std::string> out;
  for (const auto& o : c.options) out.insert(out.end(), o.names.begin(), o.names.end());
  return out;
}

// Those that a value follows: it is no place.
std::string names_with_values(const command& c) {
  std::vector<std::string> out;
  for (const auto& o : c.options)
    if (!o.word.empty()) out.insert(out.end(), o.names.begin(), o.names.end());
  return join_names(out, " ");
}

std::string asking_for_names(const std::string& program, const option& o) {
  return program + " completion names " + o.named + " 2>/dev/null";
}

// What to offer for a value: lines of bash that set `words`, or `files`.
std::string offer(const option& o) {
  switch (o.value) {
  case kind::choice: return "words+=" + cli::shell_quoted(" " + join_names(o.choices, " "));
  case kind::file: return "files=-f";
  case kind::folder: return "files=-d";
  case kind::name: return "words+=\" $(" + asking_for_names("\"$1\"", o) + ")\"";
  case kind::nothing: break;
  }
  return ":";
}

// The same for zsh's _arguments: an action.
std::string action(const option& o) {
  switch (o.value) {
  case kind::choice: return "(" + join_names(o.choices, " ") + ")";
  case kind::file: return "_files";
  case kind::folder: return "_files -/";
  case kind::name: return "{compadd -- $(" + asking_for_names("troupe", o) + ")}";
  case kind::nothing: break;
  }
  return " ";
}

// zsh's _arguments reads [ ] and : in a text as its own.
std::string explained(const std::string& text) {
  std::string out;
  for (auto c : text) out += c == '[' || c == ']' || c == ':' ? std::string("\\") + c : std::string(1, c);
  return out;
}

std::string names_of_commands(const program& of) {
  std::vector<std::string> out;
  for (const auto& c : of.commands) out.push_back(c.name);
  return join_names(out, " ");
}

} // namespace

std::string bash_completion(const program& of) {
  std::ostringstream out;
  const auto& name = of.itself.name;
  // bash makes three words of --node=n1.
  out << "# bash completion of " << name << "\n_" << name << R"(_place() {
  local at word place=1
  for ((at = 2; at < COMP_CWORD; at++)); do
    word=${COMP_WORDS[at]}
    if [[ " $1 " == *" $word "* ]]; then
      [ "${COMP_WORDS[++at]}" != = ] || ((++at))
    elif [[ $word != -* ]]; then
      ((++place))
    fi
  done
  echo $place
}
_)" << name
      << "() {\n"
      << "  local cur=${COMP_WORDS[COMP_CWORD]} prev=${COMP_WORDS[COMP_CWORD-1]} words= files=\n"
      << "  if [ \"$cur\" = = ]; then cur=; elif [ \"$prev\" = = ]; then prev=${COMP_WORDS[COMP_CWORD-2]}; fi\n"
      << "  COMPREPLY=()\n  if [ \"$COMP_CWORD\" = 1 ]; then\n    words="
      << cli::shell_quoted(names_of_commands(of) + " " + join_names(all_names(of.itself), " "))
      << "\n  else\n    case ${COMP_WORDS[1]} in\n";
  for (const auto& c : of.commands) {
    out << "    " << c.name << ")\n      case $prev in\n";
    for (const auto& o : c.options)
      if (!o.word.empty()) out << "      " << join_names(o.names, "|") << ") " << offer(o) << " ;;\n";
    out << "      *) [[ $cur != -* ]] || words=" << cli::shell_quoted(join_names(all_names(c), " "));
    out << "\n        case $(_" << name << "_place " << cli::shell_quoted(names_with_values(c)) << ") in\n";
    int place = 0;
    for (const auto& o : c.places)
      out << "        " << (o.repeated ? "*" : std::to_string(++place)) << ") " << offer(o) << " ;;\n";
    out << "        esac ;;\n      esac ;;\n";
  }
  out << "    esac\n  fi\n  COMPREPLY=($(compgen -W \"$words\" -- \"$cur\"))\n"
      << "  if [ -n \"$files\" ]; then\n    compopt -o filenames 2>/dev/null\n"
      << "    COMPREPLY+=($(compgen $files -- \"$cur\"))\n  fi\n}\ncomplete -F _" << name << " " << name << "\n";
  return out.str();
}

std::string zsh_completion(const program& of) {
  std::ostringstream out;
  const auto& name = of.itself.name;
  out << "#compdef " << name << "\n_" << name << "() {\n  if (( CURRENT == 2 )); then\n    local -a commands=(\n";
  for (const auto& c : of.commands) out << "      " << cli::shell_quoted(c.name + ":" + explained(c.what)) << "\n";
  out << "    )\n    _describe command commands\n    return\n  fi\n"
      << "  local chosen=$words[2]\n  shift words\n  (( CURRENT-- ))\n  case $chosen in\n";
  for (const auto& c : of.commands) {
    out << "  " << c.name << ") _arguments";
    for (const auto& o : c.options)
      for (const auto& each : o.names)
        out << " \\\n    "
            << cli::shell_quoted((o.repeated ? "*" : "") + each + "[" + explained(o.what) + "]" +
                                 (o.word.empty() ? "" : ":" + o.word + ":" + action(o)));
    int place = 0;
    for (const auto& o : c.places)
      out << " \\\n    "
          << cli::shell_quoted((o.repeated ? "*" : std::to_string(++place)) + ":" + explained(o.what) + ":" +
                               action(o));
    out << " ;;\n";
  }
  out << "  esac\n}\n_" << name << " \"$@\"\n";
  return out.str();
}

std::string fish_completion(const program& of) {
  std::ostringstream out;
  const auto& name = of.itself.name;
  out << "# fish completion of " << name << "\ncomplete -c " << name << " -f\n";
  // True where a value is typed for that place of that command; 0: anywhere in it; 2+: from the second
  // on. The options with values follow.
  out << "function __" << name << R"(_at -a chosen wanted
  set -l words (commandline -opc)
  test "$words[2]" = $chosen; or return 1
  test $wanted = 0; and return 0
  set -e words[1..2]
  set -l place 1
  set -l is_value false
  for word in $words
    if $is_value
      set is_value false
    else if contains -- $word $argv[3..]
      set is_value true
    else if not string match -q -- '-*' $word
      set place (math $place + 1)
    end
  end
  set -l first (string trim -r -c + $wanted)
  not $is_value; and begin
    test $place = $first; or test $wanted != $first -a $place -gt $first
  end
end
)";
  auto value = [&](const option& o) {
    if (o.value == kind::choice) return " -xa " + cli::shell_quoted(join_names(o.choices, " "));
    if (o.value == kind::name) return " -xa " + cli::shell_quoted("(" + asking_for_names(name, o) + ")");
    if (o.value == kind::folder) return " -xa " + cli::shell_quoted("(__fish_complete_directories)");
    return std::string(o.value == kind::file ? " -rF" : " -x");
  };
  for (const auto& c : of.commands) {
    out << "complete -c " << name << " -n __fish_use_subcommand -a " << c.name << " -d " << cli::shell_quoted(c.what)
        << "\n";
    auto at = [&](const std::string& place) {
      return "complete -c " + name + " -n " +
             cli::shell_quoted(join_names({"__" + name + "_at", c.name, place, names_with_values(c)}, " "));
    };
    for (const auto& o : c.options) {
      out << at("0");
      for (const auto& each : o.names)
        out << (each.starts_with("--") ? " -l " + each.substr(2) : " -s " + each.substr(1));
      out << (o.word.empty() ? "" : value(o)) << " -d " << cli::shell_quoted(o.what) << "\n";
    }
    int place = 0;
    for (const auto& o : c.places) {
      auto here = at(std::to_string(++place) + (o.repeated ? "+" : ""));
      if (o.value == kind::file)
        out << here << " -F\n";
      else if (o.value != kind::nothing)
        out << here << value(o) << "\n";
    }
  }
  return out.str();
}

} // namespace troupe::manual
