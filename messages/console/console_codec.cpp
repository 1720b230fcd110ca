#include "messages/console/console_codec.hpp"

#include "messages/capnp_guard.hpp"
#include "messages/console/console_fields.hpp"

#include <console.capnp.h>

#include <utility>

namespace troupe::console {

// One declaration serves both ways, so it takes what it could change. Writing changes nothing.
template <class Said>
static void write(capnp::DynamicStruct::Builder out, const Said& said) {
  wire_fields w(out);
  fields(w, const_cast<Said&>(said));
}

template <class Said>
static Said read(capnp::DynamicStruct::Reader in) {
  Said said;
  wire_fields w(in, {.text = max_shown, .list = max_rows, .escapes = std::is_same_v<Said, answer>});
  fields(w, said);
  return said;
}

// A request with a configuration or a command announces their encoding. A daemon that cannot read it then reports a
// version mismatch.
constexpr std::uint32_t canonical_protocol = protocol + 1;
// So does a request with an API token. A daemon that skipped the unknown field would use the socket's credentials.
constexpr std::uint32_t token_protocol = protocol + 2;
// So does an incomplete directive. A daemon that skipped the review would read a start without a role as a stop.
constexpr std::uint32_t completion_protocol = protocol + 3;

static std::uint32_t protocol_for(const auto& any) {
  const auto* asked = std::get_if<order>(&any);
  if (asked == nullptr) return protocol;
  return asked->review && asked->review->is_incomplete ? completion_protocol : canonical_protocol;
}

static std::uint32_t protocol_of(const request& r) {
  const auto* plan = std::get_if<ask_plan>(&r);
  if (plan == nullptr) return std::holds_alternative<init>(r) ? canonical_protocol : protocol_for(r);
  auto needed = plan->configuration ? canonical_protocol : protocol;
  for (const auto& each : plan->tried) needed = std::max({needed, canonical_protocol, protocol_for(each)});
  return needed;
}

byte_buffer encode(const request& r, std::chrono::milliseconds wait, bool read_only,
                   const std::optional<std::string>& api_token) {
  return encode_message<wire::console::Request>([&](wire::console::Request::Builder out) {
    out.setProtocol(std::max(protocol_of(r), api_token ? token_protocol : protocol));
    if (api_token) out.setApiToken(api_token->substr(0, max_api_token));
    out.setWait(static_cast<std::uint32_t>(wait.count()));
    out.setReadOnly(read_only);
    write(out, r);
  });
}

byte_buffer encode(const answer& a) {
  return encode_message<wire::console::Answer>([&](wire::console::Answer::Builder out) { write(out, a); });
}

result<call> decode_request(byte_view bytes) {
  return decode_message<wire::console::Request>(bytes, {.max_bytes = max_request}, [](wire::console::Request::Reader in) {
    if (in.getProtocol() < protocol || in.getProtocol() > completion_protocol)
      throw malformed{std::string(protocol_mismatch) + " " + std::to_string(protocol) + ", the command " +
                      std::to_string(in.getProtocol()) + "; use the same version for both"};
    call out{read<request>(in), std::chrono::milliseconds{in.getWait()}, in.getReadOnly()};
    if (in.getProtocol() == token_protocol || in.hasApiToken()) {
      const auto text = in.getApiToken();
      out.api_token.emplace(text.cStr(), std::min(text.size(), max_api_token));
    }
    return out;
  });
}
result<answer> decode_answer(byte_view bytes) {
  return decode_message<wire::console::Answer>(bytes, {.max_bytes = max_answer},
                                               [](wire::console::Answer::Reader in) { return read<answer>(in); });
}

byte_buffer frame(byte_view bytes) {
  byte_buffer out;
  out.reserve(4 + bytes.size());
  put_le(out, static_cast<std::uint32_t>(bytes.size()));
  out.insert(out.end(), bytes.begin(), bytes.end());
  return out;
}

void frame_reader::feed(byte_view bytes) {
  held_.erase(held_.begin(), held_.begin() + static_cast<std::ptrdiff_t>(std::exchange(taken_, 0)));
  held_.insert(held_.end(), bytes.begin(), bytes.end());
}

result<std::optional<byte_buffer>> frame_reader::next() {
  if (held() < 4) return std::nullopt;
  auto size = get_le<std::uint32_t>(held_, taken_);
  if (size == 0 || size > max_)
    return failure("a frame of " + std::to_string(size) + " bytes, at most " + std::to_string(max_) + " are allowed");
  if (held() < 4 + std::size_t{size}) return std::nullopt;
  auto begin = held_.begin() + static_cast<std::ptrdiff_t>(taken_ + 4);
  byte_buffer out(begin, begin + static_cast<std::ptrdiff_t>(size));
  taken_ += 4 + size;
  return out;
}

} // namespace troupe::console
