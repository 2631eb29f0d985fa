// SHA-256 (FIPS 180-4), for the digests of files and of Secrets.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace pvg {

class Sha256 {
 public:
  void add(std::string_view bytes);
  // Its length first, so that no two lists of texts are one.
  void add_text(std::string_view text);
  // "sha256:" and 64 hexadecimal digits. Nothing may be added afterwards.
  [[nodiscard]] std::string digest();

 private:
  static constexpr std::size_t kBlock = 64;
  void block(const char* bytes);

  std::array<std::uint32_t, 8> state_ = {0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19};
  std::array<char, kBlock> rest_{};
  std::uint64_t size_ = 0;
};

[[nodiscard]] std::string sha256(std::string_view bytes);

}  // namespace pvg
