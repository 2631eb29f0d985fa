#include "definitions/cel_changes.h"

#include <string_view>

#include "catalog/immutable_options.h"
#include "catalog/properties.h"
#include "schema/pass_through_type.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The API server skips a rule on `spec` if either object has no spec, and such a rule cannot read the status. The operator can reject a
// change that the API server has admitted, so these rules admit any change of a stalled resource. The operator then protects the data.
CelChange resource_rule(std::string_view at, const std::string& rule, std::string message) {
  return {std::string(at),
          rule +
              " || has(oldSelf.status) && has(oldSelf.status.conditions) && "
              "oldSelf.status.conditions.exists(c, c.type == 'Stalled' && c.status == 'True')",
          std::move(message), true};
}

// A rollback of an unfinished upgrade is recognized by the status. Our operator, which sets observedGeneration, reports only a version that
// has run, so any version from that one on is admitted.
CelChange no_downgrade(std::string_view at) {
  constexpr std::string_view kThreeNumbers = R"([0-9]+\\.[0-9]+\\.[0-9]+)";
  std::string rule;
  std::string path = ".spec";
  const auto is_unset = [&] { rule += concat({"!has(self", path, ") || !has(oldSelf", path, ") || "}); };
  is_unset();
  for (const std::string_view part : split(at, '.')) {
    path += concat({".", part});
    is_unset();
  }
  const auto numbers = [&](std::string_view version) {
    return concat({"[", version, ".find('", kThreeNumbers, "').split('.').map(n, int(n))]"});
  };
  const auto is_at_least = [&](std::string_view old) {
    return concat({"!", old, ".matches('^v?", kThreeNumbers, "') || ", numbers("self" + path), ".all(new, ", numbers(old),
                   ".all(old, new[0] > old[0] || new[0] == old[0] && (new[1] > old[1] || new[1] == old[1] && new[2] >= old[2])))"});
  };
  rule += concat({"has(oldSelf.status) && has(oldSelf.status.currentVersion) && self", path, " == oldSelf.status.currentVersion || !self",
                  path, ".matches('^v?", kThreeNumbers, "') || ", is_at_least("oldSelf" + path),
                  " || has(oldSelf.status) && has(oldSelf.status.observedGeneration) && (!has(oldSelf.status.currentVersion) || ",
                  is_at_least("oldSelf.status.currentVersion"), ")"});
  return resource_rule(at, rule, "downgrades are not supported, because an older version might not read data written by a newer one");
}

std::string same(std::string_view field) {
  const std::string name(field);
  return "has(self." + name + ") == has(oldSelf." + name + ") && (!has(self." + name + ") || self." + name + " == oldSelf." + name + ")";
}

CelChange same_place(std::string_view at, std::string_view field) {
  return {std::string(at), same(field),
          "data loss: " + std::string(field) + " cannot be changed, because existing data is not moved to the new storage location"};
}

// What of a kind of storage says where the data is.
void add_places(const Table& table, const std::string& at, std::vector<CelChange>& out) {
  for (const Field& row : table.fields) {
    const std::string below = at + "." + std::string(row.name);
    if (row.type == FieldType::object) {
      add_places(row.table(), below, out);
    } else if (row.type == FieldType::text && says_where_data_is(row.name)) {
      out.push_back(same_place(at, row.name));
    } else if (const auto type = parse_pass_through_type(row.facts.kubernetes); type && !type->list) {
      for (const KubernetesField& field : fields_of(type->type)) {
        if (says_where_data_is(field.name())) out.push_back(same_place(below, field.name()));
      }
    }
  }
}

void add_storage(std::vector<CelChange>& out) {
  const std::string at = "pravega.longtermStorage";
  for (const Field& kind : table_of<LongTermStorage>().fields) {
    out.push_back({at, "has(self." + std::string(kind.name) + ") == has(oldSelf." + std::string(kind.name) + ")",
                   "data loss: the type of long-term storage cannot be changed, because existing data is not moved"});
  }
  add_places(table_of<LongTermStorage>(), at, out);
}

std::string quoted_cel(std::string_view text) {
  std::string out = "'";
  for (const char c : text) {
    if (c == '\'' || c == '\\') out += '\\';
    out += c;
  }
  return out + "'";
}

// Returns the value of an option of `self` or `oldSelf`, or its default. An older name takes precedence. `at` is the path of the options.
std::string value_of(const Property& property, std::string_view whose, std::string_view at) {
  std::string options = concat({whose, ".spec"});
  std::string has = "has(" + options + ")";
  for (const std::string_view part : split(at, '.')) {
    options += concat({".", part});
    has += " && has(" + options + ")";
  }
  const std::string otherwise = quoted_cel(default_in_image(property));
  std::string out = "(!(" + has + ") ? " + otherwise + " : ";
  const auto add = [&](std::string_view name) {
    const std::string key = quoted_cel(name);
    out.append(key).append(" in ").append(options).append(" ? ").append(options).append("[").append(key).append("] : ");
  };
  for (const PropertyAlias& alias : aliases_of(property)) add(alias.name());
  add(property.key());
  return out + otherwise + ")";
}

void add_options(Product product, std::string_view at, std::vector<CelChange>& out) {
  for (const Property& property : properties_of(product)) {
    if (!is_immutable_option(property) || property.immutable == Immutable::unknown) continue;
    const std::string is = value_of(property, "self", at);
    const std::string was = value_of(property, "oldSelf", at);
    std::string rule = is + " == " + was;
    const std::string db = " == " + quoted_cel(kDbLedgerStorage);
    if (only_adds_directories(property, "/a", "/a,/b")) {
      const std::string storage = value_of(*find_property(product, kLedgerStorageOption).property, "self", at);
      rule += " || " + is + ".startsWith(" + was + " + ',') && !(" + storage + db + ")";
    }
    if (property.key() == kLedgerStorageOption) rule = "(" + is + db + ") == (" + was + db + ")";
    const std::string_view limit = only_adds_directories(property, "/a", "/a,/b")
                                       ? " can only be changed by appending directories (and not at all with DbLedgerStorage)"
                                   : property.key() == kLedgerStorageOption ? " cannot be changed to or from DbLedgerStorage"
                                                                            : " cannot be changed after the cluster is created";
    out.push_back(resource_rule(at, rule, concat({"the option ", property.key(), limit, ", because existing data depends on it"})));
  }
}

}  // namespace

std::vector<CelChange> server_change_rules(const KnownKind& known) {
  std::vector<CelChange> out;
  if (known.spec == kPravegaCluster.spec) {
    out.push_back(no_downgrade("version"));
    add_storage(out);
    add_options(Product::pravega, "pravega.options", out);
  } else if (known.spec == kBookkeeperCluster.spec) {
    out.push_back(no_downgrade("version"));
    add_options(Product::bookkeeper, "options", out);
  } else if (known.spec == kZookeeperCluster.spec) {
    out.push_back(no_downgrade("image.tag"));
    out.push_back(resource_rule(
        "replicas",
        "[[self, oldSelf].map(s, has(s.spec) && has(s.spec.replicas) ? s.spec.replicas : 3)].all(n, n[0] >= n[1] || "
        "(n[0] >= 3 || n[1] < 3) && 2 * n[0] > n[1])",
        "to preserve the quorum, each scale-down must keep at least 3 ZooKeeper servers and more than half of the current number"));
    out.push_back(resource_rule(
        "tls.quorum",
        "[[self, oldSelf].map(s, !has(s.spec) || !has(s.spec.tls) ? 0 : !has(s.spec.tls.quorum) ? 3 : s.spec.tls.quorum == 'plain' ? 0 : "
        "s.spec.tls.quorum == 'accept' ? 1 : s.spec.tls.quorum == 'prefer' ? 2 : 3)].all(n, n[0] - n[1] <= 1 && n[1] - n[0] <= 1)",
        "tls.quorum must change one step at a time (plain, accept, prefer, require); otherwise the ZooKeeper servers cannot "
        "communicate during the rolling restart"));
  }
  return out;
}

}  // namespace pvg
