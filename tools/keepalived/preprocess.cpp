#include "tools/keepalived/preprocess.hpp"

#include "conf/saved_text.hpp"
#include "messages/types/text.hpp"
#include "tools/keepalived/words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

namespace troupe::keepalived {

namespace preprocessing {

using path = std::filesystem::path;
constexpr std::string_view usual_directory = "/etc/keepalived/";

std::size_t name_length(std::string_view text) {
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
  if (text.empty() || (text.front() >= '0' && text.front() <= '9')) return 0;
  return std::min(text.size(), text.find_first_not_of(allowed));
}

std::string_view first_word(std::string_view text) {
  return text.substr(0, text.find_first_of(blanks));
}

std::string_view take_line(std::string_view& rest) {
  const auto first = rest.substr(0, rest.find('\n'));
  rest.remove_prefix(std::min(rest.size(), first.size() + 1));
  return first;
}

// The directory of `file`, as the beginning of a glob pattern.
std::string directory_pattern(const std::string& file) {
  std::string out;
  for (const char c : file.substr(0, file.rfind('/') + 1)) {
    if (std::string_view("*?[]{}\\").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

class preprocessor {
public:
  preprocessor(const node_file& main, const std::set<std::string>& ids, const file_access& files, notes& found)
    : main_(main)
    , ids_(ids)
    , files_(files)
    , found_(found)
    , definitions_{{"_INSTANCE", main.config_id}, {"_HASH", "#"}, {"_BANG", "!"}} {}

  std::vector<line> run() && {
    read(main_.path, {main_.path, 0}, 0);
    return std::move(out_);
  }

private:
  void refuse(const place& at, const std::string& keyword, std::string why) {
    if (!std::exchange(stopped_, true)) found_.add(note_kind::error, at, keyword, std::move(why));
  }

  bool within_limits(const place& at, std::size_t length, std::size_t depth) {
    constexpr auto advice = "Check for a definition or an include that refers to itself";
    if (length > max_line_bytes)
      refuse(at, "", fmt::format("the line has more than {} bytes. Shorten it", max_line_bytes));
    if (depth > max_nesting) refuse(at, "", fmt::format("more than {} levels of nesting. {}", max_nesting, advice));
    if (++expansions_ > max_expansions)
      refuse(at, "", fmt::format("more than {} lines and substitutions. {}", max_expansions, advice));
    return !stopped_;
  }

  void read(const std::string& file, const place& from, std::size_t depth) {
    const auto normal = path(file).lexically_normal();
    const std::string keyword = depth == 0 ? "" : "include";
    if (std::ranges::count(open_, normal) > 0)
      return refuse(from, keyword, file + " includes itself. Remove the cycle");
    auto content = files_.read(file);
    if (!content) return refuse(depth == 0 ? place{} : from, keyword, content.error().text);
    if (conf::has_utf8_mark(*content))
      found_.add(note_kind::remark, {file, 1}, "byte order mark",
                 "skipped. Keepalived does not skip it, and ignores a keyword that follows it");
    const auto text = conf::normalized_text(std::move(*content));
    if (!text) return refuse({file, 0}, "", text.error().text);
    bytes_ += text->size();
    if (++file_count_ > max_files || bytes_ > max_bytes)
      return refuse(from, keyword, fmt::format("more than {} files or {} bytes. Include less", max_files, max_bytes));
    open_.push_back(normal);
    read_lines(*text, file, depth);
    open_.pop_back();
  }

  void read_lines(std::string_view text, const std::string& file, std::size_t depth) {
    for (place at{file, 1}; !text.empty() && !stopped_; ++at.line) {
      const auto start = at;
      const auto raw = take_line(text);
      if (raw.size() > max_line_bytes && !within_limits(at, raw.size(), depth)) return;
      std::string whole(without_comment(raw));
      const bool defines = whole.find('=') != std::string::npos && (whole.front() == '$' || whole.front() == '@');
      while (defines && whole.ends_with('\\') && !text.empty()) {
        const auto next = take_line(text);
        ++at.line;
        if (!within_limits(at, next.size(), depth)) return;
        whole.back() = '\n';
        whole += without_comment(next);
      }
      expand(std::move(whole), start, depth);
    }
  }

  // Removes a leading @ID or @^ID. Returns whether the rest applies to this node.
  bool take_condition(std::string& text, const place& at) {
    const std::string word(first_word(text));
    const bool negated = word.starts_with("@^");
    const auto id = word.substr(negated ? 2 : 1);
    text.erase(0, word.size());
    if (!ids_.contains(id))
      found_.add(note_kind::differs, at, "@" + id, "no node has this id. If one should, add --config-id NODE=" + id);
    return (id == main_.config_id) != negated;
  }

  // Replaces the first reference to a defined name. Returns whether there was one.
  bool substitute(std::string& text, const place& at) {
    for (auto dollar = text.find('$'); dollar != std::string::npos; dollar = text.find('$', dollar + 1)) {
      const bool braced = text.compare(dollar, 2, "${") == 0;
      const auto start = dollar + (braced ? 2 : 1);
      const auto name = text.substr(start, name_length(std::string_view(text).substr(start)));
      const auto end = start + name.size();
      const char next = end < text.size() ? text[end] : ' ';
      if (braced ? next != '}' : blanks.find(next) == std::string_view::npos) continue;
      const auto defined = definitions_.find(name);
      if (name != "_PWD" && defined == definitions_.end()) continue;
      text.replace(dollar, end + (braced ? 1 : 0) - dollar, name == "_PWD" ? directory_on_node(at) : defined->second);
      return true;
    }
    return false;
  }

  std::string directory_on_node(const place& at) {
    const auto directory_of = [](const std::string& file) {
      return ("." / path(file)).parent_path().lexically_normal();
    };
    const auto relative = directory_of(at.file).lexically_relative(directory_of(main_.path));
    const bool outside = relative.empty() || (path(at.file).is_absolute() && *relative.begin() == "..");
    auto out = (outside ? directory_of(at.file) : (usual_directory / relative).lexically_normal()).string();
    if (out.ends_with('/')) out.pop_back();
    found_.add(note_kind::remark, at, "${_PWD}", "assumed to be " + out);
    return out;
  }

  void expand(std::string text, const place& at, std::size_t depth) {
    while (!(text = std::string(trimmed(text, blanks))).empty()) {
      if (!within_limits(at, std::min(text.size(), text.find('\n')), depth)) return;
      const auto length = text.front() == '$' ? name_length(std::string_view(text).substr(1)) : 0;
      if (text.front() == '@') {
        if (!take_condition(text, at)) return;
      } else if (length > 0 && text.compare(length + 1, 1, "=") == 0) {
        definitions_[text.substr(1, length)] = trimmed(std::string_view(text).substr(length + 2), blanks);
        return;
      } else if (text.find('\n') != std::string::npos) {
        for (std::string_view rest = text; !rest.empty();) expand(std::string(take_line(rest)), at, depth + 1);
        return;
      } else if (!substitute(text, at)) {
        return finish(std::move(text), at, depth);
      }
    }
  }

  void finish(std::string text, const place& at, std::size_t depth) {
    static const std::set<std::string> includes{"include", "includer", "includem", "includew", "includeb", "includea"};
    const std::string keyword(first_word(text));
    if (includes.contains(keyword))
      include(keyword, std::string(trimmed(std::string_view(text).substr(keyword.size()), blanks)), at, depth);
    else if (text.starts_with("~SEQ") || text.starts_with("~LST"))
      refuse(at, text.substr(0, 4), "not supported. Write out the lines that it generates");
    else
      out_.push_back({at, std::move(text)});
  }

  // Keepalived removes no quotes from the pattern.
  void include(const std::string& keyword, std::string pattern, const place& at, std::size_t depth) {
    if (pattern.starts_with(usual_directory))
      pattern.replace(0, usual_directory.size(), directory_pattern(main_.path));
    else if (!pattern.starts_with('/'))
      pattern.insert(0, directory_pattern(at.file));
    else
      found_.add(note_kind::remark, at, keyword, "read from this machine: " + pattern);
    const auto matches = files_.match(pattern);
    if (matches.empty()) {
      const bool required = keyword == "includea" || keyword == "includem" || keyword == "includew";
      found_.add(required ? note_kind::error : note_kind::differs, at, keyword,
                 fmt::format("no file matches {}. If the node has such files, copy them too", pattern));
    }
    for (const auto& file : matches)
      if (!stopped_) read(file, at, depth + 1);
  }

  const node_file& main_;
  const std::set<std::string>& ids_;
  const file_access& files_;
  notes& found_;
  std::map<std::string, std::string> definitions_;
  std::vector<path> open_;
  std::vector<line> out_;
  std::size_t bytes_ = 0, file_count_ = 0, expansions_ = 0;
  bool stopped_ = false;
};

} // namespace preprocessing

std::vector<line> preprocess(const node_file& main, const std::set<std::string>& config_ids, const file_access& files,
                             notes& found) {
  return preprocessing::preprocessor(main, config_ids, files, found).run();
}

} // namespace troupe::keepalived
