#include "commands/guard_settings.h"

#include <string_view>

#include "operations/guarded_settings.h"
#include "text/trim.h"

namespace cli {

namespace {

// guard::needs_permit() must return true for every update that these rules can reject.
constexpr std::string_view kWorkloadRules = R"yaml(  matchConstraints:
    resourceRules:
    - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, deployments]}
  variables:
  - name: versions
    expression: >-
      [oldObject, object].map(o, o.metadata.?annotations[?'pravegagen.io/zookeeper-version'].orValue(
      (o.spec.template.spec.containers.filter(c, c.name in ['zookeeper', 'bookie', 'pravega-segmentstore', 'pravega-controller'])
      .map(c, c.?image.orValue('').split('@')[0].find(':[^:/]*$')) + [''])[0]).find('^:?v?[0-9]{1,9}([.][0-9]{1,9}){2}').findAll('[0-9]+'))
  - name: isDowngrade
    expression: >-
      variables.versions.all(v, size(v) == 3) &&
      ([0, 1, 2].map(i, int(variables.versions[1][i]) - int(variables.versions[0][i])).filter(step, step != 0) + [0])[0] < 0
  - name: isUnfinished
    expression: >-
      [dyn(oldObject.status)].exists(s, s.?observedGeneration.orValue(0) < oldObject.metadata.generation ||
      s.?updatedReplicas.orValue(0) < s.?replicas.orValue(0) || s.?readyReplicas.orValue(0) < oldObject.spec.replicas &&
      (s.?currentRevision.orValue('') != s.?updateRevision.orValue('') || oldObject.metadata.generation == 1 && !has(s.readyReplicas)))
  - name: claims
    expression: >-
      [oldObject, object].map(o, (o.spec.template.spec.?volumes.orValue([]).filter(v, v.name == 'tier2')
      .map(v, v.?persistentVolumeClaim.?claimName.orValue('')) + [''])[0])
  validations:
  - expression: '!variables.isDowngrade || variables.isUnfinished'
    messageExpression: >-
      'a downgrade from ' + variables.versions[0].join('.') + ' to ' + variables.versions[1].join('.') +
      ' is not supported, because the older version might not read the data. Restore the version, or see `pravegagen guard --help`'
    reason: Forbidden
  - expression: variables.claims[0] == variables.claims[1]
    message: >-
      long-term storage cannot change to another volume, because the existing data is not moved.
      Restore the previous location, or see `pravegagen guard --help`
    reason: Forbidden
  matchConditions:
  - name: is-server
    expression: >-
      oldObject.spec.template.?metadata.?labels.?kind.orValue('') == 'ZookeeperMember' ||
      oldObject.spec.selector.?matchLabels.orValue({}).exists(key, key in ['bookkeeper_cluster', 'pravega_cluster'])
)yaml";

constexpr std::string_view kConfigHead = R"yaml(  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [configmaps]}
  variables:
  # A row has the component, the default, the pattern of the compared part, and the names in order of precedence.
  - name: settings
    expression: >-
      [
)yaml";

constexpr std::string_view kConfigRules = R"yaml(      ]
  - name: component
    expression: >-
      'zoo.cfg' in oldObject.data ? 'zookeeper' : 'BK_useHostNameAsBookieID' in oldObject.data ? 'bookie' :
      'CONTROLLER_URL' in oldObject.data ? 'segmentStore' : 'controller'
  - name: assignments
    expression: >-
      [oldObject.data, object.?data.orValue({})].map(d, d.map(key, [string(key), string(d[key])]) +
      (d[?'JAVA_OPTS'].orValue('').split(' ') + d[?'zoo.cfg'].orValue('').split('\n') + d[?'env.sh'].orValue('').split('\n'))
      .map(word, word.split('=', 2)).filter(pair, size(pair) == 2))
  # A change has the name, the old value and the new value.
  - name: changes
    expression: >-
      variables.settings.filter(row, row[0] == variables.component).map(row, [row[3].find('[^ ]*$')] + variables.assignments
      .map(pairs, (row[3].split(' ').map(name, pairs.filter(pair, pair[0] == name).map(pair, string(pair[1])))
      .filter(found, size(found) > 0) + [[string(row[1])]])[0]).map(found, found[size(found) - 1].find(row[2]))).filter(c, c[1] != c[2])
  # The client Service, the headless Service and the members of one ZookeeperCluster are the same ensemble.
  - name: ensembles
    expression: >-
      [oldObject.data, object.?data.orValue({})].map(d, string(d[?'ZK_URL'].orValue('')).find('^[^:,;]*').split('.')).map(labels,
      size(labels) > 1 && labels[1].endsWith('-headless') ? labels[1] : labels[0]).map(name, (name + '.').replace('-headless.', '-client.'))
  - name: rejected
    expression: >-
      variables.changes.filter(c, c[0] != 'CLUSTER_SIZE' && !(c[0] == 'ZK_URL' && variables.ensembles[0] == variables.ensembles[1]) &&
      !(c[0] == 'BK_ledgerDirectories' && c[2].startsWith(c[1] + ',')) &&
      !(c[0] == 'BK_ledgerStorageClass' && !(c[1] + c[2]).contains('.DbLedgerStorage'))).map(c, string(c[0]).replace('-D', ''))
  validations:
  - expression: size(variables.rejected) == 0
    messageExpression: >-
      variables.rejected.join(', ') + ' cannot change, because the servers would not find their existing data. ' +
      'Restore the previous value, or see `pravegagen guard --help`'
    reason: Forbidden
  - expression: >-
      object.?data.?BK_allowStorageExpansion.orValue('') == 'true' || variables.changes.all(c, c[0] != 'BK_ledgerDirectories')
    message: the bookies would not start with a new ledger directory. Run `pravegagen apply FILE`, which adds it safely
    reason: Forbidden
  - expression: >-
      variables.changes.all(c, c[0] != 'CLUSTER_SIZE' || int(c[2]) > int(c[1]) || int(c[2]) >= 3 && int(c[2]) * 2 > int(c[1]))
    message: >-
      this scale-down leaves ZooKeeper without a quorum or with fewer than three members. Restore `replicas` in the ZookeeperCluster
    reason: Forbidden
  matchConditions:
  - name: configures-server
    expression: >-
      has(oldObject.data) && ('zoo.cfg' in oldObject.data && oldObject.metadata.name.endsWith('-configmap') &&
      oldObject.data[?'env.sh'].orValue('').contains('\nADMIN_SERVER_HOST=') || 'ZK_URL' in oldObject.data &&
      (oldObject.metadata.?labels.?pravega_cluster.hasValue() ||
      'BK_useHostNameAsBookieID' in oldObject.data && oldObject.metadata.name.endsWith('-bookie')))
)yaml";

// A permit counts only in the update that sets it, so a forgotten one has no effect.
constexpr std::string_view kCommonConditions = R"yaml(  - name: has-no-owner
    expression: '!has(oldObject.metadata.ownerReferences) && !has(object.metadata.ownerReferences)'
  - name: has-no-new-permit
    expression: >-
      [[oldObject, object].map(o, o.metadata.?annotations[?'pravegagen.io/permit-change'].orValue(''))].all(p, p[1] == '' || p[1] == p[0])
)yaml";

// The rules must end with their match conditions.
std::string bound_policy(std::string_view name, std::string_view rules) {
  constexpr std::string_view kKind = "---\napiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingAdmissionPolicy";
  const std::string metadata = pvg::concat({"\nmetadata:\n  name: ", name, "\nspec:\n"});
  return pvg::concat({kKind, metadata, "  failurePolicy: Fail\n", rules, kCommonConditions, kKind, "Binding", metadata,
                      "  policyName: ", name, "\n  validationActions: [Deny]\n"});
}

}  // namespace

std::string settings_policies() {
  std::string rows;
  for (const pvg::guard::GuardedSetting& one : pvg::guard::guarded_settings()) {
    rows += pvg::concat({"      ['", component_text(one.component), "', '", one.otherwise, "', '",
                         one.ends.empty() ? ".*" : pvg::concat({"[^", one.ends, "]*"}), "', '", pvg::join(one.names, " "), "'],\n"});
  }
  return bound_policy("pravegagen-guard-workloads", kWorkloadRules) +
         bound_policy("pravegagen-guard-settings", pvg::concat({kConfigHead, rows, kConfigRules}));
}

}  // namespace cli
