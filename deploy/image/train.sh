# shellcheck shell=bash
# Runs a producer and submits tasks to it, so that its AOT cache holds method profiles (JEP 515).
# start.sh --make-cache calls it, without the image's variables. The producer has no broker, and a
# database in a temporary folder.
#
#   bash train.sh JAVA_ARGUMENT...
set -euf -o pipefail

CALLERS=8 CONNECTIONS=20 REQUESTS=50 # connections of each caller, and requests on each connection
BODY='{"task":"training.task","args":["some text"]}'

main() {
  data=$(mktemp -d) key=wrn_$(head -c 32 /dev/urandom | base64 | tr '+/' '-_' | tr -d =) producer=
  trap finish EXIT
  start_producer "$@"
  local accepted wanted=$((CALLERS * CONNECTIONS * REQUESTS))
  accepted=$(for _ in $(seq $CALLERS); do call & done | grep -c 202) || true
  [ "$accepted" = $wanted ] || fail "the producer accepted $accepted of $wanted tasks"
}

start_producer() {
  touch "$data/log"
  java -Djava.io.tmpdir="$data" "$@" \
    --spring.config.location="optional:file:$data/" --warren.embedded=true --warren.producer.data="$data/store" \
    --server.address=127.0.0.1 --server.port=0 --management.server.port=0 \
    --warren.producer.api-keys.training.hash="$(printf %s "$key" | sha256sum | cut -c -64)" \
    --warren.producer.api-keys.training.scopes=submit,read >>"$data/log" 2>&1 &
  producer=$!
  until grep -q 'Started ProducerApplication' "$data/log"; do
    if ! kill -0 $producer 2>/dev/null || ((SECONDS > 600)); then fail "the producer did not start"; fi
    sleep 0.5
  done
  port=$(grep -m 1 -oP 'Tomcat started on port \K\d+' "$data/log")
}

# Prints the status of each answer. Bash is the client, because a runtime image need have no curl.
call() {
  local i requests='' queries=('' '?wait=1ms')
  for ((i = 1; i <= REQUESTS; i++)); do
    requests+="POST /api/v1/tasks${queries[i % 2]} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer $key\r\n"
    ((i < REQUESTS)) || requests+='Connection: close\r\n'
    requests+="Accept: application/json\r\nContent-Type: application/json\r\nContent-Length: ${#BODY}\r\n\r\n$BODY"
  done
  for _ in $(seq $CONNECTIONS); do
    { printf %b "$requests" >&3 && timeout 120 grep -ao 'HTTP/1.1 [0-9]*' <&3; } 3<>"/dev/tcp/127.0.0.1/$port"
  done
}

fail() { # REASON
  tail -n 50 "$data/log" >&2
  echo "Cannot train the AOT cache: $1. Its log is above." >&2
  exit 1
}

finish() { # the JVM writes the cache when it stops
  if kill "$producer" 2>/dev/null; then wait "$producer" || true; fi
  rm -r "$data"
}

main "$@"
