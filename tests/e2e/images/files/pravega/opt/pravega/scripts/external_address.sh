# shellcheck shell=dash
# Imitates how pravega/pravega finds its external address.

# Queries the API server. As in the real image, a failed request gives an empty result.
query() { # PATH FILTER
    local account=/var/run/secrets/kubernetes.io/serviceaccount
    curl -s --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" "https://kubernetes.default.svc/api/v1/$1" |
        jq -r "$2 // \"\"" || true
}

external_address() {
    if [ -z "$K8_EXTERNAL_ACCESS" ] || [ ! -d /var/run/secrets/kubernetes.io ]; then return; fi
    local service="namespaces/$POD_NAMESPACE/services/$POD_NAME" node
    [ "$(query "$service" .kind)" = Service ] || { echo "there is no external Service"; exit 1; }
    PUBLISHED_ADDRESS=$(query "$service" '.metadata.annotations["external-dns.alpha.kubernetes.io/hostname"]')
    PUBLISHED_ADDRESS=${PUBLISHED_ADDRESS%.}
    PUBLISHED_PORT=
    case $(query "$service" .spec.type) in
    LoadBalancer)
        while [ -z "$PUBLISHED_ADDRESS" ] || [ -z "$PUBLISHED_PORT" ]; do
            if [ -z "$PUBLISHED_ADDRESS" ]; then
                echo "waiting for the load balancer"
                sleep 10
                PUBLISHED_ADDRESS=$(query "$service" '.status.loadBalancer.ingress[0] | .ip // .hostname')
            fi
            PUBLISHED_PORT=$(query "$service" '.spec.ports[0].port')
        done
        ;;
    NodePort)
        node=$(query "namespaces/$POD_NAMESPACE/pods/$POD_NAME" .spec.nodeName)
        while [ -z "$PUBLISHED_ADDRESS" ] || [ -z "$PUBLISHED_PORT" ]; do
            # As in the real image, this loop never ends if there is an address but no port.
            if [ -z "$PUBLISHED_ADDRESS" ]; then
                echo "waiting for the node's external address"
                sleep 10
                PUBLISHED_ADDRESS=$(query "nodes/$node" '.status.addresses[] | select(.type == "ExternalIP") | .address')
                PUBLISHED_PORT=$(query "$service" '.spec.ports[0].nodePort')
            fi
        done
        ;;
    *) echo "unexpected type of Service"; exit 1 ;;
    esac
    echo "published: $PUBLISHED_ADDRESS:$PUBLISHED_PORT"
}
