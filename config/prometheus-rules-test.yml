# Tests of prometheus-rules.yml: for each alert, series with which it must not fire, and series with
# which it must fire. Run them in this directory:
#
#   promtool test rules prometheus-rules-test.yml
rule_files:
  - prometheus-rules.yml

evaluation_interval: 2s

tests:
  - name: NodeDown does not fire
    interval: 2s
    input_series:
      - series: 'up{job="toystore", node="order-3", role="order"}'
        values: '1 0 1x20'
      - series: 'up{job="toystore-proxy"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NodeDown
        exp_alerts: []
  - name: NodeDown fires
    interval: 2s
    input_series:
      - series: 'up{job="toystore", node="order-3", role="order"}'
        values: '1 0x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: order-3, role: order}
            exp_annotations:
              help: "toyctl status, then toyctl start order-3"
              summary: "order-3 does not answer on its observe port"
  - name: NobodyCanBuy does not fire
    interval: 2s
    input_series:
      - series: 'toystore_can_buy{job="toystore", node="frontend"}'
        values: '0x20'
      - series: 'toystore_can_buy{job="toystore", node="frontend-2"}'
        values: '1 0 1x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NobodyCanBuy
        exp_alerts: []
  - name: NobodyCanBuy fires
    interval: 2s
    input_series:
      - series: 'toystore_can_buy{job="toystore", node="frontend"}'
        values: '1 0x5 stale'
      - series: 'up{job="toystore", node="frontend", role="frontend"}'
        values: '1x6 0x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NobodyCanBuy
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore}
            exp_annotations:
              help: "The first line of toyctl status says why"
              summary: "Nobody can buy"
      - eval_time: 30s
        alertname: NobodyCanBuy
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore}
            exp_annotations:
              help: "The first line of toyctl status says why"
              summary: "Nobody can buy"
  - name: NoLeader does not fire
    interval: 2s
    input_series:
      - series: 'up{job="toystore", node="order-3", role="order"}'
        values: '0x20'
      - series: 'toystore_raft_leader{job="toystore", node="order-1", role="order"}'
        values: '0 0 1x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NoLeader
        exp_alerts: []
  - name: NoLeader fires
    interval: 2s
    input_series:
      - series: 'up{job="toystore", node="order-3", role="order"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore, role: order}
            exp_annotations:
              help: "toyctl status shows whether a majority of the replicas is running"
              summary: "No order node leads, so purchases wait"
  - name: PurchasesUnavailable does not fire
    interval: 2s
    input_series:
      - series: 'toystore_purchases_total{job="toystore", outcome="unavailable"}'
        values: '3x60'
      - series: 'toystore_purchases_total{job="toystore", outcome="placed"}'
        values: '0+5x60'
      - series: 'toystore_checkout_requests_total{job="toystore", step="confirm", outcome="refused"}'
        values: '0+5x60'
      - series: 'toystore_http_responses_total{job="toystore", role="frontend", method="POST", route="/checkouts", status="4xx"}'
        values: '0+5x60'
      - series: 'toystore_http_responses_total{job="toystore", role="frontend", method="POST", route="/product-changes", status="5xx"}'
        values: '0+5x60'
      - series: 'toystore_http_responses_total{job="toystore", role="frontend", method="GET", route="/orders", status="5xx"}'
        values: '0+5x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: PurchasesUnavailable
        exp_alerts: []
  - name: PurchasesUnavailable fires
    interval: 2s
    input_series:
      - series: 'toystore_purchases_total{job="toystore", outcome="unavailable"}'
        values: '0x20 1x40'
    alert_rule_test:
      - eval_time: 1m
        alertname: PurchasesUnavailable
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore}
            exp_annotations:
              help: "toyctl status"
              summary: "1 purchases or steps of checkouts failed in the last 3 minutes"
  - name: PurchasesUnavailable fires for a confirm
    interval: 2s
    input_series:
      - series: 'toystore_purchases_total{job="toystore", outcome="unavailable"}'
        values: '0x60'
      - series: 'toystore_checkout_requests_total{job="toystore", step="confirm", outcome="unavailable"}'
        values: '0x20 1x40'
    alert_rule_test:
      - eval_time: 1m
        alertname: PurchasesUnavailable
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore}
            exp_annotations:
              help: "toyctl status"
              summary: "1 purchases or steps of checkouts failed in the last 3 minutes"
  - name: PurchasesUnavailable fires for a token that could not be checked
    interval: 2s
    input_series:
      - series: 'toystore_purchases_total{job="toystore", outcome="unavailable"}'
        values: '0x60'
      - series: 'toystore_http_responses_total{job="toystore", role="frontend", method="POST", route="/checkouts/{id}/confirm", status="5xx"}'
        values: '0x20 1x40'
    alert_rule_test:
      - eval_time: 1m
        alertname: PurchasesUnavailable
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore}
            exp_annotations:
              help: "toyctl status"
              summary: "1 purchases or steps of checkouts failed in the last 3 minutes"
  - name: PurchasesUnavailable fires for a confirm in a crowd
    interval: 2s
    input_series:
      - series: 'toystore_entrance_refusals_total{job="toystore", node="frontend"}'
        values: '0x20 9x40'
      - series: 'toystore_http_responses_total{job="toystore", node="frontend", role="frontend", method="POST", route="/checkouts", status="5xx"}'
        values: '0x21 8x39'
      - series: 'toystore_http_responses_total{job="toystore", node="frontend", role="frontend", method="POST", route="/orders", status="5xx"}'
        values: '0x21 1x39'
      - series: 'toystore_checkout_requests_total{job="toystore", node="frontend", step="create", outcome="unavailable"}'
        values: '0x21 8x39'
      - series: 'toystore_purchases_total{job="toystore", node="frontend", outcome="unavailable"}'
        values: '0x21 1x39'
      - series: 'toystore_checkout_requests_total{job="toystore", node="frontend", step="confirm", outcome="unavailable"}'
        values: '0x21 1x39'
    alert_rule_test:
      - eval_time: 1m
        alertname: PurchasesUnavailable
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore}
            exp_annotations:
              help: "toyctl status"
              summary: "1 purchases or steps of checkouts failed in the last 3 minutes"
  - name: BuyersRefused fires for a crowd, and PurchasesUnavailable does not
    interval: 2s
    input_series:
      - series: 'toystore_entrance_refusals_total{job="toystore", node="frontend"}'
        values: '0x20 9x40'
      - series: 'toystore_http_responses_total{job="toystore", node="frontend", role="frontend", method="POST", route="/checkouts", status="5xx"}'
        values: '0x21 8x39'
      - series: 'toystore_http_responses_total{job="toystore", node="frontend", role="frontend", method="POST", route="/orders", status="5xx"}'
        values: '0x21 1x39'
      - series: 'toystore_checkout_requests_total{job="toystore", node="frontend", step="create", outcome="unavailable"}'
        values: '0x21 8x39'
      - series: 'toystore_purchases_total{job="toystore", node="frontend", outcome="unavailable"}'
        values: '0x21 1x39'
    alert_rule_test:
      - eval_time: 30s
        alertname: BuyersRefused
        exp_alerts: []
      - eval_time: 1m
        alertname: PurchasesUnavailable
        exp_alerts: []
      - eval_time: 1m
        alertname: BuyersRefused
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: frontend}
            exp_annotations:
              help: "If toyctl status says busy, nothing has failed; more front ends can take more buyers"
              summary: "Too many buyers wait at frontend, so it tells some to come back"
  - name: SlowPurchases does not fire
    interval: 2s
    input_series:
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="1.0"}'
        values: '0+10x300'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="2.0"}'
        values: '0+10x300'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="+Inf"}'
        values: '0+10x300'
    alert_rule_test:
      - eval_time: 4m
        alertname: SlowPurchases
        exp_alerts: []
  - name: SlowPurchases does not fire for one short slowdown
    interval: 2s
    input_series:
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="1.0"}'
        values: '0x300'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="2.0"}'
        values: '0x10 1x290'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="+Inf"}'
        values: '0x10 1x290'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[5m])
        eval_time: 5m
        exp_samples: []
  - name: SlowPurchases fires
    interval: 2s
    input_series:
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="1.0"}'
        values: '0x300'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="2.0"}'
        values: '0+10x300'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="+Inf"}'
        values: '0+10x300'
    alert_rule_test:
      - eval_time: 4m
        alertname: SlowPurchases
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore}
            exp_annotations:
              help: "The panel 'Where the time goes' shows the slow stage"
              summary: "1 of 100 purchases takes longer than 1.99s"
  - name: SlowPurchases fires for few slow confirms among many fast requests
    interval: 2s
    input_series:
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="1.0"}'
        values: '0+1000x300'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="2.0"}'
        values: '0+1000x300'
      - series: 'toystore_purchase_seconds_bucket{job="toystore", le="+Inf"}'
        values: '0+1000x300'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="create", le="1.0"}'
        values: '0+1000x300'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="create", le="2.0"}'
        values: '0+1000x300'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="create", le="+Inf"}'
        values: '0+1000x300'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="confirm", le="1.0"}'
        values: '0x300'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="confirm", le="2.0"}'
        values: '0+1x300'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="confirm", le="+Inf"}'
        values: '0+1x300'
    alert_rule_test:
      - eval_time: 4m
        alertname: SlowPurchases
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, step: confirm}
            exp_annotations:
              help: "The panel 'Where the time goes' shows the slow stage"
              summary: "1 of 100 confirm requests takes longer than 1.99s"
  - name: SlowFailover does not fire
    interval: 2s
    input_series:
      - series: 'toystore_failover_gap_seconds_count{job="toystore"}'
        values: '0x10 1x50'
      - series: 'toystore_failover_gap_seconds_bucket{job="toystore", le="1.0"}'
        values: '0x10 1x50'
    alert_rule_test:
      - eval_time: 1m
        alertname: SlowFailover
        exp_alerts: []
  - name: SlowFailover fires
    interval: 2s
    input_series:
      - series: 'toystore_failover_gap_seconds_count{job="toystore"}'
        values: '0x10 1x50'
      - series: 'toystore_failover_gap_seconds_bucket{job="toystore", le="1.0"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: SlowFailover
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore}
            exp_annotations:
              help: "The panel 'Fsync latency' shows whether a disk is slow"
              summary: "Purchases waited longer than 1 s for a new order leader"
  - name: ReplicaBehind does not fire
    interval: 2s
    input_series:
      - series: 'toystore_raft_lag_entries{job="toystore", role="order", peer="order-1"}'
        values: '20000x20 0x60'
    alert_rule_test:
      - eval_time: 2m
        alertname: ReplicaBehind
        exp_alerts: []
  - name: ReplicaBehind fires
    interval: 2s
    input_series:
      - series: 'toystore_raft_lag_entries{job="toystore", role="order", peer="order-1"}'
        values: '20000x80'
    alert_rule_test:
      - eval_time: 2m
        alertname: ReplicaBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, peer: order-1}
            exp_annotations:
              help: "toyctl status, then toyctl restart order-1"
              summary: "order-1 is 20000 log entries behind and does not catch up"
  - name: StorageBehind does not fire
    interval: 2s
    input_series:
      - series: 'toystore_storage_pending_rows{job="toystore", node="order-1"}'
        values: '9000x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: StorageBehind
        exp_alerts: []
  - name: StorageBehind fires
    interval: 2s
    input_series:
      - series: 'toystore_storage_pending_rows{job="toystore", node="order-1"}'
        values: '11000x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: StorageBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: order-1}
            exp_annotations:
              help: "The disk of this node is too slow for the load"
              summary: "order-1 has 11000 applied rows that are not in H2 yet"
  - name: DiskAlmostFull does not fire
    interval: 2s
    input_series:
      - series: 'toystore_storage_free_bytes{job="toystore", node="order-1"}'
        values: '2000000000x60'
    alert_rule_test:
      - eval_time: 30s
        alertname: DiskAlmostFull
        exp_alerts: []
  - name: DiskAlmostFull fires
    interval: 2s
    input_series:
      - series: 'toystore_storage_free_bytes{job="toystore", node="order-1"}'
        values: '400000000x60'
    alert_rule_test:
      - eval_time: 30s
        alertname: DiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: order-1}
            exp_annotations:
              help: "Free some space. A node whose disk is full halts"
              summary: "The disk of order-1 has 381.5MiB left"
  - name: TooManyConnections does not fire
    interval: 2s
    input_series:
      - series: 'process_files_open_files{job="toystore", node="frontend"}'
        values: '100x60'
      - series: 'process_files_max_files{job="toystore", node="frontend"}'
        values: '1000x60'
      - series: 'process_files_open_files{job="another-program"}'
        values: '900x60'
      - series: 'process_files_max_files{job="another-program"}'
        values: '1000x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: TooManyConnections
        exp_alerts: []
  - name: TooManyConnections fires
    interval: 2s
    input_series:
      - series: 'process_files_open_files{job="toystore", node="frontend"}'
        values: '900x60'
      - series: 'process_files_max_files{job="toystore", node="frontend"}'
        values: '1000x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: TooManyConnections
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: frontend}
            exp_annotations:
              help: "Raise the limit (ulimit -n), or find the client that leaves connections open"
              summary: "frontend uses 90% of its file descriptors"
  - name: CacheWithoutLease does not fire
    interval: 2s
    input_series:
      - series: 'toystore_cache_lease_valid{job="toystore", node="frontend"}'
        values: '0x5 1x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: CacheWithoutLease
        exp_alerts: []
  - name: CacheWithoutLease fires
    interval: 2s
    input_series:
      - series: 'toystore_cache_lease_valid{job="toystore", node="frontend"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 1m
        alertname: CacheWithoutLease
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: frontend}
            exp_annotations:
              help: "toyctl status shows whether the catalog has a leader"
              summary: "frontend has no lease, so every product read goes to the catalog"
  - name: NegativeStock does not fire
    interval: 2s
    input_series:
      - series: 'toystore_stock{job="toystore", product="Tux", state="on_hand"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NegativeStock
        exp_alerts: []
  - name: NegativeStock fires
    interval: 2s
    input_series:
      - series: 'toystore_stock{job="toystore", product="Tux", state="on_hand"}'
        values: '0 -1x20'
    alert_rule_test:
      - eval_time: 10s
        alertname: NegativeStock
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore, product: Tux, state: on_hand}
            exp_annotations:
              help: "toyctl verify"
              summary: "Tux on_hand is -1"
  - name: CertificateExpires fires three weeks before the end, also without new samples
    interval: 2s
    input_series:
      - series: 'toystore_certificate_expiry_seconds{job="toystore", node="order-1"}'
        values: '1814460 stale'
      - series: 'toystore_certificate_expiry_seconds{job="toystore", node="order-2"}'
        values: 'Inf'
    alert_rule_test:
      - eval_time: 30s
        alertname: CertificateExpires
        exp_alerts: []
      - eval_time: 90s
        alertname: CertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: order-1}
            exp_annotations:
              help: "toyctl certs renew, then copy the new files to their hosts"
              summary: "The certificate of order-1 expires within three weeks, or has expired"
  - name: WrongClock does not fire
    interval: 2s
    input_series:
      - series: 'toystore_clock_seconds{job="toystore", node="order-1"}'
        values: '0+2x60'
      - series: 'toystore_clock_seconds{job="toystore", node="order-2"}'
        values: '0+2x60'
      - series: 'toystore_clock_seconds{job="toystore", node="order-3"}'
        values: '3+2x60'
    alert_rule_test:
      - eval_time: 30s
        alertname: WrongClock
        exp_alerts: []
  - name: WrongClock fires
    interval: 2s
    input_series:
      - series: 'toystore_clock_seconds{job="toystore", node="order-1"}'
        values: '0+2x60'
      - series: 'toystore_clock_seconds{job="toystore", node="order-2"}'
        values: '0+2x60'
      - series: 'toystore_clock_seconds{job="toystore", node="order-3"}'
        values: '3600+2x60'
    alert_rule_test:
      - eval_time: 30s
        alertname: WrongClock
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore, node: order-3}
            exp_annotations:
              help: "The store still sells. Let a time service such as chrony set the clock of the host"
              summary: "The clock of order-3 differs from the others by 1h 0m 0s"
  - name: LateExpiry ignores a short delay, and fires for one that lasts
    interval: 2s
    input_series:
      - series: 'toystore_expiry_late_seconds{job="toystore", node="order-1"}'
        values: '0x60'
      - series: 'toystore_expiry_late_seconds{job="toystore", node="order-3"}'
        values: '1x19 0+2x40'
    alert_rule_test:
      - eval_time: 60s
        alertname: LateExpiry
        exp_alerts: []
      - eval_time: 90s
        alertname: LateExpiry
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore}
            exp_annotations:
              help: "Run toyctl status: the units return when the order leader reaches a catalog leader"
              summary: "The units of an expired checkout are not back after 50s"
  - name: BackupBehind fires if the continuous backup has stopped
    interval: 1m
    input_series:
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-1"}'
        values: '1+60x3'
      - series: 'toystore_backup_interval_seconds{job="toystore", node="order-1"}'
        values: '1+0x3'
    alert_rule_test:
      - eval_time: 3m
        alertname: BackupBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore}
            exp_annotations:
              help: "toyctl status says why. If it gives no reason, the continuous backup does not run, or its disk hangs"
              summary: "The continuous backup is more than a minute late"
  - name: BackupBehind does not fire for daily backups alone
    interval: 1m
    input_series:
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-1"}'
        values: '9000+60x3'
      - series: 'toystore_backup_interval_seconds{job="toystore", node="order-1"}'
        values: 'Inf Inf Inf Inf'
    alert_rule_test:
      - eval_time: 3m
        alertname: BackupBehind
        exp_alerts: []
  - name: BackupTooOld does not fire if one host has a new backup
    interval: 1m
    input_series:
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-1"}'
        values: 'Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf'
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-2"}'
        values: '90000+60x11'
      - series: 'process_uptime_seconds{job="toystore", node="order-1"}'
        values: '900000x11'
    alert_rule_test:
      - eval_time: 11m
        alertname: BackupTooOld
        exp_alerts: []
  - name: BackupTooOld does not fire in a new store
    interval: 1m
    input_series:
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-1"}'
        values: 'Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf'
      - series: 'process_uptime_seconds{job="toystore", node="order-1"}'
        values: '0+60x11'
    alert_rule_test:
      - eval_time: 11m
        alertname: BackupTooOld
        exp_alerts: []
  - name: BackupTooOld fires also just after a start
    interval: 1m
    input_series:
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-1"}'
        values: 'Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf'
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-2"}'
        values: '94000+60x11'
      - series: 'process_uptime_seconds{job="toystore", node="order-1"}'
        values: '0+60x11'
    alert_rule_test:
      - eval_time: 11m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore}
            exp_annotations:
              help: "toyctl status shows the last good backup, and why a later one has failed"
              summary: "No good backup of the last 26 hours is known"
  - name: BackupTooOld fires if no host knows of backups
    interval: 1m
    input_series:
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-1"}'
        values: 'Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf Inf'
      - series: 'process_uptime_seconds{job="toystore", node="order-1"}'
        values: '900000x11'
    alert_rule_test:
      - eval_time: 11m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore}
            exp_annotations:
              help: "toyctl status shows the last good backup, and why a later one has failed"
              summary: "No good backup of the last 26 hours is known"
  - name: BackupCheckFailed ends with a good check
    interval: 1m
    input_series:
      - series: 'toystore_backup_check_failed{job="toystore", node="order-1"}'
        values: '0x11'
      - series: 'toystore_backup_check_failed{job="toystore", node="order-2"}'
        values: '1x5 0x5'
    alert_rule_test:
      - eval_time: 11m
        alertname: BackupCheckFailed
        exp_alerts: []
  - name: ReplicaDiverged names the replica that differs
    interval: 1m
    input_series:
      - series: 'toystore_orders_diverged{job="toystore", node="order-1"}'
        values: '0x11'
      - series: 'toystore_orders_diverged{job="toystore", node="order-2"}'
        values: '0x5 1x5'
    alert_rule_test:
      - eval_time: 4m
        alertname: ReplicaDiverged
        exp_alerts: []
      - eval_time: 7m
        alertname: ReplicaDiverged
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore, node: order-2}
            exp_annotations:
              help: "On the host of order-2, run toyctl heal order-2"
              summary: "order-2 has other orders or journal records than the majority"
  - name: StoreWentBack fires if one host has found lost sales
    interval: 1m
    input_series:
      - series: 'toystore_backup_ahead{job="toystore", node="order-1"}'
        values: '0x11'
      - series: 'toystore_backup_ahead{job="toystore", node="order-2"}'
        values: '0x5 1x5'
    alert_rule_test:
      - eval_time: 4m
        alertname: StoreWentBack
        exp_alerts: []
      - eval_time: 7m
        alertname: StoreWentBack
        exp_alerts:
          - exp_labels: {severity: critical, job: toystore}
            exp_annotations:
              help: "toyctl status says whether people can buy, and names the list of these sales and both ways out"
              summary: "The store lacks sales that its backup has, and stops selling if the backup proves this"
  - name: BackupCheckFailed fires
    interval: 1m
    input_series:
      - series: 'toystore_backup_check_failed{job="toystore", node="order-1"}'
        values: '0x11'
      - series: 'toystore_backup_check_failed{job="toystore", node="order-2"}'
        values: '0x5 1x5'
    alert_rule_test:
      - eval_time: 11m
        alertname: BackupCheckFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: toystore}
            exp_annotations:
              help: "toyctl status says why. Make a new backup, and run toyctl backup check"
              summary: "The last test of a restore has failed"
  # The store "toystore" has every fault. The store "toystore-b" only refuses a crowd.
  - name: Each alert fires for the right one of two stores, with one scrape a minute
    interval: 1m
    input_series:
      - series: 'up{job="toystore", node="order-1", role="order"}'
        values: '1x12'
      - series: 'up{job="toystore-b", node="order-1", role="order"}'
        values: '1x12'
      - series: 'up{job="toystore", node="order-2", role="order"}'
        values: '0x12'
      - series: 'up{job="toystore-b", node="order-2", role="order"}'
        values: '1x12'
      - series: 'toystore_raft_leader{job="toystore", node="order-1", role="order"}'
        values: '0x12'
      - series: 'toystore_raft_leader{job="toystore-b", node="order-1", role="order"}'
        values: '1x12'
      - series: 'toystore_can_buy{job="toystore", node="frontend"}'
        values: '0x12'
      - series: 'toystore_can_buy{job="toystore-b", node="frontend"}'
        values: '1x12'
      - series: 'toystore_checkout_requests_total{job="toystore", node="frontend", step="create", outcome="unavailable"}'
        values: '0+9x12'
      - series: 'toystore_checkout_requests_total{job="toystore-b", node="frontend", step="create", outcome="unavailable"}'
        values: '0+9x12'
      - series: 'toystore_entrance_refusals_total{job="toystore", node="frontend"}'
        values: '0x12'
      - series: 'toystore_entrance_refusals_total{job="toystore-b", node="frontend"}'
        values: '0+9x12'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="confirm", le="1.0"}'
        values: '0x12'
      - series: 'toystore_checkout_seconds_bucket{job="toystore-b", step="confirm", le="1.0"}'
        values: '0+1000x12'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="confirm", le="2.0"}'
        values: '0+1x12'
      - series: 'toystore_checkout_seconds_bucket{job="toystore-b", step="confirm", le="2.0"}'
        values: '0+1000x12'
      - series: 'toystore_checkout_seconds_bucket{job="toystore", step="confirm", le="+Inf"}'
        values: '0+1x12'
      - series: 'toystore_checkout_seconds_bucket{job="toystore-b", step="confirm", le="+Inf"}'
        values: '0+1000x12'
      - series: 'toystore_failover_gap_seconds_count{job="toystore", node="frontend"}'
        values: '0+1x12'
      - series: 'toystore_failover_gap_seconds_count{job="toystore-b", node="frontend"}'
        values: '0+1x12'
      - series: 'toystore_failover_gap_seconds_bucket{job="toystore", node="frontend", le="1.0"}'
        values: '0x12'
      - series: 'toystore_failover_gap_seconds_bucket{job="toystore-b", node="frontend", le="1.0"}'
        values: '0+1x12'
      - series: 'toystore_raft_lag_entries{job="toystore", role="order", peer="order-2"}'
        values: '20000x12'
      - series: 'toystore_raft_lag_entries{job="toystore-b", role="order", peer="order-2"}'
        values: '0x12'
      - series: 'toystore_storage_pending_rows{job="toystore", node="order-1"}'
        values: '20000x12'
      - series: 'toystore_storage_pending_rows{job="toystore-b", node="order-1"}'
        values: '0x12'
      - series: 'toystore_storage_free_bytes{job="toystore", node="order-1"}'
        values: '0x12'
      - series: 'toystore_storage_free_bytes{job="toystore-b", node="order-1"}'
        values: '2000000000x12'
      - series: 'process_files_open_files{job="toystore", node="frontend"}'
        values: '900x12'
      - series: 'process_files_open_files{job="toystore-b", node="frontend"}'
        values: '100x12'
      - series: 'process_files_max_files{job="toystore", node="frontend"}'
        values: '1000x12'
      - series: 'process_files_max_files{job="toystore-b", node="frontend"}'
        values: '1000x12'
      - series: 'toystore_cache_lease_valid{job="toystore", node="frontend"}'
        values: '0x12'
      - series: 'toystore_cache_lease_valid{job="toystore-b", node="frontend"}'
        values: '1x12'
      - series: 'toystore_stock{job="toystore", product="Tux", state="on_hand"}'
        values: '-1x12'
      - series: 'toystore_stock{job="toystore-b", product="Tux", state="on_hand"}'
        values: '1x12'
      - series: 'toystore_orders_diverged{job="toystore", node="order-1"}'
        values: '1x12'
      - series: 'toystore_orders_diverged{job="toystore-b", node="order-1"}'
        values: '0x12'
      - series: 'toystore_backup_ahead{job="toystore", node="order-1"}'
        values: '1x12'
      - series: 'toystore_backup_ahead{job="toystore-b", node="order-1"}'
        values: '0x12'
      - series: 'toystore_certificate_expiry_seconds{job="toystore", node="order-1"}'
        values: '1000x12'
      - series: 'toystore_certificate_expiry_seconds{job="toystore-b", node="order-1"}'
        values: '9000000x12'
      - series: 'toystore_clock_seconds{job="toystore", node="frontend"}'
        values: '0+60x12'
      - series: 'toystore_clock_seconds{job="toystore-b", node="frontend"}'
        values: '3600+60x12'
      - series: 'toystore_clock_seconds{job="toystore", node="order-1"}'
        values: '3600+60x12'
      - series: 'toystore_clock_seconds{job="toystore-b", node="order-1"}'
        values: '3600+60x12'
      - series: 'toystore_expiry_late_seconds{job="toystore", node="order-1"}'
        values: '9x12'
      - series: 'toystore_expiry_late_seconds{job="toystore-b", node="order-1"}'
        values: '0x12'
      - series: 'toystore_backup_age_seconds{job="toystore", node="order-1"}'
        values: '94000+60x12'
      - series: 'toystore_backup_age_seconds{job="toystore-b", node="order-1"}'
        values: '1x12'
      - series: 'toystore_backup_interval_seconds{job="toystore", node="order-1"}'
        values: '1x12'
      - series: 'toystore_backup_interval_seconds{job="toystore-b", node="order-1"}'
        values: '1x12'
      - series: 'toystore_backup_check_failed{job="toystore", node="order-1"}'
        values: '1x12'
      - series: 'toystore_backup_check_failed{job="toystore-b", node="order-1"}'
        values: '0x12'
    promql_expr_test:
      - expr: group by (job, alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m30s
        exp_samples:
          - {labels: '{job="toystore", alertname="NodeDown"}', value: 1}
          - {labels: '{job="toystore", alertname="NoLeader"}', value: 1}
          - {labels: '{job="toystore", alertname="NobodyCanBuy"}', value: 1}
          - {labels: '{job="toystore", alertname="PurchasesUnavailable"}', value: 1}
          - {labels: '{job="toystore-b", alertname="BuyersRefused"}', value: 1}
          - {labels: '{job="toystore", alertname="SlowPurchases"}', value: 1}
          - {labels: '{job="toystore", alertname="SlowFailover"}', value: 1}
          - {labels: '{job="toystore", alertname="ReplicaBehind"}', value: 1}
          - {labels: '{job="toystore", alertname="StorageBehind"}', value: 1}
          - {labels: '{job="toystore", alertname="DiskAlmostFull"}', value: 1}
          - {labels: '{job="toystore", alertname="TooManyConnections"}', value: 1}
          - {labels: '{job="toystore", alertname="CacheWithoutLease"}', value: 1}
          - {labels: '{job="toystore", alertname="NegativeStock"}', value: 1}
          - {labels: '{job="toystore", alertname="ReplicaDiverged"}', value: 1}
          - {labels: '{job="toystore", alertname="StoreWentBack"}', value: 1}
          - {labels: '{job="toystore", alertname="CertificateExpires"}', value: 1}
          - {labels: '{job="toystore", alertname="WrongClock"}', value: 1}
          - {labels: '{job="toystore", alertname="LateExpiry"}', value: 1}
          - {labels: '{job="toystore", alertname="BackupTooOld"}', value: 1}
          - {labels: '{job="toystore", alertname="BackupBehind"}', value: 1}
          - {labels: '{job="toystore", alertname="BackupCheckFailed"}', value: 1}
