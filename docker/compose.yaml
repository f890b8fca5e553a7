# Three masters, three workers and a console. Build the image first (docker/build.sh), then, in this directory:
#
#   JANGADA_BOOTSTRAP=true docker compose up -d    first start only: bootstraps the cluster on empty volumes
#   docker compose up -d                           every later start
#   docker compose run --rm client run wordcount /opt/jangada/examples/data --output /data/counts
#   docker compose kill m1                         tests a master failure
#
# The "security" service issues the certificates. Each container mounts only its own key, and only that service has the
# CA key. Containers address each other by host name, because IP addresses change when containers are recreated.
x-jangada: &jangada
  image: ${JANGADA_IMAGE:-jangada}
  restart: "no"
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  environment: &environment
    JANGADA_GROUP: m1=m1:7101/m1:7102/m1:7103,m2=m2:7101/m2:7102/m2:7103,m3=m3:7101/m3:7102/m3:7103
    JANGADA_MASTERS: m1:7102,m2:7102,m3:7102
    JANGADA_SECURITY: /etc/jangada
  depends_on: &certified
    security: {condition: service_completed_successfully}

x-started: &started {condition: service_started}

x-client: &client
  <<: *jangada
  environment:
    JANGADA_MASTERS: /etc/jangada
    JANGADA_CLIENT_TIMEOUT: 5m # a command may start before the masters listen

x-master: &master
  <<: *jangada
  stop_grace_period: 30s # enough to transfer leadership and close the log
  environment:
    <<: *environment
    JANGADA_LISTEN_HOST: 0.0.0.0
    JANGADA_BOOTSTRAP: ${JANGADA_BOOTSTRAP:-false}
    JANGADA_WAREHOUSE: /data/home # stores named data sets; masters only pass this path to clients
    JANGADA_CLUSTER_ID: ${JANGADA_CLUSTER_ID:-compose}

x-worker: &worker
  <<: *jangada
  stop_grace_period: 60s # covers the drain grace period and the shutdown after it
  depends_on: {<<: *certified, m1: *started, m2: *started, m3: *started} # stops workers first, so that they can return their tasks to a leader
  environment:
    <<: *environment
    JANGADA_LISTEN_HOST: 0.0.0.0
    JANGADA_LISTEN_PORT: "7200"
    JANGADA_PROBE_PORT: "7201"
    JANGADA_DRAIN_GRACE: ${JANGADA_DRAIN_GRACE:-30s}

services:
  security:
    <<: *jangada
    depends_on: []
    network_mode: none
    entrypoint: [/opt/jangada/docker/certificates.sh, /keys]
    healthcheck: {disable: true}
    volumes:
      - ca-keys:/keys/ca
      - m1-keys:/keys/m1
      - m2-keys:/keys/m2
      - m3-keys:/keys/m3
      - w1-keys:/keys/w1
      - w2-keys:/keys/w2
      - w3-keys:/keys/w3
      - operator-keys:/keys/operator
      - prometheus-keys:/keys/prometheus
  m1:
    <<: *master
    hostname: m1
    command: master --id m1 --directory /var/lib/jangada/m1
    depends_on: {<<: *certified, m2: *started, m3: *started} # stops masters one at a time, so that the leader can transfer leadership
    volumes: ["m1:/var/lib/jangada", "m1-keys:/etc/jangada:ro"]
  m2:
    <<: *master
    hostname: m2
    command: master --id m2 --directory /var/lib/jangada/m2
    depends_on: {<<: *certified, m3: *started}
    volumes: ["m2:/var/lib/jangada", "m2-keys:/etc/jangada:ro"]
  m3:
    <<: *master
    hostname: m3
    command: master --id m3 --directory /var/lib/jangada/m3
    volumes: ["m3:/var/lib/jangada", "m3-keys:/etc/jangada:ro"]
  w1:
    <<: *worker
    hostname: w1
    command: worker --id w1 --directory /var/lib/jangada/w1 --advertised-host w1
    volumes: ["w1:/var/lib/jangada", "w1-keys:/etc/jangada:ro", "data:/data"]
  w2:
    <<: *worker
    hostname: w2
    command: worker --id w2 --directory /var/lib/jangada/w2 --advertised-host w2
    volumes: ["w2:/var/lib/jangada", "w2-keys:/etc/jangada:ro", "data:/data"]
  w3:
    <<: *worker
    hostname: w3
    command: worker --id w3 --directory /var/lib/jangada/w3 --advertised-host w3
    volumes: ["w3:/var/lib/jangada", "w3-keys:/etc/jangada:ro", "data:/data"]
  console:
    <<: *client
    hostname: console
    command: console --http-address 0.0.0.0:7100 --allow-plaintext-beyond-loopback
    volumes: ["operator-keys:/etc/jangada:ro"]
    depends_on: {<<: *certified, m1: *started, m2: *started, m3: *started}
    ports: ["127.0.0.1:${JANGADA_CONSOLE_PORT:-7100}:7100"]
  client:
    <<: *client
    profiles: [client]
    command: --help
    volumes: ["operator-keys:/etc/jangada:ro", "data:/data"]

volumes:
  m1:
  m2:
  m3:
  w1:
  w2:
  w3:
  data:
  ca-keys:
  m1-keys:
  m2-keys:
  m3-keys:
  w1-keys:
  w2-keys:
  w3-keys:
  operator-keys:
  prometheus-keys:
