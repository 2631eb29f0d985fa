# Argo CD health checks for the three custom resources. Apply this file to the argocd-cm ConfigMap with `kubectl patch`. You need it
# only if you apply the custom resources themselves and an operator writes their status; rendered manifests use Argo CD's built-in
# checks. Argo CD has a built-in check only for ZookeeperCluster, and that check does not report errors.
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
  namespace: argocd
data:
  resource.customizations.health.pravega.pravega.io_PravegaCluster: &health |
    local health = {status = "Progressing", message = "no status yet"}
    if obj.status == nil or obj.status.conditions == nil then return health end
    local conditions = {}
    for _, condition in ipairs(obj.status.conditions) do
      conditions[condition.type] = condition.status == "True" and condition or nil
    end
    local function tell(status, condition, otherwise)
      local text = condition.message or ""
      if condition.reason ~= nil and condition.reason ~= "" then text = condition.reason .. (text ~= "" and ": " .. text or "") end
      return {status = status, message = text ~= "" and text or otherwise}
    end
    -- Only the pravegagen operator sets observedGeneration, Stalled, Reconciling and Ready.
    if obj.status.observedGeneration ~= nil then
      if obj.status.observedGeneration < (obj.metadata.generation or 0) then
        return {status = "Progressing", message = "the operator has not seen the latest change"}
      end
      if conditions.Stalled then return tell("Degraded", conditions.Stalled, "stalled") end
      if conditions.Reconciling then return tell("Progressing", conditions.Reconciling, "reconciling") end
      for _, condition in ipairs(obj.status.conditions) do
        if condition.type == "Ready" then return tell(conditions.Ready and "Healthy" or "Progressing", condition, "") end
      end
    end
    if conditions.Error then return tell("Degraded", conditions.Error, "error") end
    if conditions.RollbackInProgress then return tell("Progressing", conditions.RollbackInProgress, "rolling back") end
    if conditions.Upgrading then return tell("Progressing", conditions.Upgrading, "upgrading") end
    if conditions.PodsReady then return {status = "Healthy", message = "all pods are ready"} end
    health.message = (obj.status.readyReplicas or 0) .. " of " .. (obj.status.replicas or "?") .. " pods are ready"
    return health
  resource.customizations.health.bookkeeper.pravega.io_BookkeeperCluster: *health
  resource.customizations.health.zookeeper.pravega.io_ZookeeperCluster: *health
