#!/usr/bin/env bash
# Tests the image: builds it, starts it, runs the doctor, and checks that its data survives when the
# container is replaced, and when a backup is restored. The container's root is read-only.
#
#   scripts/test-image.sh docker    uses Docker on Linux
#   scripts/test-image.sh local     follows the Dockerfile in a temporary folder, with Node 24 but no container
set -euo pipefail
cd "$(dirname "$0")/.."

port=${TEST_PORT:-18080}
url=http://127.0.0.1:$port
# Unlike /tmp, /var/tmp is never a RAM disk, which the doctor would reject.
work=$(mktemp -d /var/tmp/nara-tab-image.XXXXXX)

case "${1:-}" in
docker)
  name=nara-tab-test-$$
  build() { docker build --tag "$name" .; }
  start() {
    docker run --detach --read-only --name "$name" --publish "127.0.0.1:$port:8080" --health-interval 2s \
      --volume "$name:/var/lib/nara-tab" --env "NARA_TAB_PUBLIC_URL=$url" "$name"
  }
  is_healthy() { [ "$(docker inspect --format '{{.State.Health.Status}}' "$name")" = healthy ]; }
  logs() { docker logs "$name" 2>&1; }
  admin() { docker exec "$name" nara-tab "$@"; }
  offline() { docker run --rm --interactive --read-only --volume "$name:/var/lib/nara-tab" "$name" "$@"; }
  has_package() { docker exec "$name" test -e "/opt/nara-tab/node_modules/$1"; }
  doctor() { docker run --rm --network host "$name" doctor "$url"; }
  stop() { docker stop --time 30 "$name" && [ "$(docker wait "$name")" = 0 ] && docker rm "$name"; }
  clean_up() {
    docker rm --force "$name"
    docker volume rm "$name"
    docker image rm "$name"
  }
  ;;
local)
  main=$work/image/dist/server/main.js
  pid=
  build() {
    [ "$(node --print 'parseInt(process.versions.node)')" -ge 24 ] || fail "the image needs Node 24"
    mkdir "$work/build" "$work/image" "$work/volume"
    sed -n 's/^!//p' .dockerignore | tar --create --files-from - | tar --extract --directory "$work/build"
    steps=$(sed -n 's/^RUN \(npm .*\)/(\1)/p' Dockerfile)
    (cd "$work/build" && bash -euxc "$steps")
    sed -n 's|^COPY --from=build /opt/nara-tab/\([^ ]*\) .*|\1|p' Dockerfile |
      while read -r path; do mv "$work/build/$path" "$work/image"; done
    rm -rf "$work/build"
    chmod +x "$main"
  }
  start() {
    (cd "$work/volume" && PORT=$port NARA_TAB_PUBLIC_URL=$url exec node "$main" --host 127.0.0.1) \
      >"$work/log" 2>&1 &
    pid=$!
  }
  is_healthy() { admin health 2>/dev/null; }
  logs() { cat "$work/log"; }
  admin() { (cd "$work/volume" && "$main" "$@"); }
  offline() { admin "$@"; }
  has_package() { [ -e "$work/image/node_modules/$1" ]; }
  doctor() { node "$main" doctor "$url"; }
  stop() { kill "$pid" && wait "$pid" && pid=; }
  clean_up() { [ -z "$pid" ] || stop; }
  ;;
*)
  rmdir "$work"
  echo "Usage: $0 docker|local" >&2
  exit 2
  ;;
esac
trap 'clean_up >/dev/null 2>&1 || true; rm -rf "$work"' EXIT

fail() {
  logs || true
  echo "Failed: $1" >&2
  exit 1
}
request() { curl --fail --silent --show-error --max-time 30 "$@"; }
residents() { logs | grep '^ *residents '; }
start_and_check() {
  start
  local deadline=$((SECONDS + 60))
  until is_healthy && residents; do
    [ "$SECONDS" -lt "$deadline" ] || fail "the server did not become healthy"
    sleep 1
  done
  doctor || fail "the doctor found a fault"
}

build
start_and_check
first_residents=$(residents)
upload=$url/rendezvous/$(printf '%064d' 1)
request --request PUT --data survivor "$upload" || fail "the server stores nothing"
admin block 192.0.2.0/24 || fail "administration commands do not work"
# Preview images need a native dependency, which pruning must keep. The image of an
# unknown nara has the status 404.
[ "$(curl --silent --max-time 30 --output /dev/null --write-out '%{content_type}' "$url/card/alice.png")" = image/png ] ||
  fail "the server renders no preview images"
[[ "$(request "$url/licences.txt")" = *"Package: mqtt"* ]] || fail "the page's licences are missing"
has_package @fontsource-variable/lora/LICENSE || fail "the font's licence is missing"
has_package @photostructure/sqlite || fail "the SQLite driver for an older base image is missing"
! has_package vite || fail "the image has development dependencies"
stop || fail "the server did not shut down cleanly"

start_and_check
[ "$(residents)" = "$first_residents" ] || fail "the residents have changed"
[ "$(request "$upload")" = survivor ] || fail "the upload is lost"
[[ "$(admin block)" = *192.0.2.0/24* ]] || fail "the block is lost"
admin sweep || fail "the database cannot be rebuilt"
admin export - >"$work/backup.gz" || fail "the data cannot be exported"
stop || fail "the server did not shut down cleanly"

offline repair </dev/null || fail "the database cannot be checked"
offline import - --replace <"$work/backup.gz" || fail "the backup cannot be restored"
[[ "$(offline block </dev/null)" = *192.0.2.0/24* ]] || fail "the block is not restored"
echo "All steps have passed ($1)."
