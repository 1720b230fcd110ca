// The merge works on the keys of cluster.toml, so defaults and derived values are computed again for the result.
#include "conf/cluster/rebase.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/validate/known_findings.hpp"

#include <algorithm>
#include <array>
#include <map>

namespace troupe::conf {

namespace rebasing {

using section_id = std::pair<std::string, std::string>; // kind and name

// The sections of one kind without names, such as [[order]], are one list.
struct document : std::map<section_id, value> {
  explicit document(const config::cluster& c) {
    for (auto& s : sections_of(c)) {
      value content{{}, std::move(s.content)};
      if (s.listed)
        std::get<list>(try_emplace({s.kind, ""}, value{{}, list{}}).first->second.content)
            .push_back(std::move(content));
      else
        emplace(section_id{s.kind, s.name}, std::move(content));
    }
  }

  [[nodiscard]] const value* lookup(const section_id& id) const {
    const auto found = find(id);
    return found == end() ? nullptr : &found->second;
  }
};

const value* child(const value* parent, std::string_view key) {
  const auto* found = parent != nullptr ? find(std::get<table>(parent->content), key) : nullptr;
  return found != nullptr ? &found->held : nullptr;
}

bool same(const value* a, const value* b) {
  return a == nullptr || b == nullptr ? a == b : *a == *b;
}

list items_of(const value* v) {
  return v != nullptr ? std::get<list>(v->content) : list{};
}

std::optional<value> copy_of(const value* v) {
  return v != nullptr ? std::optional(*v) : std::nullopt;
}

key_path path_of(const section_id& id) {
  return id.second.empty() ? key_path{id.first} : key_path{id.first, id.second};
}

// One value in the three configurations; null where it is absent.
struct versions {
  const value *basis, *wanted, *active;

  [[nodiscard]] versions operator/(std::string_view key) const {
    return {child(basis, key), child(wanted, key), child(active, key)};
  }
  template <class Content>
  [[nodiscard]] bool all_are() const {
    return std::ranges::all_of(std::array{basis, wanted, active}, [](const value* v) {
      return v == nullptr || std::holds_alternative<Content>(v->content);
    });
  }
  [[nodiscard]] std::set<std::string> keys() const {
    std::set<std::string> out;
    for (const auto* v : {basis, wanted, active})
      if (v != nullptr)
        for (const auto& e : std::get<table>(v->content)) out.insert(e.key);
    return out;
  }
};

// The items of `from` without those of `in`. Lists usually differ in few items, so the search continues at the last
// match.
list missing_in(const list& from, const list& in) {
  list out;
  std::vector<bool> matched(in.size());
  std::size_t next = 0;
  for (const auto& item : from) {
    std::size_t tried = 0;
    for (; tried < in.size() && (matched[next] || in[next] != item); ++tried) next = (next + 1) % in.size();
    if (tried == in.size())
      out.push_back(item);
    else
      matched[next] = true;
  }
  return out;
}

class merger {
public:
  merger(const config::cluster& basis, const config::cluster& wanted, const config::cluster& active)
    : basis_(basis)
    , wanted_(wanted)
    , active_(active) {}

  // The root of the merged file.
  value run() {
    std::set<section_id> all;
    for (const auto* each : {&basis_, &wanted_, &active_})
      for (const auto& [id, content] : *each) all.insert(id);
    table root;
    for (const auto& id : all) {
      auto merged = merge_section(id, {basis_.lookup(id), wanted_.lookup(id), active_.lookup(id)});
      if (!merged) continue;
      if (id.second.empty()) {
        root.push_back({id.first, {}, std::move(*merged)});
        continue;
      }
      if (root.empty() || root.back().key != id.first) root.push_back({id.first, {}, value{{}, table{}}});
      std::get<table>(root.back().held.content).push_back({id.second, {}, std::move(*merged)});
    }
    return {{}, std::move(root)};
  }

  std::vector<std::string> conflicts;

private:
  std::optional<value> conflict(const key_path& at) {
    conflicts.push_back(at.text());
    return std::nullopt;
  }

  std::optional<value> merge_section(const section_id& id, const versions& v) {
    const auto at = path_of(id);
    if (same(v.basis, v.wanted)) return copy_of(v.active);
    if (same(v.basis, v.active)) return copy_of(v.wanted);
    if (v.all_are<list>()) return merge_constraints(at, v);
    if (id.second.empty()) return merge_value(at, v);
    if (v.wanted == nullptr && v.active == nullptr) return std::nullopt;
    if (v.wanted == nullptr || v.active == nullptr) return conflict(at);
    if (id.first == "group") return merge_group(at, v);
    if (v.basis == nullptr) return conflict(at); // the name is taken, even if the definitions are equal
    if (const auto agent = v / "agent"; !same(agent.wanted, agent.active)) return conflict(at);
    return merge_value(at, v);
  }

  std::optional<value> merge_value(const key_path& at, const versions& v) {
    if (same(v.basis, v.wanted)) return copy_of(v.active);
    if (same(v.basis, v.active) || same(v.wanted, v.active)) return copy_of(v.wanted);
    if (!v.all_are<table>()) return conflict(at);
    table out;
    for (const auto& key : v.keys())
      if (auto merged = merge_value(at / key, v / key)) out.push_back({key, {}, std::move(*merged)});
    if (out.empty() && (v.wanted == nullptr || v.active == nullptr)) return std::nullopt;
    return value{{}, std::move(out)};
  }

  // A changed constraint is one that is removed and one that is added.
  std::optional<value> merge_constraints(const key_path& at, const versions& v) {
    const auto basis = items_of(v.basis), wanted = items_of(v.wanted), active = items_of(v.active);
    const auto removed = missing_in(basis, wanted), added = missing_in(wanted, basis);
    // The other change may have replaced what this one removes.
    const bool either_adds = !added.empty() || !missing_in(active, basis).empty();
    if (either_adds && !missing_in(removed, active).empty()) return conflict(at);
    auto out = missing_in(active, removed);
    for (auto& item : missing_in(added, missing_in(active, basis))) out.push_back(std::move(item));
    return out.empty() ? std::nullopt : std::optional(value{{}, std::move(out)});
  }

  // One change sets a key that decides how many instances run, and the other one changes the members.
  static bool changes_unseen_members(const versions& key, const versions& members) {
    return !same(key.wanted, key.active) &&
           !same(members.basis, same(key.basis, key.wanted) ? members.wanted : members.active);
  }

  // Two changes may create the same group for their new resources.
  std::optional<value> merge_group(const key_path& at, const versions& v) {
    table out;
    for (const auto& key : v.keys()) {
      const auto of_key = v / key;
      if (key != "members" && v.basis == nullptr && !same(of_key.wanted, of_key.active)) return conflict(at);
      if ((key == "clone" || key == "promotable") && changes_unseen_members(of_key, v / "members")) return conflict(at);
      auto merged = key == "members" ? merge_members(at / key, of_key) : merge_value(at / key, of_key);
      if (key == "members" && items_of(merged ? &*merged : nullptr).empty()) return std::nullopt;
      if (merged) out.push_back({key, {}, std::move(*merged)});
    }
    return value{{}, std::move(out)};
  }

  // A resource that is added or removed takes its membership with it. Any other change depends on the whole list.
  std::optional<value> merge_members(const key_path& at, const versions& v) {
    const auto is_only_in = [](const document& one, const document& other) {
      return [&one, &other](const value& member) {
        const section_id id{"resource", std::get<std::string>(member.content)};
        return one.contains(id) && !other.contains(id);
      };
    };
    const auto is_added = is_only_in(wanted_, basis_), is_removed = is_only_in(basis_, wanted_);
    const auto wanted = items_of(v.wanted);
    auto kept_before = items_of(v.basis), kept_after = wanted, out = items_of(v.active);
    std::erase_if(kept_before, is_removed);
    std::erase_if(kept_after, is_added);
    if (kept_before != kept_after) return merge_value(at, v);
    std::erase_if(out, is_removed);
    for (auto member = wanted.rbegin(); member != wanted.rend(); ++member) {
      if (!is_added(*member)) continue;
      const bool is_last = member == wanted.rbegin();
      const auto successor = is_last ? out.end() : std::find(out.begin(), out.end(), *std::prev(member));
      if (!is_last && successor == out.end()) return conflict(at);
      out.insert(successor, *member);
    }
    return value{{}, std::move(out)};
  }

  const document basis_, wanted_, active_;
};

template <class Constraint, class Predicate>
bool has_new(const std::vector<Constraint>& before, const std::vector<Constraint>& after, Predicate matters) {
  return std::ranges::any_of(after, [&](const auto& c) { return matters(c) && std::ranges::count(before, c) == 0; });
}

bool gained_constraint(const config::cluster& before, const config::cluster& after, const std::string& name) {
  const auto is_about = [&](const auto& c) { return c.what == name; };
  return has_new(before.locations, after.locations, is_about) || has_new(before.tickets, after.tickets, is_about) ||
         has_new(before.colocations, after.colocations, [&](const auto& c) { return is_about(c) || c.with == name; }) ||
         has_new(before.orders, after.orders, [&](const config::order& o) {
           return o.first == name || o.then == name || std::ranges::count(o.or_first, name) > 0;
         });
}

// The groups that a resource leaves while it stays configured.
std::set<std::string> groups_left(const config::cluster& before, const config::cluster& after) {
  std::map<resource_name, std::string> group_of;
  for (const auto& r : after.resources) group_of[r.name];
  for (const auto& g : after.groups)
    for (const auto& member : g.members) group_of[member] = g.name.text;
  std::set<std::string> out;
  for (const auto& g : before.groups)
    for (const auto& member : g.members)
      if (const auto now = group_of.find(member); now != group_of.end() && now->second != g.name.text)
        out.insert(g.name.text);
  return out;
}

void add_changed_keys(std::vector<std::string>& out, const key_path& at, const value* before, const value* after) {
  if (same(before, after)) return;
  const versions v{before, after, nullptr};
  if (before == nullptr || after == nullptr || !v.all_are<table>()) return out.push_back(at.text());
  for (const auto& key : v.keys()) add_changed_keys(out, at / key, child(before, key), child(after, key));
}

} // namespace rebasing

rebased rebase(const config::cluster& basis, const config::cluster& wanted, const config::cluster& active) {
  if (basis == active) return {wanted};
  if (basis == wanted) return {active};
  rebasing::merger merge(basis, wanted, active);
  const auto root = merge.run();
  if (basis.on_removal != active.on_removal && wanted.resources.size() < basis.resources.size())
    merge.conflicts.emplace_back("cluster.on-removal"); // the author was shown whether the resources stop
  for (const auto& group : rebasing::groups_left(basis, wanted))
    if (rebasing::gained_constraint(basis, active, group)) // the member would escape it, and could start
      merge.conflicts.push_back("the constraints of group " + group);
  if (!merge.conflicts.empty()) return {{}, std::move(merge.conflicts)};
  diagnostics found;
  rebased out{read_cluster_tree(root, {}, found)};
  if (found.good()) return out;
  known_findings older(wanted);
  older.add(active);
  for (const auto& d : found.sorted())
    if (d.found.level == severity::error && !older.take(d.found)) return {{}, changed_keys(basis, active)};
  return out;
}

std::vector<std::string> changed_keys(const config::cluster& before, const config::cluster& after) {
  const rebasing::document was(before), is(after);
  std::vector<std::string> out;
  for (const auto& [id, content] : was) rebasing::add_changed_keys(out, rebasing::path_of(id), &content, is.lookup(id));
  for (const auto& [id, content] : is)
    if (!was.contains(id)) out.push_back(rebasing::path_of(id).text());
  return out;
}

} // namespace troupe::conf
