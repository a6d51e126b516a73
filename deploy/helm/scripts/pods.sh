# shellcheck shell=sh
# Questions about the pods of the cluster. POD is the name of this one.

own_host() { grep "^$POD\." "$(dirname "$0")/hosts"; }

other_hosts() { grep -v "^$POD\." "$(dirname "$0")/hosts"; }

# Pods differ in their scheme while a rollout switches to HTTPS. Like the kubelet's probe, this checks no certificate.
health() {
    for scheme in http https; do
        curl --silent --insecure --noproxy '*' --max-time 5 "$scheme://$1:7800/health/ready" && return
    done
}

is_ready() { health "$1" | grep -q '"status":"ok"'; }

# A member need not be ready, because its cluster may have no leader.
is_member() { health "$1" | grep -q '"name":"member","ok":true'; }
