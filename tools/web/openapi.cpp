#include "tools/web/openapi.hpp"

#include "messages/config/config.hpp"
#include "tools/web/routes.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace troupe::web {

namespace openapi {

using document = nlohmann::ordered_json;

// The fields that scripts need most. All objects are open, because later versions may add fields.
constexpr const char* schemas = R"({
  "Refusal": {"type": "object", "required": ["error", "kind", "subjects"], "properties": {
    "error": {"type": "string", "description": "For people. The wording may change."},
    "kind": {"type": "string", "description": "A stable name, such as unknown-node"},
    "subjects": {"type": "object", "description": "The names concerned, such as node or resource",
      "properties": {
        "result": {"type": "string", "description": "With status 202: the id for /v1/results/{id}"},
        "operation": {"type": "integer", "description": "With status 202: the id for /v1/operations/{id}"}}}}},
  "Resources": {"type": "object", "required": ["resources"], "properties": {
    "no_quorum": {"type": "boolean", "description": "If present, the states may be out of date"},
    "resources": {"type": "array", "items": {
      "type": "object", "required": ["name", "definition", "state", "health", "runs_on"], "properties": {
        "name": {"type": "string"}, "definition": {"type": "object"}, "state": {"type": ["string", "null"]},
        "health": {"type": ["string", "null"], "examples": ["ok", "in-progress", "inactive", "problem"]},
        "runs_on": {"type": "array", "items": {"type": "string"}}}}}}},
  "Plan": {"type": "object", "required": ["steps"], "properties": {
    "steps": {"type": "array", "items": {"type": "object", "required": ["kind", "what"], "properties": {
      "kind": {"type": "string"}, "what": {"type": "string"}, "action": {"type": ["string", "null"]},
      "resource": {"type": ["string", "null"]}, "node": {"type": ["string", "null"]}}}}}},
  "Status": {"type": "object", "required": ["node", "health", "findings", "quorum", "cluster"], "properties": {
    "node": {"type": "string"},
    "health": {"type": "string", "examples": ["ok", "in-progress", "warning", "critical"]},
    "findings": {"type": "array", "items": {"type": "object", "required": ["kind", "urgency", "what"], "properties": {
      "kind": {"type": "string"}, "urgency": {"type": "string"}, "what": {"type": "string"},
      "node": {"type": ["string", "null"]}, "resource": {"type": ["string", "null"]}}}},
    "quorum": {"type": ["object", "null"], "required": ["quorate", "votes", "needed", "total"], "properties": {
      "quorate": {"type": "boolean"}, "votes": {"type": "integer"}, "needed": {"type": "integer"},
      "total": {"type": "integer"}}},
    "cluster": {"type": ["object", "null"], "required": ["name", "members", "services", "holders"], "properties": {
      "name": {"type": "string"},
      "members": {"type": "array", "items": {"type": "object", "required": ["node", "state"], "properties": {
        "node": {"type": "string"}, "state": {"type": "string"}}}},
      "services": {"type": "array", "items": {"type": "object", "required": ["resource", "state"], "properties": {
        "resource": {"type": "string"}, "state": {"type": "string"}}}},
      "holders": {"type": "array", "items": {"type": "object", "required": ["resource", "node"], "properties": {
        "resource": {"type": "string"}, "node": {"type": "string"}}}}}}}},
  "History": {"type": "array", "items": {
    "type": "object", "required": ["index", "at", "kind", "subjects", "user", "what"], "properties": {
      "index": {"type": "integer"}, "at": {"type": "string"}, "kind": {"type": "string"},
      "subjects": {"type": "object"}, "user": {"type": ["string", "null"]}, "what": {"type": "string"}}}},
  "Outages": {"type": "array", "items": {
    "type": "object", "required": ["id", "cause", "planned", "began", "ended", "downtime_ms"], "properties": {
      "id": {"type": "integer"}, "cause": {"type": "string"}, "planned": {"type": "boolean"},
      "began": {"type": "string"}, "ended": {"type": ["string", "null"]}, "downtime_ms": {"type": "integer"}}}},
  "Availability": {"type": "object", "required": ["since", "until", "services"], "properties": {
    "since": {"type": "string"}, "until": {"type": "string"}, "services": {"type": "array", "items": {
      "type": "object", "required": ["name", "percent", "unplanned_ms", "planned_ms", "outages"], "properties": {
        "name": {"type": "string"}, "percent": {"type": ["number", "null"]}, "unplanned_ms": {"type": "integer"},
        "planned_ms": {"type": "integer"}, "outages": {"type": "integer"}, "longest_ms": {"type": "integer"},
        "covered_from": {"type": ["string", "null"]}, "covered_until": {"type": ["string", "null"]}}}}}},
  "Explanation": {"type": "object", "required": ["subject"], "properties": {"subject": {"type": "string"}}},
  "Operation": {"type": "object", "required": ["operation", "result"], "properties": {
    "operation": {"type": "integer"}, "result": {"type": "string"}}},
  "Settled": {"type": "object", "required": ["settled", "result", "waited_ms"], "properties": {
    "settled": {"type": "boolean"}, "result": {"type": "string"}, "waited_ms": {"type": "integer"}}},
  "Change": {"type": "object", "required": ["changed"], "properties": {
    "changed": {"type": "boolean"}, "dry_run": {"type": "boolean"}, "would_change": {"type": "boolean"},
    "plan": {"$ref": "#/components/schemas/Plan"}, "settled": {"type": "boolean"},
    "warnings": {"type": "array", "items": {"type": "object", "required": ["kind", "text"], "properties": {
      "kind": {"type": "string"}, "text": {"type": "string"}}}}}}
})";

// Generators of clients take an object as closed unless its schema says otherwise.
void open_objects(document& schema) {
  if (!schema.is_structured()) return;
  for (auto& part : schema) open_objects(part);
  if (!schema.is_object() || !schema.contains("type") || schema.contains("additionalProperties")) return;
  const auto& type = schema["type"];
  if (type == "object" || (type.is_array() && type.front() == "object")) schema["additionalProperties"] = true;
}

document named_schema(std::string_view name) {
  return {{"$ref", fmt::format("#/components/schemas/{}", name)}};
}

document content_of(const document& schema) {
  return {{"application/json", {{"schema", schema}}}};
}

document response_with(std::string_view description, const document& schema) {
  return {{"description", description}, {"content", content_of(schema)}};
}

document responses_of(const route& r, const document& success) {
  document out{{"200", response_with("The result", success)}};
  const auto add = [&](const char* status, std::string_view meaning) {
    out[status] = response_with(meaning, named_schema("Refusal"));
  };
  if (r.waits || r.changes()) add("202", fmt::format("Still in progress after {} s", longest_route_wait.count()));
  add("400", "The request is malformed");
  add("401", "The token is missing, unknown, expired or revoked");
  add("403", "The token lacks the right, or the request comes from another site");
  add("404", "There is no such node, resource or operation");
  add("409", "The state of the cluster does not allow the request, or the operation has failed");
  if (r.changes()) add("413", "The body is too large");
  add("421", "The Host header has an unknown name");
  add("503", "No daemon, no quorum, or too many requests");
  return out;
}

document parameters_of_route(const route& r) {
  auto out = document::array();
  const auto segment = r.command == "operation" ? document{{"type", "integer"}} : named_schema("Name");
  if (!r.placeholder.empty())
    out.push_back({{"name", r.placeholder}, {"in", "path"}, {"required", true}, {"schema", segment}});
  for (const auto& each : r.query) {
    const document repeated{{"type", "array"}, {"items", named_schema("Name")}};
    const auto single = each.form == value_form::name   ? named_schema("Name")
                        : each.form == value_form::time ? document{{"type", "string"}}
                                                        : document{{"type", "integer"}, {"minimum", 1}};
    out.push_back({{"name", each.name},
                   {"in", "query"},
                   {"description", each.meaning},
                   {"schema", each.option.empty() ? repeated : single}});
  }
  return out;
}

document body_of(const route& r) {
  document fields{{"arguments",
                   {{"type", "array"},
                    {"description", r.usage},
                    {"items", named_schema("Name")},
                    {"minItems", r.least_arguments},
                    {"maxItems", r.most_arguments}}},
                  {"dry_run", {{"type", "boolean"}, {"description", "Check and show the plan, but change nothing"}}},
                  {"settle", {{"type", "boolean"}, {"description", "Wait for the result, as --settle does"}}}};
  if (r.takes_reason) fields["reason"] = {{"type", "string"}, {"description", "Recorded in the history"}};
  if (r.can_expire)
    fields["expires"] = {{"type", "string"}, {"description", "Cancel the request after this time, such as 30m or 1d"}};
  document schema{{"type", "object"}, {"properties", fields}, {"additionalProperties", false}};
  if (r.least_arguments > 0) schema["required"] = document::array({"arguments"});
  return {{"required", true}, {"content", content_of(schema)}};
}

document path_item_of(const route& r) {
  auto name = std::string_view(r.path);
  if (name.ends_with('/')) name.remove_suffix(1);
  document out{{"operationId", r.id.empty() ? name.substr(name.rfind('/') + 1) : r.id}, {"summary", r.summary}};
  if (r.changes()) {
    out["description"] = fmt::format("Runs `troupe {}`. Needs the right `access.{}`.", r.command, r.right);
    out["requestBody"] = body_of(r);
  }
  out["parameters"] = parameters_of_route(r);
  out["responses"] = responses_of(r, named_schema(r.result));
  return {{r.changes() ? "post" : "get", out}};
}

} // namespace openapi

std::string openapi_document(const std::string& version) {
  using openapi::document;
  document paths;
  for (const auto& r : routes())
    paths[r.placeholder.empty() ? r.path : fmt::format("{}{{{}}}", r.path, r.placeholder)] = openapi::path_item_of(r);
  paths[std::string(openapi_path)]["get"] = {
      {"operationId", "openapi"},
      {"summary", "This document"},
      {"responses", openapi::responses_of({}, {{"type", "object"}, {"additionalProperties", true}})}};
  auto schemas = document::parse(openapi::schemas);
  openapi::open_objects(schemas);
  schemas["Name"] = {{"type", "string"},
                     {"pattern", "^[A-Za-z0-9][A-Za-z0-9._-]*(:[0-9]+)?$"},
                     {"maxLength", config::max_name + max_instance_suffix}};
  const document out{
      {"openapi", "3.1.0"},
      {"info",
       {{"title", "Troupe"},
        {"version", version},
        {"description", "Each response is the output of a `troupe` command with --json. The schemas have the main "
                        "fields; /usr/share/doc/troupe/docs/reference/json.md lists all."}}},
      {"servers", document::array({{{"url", ".."}}})}, // relative to this document, so also below a proxy's prefix
      {"security", document::array({{{"token", document::array()}}})},
      {"paths", paths},
      {"components",
       {{"securitySchemes", {{"token", {{"type", "http"}, {"scheme", "bearer"}}}}}, {"schemas", schemas}}}};
  return out.dump(2) + "\n";
}

} // namespace troupe::web
