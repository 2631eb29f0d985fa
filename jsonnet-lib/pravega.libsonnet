// Jsonnet library for Pravega: constructors for the custom resources, the sizes of `pravegagen init`, and render(), which returns the
// generated Kubernetes objects keyed by component and role.
//
//   local pravega = import 'pravega.libsonnet';
//   pravega.render([pravega.cluster.new('pravega') + pravega.cluster.withSegmentStoreReplicas(3), ...])
//   + { controller+: { deployment+: { metadata+: { labels+: { team: 'streams' } } } } }
//
// render() requires `pravegagen jsonnet`. Everything else works with any Jsonnet implementation.
local constructors = import 'constructors.libsonnet';

// list() sorts objects in the same order as pravegagen: by these groups of roles, then by component, then by name.
local groups = [
  ['serviceAccount', 'role', 'roleBinding', 'clusterRole', 'clusterRoleBinding'],
  ['agent', 'ca', 'certificate', 'configMap', 'issuer', 'logging', 'secret', 'selfSignedIssuer', 'streams', 'topology', 'users', 'variables'],
  ['volume'],
  ['claim'],
  ['adminService', 'externalService', 'externalServices', 'headlessService', 'service'],
  ['networkPolicy'],
  ['disruptionBudget'],
  ['sizeJob'],
  ['deployment', 'statefulSet', 'statefulSets'],
  ['autoscaler'],
  ['streamsJob'],
  ['podMonitor', 'alerts', 'dashboard'],
];
local roles = std.flattenArrays(groups);
local components = ['zookeeper', 'bookie', 'autoRecovery', 'longTermStorage', 'segmentStore', 'controller', 'pravega'];

// Returns all Kubernetes objects nested in the value. Null values are skipped.
local below(value) =
  if value == null then []
  else if std.objectHas(value, 'apiVersion') && std.objectHas(value, 'kind') then [value]
  else std.flattenArrays([below(value[key]) for key in std.objectFields(value)]);

local has(object, key) = std.objectHas(object, key) && object[key] != null;

// known() returns a component's objects that have one of the roles in the group. added() returns the objects that you added under
// other keys, which list() puts last.
local known(objects, component, group) =
  [below(objects[component][role]) for role in group if has(objects, component) && has(objects[component], role)];
local added(objects, component) =
  if !has(objects, component) || !std.member(components, component) then [below(objects[component])]
  else [below(objects[component][key]) for key in std.objectFields(objects[component]) if !std.member(roles, key)];

local place(object) =
  (if std.objectHas(object.metadata, 'namespace') then object.metadata.namespace else '') + ' ' + object.metadata.name;

local inOrder(objects) =
  local clusters = if has(objects, 'clusters') then objects.clusters else {};
  local all = [objects] + [clusters[name] for name in std.objectFields(clusters) if has(clusters, name)];
  std.flattenArrays(
    [
      std.sort(std.flattenArrays(std.flattenArrays([known(one, component, group) for one in all])), place)
      for group in groups
      for component in components
    ]
    + std.flattenArrays([added(one, component) for one in all for component in std.objectFields(one) if component != 'clusters'])
  );

constructors {
  init:: import 'init.libsonnet',
  sizes:: import 'sizes.libsonnet',

  // Renders the custom resources as one deployment and returns {controller: {deployment: ...}, ...}. An invalid resource raises a
  // Jsonnet error. The argument is a resource, an array of resources, or YAML text: render(importstr 'cluster.yaml').
  render(resources)::
    local compile = std.native('pravegagen.render');
    local text =
      if std.isString(resources) then resources
      else std.manifestJsonEx({ apiVersion: 'v1', kind: 'List', items: if std.isArray(resources) then resources else [resources] }, '');
    if compile == null then error "render() requires 'pravegagen jsonnet'; with another Jsonnet implementation, import the output of 'pravegagen render -o map' instead"
    else std.parseJson(compile(text)),

  // Wraps an array of resources, or the result of render(), in a List that kubectl can apply.
  list(objects):: {
    apiVersion: 'v1',
    kind: 'List',
    items: if std.isArray(objects) then objects else inOrder(objects),
  },
}
