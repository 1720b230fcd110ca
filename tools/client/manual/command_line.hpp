// What a program can be told, read back from the parser that its command line goes through: so its manual page and the
// completion of shells never say anything else than --help.
#pragma once

#include <CLI/CLI.hpp>

#include <string>
#include <vector>

namespace troupe::manual {

// What a shell may offer for a value. It follows from the word that stands for the value in --help: FILE, DIR, NODE,
// RESOURCE and so on (command_line.cpp has them all). That is its type_name(), or the name of its place.
enum class kind { nothing, choice, file, folder, name }; // name: of something that the cluster has

struct option {
  std::vector<std::string> names; // "-o", "--output"; none: it is told by its place
  std::string word;               // what stands for its value, "FILE"; none: it has none
  std::string what;
  kind value = kind::nothing;
  std::string named; // of a name: "nodes"; empty: nodes, resources and groups
  std::vector<std::string> choices;
  bool required = false;
  bool repeated = false;
};

struct command {
  std::string name; // empty: the program itself
  std::string what;
  std::string footer;
  std::vector<option> options;
  std::vector<option> places;
  std::string group; // the heading under which --help lists the command
};

struct program {
  command itself;
  std::vector<command> commands;
};

program read(const CLI::App& app);

} // namespace troupe::manual
