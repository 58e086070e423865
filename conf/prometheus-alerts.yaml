# Alert rules for Prometheus. Name this file under rule_files in prometheus.yml.
# All nodes of a cluster, controllers too, must be in one job; each cluster needs a job of its own.
# docs/monitoring.md explains the metrics.
groups:
  - name: gofka-nodes
    rules:
      # The jobs that are clusters: the job named gofka, and each job in which a node has ever answered.
      # Add your own job's name to the first line, or a cluster that never comes up has no alert.
      - record: job:gofka:monitored
        expr: |
          group by (job) (
            up{job=~"gofka"}
            or last_over_time(gofka_connections[1h])
            or (last_over_time(job:gofka:monitored[24h]) and on (job) up)
          )
      # Only the active controller reports the next two metrics. Without it, their last values stay.
      - record: job_node:gofka_broker_fenced:last
        expr: |
          max by (job, node_id) (gofka_broker_fenced)
          or (job_node:gofka_broker_fenced:last and on (job) job:gofka:monitored unless on (job) gofka_controller_active == 1)
      - record: job:gofka_partitions_offline:last
        expr: |
          max by (job) (gofka_partitions_offline)
          or (job:gofka_partitions_offline:last and on (job) job:gofka:monitored unless on (job) gofka_controller_active == 1)
      - alert: GofkaNodeUnreachable
        expr: up == 0 and on (job) job:gofka:monitored
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} doesn't answer Prometheus."
          description: "See whether the node runs, and read its log."
      - alert: GofkaBrokerDown
        expr: job_node:gofka_broker_fenced:last == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Broker {{ $labels.node_id }} is down, cut off from the controllers, or has a disk that hangs."
          description: "If it runs, `gofka doctor` names the cause. Otherwise start it again with the same ids, also if its disk is lost. If it is gone for good, run `gofka cluster remove` with the number that `gofka cluster` shows for {{ $labels.node_id }}."
      - alert: GofkaNoActiveController
        expr: job:gofka:monitored unless on (job) gofka_controller_active == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The cluster {{ $labels.job }} has no active controller."
          description: "No partition gets a new leader until a majority of the controllers runs."
      - alert: GofkaControllerBehind
        expr: max by (job, node_id) (gofka_quorum_last_response_seconds > 30 or gofka_quorum_lag_offsets > 1000)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Controller {{ $labels.node_id }} doesn't follow the active one."
          description: "The quorum survives one failure less. `gofka cluster` shows it."
      - alert: GofkaLongCollectorPauses
        expr: sum by (job, instance) (rate(jvm_gc_pause_seconds_sum[5m])) > 0.1 and on (job, instance) gofka_connections
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} pauses for garbage collection {{ $value | humanizePercentage }} of the time."
          description: "Give it a larger heap."

  - name: gofka-resources
    rules:
      # A disk that is more than 40 % free may still be growing towards its retention.
      - alert: GofkaDiskFilling
        expr: |
          gofka_directory_free_bytes / gofka_directory_capacity_bytes < 0.4
          and predict_linear(gofka_directory_free_bytes[2h], 12 * 3600) < 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "At this rate, the disk of {{ $labels.directory }} on {{ $labels.instance }} is full within 12 hours."
          description: "Shorten the retention of large topics, move partitions to other brokers, or enlarge the disk."
      - alert: GofkaDiskSpaceLow
        expr: gofka_directory_free_bytes / gofka_directory_capacity_bytes < 0.15
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} is only {{ $value | humanizePercentage }} free."
          description: "Shorten the retention of large topics, move partitions to other brokers, or enlarge the disk."
      - alert: GofkaDiskAlmostFull
        expr: gofka_directory_free_bytes / gofka_directory_capacity_bytes < 0.05
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} is only {{ $value | humanizePercentage }} free."
          description: "A full disk refuses writes. Free some space now."
      # Ordinary failovers leave only folders of the kind "expiring".
      - alert: GofkaRecordsSetAside
        expr: gofka_set_aside_folders{kind="kept"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} has set-aside records, which may be the last copy of committed records."
          description: "'gofka set-aside' lists the folders. Save what you need with 'gofka set-aside print', then run 'gofka set-aside delete'."
      # A rolling change of a default takes some minutes.
      - alert: GofkaRetentionDiffers
        expr: count by (job, setting) (count by (job, setting, value) (gofka_retention_default_info)) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The brokers of {{ $labels.job }} have different defaults for {{ $labels.setting }}."
          description: "A topic without that setting loses its records by the value that deletes most. 'gofka doctor' names the brokers."
      # A repair from another replica takes seconds.
      - alert: GofkaRecordsDamaged
        expr: gofka_log_damaged_partitions > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged records that it can't repair."
          description: "Start the brokers of the other replicas. 'gofka scrub --status' names the offsets, the cause and other remedies."
      - alert: GofkaJournalDamaged
        expr: gofka_log_journal_damaged > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} may have lost acknowledged records from the journal of {{ $labels.directory }}."
          description: "'gofka doctor' says what to check. The node's next start ends this alert."
      - alert: GofkaDamageRepeats
        expr: increase(gofka_log_damage_found_total[24h]) >= 3
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged records at least three times within a day."
          description: "Its disk or its memory may be failing. Run 'gofka scrub', and check the hardware."
      - alert: GofkaCertificateExpiring
        expr: gofka_certificate_expiry_timestamp_seconds < time() + 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate for {{ $labels.used_by }} on {{ $labels.instance }} is valid until {{ $value | humanizeTimestamp }}."
          description: "Replace its file; the node needs no restart. If the alert stays, the node's log says why it refuses the file."
      - alert: GofkaCertificateAlmostExpired
        expr: gofka_certificate_expiry_timestamp_seconds < time() + 2 * 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The certificate for {{ $labels.used_by }} on {{ $labels.instance }} is valid until {{ $value | humanizeTimestamp }}."
          description: "After that time, new connections fail. Replace the certificate's file now."
      - alert: GofkaManyOpenFiles
        expr: process_open_fds / process_max_fds > 0.8 and on (job, instance) gofka_build_info
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its limit of open files."
          description: "Look for a client that leaks connections, or raise the limit. See \"Sizing\" in docs/deploy.md."

  - name: gofka-partitions
    rules:
      - alert: GofkaPartitionsOffline
        expr: job:gofka_partitions_offline:last > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader."
          description: "They can't be read or written. 'gofka doctor' names the brokers that they wait for, and the remedy."
      - alert: GofkaPartitionsUnderMinIsr
        expr: sum by (job) (gofka_partitions_under_min_isr) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have fewer in-sync replicas than min.insync.replicas."
          description: "Producers with acks=all are refused."
      - alert: GofkaPartitionsUnderReplicated
        expr: sum by (job) (gofka_partitions_under_replicated) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions have a replica out of sync."
          description: "A broker is down or too slow."
      - alert: GofkaLogDirectoryFailed
        expr: max by (job, instance, directory) (gofka_log_directory_offline or gofka_log_partitions{state=~"offline|writes_refused"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.directory }} on {{ $labels.instance }} is full or has failed."
          description: "Partitions can't be written there. See \"When a disk fails\" in docs/durability.md."
      - alert: GofkaDiskStalled
        expr: gofka_directory_stalled > 0
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} hangs or crawls."
          description: "Other brokers take over if they can. See \"When a disk hangs\" in docs/durability.md."
      - alert: GofkaDiskSlow
        expr: gofka_log_disk_stalls > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is too slow for what is written."
          description: "Move partitions to other brokers, or use a faster disk."

  - name: gofka-clients
    rules:
      - alert: GofkaProduceSlow
        expr: histogram_quantile(0.99, rate(gofka_request_duration_seconds_bucket{api="Produce"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One in 100 produce requests at {{ $labels.instance }} takes {{ $value | humanizeDuration }} or longer."
          description: "Look at the broker's disk, its followers and its collector pauses."
      - alert: GofkaTopicErrors
        expr: sum by (job, topic, api) (rate(gofka_topic_errors_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.api }} requests for {{ $labels.topic }} keep failing."
          description: "gofka_partition_errors_total has the error codes."
      - alert: GofkaLoginsFailing
        expr: sum by (job) (increase(gofka_failed_logins_total[10m])) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Logins to the cluster {{ $labels.job }} keep failing."
          description: "A client has an outdated password, or somebody guesses passwords. The audit log names users and hosts."
      - alert: GofkaTransactionOpen
        expr: gofka_transactions_oldest_seconds > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A transaction at {{ $labels.instance }} is open for {{ $value | humanizeDuration }}."
          description: "Consumers with read_committed wait for it. See \"Find and end a hanging transaction\" in docs/command-line.md."
      - alert: GofkaTransactionHanging
        expr: gofka_partitions_with_late_transactions > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A transaction in {{ $value }} partitions of {{ $labels.instance }} has outlasted every timeout."
          description: "It stays open until you end it. See \"Find and end a hanging transaction\" in docs/command-line.md."

  - name: gofka-groups
    rules:
      # Consumers that assign partitions themselves are no members, but their lag falls with each commit.
      - alert: GofkaConsumerDead
        expr: |
          max by (job, group, topic) (
            gofka_group_lag_records > 0
            and delta(gofka_group_lag_records[5m]) > 0
            and resets(gofka_group_lag_records[5m]) == 0
            and on (job, instance, group) gofka_group_members == 0
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Group {{ $labels.group }} has no members, and {{ $value }} records wait in {{ $labels.topic }}."
          description: "Start its consumers. Delete a group that is not needed."
      - alert: GofkaGroupBehind
        expr: max by (job, group, topic) (gofka_group_lag_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} is {{ $value | humanizeDuration }} behind in {{ $labels.topic }}."
          description: "`gofka groups GROUP` shows the partitions and their members."
      - alert: GofkaPartitionsUnowned
        expr: max by (job, group) (gofka_group_unowned_partitions) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No member of {{ $labels.group }} reads {{ $value }} of its partitions."
          description: "`gofka groups GROUP` names them."
      - alert: GofkaMembersDroppingOut
        expr: sum by (job) (increase(gofka_group_rebalances_total{cause=~"session_expired|rebalance_timed_out"}[10m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "Members keep dropping out of their groups."
          description: "`gofka groups history GROUP` names them."
      - alert: GofkaRebalanceStuck
        expr: gofka_group_oldest_rebalance_seconds > 120
        labels: {severity: warning}
        annotations:
          summary: "A group at {{ $labels.instance }} has been rebalancing for {{ $value | humanizeDuration }}."
          description: "It waits for a member that doesn't follow the rebalance."
      - alert: GofkaShareRecordsGivenUp
        expr: sum by (job) (increase(gofka_share_given_up_records_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Members of a share group keep failing on some records."
          description: "They are in the group's dead-letter topic, by default dlq.GROUP. `gofka records send-back` returns them."
      - alert: GofkaDeadLettersWaiting
        expr: sum by (job) (gofka_share_dead_letters_waiting) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} dead letters can't be written."
          description: "A dead-letter topic is missing, not enabled or not writable. Delivery stops when too many wait."
      - alert: GofkaLagsOmitted
        expr: gofka_metrics_omitted_lags > 0
        for: 30m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }} leaves out the {{ $value }} smallest lags."
          description: "Delete groups that are not needed."

  # The metrics come from `gofka backup run --metrics`, through the node exporter or a Pushgateway.
  # A time in the future counts as old. A new backup has two hours for its first complete round.
  - name: gofka-backups
    rules:
      - alert: GofkaBackupOld
        expr: >-
          abs(time() - max by (cluster_id, location) (gofka_backup_complete_timestamp_seconds)) > 2 * 3600
          or max by (location) ((gofka_backup_info and gofka_backup_info offset 2h)
          unless ignoring (cluster_id) gofka_backup_complete_timestamp_seconds)
        labels: {severity: warning}
        annotations:
          summary: "The backup in {{ $labels.location }} has no complete round from the last two hours."
          description: "`gofka backup run` has stopped, fails, or writes incomplete points; its output says why. Or the clock of its machine is wrong."
      - alert: GofkaBackupArchived
        expr: max by (location) (gofka_backup_archived) > 0
        labels: {severity: warning}
        annotations:
          summary: "The backup in {{ $labels.location }} can't be restored now, because the bucket has archived its packs."
          description: "Remove the bucket's rule that archives objects, and run `gofka backup run --full`. `gofka backup verify --quick` names the topics."

  - name: gofka-mirrors
    rules:
      - alert: GofkaMirrorStopped
        expr: max by (job, mirror) (gofka_mirror_stopped_topics) > 0
        labels: {severity: critical}
        annotations:
          summary: "Mirror {{ $labels.mirror }} has stopped copying {{ $value }} of its topics."
          description: "`gofka mirror MIRROR` names them, with cause and remedy."
      - alert: GofkaMirrorBehind
        expr: max by (job, mirror) (gofka_mirror_lag_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Mirror {{ $labels.mirror }} is {{ $value | humanizeDuration }} behind its source."
          description: "It is too slow, or paused. `gofka mirror MIRROR` shows the topics and the cause."

  - name: gofka-connect
    rules:
      - alert: GofkaConnectorFailed
        expr: max by (job, connector) (gofka_connect_failed_tasks) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Connector {{ $labels.connector }} has a failed task, which Connect doesn't restart."
          description: "`gofka connectors describe CONNECTOR` shows the cause, and `gofka connectors restart CONNECTOR` restarts the task."
      - alert: GofkaConnectWorkerDown
        expr: max by (job, worker) (gofka_connect_worker_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The Connect worker at {{ $labels.worker }} isn't available."
          description: "`gofka connectors` tells whether it is down, slow or rebalancing."
      - alert: GofkaConnectorsUnknown
        expr: max by (job) (gofka_connect_up) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No Connect worker tells the states of the connectors."
          description: "Data may not flow, and failed tasks raise no alert. `gofka connectors` tells why."

  - name: gofka-tiered-storage
    rules:
      # Records that wait for gofka.remote.upload.ms are not overdue, however long that is.
      - alert: GofkaUploadsBehind
        expr: max by (job, topic) (gofka_remote_upload_overdue_seconds) > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Uploads of {{ $labels.topic }} are {{ $value | humanizeDuration }} overdue."
          description: "The disks fill until they catch up. `gofka tiered TOPIC` shows the partitions, and what fails."
      - alert: GofkaBucketFailing
        expr: rate(gofka_remote_errors_total[5m]) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Calls from {{ $labels.instance }} to the bucket keep failing."
          description: "Consumers of old records wait, and the disks fill. `gofka tiered` and the broker's log have cause and remedy."
      - alert: GofkaBucketConflict
        expr: max by (job) (gofka_remote_conflict) > 0
        labels: {severity: warning}
        annotations:
          summary: "Another cluster with the same id has used the bucket, so deletions are paused."
          description: "The bucket grows. Stop the cluster that is not needed, and run `gofka tiered claim` in the cluster that stays."
