#include "catalog/properties.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdlib>
#include <limits>

#include "schema/value_text.h"

namespace pvg {

namespace {

constexpr std::uint16_t kNever = Property::kNever;

// A property as the generated file spells it. It exists at compile time only: pack() makes the table of it.
struct Row {
  struct Alias {
    std::string_view name = {};
    std::uint16_t since = 0;
  };
  static constexpr std::size_t kMostAliases = 2;

  Property property = {};
  std::string_view key = {};
  std::string_view otherwise_value = {};
  std::string_view allowed = {};
  std::string_view replacement = {};
  std::string_view relations = {};
  std::string_view comment = {};
  std::array<Alias, kMostAliases> older = {};

  constexpr Row otherwise(std::string_view value) const {
    Row r = *this;
    r.otherwise_value = value;
    return r;
  }
  constexpr Row in(PropertyUnit unit) const {
    Row r = *this;
    r.property.unit = unit;
    return r;
  }
  constexpr Row at_least(std::int64_t number) const {
    Row r = *this;
    r.property.least = number;
    return r;
  }
  constexpr Row advised(std::int64_t number) const {
    Row r = at_least(number);
    r.property.advised = true;
    return r;
  }
  constexpr Row at_most(std::int64_t number) const {
    Row r = *this;
    r.property.most = number;
    return r;
  }
  constexpr Row one_of(std::string_view values) const {
    Row r = *this;
    r.allowed = values;
    return r;
  }
  constexpr Row or_other() const {
    Row r = *this;
    r.property.others = true;
    return r;
  }
  constexpr Row strict() const {
    Row r = *this;
    r.property.strict = true;
    return r;
  }
  constexpr Row immutable(Immutable kind) const {
    Row r = *this;
    r.property.immutable = kind;
    return r;
  }
  constexpr Row secret() const {
    Row r = *this;
    r.property.secret = true;
    return r;
  }
  constexpr Row alias(std::string_view name, std::uint16_t release) const {
    Row r = *this;
    r.older.at(r.property.aliases++) = {name, release};
    return r;
  }
  constexpr Row since(std::uint16_t release) const {
    Row r = *this;
    r.property.since = release;
    return r;
  }
  constexpr Row removed(std::uint16_t release) const {
    Row r = *this;
    r.property.removed = release;
    return r;
  }
  constexpr Row image(std::uint16_t from, std::uint16_t until) const {
    Row r = *this;
    r.property.image_since = from;
    r.property.image_until = until;
    return r;
  }
  constexpr Row effect(Effect kind, std::uint16_t release) const {
    Row r = *this;
    r.property.effect = kind;
    r.property.effect_since = release;
    return r;
  }
  constexpr Row instead(std::string_view what) const {
    Row r = *this;
    r.replacement = what;
    return r;
  }
  constexpr Row needs(std::string_view column) const {
    Row r = *this;
    r.relations = column;
    return r;
  }
  constexpr Row note(std::string_view words) const {
    Row r = *this;
    r.comment = words;
    return r;
  }
};

template <typename Number>
constexpr Row limited(Row row) {
  row.property.least = std::numeric_limits<Number>::min();
  row.property.most = std::numeric_limits<Number>::max();
  return row;
}

constexpr Row row(Product product, PropertyReader reader, PropertyType type, std::string_view key) {
  Row made;
  made.key = key;
  made.property.product = product;
  made.property.reader = reader;
  made.property.type = type;
  made.property.removed = kNever;
  made.property.image_until = kNever;
  return type == PropertyType::int32 ? limited<std::int32_t>(made) : limited<std::int64_t>(made);
}
constexpr Row pravega(PropertyReader reader, PropertyType type, std::string_view key) { return row(Product::pravega, reader, type, key); }
constexpr Row bookkeeper(PropertyReader reader, PropertyType type, std::string_view key) {
  return row(Product::bookkeeper, reader, type, key);
}
constexpr Row zookeeper(PropertyReader reader, PropertyType type, std::string_view key) {
  return row(Product::zookeeper, reader, type, key);
}

constexpr std::uint16_t r(int minor, int patch = 0) { return release_number(minor, patch); }

constexpr auto rows() {
  using enum PropertyReader;
  using enum PropertyType;
  using enum PropertyUnit;
  return std::to_array<Row>({
#include "catalog/properties.inc"
  });
}

struct Sizes {
  std::size_t text = 0;
  std::size_t rows = 0;
  std::size_t aliases = 0;
};

consteval Sizes sizes() {
  Sizes out;
  for (const Row& row : rows()) {
    for (const std::string_view text : {row.key, row.otherwise_value, row.allowed, row.replacement, row.relations, row.comment}) {
      out.text += text.size();
    }
    for (const Row::Alias& alias : row.older) out.text += alias.name.size();
    out.aliases += row.property.aliases;
    ++out.rows;
  }
  return out;
}

constexpr Sizes kSizes = sizes();
constexpr std::size_t kProducts = 3;

constexpr std::size_t kSlots = std::bit_ceil(2 * (kSizes.rows + kSizes.aliases));

// Where the search for a name begins. Its end tells most apart.
constexpr std::size_t first_slot(std::string_view name) {
  constexpr std::size_t kTelling = 16;
  auto hash = static_cast<std::uint32_t>(name.size());
  for (const char c : name.substr(name.size() - std::min(name.size(), kTelling))) hash = 33 * hash + static_cast<unsigned char>(c);
  return hash % kSlots;
}

struct Packed {
  std::array<char, kSizes.text> text = {};
  std::array<Property, kSizes.rows> properties = {};
  std::array<PropertyAlias, kSizes.aliases> aliases = {};  // of each property, side by side
  std::array<std::size_t, kProducts + 1> first_row = {};   // of each product
  std::array<std::uint16_t, kSlots> slots = {};            // a hash table of the properties, from 1 on, and then the aliases

  [[nodiscard]] constexpr std::string_view view(Property::Text of) const { return {text.data() + of.at, of.size}; }
};

struct Packer {
  Packed packed;
  std::size_t text = 0;
  std::size_t aliases = 0;

  constexpr Property::Text keep(std::string_view value) {
    if (value.size() > 0xFFFU || text > 0xFFFFFU) std::abort();  // a text is too long for the table: no constant
    Property::Text out{};
    out.at = static_cast<std::uint32_t>(text) & 0xFFFFFU;
    out.size = static_cast<std::uint32_t>(value.size()) & 0xFFFU;
    for (const char c : value) packed.text.at(text++) = c;
    return out;
  }

  constexpr void take(const Row& row, std::size_t index) {
    Property property = row.property;
    property.key_text = keep(row.key);
    property.otherwise_text = keep(row.otherwise_value);
    property.allowed_text = keep(row.allowed);
    property.instead_text = keep(row.replacement);
    property.needs_text = keep(row.relations);
    property.note_text = keep(row.comment);
    property.first_alias = static_cast<std::uint16_t>(aliases);
    for (std::size_t i = 0; i < property.aliases; ++i) {
      packed.aliases.at(aliases++) = {keep(row.older.at(i).name), static_cast<std::uint16_t>(index), row.older.at(i).since};
    }
    packed.properties.at(index) = property;
    packed.first_row.at(static_cast<std::size_t>(property.product) + 1) = index + 1;
  }
};

consteval Packed pack() {
  Packer packer;
  std::size_t index = 0;
  for (const Row& row : rows()) packer.take(row, index++);
  Packed& packed = packer.packed;
  for (std::size_t i = 0; i < kSizes.rows + kSizes.aliases; ++i) {
    std::size_t slot =
        first_slot(packed.view(i < kSizes.rows ? packed.properties.at(i).key_text : packed.aliases.at(i - kSizes.rows).name_text));
    while (packed.slots.at(slot) != 0) slot = (slot + 1) % kSlots;
    packed.slots.at(slot) = static_cast<std::uint16_t>(i + 1);
  }
  return packed;
}

constexpr Packed kPacked = pack();

consteval std::size_t count_prefixes() {
  std::size_t count = 0;
  for (const Row& row : rows()) count += row.key.ends_with('*') ? 1U : 0U;
  return count;
}

// The rows whose key is a prefix.
constexpr auto kPrefixes = [] {
  std::array<std::uint16_t, count_prefixes()> out = {};
  std::size_t at = 0;
  std::uint16_t index = 0;
  for (const Row& row : rows()) {
    if (row.key.ends_with('*')) out.at(at++) = index;
    ++index;
  }
  return out;
}();

const Property* find_prefix(Product product, std::string_view name) {
  const Property* longest = nullptr;
  for (const std::uint16_t index : kPrefixes) {
    const Property& property = kPacked.properties[index];
    if (property.product != product) continue;
    const std::string_view prefix = property.key().substr(0, property.key().size() - 1);
    if (name.starts_with(prefix) && (longest == nullptr || longest->key().size() < property.key().size())) longest = &property;
  }
  return longest;
}

}  // namespace

std::string_view Property::key() const { return kPacked.view(key_text); }
std::string_view Property::otherwise() const { return kPacked.view(otherwise_text); }
std::string_view Property::allowed() const { return kPacked.view(allowed_text); }
std::string_view Property::instead() const { return kPacked.view(instead_text); }
std::string_view Property::needs() const { return kPacked.view(needs_text); }
std::string_view Property::note() const { return kPacked.view(note_text); }
std::string_view PropertyAlias::name() const { return kPacked.view(name_text); }

FoundProperty find_property(Product product, std::string_view name) {
  for (std::size_t slot = first_slot(name); kPacked.slots[slot] != 0; slot = (slot + 1) % kSlots) {
    const std::size_t index = kPacked.slots[slot] - 1U;
    const PropertyAlias* alias = index < kSizes.rows ? nullptr : &kPacked.aliases[index - kSizes.rows];
    const Property& property = kPacked.properties[alias != nullptr ? alias->property : index];
    if (property.product == product && (alias != nullptr ? alias->name() : property.key()) == name) return {&property, alias};
  }
  return {find_prefix(product, name), nullptr};
}

bool is_secret_property(Product product, std::string_view name) {
  const FoundProperty found = find_property(product, name);
  return found ? found.property->secret : is_secret_key(name);
}

std::span<const Property> properties_of(Product product) {
  const auto number = static_cast<std::size_t>(product);
  return std::span(kPacked.properties).subspan(kPacked.first_row[number], kPacked.first_row[number + 1] - kPacked.first_row[number]);
}

std::span<const PropertyAlias> aliases_of(const Property& property) {
  return std::span(kPacked.aliases).subspan(property.first_alias, property.aliases);
}

}  // namespace pvg
