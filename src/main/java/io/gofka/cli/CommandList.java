package io.gofka.cli;

import io.gofka.cli.access.AclsCommand;
import io.gofka.cli.access.QuotasCommand;
import io.gofka.cli.access.UserGroupsCommand;
import io.gofka.cli.access.UsersCommand;
import io.gofka.cli.aside.SetAsideCommand;
import io.gofka.cli.backup.BackupCommand;
import io.gofka.cli.certs.CertsCommand;
import io.gofka.cli.chaos.ChaosCommand;
import io.gofka.cli.cluster.BrokersCommand;
import io.gofka.cli.cluster.ClusterCommand;
import io.gofka.cli.clusterfile.ApplyCommand;
import io.gofka.cli.clusterfile.DiffCommand;
import io.gofka.cli.clusterfile.ExportCommand;
import io.gofka.cli.completion.CompletionCommand;
import io.gofka.cli.config.ConfigsCommand;
import io.gofka.cli.connect.ConnectorsCommand;
import io.gofka.cli.consume.ConsumeCommand;
import io.gofka.cli.dashboard.DashboardCommand;
import io.gofka.cli.demo.DemoCommand;
import io.gofka.cli.dev.DevCommand;
import io.gofka.cli.doctor.DoctorCommand;
import io.gofka.cli.group.GroupsCommand;
import io.gofka.cli.kubernetes.KubernetesCommand;
import io.gofka.cli.metadata.MetadataCommand;
import io.gofka.cli.mirror.MirrorCommand;
import io.gofka.cli.perf.PerfCommand;
import io.gofka.cli.profile.LoginCommand;
import io.gofka.cli.profile.LogoutCommand;
import io.gofka.cli.profile.ProfilesCommand;
import io.gofka.cli.record.ProduceCommand;
import io.gofka.cli.schema.SchemasCommand;
import io.gofka.cli.scrub.ScrubCommand;
import io.gofka.cli.streams.StreamsCommand;
import io.gofka.cli.tiered.TieredCommand;
import io.gofka.cli.topic.RecordsCommand;
import io.gofka.cli.topic.TopicsCommand;
import io.gofka.cli.transaction.TransactionsCommand;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * All commands but the server. Picocli takes a tenth of a second to look at all of their options,
 * so it gets to see only the command that is called. Of the others, the help needs no more than
 * name and summary, which the compiler copies to here: their classes needn't be looked at.
 */
enum CommandList {
  PRODUCE(ProduceCommand.class, ProduceCommand.SUMMARY),
  CONSUME(ConsumeCommand.class, ConsumeCommand.SUMMARY),
  TOPICS(TopicsCommand.class, TopicsCommand.SUMMARY),
  RECORDS(RecordsCommand.class, RecordsCommand.SUMMARY),
  SCHEMAS(SchemasCommand.class, SchemasCommand.SUMMARY),
  GROUPS(GroupsCommand.class, GroupsCommand.SUMMARY),
  TRANSACTIONS(TransactionsCommand.class, TransactionsCommand.SUMMARY),
  STREAMS(StreamsCommand.class, StreamsCommand.SUMMARY),
  CONNECTORS(ConnectorsCommand.class, ConnectorsCommand.SUMMARY),
  MIRROR(MirrorCommand.class, MirrorCommand.SUMMARY),
  BACKUP(BackupCommand.class, BackupCommand.SUMMARY),
  TIERED(TieredCommand.class, TieredCommand.SUMMARY),
  CONFIGS(ConfigsCommand.class, ConfigsCommand.SUMMARY),
  USERS(UsersCommand.class, UsersCommand.SUMMARY),
  USER_GROUPS(UserGroupsCommand.class, UserGroupsCommand.SUMMARY),
  ACLS(AclsCommand.class, AclsCommand.SUMMARY),
  QUOTAS(QuotasCommand.class, QuotasCommand.SUMMARY),
  EXPORT(ExportCommand.class, ExportCommand.SUMMARY),
  DIFF(DiffCommand.class, DiffCommand.SUMMARY),
  APPLY(ApplyCommand.class, ApplyCommand.SUMMARY),
  PERF(PerfCommand.class, PerfCommand.SUMMARY),
  PROFILES(ProfilesCommand.class, ProfilesCommand.SUMMARY),
  LOGIN(LoginCommand.class, LoginCommand.SUMMARY),
  LOGOUT(LogoutCommand.class, LogoutCommand.SUMMARY),
  COMPLETION(CompletionCommand.class, CompletionCommand.SUMMARY),
  CLUSTER(ClusterCommand.class, ClusterCommand.SUMMARY),
  BROKERS(BrokersCommand.class, BrokersCommand.SUMMARY),
  DASHBOARD(DashboardCommand.class, DashboardCommand.SUMMARY),
  DOCTOR(DoctorCommand.class, DoctorCommand.SUMMARY),
  METADATA(MetadataCommand.class, MetadataCommand.SUMMARY),
  SET_ASIDE(SetAsideCommand.class, SetAsideCommand.SUMMARY),
  SCRUB(ScrubCommand.class, ScrubCommand.SUMMARY),
  CERTS(CertsCommand.class, CertsCommand.SUMMARY),
  KUBERNETES(KubernetesCommand.class, KubernetesCommand.SUMMARY),
  DEV(DevCommand.class, DevCommand.SUMMARY),
  DEMO(DemoCommand.class, DemoCommand.SUMMARY),
  CHAOS(ChaosCommand.class, ChaosCommand.SUMMARY),
  VERSION(GofkaCommand.VersionCommand.class, GofkaCommand.VersionCommand.SUMMARY),
  HELP(HelpCommand.class, HelpCommand.SUMMARY);

  private final Class<?> command;
  private final String summary;

  CommandList(Class<?> command, String summary) {
    this.command = command;
    this.summary = summary;
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static List<String> names() {
    return Arrays.stream(values()).map(CommandList::word).toList();
  }

  /**
   * @param needed the commands that are added with their options and subcommands; other words in it
   *     don't matter
   */
  static void addTo(CommandLine line, Collection<String> needed) {
    boolean all = needed.contains(COMPLETION.word());
    for (CommandList each : values()) {
      boolean whole = all || needed.contains(each.word());
      line.addSubcommand(each.word(), whole ? new CommandLine(each.command) : each.outline());
    }
  }

  private CommandLine outline() {
    CommandSpec spec = CommandSpec.create().name(word());
    spec.usageMessage().description(summary);
    return new CommandLine(spec);
  }
}
