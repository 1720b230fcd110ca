// How CAF holds the handlers of our messages. Only caf.hpp includes this file.
//
// CAF keeps the handlers of a behavior in a std::tuple, and matches each through a list of types. Both are slow to
// compile. These specializations behave the same for a handler with one parameter.
#pragma once

#include "actors/env/caf_messages.hpp"

#include <caf/detail/behavior_impl.hpp>

namespace troupe::env {

template <class Result, class Lambda, class Parameter>
Parameter parameter_of(Result (Lambda::*)(Parameter) const);
template <class Result, class Lambda, class Parameter>
Parameter parameter_of(Result (Lambda::*)(Parameter));

template <class Handler>
using handler_parameter = decltype(parameter_of(&Handler::operator()));

template <class Handler>
concept local_handler = local_message<std::remove_cvref_t<handler_parameter<Handler>>>;
template <class... Handlers>
concept any_local_handler = (local_handler<Handlers> || ...);

class local_case : public caf::match_case {
public:
  local_case(const std::type_info& type, bool changes_value)
    : match_case(caf::make_type_token<local_type>())
    , type_(&type)
    , changes_value_(changes_value) {}

  result invoke(caf::detail::invoke_result_visitor& answer, caf::type_erased_tuple& content) final {
    if (content.size() != 1) return no_match;
    if (const auto [number, type] = content.type(0); number != 0 || *type != *type_) return no_match;
    if (!changes_value_ || !content.shared()) return call(answer, const_cast<void*>(content.get(0))) ? match : skip;
    return call(answer, content.copy(0)->get_mutable()) ? match : skip;
  }

private:
  // False: the handler has skipped the message.
  virtual bool call(caf::detail::invoke_result_visitor& answer, void* value) = 0;

  const std::type_info* type_;
  bool changes_value_;
};

template <class Handler>
struct stored_case {
  caf::trivial_match_case<Handler> stored;
};

} // namespace troupe::env

namespace caf {

template <troupe::env::local_handler Handler>
class trivial_match_case<Handler> : public troupe::env::local_case {
  using parameter = troupe::env::handler_parameter<Handler>;
  using value_type = std::remove_cvref_t<parameter>;

public:
  trivial_match_case(Handler&& handler)
    : local_case(typeid(value_type), std::is_same_v<parameter, value_type&>)
    , handler_(std::move(handler)) {}

private:
  bool call(detail::invoke_result_visitor& answer, void* value) override {
    auto& argument = *static_cast<value_type*>(value);
    if constexpr (std::is_void_v<decltype(handler_(argument))>) {
      handler_(argument);
      answer(unit);
      return true;
    } else {
      auto returned = handler_(argument);
      return answer.visit(returned);
    }
  }

  Handler handler_;
};

// A behavior with a timeout keeps CAF's class.
template <class... Handlers>
  requires troupe::env::any_local_handler<Handlers...>
class detail::default_behavior_impl<std::tuple<trivial_match_case<Handlers>...>> final
  : public behavior_impl,
    troupe::env::stored_case<Handlers>... {
public:
  explicit default_behavior_impl(Handlers&&... handlers)
    : troupe::env::stored_case<Handlers>{{std::move(handlers)}}...
    , cases_{info_of(troupe::env::stored_case<Handlers>::stored)...} {
    begin_ = cases_.data();
    end_ = cases_.data() + cases_.size();
  }

private:
  static match_case_info info_of(match_case& each) { return {each.type_token(), &each}; }

  std::array<match_case_info, sizeof...(Handlers)> cases_;
};

} // namespace caf
