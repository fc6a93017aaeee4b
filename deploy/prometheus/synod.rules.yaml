# Alerts for a Synod cluster. docs/metrics.md explains each of them. `synod doctor` says what to do.
groups:
  - name: synod
    rules:
      - alert: SynodNoQuorum
        # Nodes that are down have no `synod_state`, so the second condition covers the case that all of them are down.
        expr: sum by (job) (synod_state{state="serving"}) == 0 or sum by (job) (up{job="synod"}) == 0
        for: 15s
        labels: { severity: page }
        annotations: { summary: 'No node accepts appends' }
      - alert: SynodTakesNoPart
        expr: max by (instance) (synod_state{state=~"wiped|foreign"}) == 1
        labels: { severity: page }
        annotations: { summary: '{{ $labels.instance }} has no valid store and does not vote' }
      - alert: SynodDiverged
        expr: max by (instance) (synod_state{state="diverged"}) == 1
        labels: { severity: page }
        annotations: { summary: '{{ $labels.instance }} has applied different events than the other nodes' }
      - alert: SynodSplit
        expr: synod_split == 1
        labels: { severity: page }
        annotations: { summary: '{{ $labels.instance }} reports that the log has two branches' }
      - alert: SynodMissingKeys
        expr: synod_missing_keys == 1
        for: 1m
        labels: { severity: page }
        annotations: { summary: '{{ $labels.instance }} lacks the keys for personal data' }
      - alert: SynodRecovering
        expr: max by (instance) (synod_state{state="recovering"}) == 1
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} has lost acknowledged writes and is waiting for a new vote' }
      - alert: SynodDamagedDisk
        expr: synod_damaged_slots_total > 0
        labels: { severity: ticket }
        annotations: { summary: 'The log of {{ $labels.instance }} is damaged on disk. The node repairs it from its peers where it can' }
      - alert: SynodNodeDown
        expr: up{job="synod"} == 0
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} does not answer' }
      - alert: SynodNotServing
        expr: synod_state{state="serving"} == 0
        for: 2m
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} does not accept appends' }
      - alert: SynodNoLeader
        # A node that takes no part in consensus knows no leader, even in a healthy cluster.
        expr: synod_leader_known == 0 and ignoring (state) synod_state{state=~"serving|catchingUp|unavailable"} == 1
        for: 15s
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} knows no leader' }
      - alert: SynodLeaderFlaps
        expr: increase(synod_leader_changes_total[15m]) > 5
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} sees the leader change repeatedly' }
      - alert: SynodBehind
        expr: synod_slots_behind > 1000
        for: 2m
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} is falling behind' }
      - alert: SynodStoreStuck
        expr: synod_store_commit_under_way_seconds > 2
        labels: { severity: page }
        annotations: { summary: 'The disk of {{ $labels.instance }} does not respond' }
      - alert: SynodStoreSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(synod_store_commit_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: '1 % of the commits on {{ $labels.instance }} take more than 100 ms' }
      - alert: SynodAppendsRefused
        expr: >-
          sum by (instance) (rate(synod_append_seconds_count{outcome=~"unavailable|busy|aborted"}[5m]))
          / sum by (instance) (rate(synod_append_seconds_count[5m])) > 0.01
        for: 2m
        labels: { severity: page }
        annotations: { summary: 'More than 1 % of the appends on {{ $labels.instance }} time out, or fail with unavailable or busy' }
      - alert: SynodAppendsSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(synod_append_seconds_bucket{outcome="appended"}[5m]))) > 0.5
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: '1 % of the appends on {{ $labels.instance }} take more than 500 ms' }
      - alert: SynodNearBound
        expr: >-
          synod_held_items / synod_held_items_max > 0.7
          or synod_held_bytes / synod_held_bytes_max > 0.7
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.what }} on {{ $labels.instance }} is close to its limit' }
      - alert: SynodPeerUnlinked
        expr: synod_transport_linked == 0
        for: 1m
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} has no connection to {{ $labels.peer }}' }
      - alert: SynodFramesDropped
        expr: rate(synod_transport_frames_dropped_total{reason="queueFull"}[5m]) > 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} sends more than {{ $labels.peer }} can receive' }
      - alert: SynodGroupLags
        # The range of `delta` must be shorter than `for`. Otherwise, one short burst could fire the alert.
        expr: max by (group) (synod_group_lag_events) > 1000 and max by (group) (delta(synod_group_lag_events[5m])) > 0
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: 'Consumer group {{ $labels.group }} is falling behind' }
      - alert: SynodEventsParked
        expr: max by (group) (synod_group_parked_events) > 0
        for: 5m
        labels: { severity: ticket }
        annotations: { summary: 'Consumer group {{ $labels.group }} has parked events' }
      - alert: SynodDiskNearlyFull
        expr: synod_disk_free_bytes / synod_disk_bytes < 0.1
        for: 5m
        labels: { severity: page }
        annotations: { summary: 'The disk with the {{ $labels.of }} of {{ $labels.instance }} is nearly full' }
      - alert: SynodReclaimFails
        # A new snapshot can cause a single failure, so the alert fires only if the failures continue.
        expr: increase(synod_package_number{package="events", name="reclaimFailures"}[15m]) > 0
        for: 1h
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} keeps failing to reclaim disk space' }
      - alert: SynodBackupFailed
        expr: synod_backup_failed == 1
        for: 30m
        labels: { severity: page }
        annotations: { summary: '{{ $labels.instance }} cannot take a backup' }
      - alert: SynodBackupOld
        expr: min(synod_backup_age_seconds) > 2 * 86400
        for: 10m
        labels: { severity: page }
        annotations: { summary: 'The newest backup is older than two days' }
      - alert: SynodCertificateExpires
        expr: synod_certificate_expires_seconds < 30 * 86400
        for: 10m
        labels: { severity: ticket }
        annotations: { summary: 'The certificate of {{ $labels.instance }} expires within 30 days' }
      - alert: SynodStrangers
        expr: increase(synod_frames_refused_total{reason=~"stranger|impostor|cluster|doppelganger|misaddressed|transport"}[5m]) > 0
        labels: { severity: ticket }
        annotations: { summary: '{{ $labels.instance }} receives messages from a process that is not a member' }
