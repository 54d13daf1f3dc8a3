# shellcheck shell=sh
# Starts an image's application from its AOT cache, or makes that cache in a trial start.
#
#   sh start.sh [--make-cache] JAR [ARGUMENT...]
set -eu

# Java 25.0.3 takes classes from a cache even if their jar has changed. So the cache is named after the
# content of the jars, and an image with another jar starts without it.
cache=classes-$(cat ./*.jar lib/*.jar | cksum | tr ' ' -).aot
# A cache would also hold machine code that only the builder's processor may know (JDK-8388703).
options='-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching -Xlog:aot*=off'

if [ "$1" = --make-cache ]; then
  shift
  options="$options -XX:AOTCacheOutput=$cache -Dspring.context.exit=onRefresh"
elif [ -f "$cache" ]; then
  options="$options -XX:AOTCache=$cache"
else
  echo "The jars have changed since the image's class cache was made, so this start is slower." \
    "To make a new cache, build with: RUN sh start.sh --make-cache $1" >&2
fi
# Not in JAVA_TOOL_OPTIONS, which stays free for the users of the image.
set -f
# shellcheck disable=SC2086
exec java -XX:MaxRAMPercentage=75 -XX:+ExitOnOutOfMemoryError $options -jar "$@"
