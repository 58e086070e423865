#!/usr/bin/env bash
# Measures Gofka against Apache Kafka (from its Maven jars), alternating in one run, and prints a table of medians.
# Both have the same JDK, -Xms1g -Xmx1g and G1, and each has the JVM options of its own start script.
# Without arguments this script names the benchmarks there are.
#
#   bench/compare.sh all 2 > page.md      the tables of docs/performance.md, the main rows from two rounds; about an hour on two cores
#   bench/compare.sh table                the basic benchmarks once; about a quarter of an hour
#   bench/compare.sh BENCHMARK [rounds]   a round of a short one takes one to five minutes, of others up to ten
#   bench/compare.sh tenfold-* [size]     this build alone, at ten times the usual size; fails if a check does
#
# all and table print each section when it is measured. They go on after a failed benchmark, and then exit with 1.
# A failed benchmark leaves its nodes' logs in target/bench, and deletes their data.
# Each benchmark needs Linux, root and iproute2: it runs in network namespaces of its own, which end with it.
# all also needs perl, /dev/net/tun, openssl, weed, rclone, and 15 GB of disk.
# durable*-volume also needs gcc, FUSE and loop devices, for the model of a cloud volume.
#
#   JAVA_HOME                 the JDK of brokers and clients; default: the one on the PATH
#   GOFKA_BENCH_JAR           another build in Apache Kafka's place; its script is bin/gofka beside it, or else ./gofka
#   GOFKA_BENCH_ALONE         if set, only this build is measured
#   GOFKA_BENCH_OPTS          further options for the JVMs of this build's nodes, such as a profiler's -agentpath
#   GOFKA_BENCH_KAFKA         further settings of Apache Kafka's brokers, such as 'num.replica.fetchers=2 num.io.threads=4'
#   GOFKA_BENCH_NO_SCRIPT     if set, 'java -jar' starts the nodes, not the script 'gofka'
#   GOFKA_BENCH_SCALE         a factor for the sizes and durations of the benchmarks in all and table; 0.02 for a quick trial
#   GOFKA_BENCH_GB            what fresh*, round-trip-*, requests-*, cold-fetch, mirror*, tiered* and validation write, in place of their defaults
#   GOFKA_BENCH_WARM_SECONDS  how long replication-warm and low-rate wait for the JIT compilers' share to fall below a tenth
#   GOFKA_BENCH_RATE          records per second of each kind of work in tenfold-everything; default: 100
#   GOFKA_BENCH_KEEP_CACHE    if set, the machine's page cache is not dropped between passes; for shared machines
#   BENCH_ONLY                a regular expression for the parts of library*, streams* or durable*, such as lz4-100, COUNT-heap or keyed-100
#
# library* measures the jar gofka-client that lies beside gofka.jar, or beside GOFKA_BENCH_JAR.
# streams* and tiered* don't follow GOFKA_BENCH_ALONE. They, library* and tenfold-everything start their nodes by 'java -jar'.
set -euo pipefail
cd "$(dirname "$0")/.."

if [ $# -gt 0 ] && ! unshare --net --mount ip link set lo up; then
  echo "The benchmarks make network namespaces. Run them as root, on Linux with unshare and iproute2." >&2
  exit 2
fi

if [[ ${1:-} = durable* ]] && (($(< /proc/sys/vm/dirty_expire_centisecs) > 3000)); then
  echo "This kernel writes pages back late, which hides writes. Run 'sysctl vm.dirty_expire_centisecs=3000' first." >&2
  exit 2
fi

if ! compgen -G 'target/gofka-client-*.jar' > /dev/null || [ ! -f target/test-classes/logback-test.xml ]; then
  ./mvnw -q -B -DskipTests -Dartifacts.phase=package package
fi
if [ ! target/test-class-path.txt -nt pom.xml ]; then
  ./mvnw -q -B dependency:build-classpath -Dmdep.includeScope=test -Dmdep.outputFile=target/test-class-path.txt
  touch target/test-class-path.txt
fi

# Nodes would inherit these variables and take them for settings.
options=(-Xmx1g -XX:+UseParallelGC -XX:-UseDynamicNumberOfCompilerThreads)
for name in "${!GOFKA_BENCH_@}"; do
  options+=("-D$name=${!name}")
  unset "$name"
done

java=("${JAVA_HOME:+$JAVA_HOME/bin/}java" "${options[@]}"
  -Dfile.encoding=UTF-8 -Dgofka.jar=target/gofka.jar -Dgofka.it=target/bench
  -Dlogback.configurationFile="$PWD/src/test/resources/logback-test.xml"
  -cp "target/test-classes:$(cat target/test-class-path.txt):target/gofka.jar")

case "${1:-}" in
  "") exec "${java[@]}" io.gofka.bench.Benchmark ;;
  all | mirror*) "${java[@]}" io.gofka.bench.MirrorRound ;; # Fetches jars, which needs the machine's network.
esac

# The clients' host. The names of the nodes' hosts are in a private mount, so even kill -9 leaves no namespace behind.
exec unshare --net --mount sh -ec '
  mkdir -p /run/netns
  mount -t tmpfs hosts /run/netns
  ip link set lo up
  echo reno > /proc/sys/net/ipv4/tcp_congestion_control
  exec "$@"' sh "${java[@]}" io.gofka.bench.Benchmark "$@"
