#!/bin/sh
# Lays out the files of the archive in TARGET/archive, and those of the Debian package in TARGET/debian. Maven runs it in this
# directory, and packs both trees.
set -eu
target=${1:?usage: stage.sh TARGET VERSION EMAIL TIMESTAMP PLATFORM} version=$2 email=$3 timestamp=$4 platform=$5
archive=$target/archive
debian=$target/debian

# Hard links save copying the jars, where the file system has them.
link() { ln "$@" 2>/dev/null || cp "$@"; }

# Runs a class of this module.
step() {
    class=dev.penstock.deploy.$1
    shift
    "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "$target/classes" "$class" "$@"
}

# Copies paths of the repository to the directory $1, without what builds have left in them.
copy_sources() {
    destination=$1
    shift
    mkdir -p "$destination"
    tar -c -f "$target/sources.tar" -C .. --exclude node_modules --exclude target --exclude build --exclude dist \
        --exclude __pycache__ --exclude '.*_cache' --exclude .venv --exclude '*.env' "$@"
    tar -x -f "$target/sources.tar" -C "$destination"
}

# The paths are those of the repository, so that the manual's links to these files work.
stage_manual() {
    copy_sources "$1" CHANGELOG.md docs deploy/penstock.service deploy/single-node.yaml deploy/helm deploy/monitoring
    cp ../broker/openapi.yaml "$1"
    step StagePages .. "$1"
}

stage_licenses() {
    cp -R licenses "$archive"
    cp ../LICENSE "$archive/licenses/Apache-2.0.txt"
    step StageLicenses "$archive/licenses" "$archive"/*.jar "$archive"/lib/*.jar
}

# Puts the file $2 into the archive's Maven repository as the artifact $1, with the extension $3.
publish() {
    file=$archive/client/maven/dev/penstock/$1/$version/$1-$version.$3
    mkdir -p "$(dirname "$file")"
    cp "$2" "$file"
    { sha1sum "$file" 2>/dev/null || shasum "$file"; } | cut -d' ' -f1 >"$file.sha1"
}

stage_java_client() {
    publish penstock-parent ../pom.xml pom
    for module in client client/testcontainers client/spring-boot-starter; do
        artifact=penstock-${module#*/}
        publish "$artifact" "../$module/pom.xml" pom
        publish "$artifact" "../$module/target/$artifact-$version.jar" jar
    done
}

# A JDK and Maven are enough to build Penstock, so an archive that is built without npm lacks this package.
stage_typescript_client() {
    if ! command -v npm >/dev/null; then
        echo "[WARNING] The archive lacks the client for TypeScript, because npm is not installed." >&2
        return
    fi
    rm -rf "$target/npm"
    copy_sources "$target/npm" client/typescript
    step StagePages .. "$target/npm"
    (
        cd "$target/npm/client/typescript"
        npm ci --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel error
        npm pack --loglevel error --pack-destination "$archive/client"
    )
}

# pip installs the sources without an index too, so an archive that is built without Python still has this client.
stage_python_client() {
    copy_sources "$archive" client/python/penstock client/python/pyproject.toml client/python/build_backend.py client/python/LICENSE \
        client/python/README.md
    if python3 -c 'import sys; sys.exit(sys.version_info < (3, 7))' 2>/dev/null; then
        python3 "$archive/client/python/build_backend.py" "$archive/client"
    else
        echo "[WARNING] The archive has the client for Python only as sources, because Python is not installed." >&2
    fi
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
    copy_sources "$archive" penstock LICENSE examples client/typescript/examples
    cp penstock-as-node "$archive"
    sed "s/@VERSION@/$version/g; s/@PLATFORM@/$platform/g" README.md.in >"$archive/README.md"
    step StageJars "$archive" "$platform" ../broker/target/penstock.jar ../cluster-tests/target/penstock-demo.jar
    stage_licenses
    stage_java_client
    stage_typescript_client
    stage_python_client
    stage_manual "$archive"
    mkdir "$archive/completion"
    chmod +x "$archive/penstock"
    for shell in bash zsh; do
        PATH=$archive:$PATH PENSTOCK_NO_RECORDING=1 penstock completion "$shell" >"$archive/completion/penstock.$shell"
    done
}

stage_debian() {
    for directory in . lib; do
        mkdir -p "$debian/usr/share/penstock/$directory"
        link "$archive/$directory"/*.jar "$debian/usr/share/penstock/$directory"
    done
    cp ../penstock penstock-as-node "$debian/usr/share/penstock"
    copy_sources "$debian/usr/share/doc/penstock" README.md
    cp -R "$archive/licenses" "$debian/usr/share/doc/penstock"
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
