// Recognizes cluster configurations that are mistaken for a CIB.
#pragma once

#include <string>
#include <string_view>

namespace troupe::pacemaker::cib {

// An error message that names the format and says how to get a CIB. Empty: it may be XML, or the format is unknown.
std::string other_format_error(std::string_view content);

} // namespace troupe::pacemaker::cib
