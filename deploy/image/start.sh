# shellcheck shell=sh
# Starts an image's application from its AOT cache, or makes that cache: in a trial start, or under
# the load of train.sh if the image has one.
#
#   sh start.sh [--make-cache] JAR [ARGUMENT...]
set -eu

# Java 25.0.3 takes classes from a cache even if their jar has changed. So the cache is named after the
# content of the jars, and an image with another jar starts without it.
cache=classes-$(cat ./*.jar lib/*.jar | cksum | tr ' ' -).aot
# Not in JAVA_TOOL_OPTIONS, which stays free for the users of the image. Their -Xms and -Xmx take precedence.
options=-XX:+ExitOnOutOfMemoryError
share=75
# A busy JVM needs up to 320 MB beside its heap, which is more than a quarter of a small container.
# There, the JVM's usual first heap is also too small for the objects in the cache.
limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null | head -n 1)
if [ "${limit:-max}" != max ] && [ $((limit >> 20)) -lt 1280 ]; then
  share=$((100 - 32000 / (limit >> 20)))
  options="$options -XX:InitialRAMPercentage=15"
fi
options="$options -XX:MaxRAMPercentage=$((share < 35 ? 35 : share))"
# A cache would also hold machine code that only the builder's processor may know (JDK-8388703).
options="$options -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching"
set -f

# Prints why a JVM refuses the cache, and nothing if it takes it. The application's own JVM would log
# five lines without a remedy, and with -Xshare:off would not start.
refusal() { # JAR
  # shellcheck disable=SC2086
  output=$(java $options -XX:AOTCache="$cache" -XX:AOTMode=on -cp "$1" -version 2>&1) && return
  printf '%s\n' "$output" | sed -E 's/^(\[[^]]*\])+ *//; s/\.$//' |
    grep -Ev -m 1 '^(NOTE: )?Picked up |^Unable to use |^(An error has|Error) occurred' || echo 'no cause given'
}

if [ "$1" = --make-cache ]; then
  shift
  # A large builder would choose a heap without compressed pointers, and usual containers would refuse its cache.
  options="$options -Xmx512m -Xlog:aot*=off -XX:AOTCacheOutput=$cache"
  # An image's settings may name a real broker or database. So the trial reads no variable, system
  # property or external file. It gets only the options that decide whether a cache fits.
  kept=-XX:-UsePerfData
  for option in ${JAVA_TOOL_OPTIONS-}; do
    case $option in -X* | --*) kept="$kept $option" ;; esac
  done
  # A worker connects before the trial ends, by default to localhost. No broker listens on port 1.
  trial='java -Dspring.context.exit=onRefresh -Dspring.config.location=optional:classpath:/'
  trial="$trial -Dspring.rabbitmq.addresses=amqp://127.0.0.1:1"
  [ ! -f train.sh ] || trial='bash train.sh'
  rm -f "$cache"
  # shellcheck disable=SC2086
  env -i PATH="$PATH" LANG="${LANG-}" JAVA_TOOL_OPTIONS="$kept" $trial $options -jar "$@"
  [ ! -s "$cache" ] || exit 0
  echo "The JVM wrote no AOT cache. This user must be able to write to $PWD; in a Dockerfile, use USER root." >&2
  exit 1
fi

cause='the jars have changed'
[ ! -f "$cache" ] || cause=$(refusal "$1")
if [ -z "$cause" ]; then
  options="$options -Xlog:aot*=off -XX:AOTCache=$cache"
else
  echo "This start is slower, because the image's AOT cache does not fit: $cause. Remove the JVM option or jar that causes this," \
    "or build an image with the same JAVA_TOOL_OPTIONS and 'RUN sh start.sh --make-cache $1':" \
    "see docs/how-to/deploy.md." >&2
fi
# shellcheck disable=SC2086
exec java $options -jar "$@"
