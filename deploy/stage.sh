#!/bin/sh
# Lays out the files of the archive in TARGET/archive, and those of the Debian package in TARGET/debian. Maven runs it in this
# directory, and packs both trees.
set -eu
target=${1:?usage: stage.sh TARGET VERSION EMAIL TIMESTAMP} version=$2 email=$3 timestamp=$4
archive=$target/archive
debian=$target/debian

# Hard links save copying 100 MB, where the file system has them.
link() { ln "$@" 2>/dev/null || cp "$@"; }

stage_program() {
    mkdir -p "$1/lib" "$1/demo-lib"
    cp ../penstock penstock-as-node ../broker/target/penstock.jar ../cluster-tests/target/penstock-demo.jar "$1"
    link ../broker/target/lib/*.jar "$1/lib"
    link ../cluster-tests/target/demo-lib/*.jar "$1/demo-lib"
}

# The paths are those of the repository, so that the manual's links to these files work.
stage_manual() {
    mkdir -p "$1/deploy"
    cp -R ../README.md ../CHANGELOG.md ../docs "$1"
    cp -R penstock.service single-node.yaml helm monitoring "$1/deploy"
}

# Writes standard input to a file of the Debian package.
put() {
    mkdir -p "$(dirname "$debian/$1")"
    case $1 in
        *.gz) gzip -9n ;;
        *) cat ;;
    esac >"$debian/$1"
}

stage_archive() {
    stage_program "$archive"
    stage_manual "$archive"
    cp ../LICENSE "$archive"
    mkdir "$archive/completion"
    for shell in bash zsh; do
        sh "$archive/penstock" completion "$shell" >"$archive/completion/penstock.$shell"
    done
}

stage_debian() {
    stage_program "$debian/usr/share/penstock"
    stage_manual "$debian/usr/share/doc/penstock"
    sed 's,/opt/penstock,/usr/share/penstock,' penstock.service | put lib/systemd/system/penstock.service
    sed '/^#!/d' "$archive/completion/penstock.bash" | put usr/share/bash-completion/completions/penstock
    put usr/share/man/man1/penstock.1.gz <debian/penstock.1
    echo '.so man1/penstock.1' | put usr/share/man/man1/penstock-as-node.1.gz
    put usr/share/lintian/overrides/penstock <debian/lintian-overrides
    put usr/share/doc/penstock/copyright <debian/copyright
    put usr/share/doc/penstock/changelog.gz <<END
penstock ($version) stable; urgency=medium

  * CHANGELOG.md in this directory lists the changes.

 -- Penstock maintainers <$email>  $(date -u -R -d "$timestamp")
END
}

rm -rf "$archive" "$debian"
stage_archive
if [ "$(uname)" = Linux ]; then stage_debian; fi
