# The whole system in containers:
#
#   docker compose up --build                broker, database, producer and a worker; REST: http://localhost:8080
#   docker compose up -d --scale worker=4    more workers, now or later, while tasks flow
#   docker compose --profile observability up --build    also Prometheus, and a dashboard: http://localhost:3000
#
# Everything is published on this machine's loopback only. Accounts, passwords and the API key are for
# development; give others in the environment or in a file .env. What is least to give away for a
# stack that others reach, and what each account may do: docs/how-to/security.md.
#
#   WARREN_API_KEY_HASH          SHA-256 of the key that the REST API asks for, in hex; ./warren key makes
#                                one. Default: of wrn_for-development-only-not-a-secret-000000000
#   WARREN_RABBITMQ_PRODUCER_PASSWORD, _WORKER_, _CLIENT_, _ADMIN_
#                                of the broker's users warren-producer, warren-worker, warren-client (for
#                                programs with the library) and warren-admin (management pages), taken
#                                over at each start. Default: producer-dev, worker-dev, ...
#   WARREN_DATABASE_PASSWORD     of the producer's role in PostgreSQL. Default: producer-dev
#   WARREN_POSTGRES_PASSWORD     of PostgreSQL's superuser. Default: postgres-dev. Both are set when the
#                                database is made, and later with ALTER ROLE
#   WARREN_RABBITMQ_IMAGE        the broker's image. Default: rabbitmq:4.3-management. A volume opens on the
#                                version that wrote it, and on the next minor version
#   WARREN_HTTP_PORT             port of the REST API. Default: 8080
#   WARREN_MANAGEMENT_PORT       port of RabbitMQ's management pages. Default: 15672
#   WARREN_AMQP_PORT             port of the broker, for programs outside. Default: 5672
#   WARREN_PROMETHEUS_PORT, WARREN_GRAFANA_PORT
#                                ports of the profile "observability". Default: 9090 and 3000
#   WARREN_QUEUES_TASKS_MAXLENGTH  tasks that may wait in the queue; 0: unbounded. Default: 10000 for a new queue
#   WARREN_QUEUES_TASKS_TYPE, WARREN_WORKER_CONCURRENCY
#                                Warren's settings of these names; the defaults are Warren's

name: warren

x-service: &service
  restart: unless-stopped
  # Longer than the 30 s a worker takes to finish its tasks and the producer to answer its callers.
  stop_grace_period: 40s
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: { driver: json-file, options: { max-size: 10m, max-file: "3" } }

x-application: &application
  <<: *service
  read_only: true
  tmpfs: [/tmp]
  mem_limit: 512m # about 200 MB of it are heap: see docs/how-to/deploy.md

x-settings: &settings
  SPRING_RABBITMQ_ADDRESSES: rabbitmq:5672
  # For a new queue. One that exists keeps its bound.
  WARREN_QUEUES_TASKS_DEFAULTMAXLENGTH: 10000
  # Without a value here: passed on if set, left out if not.
  WARREN_QUEUES_TASKS_MAXLENGTH:
  WARREN_QUEUES_TASKS_TYPE:

services:
  rabbitmq:
    <<: *service
    image: ${WARREN_RABBITMQ_IMAGE:-rabbitmq:4.3-management}
    hostname: rabbitmq # the broker files its data under its host's name
    user: rabbitmq # as root the image would only change the owner of its data and come to this
    entrypoint: [bash, /etc/warren/rabbitmq.sh]
    environment:
      PRODUCER_PASSWORD: ${WARREN_RABBITMQ_PRODUCER_PASSWORD:-producer-dev}
      WORKER_PASSWORD: ${WARREN_RABBITMQ_WORKER_PASSWORD:-worker-dev}
      CLIENT_PASSWORD: ${WARREN_RABBITMQ_CLIENT_PASSWORD:-client-dev}
      ADMIN_PASSWORD: ${WARREN_RABBITMQ_ADMIN_PASSWORD:-admin-dev}
    tmpfs: [/tmp]
    volumes:
      - rabbitmq-data:/var/lib/rabbitmq
      - ./compose/rabbitmq.sh:/etc/warren/rabbitmq.sh:ro
      - ./compose/broker-permissions.json:/etc/warren/broker-permissions.json:ro
    networks: [broker]
    ports:
      - 127.0.0.1:${WARREN_MANAGEMENT_PORT:-15672}:15672
      - 127.0.0.1:${WARREN_AMQP_PORT:-5672}:5672
    healthcheck:
      # RabbitMQ listens once it has started. rabbitmq-diagnostics would say no more, for a second
      # of processor time each, and run before the server has written its cookie it writes one that
      # the server then cannot read.
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/5672"]
      start_period: 60s
      interval: 5s
      timeout: 5s
      retries: 6

  postgres:
    <<: *service
    # No major version opens the files of another, and from 18 on the image has another path for them.
    # So a change of this version needs a dump and a new volume. 17 is supported until November 2029.
    image: postgres:17
    user: postgres # as root the image would only change the owner of its data and come to this
    read_only: true
    environment:
      POSTGRES_PASSWORD: ${WARREN_POSTGRES_PASSWORD:-postgres-dev}
      PRODUCER_PASSWORD: ${WARREN_DATABASE_PASSWORD:-producer-dev}
    tmpfs: [/tmp, "/var/run/postgresql:mode=1777"]
    volumes:
      - postgres-data:/var/lib/postgresql/data
      - ./compose/postgres.sh:/docker-entrypoint-initdb.d/warren.sh:ro
    networks: [database]
    healthcheck:
      # By address: while it makes the database it listens on its socket only.
      test: ["CMD", "pg_isready", "-q", "-h", "127.0.0.1", "-U", "warren", "-d", "warren"]
      start_period: 60s
      interval: 5s
      timeout: 5s
      retries: 6

  producer:
    <<: *application
    build: { context: ., dockerfile: producer/Dockerfile }
    image: warren-producer
    environment:
      <<: *settings
      SPRING_RABBITMQ_USERNAME: warren-producer
      SPRING_RABBITMQ_PASSWORD: ${WARREN_RABBITMQ_PRODUCER_PASSWORD:-producer-dev}
      SPRING_DATASOURCE_URL: jdbc:postgresql://postgres:5432/warren
      SPRING_DATASOURCE_USERNAME: warren
      SPRING_DATASOURCE_PASSWORD: ${WARREN_DATABASE_PASSWORD:-producer-dev}
      WARREN_PRODUCER_APIKEYS_DEV_HASH: ${WARREN_API_KEY_HASH:-bedc6b3a7a21344428f7089deae301e08bcf8f2582e35603fc8b3500809fe7c3}
      WARREN_PRODUCER_APIKEYS_DEV_SCOPES: submit,read,cancel,admin,operate,read-args
      MANAGEMENT_SERVER_ADDRESS: 0.0.0.0 # health and metrics, for the networks below only
    networks: [broker, database, monitoring]
    ports:
      - 127.0.0.1:${WARREN_HTTP_PORT:-8080}:8080
    depends_on:
      rabbitmq: { condition: service_healthy }
      postgres: { condition: service_healthy }
      worker: { condition: service_healthy } # which declares the queues: a producer may not

  worker:
    <<: *application
    build: { context: ., dockerfile: examples/demo-worker/Dockerfile }
    image: warren-worker
    environment:
      <<: *settings
      SPRING_RABBITMQ_USERNAME: warren-worker
      SPRING_RABBITMQ_PASSWORD: ${WARREN_RABBITMQ_WORKER_PASSWORD:-worker-dev}
      WARREN_WORKER_CONCURRENCY:
      WARREN_WORKER_MANAGEMENT_PORT: 8082
      WARREN_WORKER_MANAGEMENT_ADDRESS: 0.0.0.0
    networks: [broker, monitoring]
    depends_on:
      rabbitmq: { condition: service_healthy }

  prometheus:
    <<: *service
    profiles: [observability]
    image: prom/prometheus:v3.17.1
    read_only: true
    volumes:
      - prometheus-data:/prometheus
      - ./compose/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./deploy/prometheus/warren.rules.yml:/etc/prometheus/warren.rules.yml:ro
    networks: [monitoring, published]
    ports:
      - 127.0.0.1:${WARREN_PROMETHEUS_PORT:-9090}:9090

  grafana:
    <<: *service
    profiles: [observability]
    image: grafana/grafana:13.2.3
    environment: # nobody can log in; everybody on this machine can look
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/warren-dashboards/warren.json
    volumes:
      - ./compose/grafana/datasources.yml:/etc/grafana/provisioning/datasources/warren.yml:ro
      - ./compose/grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/warren.yml:ro
      - ./deploy/grafana/warren.json:/var/lib/warren-dashboards/warren.json:ro
    networks: [monitoring, published]
    ports:
      - 127.0.0.1:${WARREN_GRAFANA_PORT:-3000}:3000

networks:
  broker: # and the way out: for what is published, and for tasks that need it
  database:
    internal: true
  monitoring:
    internal: true
  published: # what is published needs a network that is not internal

volumes:
  rabbitmq-data:
  postgres-data:
  prometheus-data:
