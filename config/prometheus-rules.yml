# Alerts for conditions that need an operator. A crash causes, for example, a leader change or a hold
# of stock without an outcome. The store repairs such effects by itself, so they raise no
# alert. prometheus-rules-test.yml tests each alert.
# docs/operating/alerts.md says what to do when one fires.
#
# Each store has a job of its own, whose name begins with "toystore", and each alert keeps that
# label. A range is at least 3 minutes long, so that it has two samples with one scrape a minute.
groups:
  - name: toystore
    rules:
      - alert: NodeDown
        expr: up{job=~"toystore.*", role=~"frontend|order|catalog"} == 0
        for: 4s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} does not answer on its observe port"
          help: "toyctl status, then toyctl start {{ $labels.node }}"

      # The second part counts a group whose members are all down.
      - alert: NoLeader
        expr: >-
          (max by (job, role) (toystore_raft_leader)
          or 0 * max by (job, role) (up{job=~"toystore.*", role=~"order|catalog"})) == 0
        for: 4s
        labels: {severity: critical}
        annotations:
          summary: "No {{ $labels.role }} node leads, so purchases wait"
          help: "toyctl status shows whether a majority of the replicas is running"

      # The second part counts a store whose front ends are all down.
      - alert: NobodyCanBuy
        expr: >-
          max by (job) (toystore_can_buy) == 0
          or max by (job) (up{job=~"toystore.*", role="frontend"}) == 0
        for: 4s
        labels: {severity: critical}
        annotations:
          summary: "Nobody can buy"
          help: "The first line of toyctl status says why"

      # Only the first part sees requests whose token could not be checked, and only the second part
      # sees those whose client has reset its connection. New sales do not count at a front end that
      # refuses a crowd, which BuyersRefused reports. A refusal is counted shortly before its response,
      # so it can appear one scrape earlier, and its range is longer.
      - alert: PurchasesUnavailable
        expr: >-
          sum by (job) (increase(toystore_http_responses_total{role="frontend", method="POST",
          route=~"/orders.*|/checkouts.*", status="5xx"}[3m])
          unless on (job, node, route) (toystore_http_responses_total{route=~"/orders|/checkouts"}
          and on (job, node) increase(toystore_entrance_refusals_total[250s]) > 0)) > 0
          or sum by (job) ((increase(toystore_purchases_total{outcome="unavailable"}[3m])
          or increase(toystore_checkout_requests_total{outcome="unavailable", step="create"}[3m]))
          unless on (job, node) increase(toystore_entrance_refusals_total[250s]) > 0
          or increase(toystore_checkout_requests_total{outcome="unavailable", step!="create"}[3m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | printf `%.0f` }} purchases or steps of checkouts failed in the last 3 minutes"
          help: "toyctl status"
      - alert: BuyersRefused
        expr: sum by (job, node) (increase(toystore_entrance_refusals_total[3m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Too many buyers wait at {{ $labels.node }}, so it tells some to come back"
          help: "If toyctl status says busy, nothing has failed; more front ends can take more buyers"

      # Each step of a checkout counts by itself, so that many fast requests hide no slow confirms.
      # One short slowdown stays in the range for 3 minutes, and must not be enough.
      - alert: SlowPurchases
        expr: >-
          histogram_quantile(0.99, sum by (job, le, step) (rate(toystore_purchase_seconds_bucket[3m])
          or rate(toystore_checkout_seconds_bucket[3m]))) > 1
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: >-
            1 of 100 {{ with $labels.step }}{{ . }} requests{{ else }}purchases{{ end }}
            takes longer than {{ $value | humanizeDuration }}
          help: "The panel 'Where the time goes' shows the slow stage"

      - alert: SlowFailover
        expr: >-
          sum by (job) (increase(toystore_failover_gap_seconds_count[5m]))
          - sum by (job) (increase(toystore_failover_gap_seconds_bucket{le="1.0"}[5m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Purchases waited longer than 1 s for a new order leader"
          help: "The panel 'Fsync latency' shows whether a disk is slow"

      - alert: ReplicaBehind
        expr: max by (job, peer) (toystore_raft_lag_entries{role="order"}) > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is {{ $value }} log entries behind and does not catch up"
          help: "toyctl status, then toyctl restart {{ $labels.peer }}"

      # The threshold is half of storage.max-pending-rows. When the number reaches
      # storage.max-pending-rows, the replica applies no further log entries until H2 has written
      # some of the rows.
      - alert: StorageBehind
        expr: max by (job, node) (toystore_storage_pending_rows) > 10000
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has {{ $value }} applied rows that are not in H2 yet"
          help: "The disk of this node is too slow for the load"

      - alert: DiskAlmostFull
        expr: min by (job, node) (toystore_storage_free_bytes) < 500e6
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.node }} has {{ $value | humanize1024 }}B left"
          help: "Free some space. A node whose disk is full halts"

      - alert: TooManyConnections
        expr: >-
          max by (job, node) (process_files_open_files{job=~"toystore.*"}
          / process_files_max_files{job=~"toystore.*"}) > 0.8
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its file descriptors"
          help: "Raise the limit (ulimit -n), or find the client that leaves connections open"

      - alert: CacheWithoutLease
        expr: min by (job, node) (toystore_cache_lease_valid) == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has no lease, so every product read goes to the catalog"
          help: "toyctl status shows whether the catalog has a leader"

      - alert: NegativeStock
        expr: min by (job, product, state) (toystore_stock) < 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.product }} {{ $labels.state }} is {{ $value }}"
          help: "toyctl verify"

      - alert: ReplicaDiverged
        expr: max by (job, node) (toystore_orders_diverged) == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} has other orders or journal records than the majority"
          help: "On the host of {{ $labels.node }}, run toyctl heal {{ $labels.node }}"

      - alert: StoreWentBack
        expr: max by (job) (toystore_backup_ahead) == 1
        labels: {severity: critical}
        annotations:
          summary: "The store lacks sales that its backup has, and stops selling if the backup proves this"
          help: "toyctl status says whether people can buy, and names the list of these sales and both ways out"

      # Prometheus cannot connect to a node whose certificate has expired, so the last value counts.
      - alert: CertificateExpires
        expr: last_over_time(toystore_certificate_expiry_seconds[6h]) - time() < 21 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.node }} expires within three weeks, or has expired"
          help: "toyctl certs renew, then copy the new files to their hosts"

      # Each clock is compared with the median of its store, so the clock of Prometheus does not matter.
      - alert: WrongClock
        expr: >-
          abs((toystore_clock_seconds - timestamp(toystore_clock_seconds))
          - on (job) group_left ()
          quantile by (job) (0.5, toystore_clock_seconds - timestamp(toystore_clock_seconds))) > 5
        for: 10s
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.node }} differs from the others by {{ $value | humanizeDuration }}"
          help: "The store still sells. Let a time service such as chrony set the clock of the host"

      # A failover delays expiry for a few seconds.
      - alert: LateExpiry
        expr: max by (job) (toystore_expiry_late_seconds) > 2
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "The units of an expired checkout are not back after {{ $value | humanizeDuration }}"
          help: "Run toyctl status: the units return when the order leader reaches a catalog leader"

      # The age is infinite if no host knows of backups. A new store then has 26 hours for its first.
      - alert: BackupTooOld
        expr: >-
          min by (job) (toystore_backup_age_seconds) > 26 * 3600
          and (min by (job) (toystore_backup_age_seconds) < +Inf
          or max by (job) (process_uptime_seconds{job=~"toystore.*"}) > 26 * 3600)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "No good backup of the last 26 hours is known"
          help: "toyctl status shows the last good backup, and why a later one has failed"

      # The interval is infinite on a host without a continuous backup.
      - alert: BackupBehind
        expr: min by (job) (toystore_backup_age_seconds) > min by (job) (toystore_backup_interval_seconds) + 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The continuous backup is more than a minute late"
          help: "toyctl status says why. If it gives no reason, the continuous backup does not run, or its disk hangs"

      - alert: BackupCheckFailed
        expr: max by (job) (toystore_backup_check_failed) == 1
        labels: {severity: warning}
        annotations:
          summary: "The last test of a restore has failed"
          help: "toyctl status says why. Make a new backup, and run toyctl backup check"
