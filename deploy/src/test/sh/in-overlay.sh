# Runs a command whose changes to the system stay in memory, and which sees no running systemd. Call it with unshare --mount.
set -eu
mount -n -t tmpfs tmpfs /run
for tree in etc usr var; do
    layer=/run/overlay/$tree
    mkdir -p "$layer/upper" "$layer/work"
    mount -n -t overlay overlay -o "lowerdir=/$tree,upperdir=$layer/upper,workdir=$layer/work" "/$tree"
done
exec "$@"
