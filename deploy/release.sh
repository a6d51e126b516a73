#!/bin/bash
# Makes the files of a release in target/dist, and uploads nothing. See deploy/RELEASING.md.
#   deploy/release.sh TAG          empties that directory, and makes all parts
#   deploy/release.sh TAG PART...  adds these parts to it
# The packages have the native libraries of this machine. So each platform makes its own, and the checksums come last.
# REPOSITORY_URL and MAINTAINER_EMAIL replace the placeholders of pom.xml. The script also runs in the bash 3.2 of macOS.
set -euo pipefail
cd "$(dirname "$0")/.."

readonly all_parts='notes installer chart packages clients checksums'
readonly dist=$PWD/target/dist

die() {
  echo "release: $*" >&2
  exit 1
}

needs() {
  local program
  for program; do
    command -v "$program" > /dev/null || die "$program is needed, but it is not on the PATH"
  done
}

from_pom() {
  sed -n "s,^$1<$2>\(.*\)</$2>\$,\1,p" pom.xml
}

# The heading of a version also has its commit once that is known.
changelog_section() {
  awk -v version="$version" '/^## / { inside = $2 == version || $2 == version ","; next } inside' CHANGELOG.md
}

# Filters Markdown of the file $1, so that its links work outside the repository.
with_absolute_links() {
  BASE=$url/blob/$tag FILE=$1 perl -pe '
    s{\]\((?!\w+:)([^)]+)\)}{
      my $path = $1;
      $path = ($path =~ /^#/ ? $ENV{FILE} : $ENV{FILE} =~ s,[^/]*$,,r) . $path;
      1 while $path =~ s,[^/]+/\.\./,,;
      "]($ENV{BASE}/$path)"
    }ge'
}

make_notes() {
  {
    # GitHub shows each line break of release notes, so the lines of a paragraph are joined.
    changelog_section | with_absolute_links CHANGELOG.md |
      perl -0777 -pe 's/\A\n+//; s/\n*\z/\n/; s/(^ *```.*?^ *```)|(?<=\S)\n *(?!- |\d+\. |[|#]|```)(?=\S)/$1 \/\/ " "/gems'
    cat << END

### Install

\`\`\`sh
curl -fsSL $downloads/install.sh | sh
\`\`\`

The manual describes [the other packages]($url/blob/$tag/docs/production/install.md) and the [upgrade of a cluster]($url/blob/$tag/docs/production/upgrade.md).
END
  } > "$dist/NOTES.md"
}

make_installer() {
  sed "s|@VERSION@|$version|; s|@DOWNLOADS@|$downloads|" deploy/install.sh.in > "$dist/install.sh"
}

make_chart() {
  needs helm
  helm package deploy/helm --destination "$work"
  mv "$work/penstock-$version.tgz" "$dist/penstock-chart-$version.tgz"
}

make_packages() {
  # Without npm and Python the build succeeds too, but its archive lacks their clients.
  needs mvn npm python3
  rm -f deploy/target/penstock*.tar.gz deploy/target/penstock*.deb
  maven -DskipTests -Dcyclonedx.skip=false package
  local archive
  archive=$(ls "deploy/target/penstock-$version"-*.tar.gz)
  deploy/bundle.sh "$archive"
  cp deploy/target/penstock*.tar.gz "$dist"
  [[ $(uname) != Linux ]] || cp deploy/target/penstock*.deb "$dist"
  cp target/penstock-sbom.json "$dist/$(basename "$archive" .tar.gz).cdx.json"
}

make_clients() {
  needs mvn jar npm python3
  copy_client typescript
  (
    cd "$work/client/typescript"
    npm ci --ignore-scripts --prefer-offline --no-audit --no-fund
    npm pkg set repository.type=git repository.url="git+$url.git" repository.directory=client/typescript
    npm pack --loglevel warn --pack-destination "$dist"
  )

  copy_client python
  sed "s|^Repository = .*|Repository = \"$url\"|" client/python/pyproject.toml > "$work/client/python/pyproject.toml"
  (
    cd "$work/client/python"
    python3 -c 'import sys, build_backend as b; b.build_wheel(sys.argv[1]); b.build_sdist(sys.argv[1])' "$dist"
  )

  # A Maven repository without the lists of versions, which is the form that Maven Central takes.
  maven -Prelease -pl client,client/testcontainers,client/spring-boot-starter -Dmaven.test.skip -Dmaven.install.skip \
    -DaltDeploymentRepository="dist::file://$work/maven" deploy
  find "$work/maven" -name 'maven-metadata.xml*' -delete
  jar -c -M -f "$dist/penstock-client-$version-maven.zip" -C "$work/maven" dev
}

copy_client() {
  tar -c -f - --exclude node_modules --exclude build --exclude dist "client/$1" | tar -x -f - -C "$work"
  # shellcheck disable=SC2094 # the argument is only the name of the file
  with_absolute_links "client/$1/README.md" < "client/$1/README.md" > "$work/client/$1/README.md"
}

maven() {
  mvn -Dpenstock.url="$url" -Dpenstock.email="$email" "$@"
}

make_checksums() {
  rm -f "$dist/SHA256SUMS"
  (cd "$dist" && shasum -a 256 -- *) > "$work/SHA256SUMS"
  mv "$work/SHA256SUMS" "$dist"
}

(($# > 0)) || die "usage: deploy/release.sh TAG [${all_parts// /|}]..."
tag=$1
shift
version=$(from_pom '  ' version)
url=${REPOSITORY_URL:-$(from_pom ' *' penstock.url)}
url=${url%/}
email=${MAINTAINER_EMAIL:-$(from_pom ' *' penstock.email)}
downloads=$url/releases/download/$tag

[[ $tag == "v$version" ]] ||
  die "expected the tag v$version, as pom.xml has that version, but got '$tag'. deploy/set-version.sh sets another version."
[[ $(changelog_section | grep -c '[^[:space:]]') -gt 0 ]] || die "CHANGELOG.md has no text under the heading '## $version'"
[[ $url =~ ^https?://[[:alnum:]._:/~-]+$ ]] || die "expected a REPOSITORY_URL such as https://git.example/penstock, but got '$url'"
for part; do
  [[ " $all_parts " == *" $part "* ]] || die "expected one of the parts $all_parts, but got '$part'"
done

if (($# == 0)); then
  rm -rf "$dist"
  # shellcheck disable=SC2086 # the parts are to be split
  set -- $all_parts
fi
mkdir -p "$dist"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for part; do
  "make_$part"
done
ls -l "$dist"
