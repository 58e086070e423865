package io.gofka.cli.habit;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The words of other tools. The first row that fits counts. A row is a regular expression, a sign
 * and a text: after {@code =>} the words that mean the same, after {@code ~>} the words that were
 * probably meant, and after {@code !>} advice.
 */
final class HabitTable {
  enum Kind {
    SAME,
    GUESS,
    ADVICE
  }

  record Row(Pattern habit, Kind kind, String text) {}

  /**
   * A habit is a command of Gofka, the next word, and possibly an option that the line has. A verb
   * also stands for its synonyms; see {@link Verb}. The word {@code -} stands for no word.
   */
  static final List<Row> COMMANDS =
      rows(
          """
          (consumer|share)-?groups?|cg => groups
          nodes?|status|info|cluster-info|metadata-quorum => cluster
          contexts?|ctx => profiles
          registry|schema-registry|subjects? => schemas
          txns? => transactions
          settings? => configs
          health => doctor
          broker-api-versions ~> brokers
          partitions?|offsets?|get-offsets|log-dirs|- -L|- -Q ~> topics
          (console-)?consumer|messages?|read|tail|cat|sub|subscribe|- -C|- -G ~> consume
          (console-)?producer|send|write|pub|publish|- -P ~> produce
          (groups )?lag ~> groups --lag
          - --(list|describe|create|delete|alter) !> name the command first, as in 'gofka topics --list'
          start|run|serve|server-start ~> server
          stop|server-stop|server stop !> Ctrl-C or SIGTERM stops a server
          logs? !> a server logs to its output, and 'gofka consume TOPIC' prints records
          storage|format|init !> a server formats its folder at its first start
          ui|web|console ~> dashboard
          leader-election ~> cluster elect-leaders
          (cluster |brokers )?(reassign(-partitions)?|rebalance) ~> cluster balance
          delete-records|topics (trim(-prefix)?|truncate|purge|empty|clear) ~> records delete
          producer-perf-test ~> perf produce
          consumer-perf-test ~> perf consume
          server (start|run) ~> server
          topics (consume|produce) => $1
          topics (read|tail|cat|messages)|records (list|read|consume|tail) ~> consume
          topics (send|write|publish)|records (send|write|produce) ~> produce
          topics (set|scale|partitions) (-p|--partitions) ~> topics add-partitions
          topics (set|scale) (-r|--replicas|--replication-factor) ~> topics set-replicas
          topics (set|add-partitions|alter-config) --delete(-config)? ~> configs unset topic
          topics ((set|add-partitions) (-c|--config|--set|--add-config)|(alter|set)-config) ~> configs set topic
          topics set !> 'gofka configs set topic' changes settings, and 'gofka topics add-partitions' partitions
          topics (configs?|settings|(describe|get)-config) ~> configs topic
          topics (offsets|partitions|describe-storage) ~> topics describe
          topics (clone|cp) ~> topics copy
          groups (offsets|members) ~> groups describe
          groups (seek|reset-offsets?|rewind) ~> groups reset
          groups (offset-delete|delete-offsets|- --delete-offsets) !> write 'gofka groups delete GROUP --topic TOPIC'
          groups create !> a group begins with its first consumer, as in 'gofka consume TOPIC --group GROUP'
          transactions (abort|delete) ~> transactions end
          transactions find-hanging ~> transactions --hanging
          acls create !> write 'gofka acls allow PRINCIPAL OPERATION --topic TOPIC', or the same with deny
          auth !> 'gofka acls check' says what a user may do
          cluster log-?dirs !> 'gofka topics TOPIC' shows the sizes of partitions
          schemas (schemas?|subjects?) => schemas
          configs (users?|clients?) !> 'gofka users' has passwords, and 'gofka quotas' has quotas
          configs (get-contexts|current-context) ~> profiles
          (configs|profiles) (use-context|switch)|use-context ~> profiles use
          cluster (health|check) => doctor
          cluster (metadata|nodes) => cluster
          (cluster|brokers) (configs?|settings) !> write 'gofka configs broker all' for the defaults, or 'gofka configs broker ID'
          (cluster|brokers) decommission|brokers delete ~> cluster remove
          cluster (start|create|delete) !> 'gofka server' starts a node, and 'gofka dev' a throwaway cluster
          backup create ~> backup run
          """);

  /**
   * A habit is an option; with {@code =}, an option with its value, whose group is {@code $1}. Of
   * the choices between {@code |}, the first fits whose first word the command has: an option, or
   * the label of a parameter. A label isn't written.
   */
  static final List<Row> OPTIONS =
      rows(
          """
          (?:--brokers?(?:-list)?|--bootstrap[-.]servers|--servers?)=(.*) => --bootstrap $1
          -X=(?:brokers|bootstrap.servers)=(.*) => --bootstrap $1
          --context=(.*) => --profile $1
          --username=(.*) => --user $1
          (?:-F|--config)=(.*[.]properties) ~> --command-config $1
          (?:-o|--output|--format)=json|-J => --json
          (?:-o|--output)=name => --names
          (?:-t|--topics?)=(.*) => --topic $1 | TOPIC $1 | KIND topic $1
          (?:-[gG]|--group|--group[-.]id)=(.*) => --group $1 | GROUP $1 | KIND group $1
          -o=(?:beginning|start|oldest|earliest)|--(?:beginning|earliest|from-start) => --follow --from earliest
          -o=(?:end|newest|latest)|-w|--watch => --follow
          -o=-(\\d+) => --last $1
          --tail=(\\d+) => --last $1
          -o=(\\d+) => --from $1
          --since=(.*) => --from $1
          (?:-c|--count|--num)=(\\d+) => --limit $1 | --records $1
          -f=(.*%.*) => --format $1
          (?:-f|--file|--filename)=([^-].*[.]\\w+) ~> FILE $1
          --(?:regex|whitelist)=(.*) ~> --pattern $1
          (?:-c|--config|--set|--add-config)=(.*=.*) ~> NAME=VALUE $1
          --delete(?:-config)?=(.*) ~> SETTING $1
          --(?:num-partitions|partition-count)=(.*) ~> --partitions $1
          --rf=(.*) ~> --replicas $1
          --entity-default => KIND all
          --(?:principal|name)=(.*) ~> PRINCIPAL $1 | TOPIC $1 | GROUP $1
          --allow-principal=(.*) ~> --allow $1
          --deny-principal=(.*) ~> --deny $1
          --topic-config=(.*) => --config $1
          -v ~> --version
          -i|-A|--all(?:-namespaces)? ~> --internal
          -f|--force|--execute|--no-confirm ~> --yes
          -[CPL] => TOPIC
          --(?:members|offsets|state) => GROUP
          --exclude-internal !> the list has internal topics only with --internal
          --(?:under-replicated|unavailable|under-min-isr)-partitions !> 'gofka topics' shows such partitions in its column STATE
          (?:-o|--format)=(?:yaml|wide|table|text|jsonpath.*)|--output=.* !> the output is text, or JSON with --json
          --num=.* !> write --partitions N, with the new total number
          (?:-n|--namespace)=\\D.* !> Kafka has no namespaces, and --profile chooses a cluster
          --(?:reader-|formatter-)?property=(?:key.separator|(?:print|parse).key)=.* !> write --key-separator TEXT instead
          --(?:formatter-)?property=print[.].* !> write --details instead
          (?:-X|--(?:consumer-|producer-|command-)?property)=.* !> a client's properties go into a file for --command-config
          --(?:zookeeper|host)=.* !> write --bootstrap HOST:PORT instead
          --(?:allow-principal|deny-principal|operation)=.* !> write the principal and then the operations, without options before them
          --(?:value|message)=.* !> records come from a file, or from the standard input
          --timeout-ms=.* !> write --timeout SECONDS instead
          --by-duration=.* !> write --to 1h instead
          --shift-by=.* !> write --to +10 or --to -10 instead
          --unclean !> write only --without NODE, which names the replicas that are given up
          --password !> other users can see arguments, so give --password-file FILE, or set GOFKA_PASSWORD
          """);

  private HabitTable() {}

  private static List<Row> rows(String table) {
    return table.lines().map(HabitTable::row).toList();
  }

  private static Row row(String line) {
    int sign = line.indexOf("> ") - 1;
    return new Row(
        Pattern.compile("\\A(?:" + line.substring(0, sign).strip() + ")\\z", Pattern.DOTALL),
        Kind.values()["=~!".indexOf(line.charAt(sign))],
        line.substring(sign + 2).strip());
  }
}
