#!/bin/sh
# Makes the archive that needs no Java from the plain one, and prints its path. It adds a runtime and the records of --train.
#   deploy/bundle.sh deploy/target/penstock-0.9.0-linux-amd64.tar.gz
set -eu
plain=${1:?usage: bundle.sh ARCHIVE [DIRECTORY]}
bundle=${2:-$(dirname "$plain")}/$(basename "$plain" .tar.gz)-jre.tar.gz

# All of Java SE, because sinks from plugins may use any of it, and the tools for looking into a running node.
MODULES=java.se,jdk.charsets,jdk.httpserver,jdk.jcmd,jdk.jfr,jdk.management,jdk.management.agent,jdk.naming.dns,jdk.net
MODULES=$MODULES,jdk.security.auth,jdk.unsupported,jdk.zipfs

# The JDK with which Maven builds.
jlink=${JAVA_HOME:+$JAVA_HOME/bin/}jlink
version=$("$jlink" --version 2>/dev/null | sed -n 's/^\([0-9][0-9]*\).*/\1/p')
if [ "${version:-0}" -lt 25 ]; then
    echo "bundle.sh: expected $jlink to be that of a JDK 25, but found ${version:-none}. Set JAVA_HOME to a JDK 25." >&2
    exit 1
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tar -x -z -f "$plain" -C "$work"
name=$(ls "$work")
"$jlink" --add-modules "$MODULES" --no-header-files --no-man-pages --output "$work/$name/runtime"
# The record of Penstock's classes builds on this one of Java's own.
"$work/$name/runtime/bin/java" -Xshare:dump >&2
"$work/$name/penstock" --train
chmod -R go+rX "$work/$name"
# The tar of macOS is bsdtar, which has other options for the owner than GNU tar.
case $(tar --version) in
    *bsdtar*) set -- --uid 0 --gid 0 ;;
    *) set -- --owner 0 --group 0 ;;
esac
tar -c -z -f "$bundle" "$@" --numeric-owner -C "$work" "$name"
echo "$bundle"
