#!/bin/sh
# Keeps a ready node running while another pod is not ready, for at most $1 seconds. A rollout heeds neither the disruption budget
# nor the pods that it has yet to replace, so it would take the cluster's majority.
set -eu
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/pods.sh"

others_are_ready() {
    for host in $(other_hosts); do is_ready "$host" || return 1; done
}

# A node is not ready during an election, so it is asked several times. It is asked by its name, which helm uninstall deletes.
is_needed() {
    host=$(own_host) || return 1
    for _ in 1 2 3 4 5 6; do
        is_ready "$host" && return
        sleep 1
    done
    return 1
}

deadline=$(($(date +%s) + $1))
while [ "$(date +%s)" -lt "$deadline" ] && ! others_are_ready && is_needed; do
    echo "$POD keeps running, because another pod is not ready"
    sleep 2
done
