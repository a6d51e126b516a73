#!/bin/bash
# Uploads files that deploy/release.sh has made to one destination. deploy/RELEASING.md lists the credentials of each.
#   deploy/publish.sh TAG github|image|npm|pypi|maven
# A destination without credentials is left out. npm and PyPI need none, because they trust the workflow, so NPM_PUBLISH=true and
# PYPI_PUBLISH=true turn them on. NPM_CONFIG_REGISTRY and TWINE_REPOSITORY_URL name other registries than the usual ones.
set -euo pipefail
checkout=$(cd "$(dirname "$0")/.." && pwd)

# The first version that has trusted publishing.
readonly min_npm=11.5.1

die() {
  echo "publish: $*" >&2
  exit 1
}

# Ends the script unless all these variables are set. It is an error if only some are.
needs_credentials() {
  local name missing=()
  for name; do
    [[ -n ${!name:-} ]] || missing+=("$name")
  done
  if ((${#missing[@]} == $#)); then
    echo "publish: nothing is uploaded to $destination, because its credentials are not set: $*"
    exit 0
  fi
  ((${#missing[@]} == 0)) || die "$destination also needs ${missing[*]}"
}

# Ends the script unless the variable $1 turns the destination on. It is an error if the job cannot prove its identity then, and if the
# maintainer has set the token $2 instead.
needs_trusted_publishing() {
  local switch=$1 token=$2
  case ${!switch:-false} in
    true) ;;
    false)
      [[ -z ${!token:-} ]] || die "$token is not used. Delete it, make the workflow a trusted publisher at $destination, and set $switch to true."
      echo "publish: nothing is uploaded to $destination, because $switch is not true"
      exit 0
      ;;
    *) die "expected true or false in $switch, but got '${!switch}'" ;;
  esac
  [[ -n ${ACTIONS_ID_TOKEN_REQUEST_URL:-} && -n ${ACTIONS_ID_TOKEN_REQUEST_TOKEN:-} ]] ||
    die "$destination takes an upload only from a job of GitHub Actions that has the permission 'id-token: write'"
}

to_github() {
  needs_credentials GH_TOKEN
  local files
  mapfile -t files < <(awk '{ print $2 }' SHA256SUMS)
  gh release create "$tag" --verify-tag --title "Penstock $version" --notes-file NOTES.md SHA256SUMS "${files[@]}"
}

to_image() {
  needs_credentials IMAGE IMAGE_USERNAME IMAGE_PASSWORD
  mkdir "$work/target"
  cp "penstock-$version"-linux-{amd64,arm64}-jre.tar.gz "$work/target"
  printenv IMAGE_PASSWORD | docker login --username "$IMAGE_USERNAME" --password-stdin "${IMAGE%%/*}"
  docker buildx build --platform linux/amd64,linux/arm64 --file "$checkout/deploy/Dockerfile" --tag "$IMAGE:$version" \
    ${REPOSITORY_URL:+--label "org.opencontainers.image.source=$REPOSITORY_URL"} --metadata-file "$work/image.json" --push "$work"
  # The workflow attests this digest.
  echo "digest=$(jq -r '."containerimage.digest"' "$work/image.json")" | tee -a "${GITHUB_OUTPUT:-/dev/null}"
}

to_npm() {
  needs_trusted_publishing NPM_PUBLISH NPM_TOKEN
  local installed registry
  installed=$(npm --version)
  printf '%s\n' "$min_npm" "$installed" | sort -V -C || die "trusted publishing needs npm $min_npm or newer, but this is $installed"
  registry=$(npm config get registry)
  # If the registry does not trust the job, npm says why only in its verbose log, and goes on with the user's own token. So it gets none.
  npm publish --userconfig "$work/npmrc" --registry "${registry%/}/" --loglevel verbose "./penstock-client-$version.tgz" ||
    die "npm has not published the package. If it asks for a login, check the trusted publisher. See deploy/RELEASING.md#add-credentials."
}

to_pypi() {
  needs_trusted_publishing PYPI_PUBLISH PYPI_TOKEN
  local files=("penstock_client-$version-py3-none-any.whl" "penstock_client-$version.tar.gz") token
  export TWINE_REPOSITORY_URL=${TWINE_REPOSITORY_URL:-https://upload.pypi.org/legacy/}
  twine check --strict "${files[@]}"
  token=$(short_lived_pypi_token "$(cut -d / -f 1-3 <<< "$TWINE_REPOSITORY_URL")")
  TWINE_USERNAME=__token__ TWINE_PASSWORD=$token twine upload --non-interactive --disable-progress-bar "${files[@]}"
}

# Exchanges the job's identity at the index $1. Twine makes the same three requests, but only for pypi.org, which no rehearsal can use.
short_lived_pypi_token() {
  local answer audience
  answer=$(request "$1/_/oidc/audience") || die "$1 does not offer trusted publishing: $answer"
  audience=$(jq -er '.audience | strings | @uri' <<< "$answer") || die "$1 has named no audience for trusted publishing"
  answer=$(echo "Authorization: Bearer $ACTIONS_ID_TOKEN_REQUEST_TOKEN" | request --header @- "$ACTIONS_ID_TOKEN_REQUEST_URL&audience=$audience") ||
    die "GitHub has not confirmed the identity of the job: $answer"
  answer=$(jq '{token: .value}' <<< "$answer" | request --json @- "$1/_/oidc/mint-token") ||
    die "$1 has refused the job: $answer. Check the trusted publisher. See deploy/RELEASING.md#add-credentials."
  jq -er .token <<< "$answer" || die "$1 has accepted the job, but sent no token"
}

request() {
  curl --silent --show-error --fail-with-body "$@"
}

# Sonatype's plugin for Maven would upload a new build. The API of its portal takes the jars that are attested.
to_maven() {
  needs_credentials MAVEN_CENTRAL_URL MAVEN_CENTRAL_USERNAME MAVEN_CENTRAL_PASSWORD MAVEN_GPG_KEY
  sign_libraries
  local id status
  id=$(call_portal "upload?name=penstock-$version&publishingType=AUTOMATIC" --form "bundle=@$work/bundle.zip") ||
    die "the portal has refused the upload: $id"
  for _ in {1..120}; do
    status=$(call_portal "status?id=$id") || die "cannot read the state of the deployment $id: $status"
    case $(jq -r .deploymentState <<< "$status") in
      PUBLISHING | PUBLISHED) return ;;
      FAILED) die "the portal has refused the deployment: $status" ;;
    esac
    sleep 10
  done
  die "the portal has not accepted the deployment $id within 20 minutes. Look at it there before you upload again."
}

sign_libraries() {
  export GNUPGHOME=$work/keys
  mkdir -m 700 "$GNUPGHOME"
  printenv MAVEN_GPG_KEY | gpg --batch --quiet --import
  unzip -q "penstock-client-$version-maven.zip" -d "$work/bundle"
  find "$work/bundle" -name '*.jar' -o -name '*.pom' | while read -r file; do
    gpg --batch --pinentry-mode loopback --passphrase-fd 0 --armor --detach-sign "$file" <<< "${MAVEN_GPG_PASSPHRASE:-}"
  done
  (cd "$work/bundle" && zip -q -r ../bundle.zip dev)
}

# The header is read from a pipe, because other users can see the arguments of a process.
call_portal() {
  echo "Authorization: Bearer $(printf %s "$MAVEN_CENTRAL_USERNAME:$MAVEN_CENTRAL_PASSWORD" | base64 | tr -d '\n')" |
    request --request POST --header @- "${@:2}" "${MAVEN_CENTRAL_URL%/}/api/v1/publisher/$1"
}

[[ $# == 2 && $2 =~ ^(github|image|npm|pypi|maven)$ ]] || die "usage: deploy/publish.sh TAG github|image|npm|pypi|maven"
tag=$1
version=${tag#v}
destination=$2

[[ -f $checkout/target/dist/SHA256SUMS ]] || die "target/dist has no SHA256SUMS. Run deploy/release.sh first."
cd "$checkout/target/dist"
grep -qF " penstock-$version-" SHA256SUMS || die "target/dist has no packages of $tag"
shasum -a 256 --check --quiet SHA256SUMS || die "a file in target/dist differs from its checksum, so nothing is uploaded"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
"to_$destination"
