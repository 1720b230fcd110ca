#include "conf/sealed.hpp"

#include "messages/types/assert.hpp"

#include <sodium.h>

#include <vector>

namespace troupe::conf {

namespace sealed_detail {

constexpr std::size_t key_shown = 8; // characters of its text
constexpr int variant = sodium_base64_VARIANT_ORIGINAL;

std::string beginning_of(const public_key& key) {
  auto text = text_of(key);
  return text.substr(text.find(':') + 1, key_shown) + ":";
}

const unsigned char* as_uchars(const std::string& text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}
const unsigned char* as_uchars(const std::byte* bytes) {
  return reinterpret_cast<const unsigned char*>(bytes);
}

} // namespace sealed_detail

using namespace sealed_detail;

bool is_sealed_for(const public_key& node, const std::string& sealed) {
  return sealed.starts_with(beginning_of(node));
}

bool can_seal_for(const public_key& key) {
  std::array<unsigned char, crypto_box_PUBLICKEYBYTES> converted{};
  return crypto_sign_ed25519_pk_to_curve25519(converted.data(), as_uchars(key.bytes.data())) == 0;
}

std::string seal(const public_key& node, const std::string& name, const std::string& value) {
  TROUPE_ASSERT(sodium_init() >= 0, "libsodium could not start");
  std::array<unsigned char, crypto_box_PUBLICKEYBYTES> to{};
  TROUPE_ASSERT(crypto_sign_ed25519_pk_to_curve25519(to.data(), as_uchars(node.bytes.data())) == 0,
                "a configuration holds good keys only");
  auto text = name + "\n" + value;
  std::vector<unsigned char> box(text.size() + crypto_box_SEALBYTES);
  crypto_box_seal(box.data(), as_uchars(text), text.size(), to.data());
  std::string out(sodium_base64_encoded_len(box.size(), variant), '\0');
  sodium_bin2base64(out.data(), out.size(), box.data(), box.size(), variant);
  out.pop_back(); // its NUL
  sodium_memzero(text.data(), text.size());
  return beginning_of(node) + out;
}

std::optional<std::string> open_sealed(const identity& node, const std::string& name, const std::string& sealed) {
  if (!is_sealed_for(node.public_key(), sealed)) return std::nullopt;
  auto text = sealed.substr(key_shown + 1);
  std::vector<unsigned char> box(text.size() + 1); // libsodium takes no null pointer, even for an empty text
  std::size_t size = 0;
  const char* end = nullptr;
  if (sodium_base642bin(box.data(), box.size(), text.data(), text.size(), nullptr, &size, &end, variant) != 0 ||
      end != text.data() + text.size() || size < crypto_box_SEALBYTES)
    return std::nullopt;
  std::array<unsigned char, crypto_box_SECRETKEYBYTES> secret{};
  std::array<unsigned char, crypto_box_PUBLICKEYBYTES> key{};
  std::string out(size - crypto_box_SEALBYTES, '\0');
  bool good = crypto_sign_ed25519_sk_to_curve25519(secret.data(), as_uchars(node.secret_key().data())) == 0 &&
              crypto_scalarmult_base(key.data(), secret.data()) == 0 &&
              crypto_box_seal_open(reinterpret_cast<unsigned char*>(out.data()), box.data(), size, key.data(),
                                   secret.data()) == 0;
  sodium_memzero(secret.data(), secret.size());
  if (!good || !out.starts_with(name + "\n")) return std::nullopt;
  return out.substr(name.size() + 1);
}

} // namespace troupe::conf
