# shellcheck shell=dash
# Sets PUBLISHED_ADDRESS and PUBLISHED_PORT from the segment store's own Service, if external access is enabled.

query() { # PATH FILTER
    local account=/var/run/secrets/kubernetes.io/serviceaccount
    sed 's/^/Authorization: Bearer /' $account/token |
        curl -fsS --noproxy '*' -m 10 --cacert $account/ca.crt -H @- "https://kubernetes.default.svc/api/v1/$1" | jq -r "first($2) // empty"
}

read_external_address() {
    local service node
    service=$(query "namespaces/$POD_NAMESPACE/services/$POD_NAME" .)
    field() { printf %s "$service" | jq -r "$1 // empty"; }
    PUBLISHED_ADDRESS=$(field '.metadata.annotations["external-dns.alpha.kubernetes.io/hostname"] | rtrimstr(".")')
    case $(field .spec.type) in
    LoadBalancer)
        PUBLISHED_PORT=$(field '.spec.ports[0].port')
        : "${PUBLISHED_ADDRESS:=$(field '.status.loadBalancer.ingress[0] | .ip // .hostname')}"
        ;;
    NodePort)
        PUBLISHED_PORT=$(field '.spec.ports[0].nodePort')
        node=$(query "namespaces/$POD_NAMESPACE/pods/$POD_NAME" .spec.nodeName)
        : "${PUBLISHED_ADDRESS:=$(query "nodes/$node" '.status.addresses[] | select(.type == "ExternalIP") | .address')}"
        ;;
    *) return 1 ;;
    esac
    [ -n "$PUBLISHED_ADDRESS" ] && [ -n "$PUBLISHED_PORT" ]
}

external_address() {
    if [ -z "$K8_EXTERNAL_ACCESS" ] || [ ! -d /var/run/secrets/kubernetes.io ]; then return; fi
    until read_external_address; do
        echo "Waiting for the external address of Service/$POD_NAME: its load balancer, or the node's ExternalIP"
        sleep 5
    done
    echo "published: $PUBLISHED_ADDRESS:$PUBLISHED_PORT"
}
