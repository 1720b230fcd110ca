// The OpenAPI 3.1 document of the API, made from the table of routes. Pure.
#pragma once

#include <string>

namespace troupe::web {

std::string openapi_document(const std::string& version);

} // namespace troupe::web
