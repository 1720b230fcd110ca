// `troupe leave` below level 10, where a departure is not an operation.
#pragma once

#include "actors/console/service/operation_requests.hpp"

namespace troupe::console::operation_request_detail {

void leave_by_mark(const request_channel& to);

} // namespace troupe::console::operation_request_detail
