// The version and the commit of this program.
#pragma once

namespace troupe {

// For example "0.2.0 (build 20261231.081200.8f398189)". The programs that meson.build lists may call it.
const char* build_name();

} // namespace troupe
