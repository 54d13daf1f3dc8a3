# shellcheck shell=bash
# For scripts that need a broker: a private node of the installed rabbitmq-server, on loopback.
# A broker that SPRING_RABBITMQ_ADDRESSES names is used instead.

BROKER_PIDS=()

unused_port() {
  local port
  while :; do
    port=$((20000 + RANDOM % 12000))
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || break
  done
  echo "$port"
}

start_broker() { # FOLDER -- exports SPRING_RABBITMQ_ADDRESSES
  [ -z "${SPRING_RABBITMQ_ADDRESSES-}" ] || return 0
  local node=$1 port names server=/usr/lib/rabbitmq/bin/rabbitmq-server # Debian's wrapper insists on its own user
  [ -x "$server" ] || server=$(command -v rabbitmq-server) || {
    echo "There is no broker: install rabbitmq-server, or set SPRING_RABBITMQ_ADDRESSES." >&2
    return 1
  }
  port=$(unused_port) names=$(unused_port)
  mkdir -p "$node"
  echo '[].' >"$node/plugins"
  printf 'listeners.tcp.1 = 127.0.0.1:%s\nlog.console = true\nlog.file = false\n' "$port" >"$node/rabbitmq.conf"
  epmd -address 127.0.0.1 -port "$names" &
  BROKER_PIDS=($!)
  HOME=$node ERL_EPMD_PORT=$names RABBITMQ_CONF_ENV_FILE=/dev/null RABBITMQ_NODENAME=warren@localhost \
    RABBITMQ_DIST_PORT=$(unused_port) RABBITMQ_MNESIA_BASE=$node/data RABBITMQ_LOG_BASE=$node \
    RABBITMQ_CONFIG_FILE=$node/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=$node/plugins \
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-kernel inet_dist_use_interface {127,0,0,1} -start_epmd false +sbwt none +sbwtdcpu none +sbwtdio none' \
    "$server" >"$node/log" 2>&1 </dev/null &
  BROKER_PIDS=($! "${BROKER_PIDS[@]}")
  for _ in {1..1200}; do
    if grep -qs 'Server startup complete' "$node/log"; then
      export SPRING_RABBITMQ_ADDRESSES=amqp://guest:guest@127.0.0.1:$port
      return 0
    fi
    kill -0 "${BROKER_PIDS[0]}" 2>/dev/null || break
    sleep 0.1
  done
  echo "The broker did not start:" >&2
  tail -n 20 "$node/log" >&2
  return 1
}

stop_broker() {
  local pid
  for pid in "${BROKER_PIDS[@]}"; do
    kill "$pid" 2>/dev/null || true
    wait "$pid" 2>/dev/null || true
  done
}
