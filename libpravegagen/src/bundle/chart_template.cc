#include "bundle/chart_template.h"

#include <utility>

#include "value/json_writer.h"

namespace pvg {

namespace {

// Helm deletes this text from the output of every template, so only a YAML escape sequence can produce it.
constexpr std::string_view kHelmNoValue = "<no value>";

bool has_no_value_text(std::string_view text) { return text.find(kHelmNoValue) != std::string_view::npos; }

std::string place_of(const ChartValue& value) { return value.name.empty() ? ".Release.Namespace" : ".Values." + value.name; }

std::string braces(const std::string& expression) { return "{{ " + expression + " }}"; }

// The caller puts the result into braces.
std::string choice_expression(const std::string& value, const std::map<std::int64_t, std::string>& choices) {
  std::string out;
  const std::string* previous = &choices.begin()->second;
  for (const auto& [count, text] : choices) {
    if (text != *previous) out += "if lt (int " + value + ") " + std::to_string(count) + " }}" + *previous + "{{ else ";
    previous = &text;
  }
  return out + "}}" + *previous + "{{ end";
}

std::string expression(const Slot& slot, const std::vector<ChartValue>& values) {
  const std::string value = place_of(values[slot.value]);
  const auto plus = [](const std::string& sum, std::int64_t constant) {
    if (constant == 0) return sum;
    return (constant > 0 ? "add " : "sub ") + sum + " " + std::to_string(constant > 0 ? constant : -constant);
  };
  switch (slot.rule) {
    case SlotRule::half: return slot.constant == 0 ? "div " + value + " 2" : plus("(div " + value + " 2)", slot.constant);
    case SlotRule::share: return "div (add " + value + " " + std::to_string(slot.constant - 1) + ") " + value;
    case SlotRule::processors: return "toString " + value + " | replace `m` `e-3` | ceil | max 2 | min 1024";
    case SlotRule::choice: return choice_expression(value, slot.choices);
    default: return plus(value, slot.constant);
  }
}

// What a checksum is computed of can be said by the values that it follows: it is another when one of them is.
std::string checksum_expression(std::string_view text, const std::vector<Slot>& slots, const std::vector<ChartValue>& values) {
  Value::List then;
  std::string now;
  for (const Slot& slot : slots) {
    then.push_back(values[slot.value].now);
    now += " " + place_of(values[slot.value]);
  }
  return "include \"pravegagen.checksum\" (list \"" + std::string(text) + "\" `" + compact_json(Value(std::move(then))) + "` (list" + now +
         "))";
}

// Writes trees with marks in them, then the templates in the place of the marks.
class Writer {
 public:
  Writer(const Value& object, const Slots& slots, const std::vector<ChartValue>& values) : slots_(slots), values_(values) {
    const std::string plain = object_yaml(object);
    while (plain.find(mark_) != std::string::npos) mark_ += 'x';
    text_ = object_yaml(marked(object));
  }

  [[nodiscard]] std::string take() {
    std::string out;
    std::string_view rest = text_;
    for (std::size_t at = rest.find(mark_); at != std::string_view::npos; at = rest.find(mark_)) {
      out += literal_text(rest.substr(0, at));
      rest.remove_prefix(at + mark_.size());
      const std::size_t end = rest.find('_');
      const Part& part = parts_[static_cast<std::size_t>(std::stoul(std::string(rest.substr(0, end))))];
      rest.remove_prefix(end + 1);
      if (part.only_with.empty()) {
        out += part.text;
        continue;
      }
      // A member that is not there while its value is empty: the whole line.
      const std::size_t line = out.rfind('\n') + 1;
      const std::string key = out.substr(line);
      const std::string indent = key.substr(0, key.find_first_not_of(' '));
      out.erase(line);
      out += indent + "{{- if " + part.only_with + " }}\n" + key + part.text + "\n" + indent + "{{- end }}";
    }
    return out + literal_text(rest);
  }

 private:
  struct Part {
    std::string text;
    std::string only_with;
  };

  std::string mark(Part part) {
    parts_.push_back(std::move(part));
    return mark_ + std::to_string(parts_.size() - 1) + "_";
  }

  Value marked(const Value& value) {
    const auto found = slots_.find(&value);
    if (found != slots_.end()) return marked_scalar(value, found->second);
    if (value.is_map()) {
      Value::Map members;
      for (const Member& member : value.members()) members.push_back({marked_text(member.key), {}, marked(member.value)});
      return Value(std::move(members));
    }
    if (value.is_list()) {
      Value::List items;
      for (const Value& item : value.items()) items.push_back(marked(item));
      return Value(std::move(items));
    }
    return value.is_string() ? Value(marked_text(value.string())) : value;
  }

  std::string marked_text(const std::string& text) { return has_no_value_text(text) ? mark({"\"" + quoted(text) + "\"", ""}) : text; }

  // A text of several lines keeps its form, with a mark for each slot. One line is written here, in quotes, since a value may be one
  // that YAML would take for something else.
  Value marked_scalar(const Value& scalar, const std::vector<Slot>& slots) {
    const std::string text = scalar_text(scalar);
    const bool lines = text.find('\n') != std::string::npos && !has_no_value_text(text);
    std::string out;
    std::size_t at = 0;
    for (std::size_t i = 0; i < slots.size();) {
      const Slot& slot = slots[i];
      const std::string_view between = std::string_view(text).substr(at, slot.begin - at);
      std::vector<Slot> same;
      for (; i < slots.size() && slots[i].begin == slot.begin; ++i) same.push_back(slots[i]);
      const std::string inserted = braces(slot.rule == SlotRule::checksum
                                              ? checksum_expression(std::string_view(text).substr(slot.begin, slot.length), same, values_)
                                              : expression(slot, values_));
      out += lines ? std::string(between) + mark({inserted, ""}) : quoted(between) + inserted;
      at = slot.begin + slot.length;
    }
    const std::string_view after = std::string_view(text).substr(at);
    if (lines) return Value(out + std::string(after));
    const ChartValue& first = values_[slots.front().value];
    const bool may_lack = first.form == ValueForm::storage_class && first.now == Value("");
    if (!scalar.is_string()) return Value(mark({out, ""}));
    return Value(mark({"\"" + out + quoted(after) + "\"", may_lack ? place_of(first) : ""}));
  }

  // As it stands between double quotes, which JSON and YAML have in common.
  static std::string quoted(std::string_view text) {
    std::string all = compact_json(Value(text));
    while (has_no_value_text(all)) all.replace(all.find(kHelmNoValue), 1, "\\u003c");
    return literal_text(std::string_view(all).substr(1, all.size() - 2));
  }

  const Slots& slots_;
  const std::vector<ChartValue>& values_;
  std::string mark_ = "slot";
  std::string text_;
  std::vector<Part> parts_;
};

}  // namespace

std::string template_text(const Value& object, const Slots& slots, const std::vector<ChartValue>& values) {
  return Writer(object, slots, values).take();
}

std::string count_expression(const Value& count, const Slots& slots, const std::vector<ChartValue>& values) {
  const auto found = slots.find(&count);
  return found == slots.end() ? scalar_text(count) : expression(found->second.front(), values);
}

std::string literal_text(std::string_view text) {
  std::string out;
  for (std::size_t at = text.find("{{"); at != std::string_view::npos; at = text.find("{{")) {
    out.append(text.substr(0, at)).append("{{ `{{` }}");
    text.remove_prefix(at + 2);
  }
  return out.append(text);
}

std::string_view checksum_helper() {
  return "{{/* Takes a checksum, the original values that it covers, and the current values. Returns a new checksum if the values differ. "
         "*/}}\n"
         "{{- define \"pravegagen.checksum\" -}}\n"
         "{{- $sum := index . 0 }}{{- $now := toJson (index . 2) }}\n"
         "{{- if eq $now (index . 1) }}{{ $sum }}{{ else }}{{ trunc (len $sum) (sha256sum (print $sum $now)) }}{{ end }}\n"
         "{{- end }}\n";
}

}  // namespace pvg
