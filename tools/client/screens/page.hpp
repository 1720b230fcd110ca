// The pages of the console: what stands on each, as rows that can be chosen. Pure.
#pragma once

#include "tools/client/screens/canvas.hpp"
#include "tools/client/screens/judged.hpp"
#include "tools/client/screens/known.hpp"
#include "tools/client/views/view.hpp"

namespace troupe::screens {

enum class page : std::uint8_t { overview, timeline, fencing, actors, links, service, node, actor, event, said, help };
inline constexpr std::size_t main_pages = 5; // the first ones, under the keys 1 to 5

struct place { // where somebody is, and what he sees of it
  page at = page::overview;
  std::string subject{}; // a service, a node, the number of an event; of actors whose they are, empty: of this node
  std::string detail{};  // the path of an actor
  std::string chosen{};  // a row's id
  std::size_t top = 0;   // line of the body that is shown first
  std::string filter{};
  bool unfolded = false;
};

struct row {
  std::vector<line> lines;
  std::string id{}; // "service/db"; empty: it cannot be chosen
};

// `room`: of the body. `said`: what the last command answered, for the page of that name.
std::vector<row> rows_of(const place& p, const known& k, extent room, const std::vector<std::string>& said = {});
// Beside a wide body: more of what is chosen, and the latest events.
std::vector<line> aside_of(const place& p, const known& k, extent room);

// Where Enter leads from a row; nullopt: nowhere.
std::optional<place> opens(const place& from, const std::string& id, const known& k);
// What a page needs that no stream of the cluster tells.
std::vector<console::ask_node> questions_of(const place& p, const known& k);
std::string explained_subject(const place& p); // for `why`; empty: none

// For the pages among each other.
line heading(std::string text);
piece mark_of(cli::health h);
look look_of(cli::health h);
std::string clock_of(stamp at); // "12:00:05"
row problem_row(const cli::problem& p, std::size_t columns, std::size_t max_lines);
row event_row(const console::event& e, std::size_t columns);
std::string kind_of(const std::string& id);    // "service"
std::string subject_of(const std::string& id); // "db"
void add_text(std::vector<row>& to, const std::string& text, std::size_t columns, look how = look::plain,
              std::size_t indent = 1);

// --- one file a page ---
std::vector<row> overview_rows(const place& p, const known& k, extent room);
std::vector<row> timeline_rows(const place& p, const known& k, extent room);
std::vector<row> event_rows(const place& p, const known& k, extent room);
std::vector<row> service_page_rows(const place& p, const known& k, extent room);
std::vector<row> node_page_rows(const place& p, const known& k, extent room);
std::vector<row> fencing_rows(const place& p, const known& k, extent room);
std::vector<row> actors_rows(const place& p, const known& k, extent room);
std::vector<row> actor_rows(const place& p, const known& k, extent room);
std::vector<row> links_rows(const place& p, const known& k, extent room);
std::vector<row> help_rows();

} // namespace troupe::screens
