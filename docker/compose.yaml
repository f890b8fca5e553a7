# Three masters, three workers and a console. Build the image first (docker/build.sh), then, in this directory:
#
#   JANGADA_FOUND=--bootstrap docker compose up -d    the first time only: founds the cluster on empty volumes
#   docker compose up -d                              ever after
#   docker compose run --rm client run wordcount /opt/jangada/examples/data --output /data/counts
#   docker compose kill m1                            and see that nothing is lost
#
# The network between the containers carries no TLS: keep it private, and publish only the console, on loopback.
# Everybody is known by host name: addresses change when containers are made anew.
x-jangada: &jangada
  image: ${JANGADA_IMAGE:-jangada}
  restart: "no"
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  environment: &environment
    JANGADA_GROUP: m1=m1:7101/m1:7102/m1:7103,m2=m2:7101/m2:7102/m2:7103,m3=m3:7101/m3:7102/m3:7103
    JANGADA_MASTERS: m1:7102,m2:7102,m3:7102
    JANGADA_ALLOW_PLAINTEXT_BEYOND_LOOPBACK: "true"

x-master: &master
  <<: *jangada
  stop_grace_period: 30s # longer than handing leadership over and closing the log takes
  environment:
    <<: *environment
    JANGADA_BIND_HOST: 0.0.0.0
    JANGADA_HOME: /data/home # of named data sets; masters only tell it to clients
    JANGADA_CLUSTER_ID: ${JANGADA_CLUSTER_ID:-compose}

x-worker: &worker
  <<: *jangada
  stop_grace_period: 60s # longer than a worker's drain grace, and what follows when that is over
  depends_on: [m1, m2, m3] # so workers are stopped first, while there are masters that take what they give back
  environment:
    <<: *environment
    JANGADA_LISTEN_HOST: 0.0.0.0
    JANGADA_LISTEN_PORT: "7200"
    JANGADA_DRAIN_GRACE: ${JANGADA_DRAIN_GRACE:-30s}

services:
  m1:
    <<: *master
    hostname: m1
    command: master --id m1 --directory /var/lib/jangada/m1 ${JANGADA_FOUND:-}
    depends_on: [m2, m3] # masters are stopped one after the other, so a leader finds another to hand over to
    volumes: ["m1:/var/lib/jangada"]
  m2:
    <<: *master
    hostname: m2
    command: master --id m2 --directory /var/lib/jangada/m2 ${JANGADA_FOUND:-}
    depends_on: [m3]
    volumes: ["m2:/var/lib/jangada"]
  m3:
    <<: *master
    hostname: m3
    command: master --id m3 --directory /var/lib/jangada/m3 ${JANGADA_FOUND:-}
    volumes: ["m3:/var/lib/jangada"]
  w1:
    <<: *worker
    hostname: w1
    command: worker --id w1 --directory /var/lib/jangada/w1 --advertised-host w1
    volumes: ["w1:/var/lib/jangada", "data:/data"]
  w2:
    <<: *worker
    hostname: w2
    command: worker --id w2 --directory /var/lib/jangada/w2 --advertised-host w2
    volumes: ["w2:/var/lib/jangada", "data:/data"]
  w3:
    <<: *worker
    hostname: w3
    command: worker --id w3 --directory /var/lib/jangada/w3 --advertised-host w3
    volumes: ["w3:/var/lib/jangada", "data:/data"]
  console:
    <<: *jangada
    hostname: console
    command: console --http-address 0.0.0.0:7100
    depends_on: [m1, m2, m3]
    ports: ["127.0.0.1:${JANGADA_CONSOLE_PORT:-7100}:7100"]
  client:
    <<: *jangada
    profiles: [client]
    command: --help
    volumes: ["data:/data"]

volumes:
  m1:
  m2:
  m3:
  w1:
  w2:
  w3:
  data:
