// Moves the special members of a large type out of its header. Otherwise each translation unit that copies, moves or
// destroys the type compiles that code again, for every member and every alternative.
#pragma once

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is a type

// In the class. The class is no aggregate then, and has no designated initializers.
#define TROUPE_DECLARE_SPECIAL_MEMBERS(type)                                                                           \
  type();                                                                                                              \
  type(const type& other);                                                                                             \
  type(type&& other) noexcept;                                                                                         \
  type& operator=(const type& other);                                                                                  \
  type& operator=(type&& other) noexcept;                                                                              \
  ~type()

// In one source file.
#define TROUPE_DEFINE_SPECIAL_MEMBERS(type)                                                                            \
  type::type() = default;                                                                                              \
  type::type(const type& other) = default;                                                                             \
  type::type(type&& other) noexcept = default;                                                                         \
  type& type::operator=(const type& other) = default;                                                                  \
  type& type::operator=(type&& other) noexcept = default;                                                              \
  type::~type() = default

// NOLINTEND(bugprone-macro-parentheses)
