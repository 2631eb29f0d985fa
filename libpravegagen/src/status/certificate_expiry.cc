#include "status/certificate_expiry.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "text/timestamp.h"
#include "text/trim.h"

namespace pvg {

namespace {

struct Validity {
  std::chrono::seconds start;
  std::chrono::seconds end;
  std::string end_text;
  std::string_view file;
  bool is_ca;
};

std::optional<std::int64_t> decimal_value(std::string_view text) {
  std::int64_t out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  return error == std::errc() && end == text.data() + text.size() && out >= 0 ? std::optional(out) : std::nullopt;
}

// X.509 writes the years 1950 to 2049 with two digits.
std::string_view century_of(std::string_view utc_time) { return utc_time.front() < '5' ? "20" : "19"; }

// The text has the form YYMMDDhhmmss.
std::optional<std::chrono::seconds> since_epoch(std::string_view utc_time) {
  if (utc_time.size() != 12) return std::nullopt;
  const auto part = [&](std::size_t index) { return utc_time.substr(2 * index, 2); };
  const auto time =
      parse_timestamp(concat({century_of(utc_time), part(0), "-", part(1), "-", part(2), "T", part(3), ":", part(4), ":", part(5), "Z"}));
  return time ? std::optional(std::chrono::seconds(*time)) : std::nullopt;
}

std::optional<Validity> read_validity(std::string_view line) {
  const std::vector<std::string_view> words = split(line, ' ');
  const bool is_ca = words.size() == 4 && words[3] == "ca";
  if (words.size() != 3 && !is_ca) return std::nullopt;
  const auto start = since_epoch(words[0]);
  const auto end = since_epoch(words[1]);
  if (!start || !end) return std::nullopt;
  const auto part = [&](std::size_t index) { return words[1].substr(2 * index, 2); };
  return Validity{*start, *end, concat({century_of(words[1]), part(0), "-", part(1), "-", part(2), " ", part(3), ":", part(4), " UTC"}),
                  words[2], is_ca};
}

// cert-manager renews a certificate when a third of its lifetime remains, so a working renewal never causes a warning. A CA needs
// more time, because every client must get the new one.
bool is_due(const Validity& validity, std::chrono::seconds now) {
  const std::chrono::days longest(validity.is_ca ? 365 : 30);
  return now > validity.end - std::min<std::chrono::seconds>(longest, (validity.end - validity.start) / 4);
}

std::optional<Trouble> own_trouble(const std::vector<Validity>& all, std::chrono::seconds now) {
  const Validity* first = nullptr;
  for (const Validity& one : all) {
    if (!one.is_ca && is_due(one, now) && (first == nullptr || one.end < first->end)) first = &one;
  }
  if (first == nullptr) return std::nullopt;
  constexpr std::string_view kAdvice = "; renew it in the same Secret, and the servers load it without a plan";
  const std::string subject = concat({"a certificate in ", first->file});
  if (now <= first->end)
    return Trouble{Weight::note, Reason::certificate_expiring, concat({subject, " expires on ", first->end_text, kAdvice})};
  return Trouble{Weight::blocks, Reason::certificate_expired,
                 concat({subject, " expired on ", first->end_text, ", so new TLS connections fail", kAdvice})};
}

// A trust store can still contain a replaced CA, so the newest one counts. Java ignores the dates of a trusted CA, so the servers continue.
std::optional<Trouble> ca_trouble(const std::vector<Validity>& all, std::chrono::seconds now) {
  const Validity* last = nullptr;
  for (const Validity& one : all) {
    if (one.is_ca && (last == nullptr || one.end > last->end)) last = &one;
  }
  if (last == nullptr || !is_due(*last, now)) return std::nullopt;
  return Trouble{Weight::note, Reason::ca_expiring,
                 concat({"the CA in ", last->file, now <= last->end ? " expires on " : " expired on ", last->end_text,
                         ", after which clients can reject the servers; renew or replace it, and give your clients the new certificate"})};
}

}  // namespace

std::string_view certificate_query() {
  constexpr std::string_view kScript =
#include "shell/certificate-validity.sh.inc"
      ;
  return kScript;
}

std::optional<Trouble> certificate_trouble(std::string_view output) {
  const std::optional<std::int64_t> time = decimal_value(output.substr(0, output.find('\n')));
  if (!time) return std::nullopt;
  const std::chrono::seconds now(*time);
  std::vector<Validity> all;
  for (const std::string_view line : split(output, '\n')) {
    if (std::optional<Validity> one = read_validity(line)) all.push_back(std::move(*one));
  }
  std::optional<Trouble> own = own_trouble(all, now);
  return own ? own : ca_trouble(all, now);
}

}  // namespace pvg
