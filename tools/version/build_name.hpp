// The version and the commit of this program.
#pragma once

namespace troupe {

// For example "0.3.0 (build 20270103.081200.8f398189)". The programs that meson.build lists may call it.
const char* build_name();

} // namespace troupe
