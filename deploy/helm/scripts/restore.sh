#!/bin/sh
# Runs the command in the arguments, which restores a backup, unless this pod has data or its cluster is running. If all members are
# down, the restore does no harm either, because a restored node forms a cluster only when all others say that they are new too.
set -eu
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/pods.sh"

if [ -e "$PENSTOCK_NODE__DATA_DIR/identity" ] || [ -e "$PENSTOCK_NODE__DATA_DIR/restored" ]; then
    echo "Nothing is restored, because the volume of $POD has data."
    exit
fi
for host in $(other_hosts); do
    if is_member "$host"; then
        echo "Nothing is restored, because the cluster is running on $host. $POD gets its data by joining it."
        exit
    fi
done
exec "$@"
