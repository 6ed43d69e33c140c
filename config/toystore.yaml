# All settings of the toy store with their default values. The nodes and toyctl read this file.
#
# A file given with --config overrides these values; such a file needs only the keys that differ. An
# environment variable (TOYSTORE_CACHE_SIZE=16) overrides both files for one process. A system
# property (-Dtoystore.cache.size=16) overrides the environment variable. An unknown key is an
# error. Durations are written as 100ms, 10s, 5m, 12h or 1d.

# The name of the store. A data directory belongs to the store that first used it. Nodes of a store
# with another name refuse to use the directory.
cluster: toy-store

# The HTTP port of a node is port-base + port-offset. The Raft port of a node is 100 above its HTTP
# port. The observe port, which serves health and metrics, is 200 above the HTTP port.
port-base: 12500

# The nodes of the store. A node listens on the address in `host`, and other nodes connect to this
# address. To run the store on several machines, set `host` of each node to the address of its
# machine: an IPv4 address, an IPv6 address in quotes ('::1'), or a host name. After the first start
# of a store, only 'toyctl member' changes the set of replicas. You can change their hosts here,
# except for nodes that nodes.json in the data directory lists.
nodes:
  - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
  - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
  - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
  - {name: order-2,  role: order,    id: 2, host: 127.0.0.1, port-offset: 4}
  - {name: order-3,  role: order,    id: 3, host: 127.0.0.1, port-offset: 5}

# The number of front ends, at most 16. If `nodes` lists fewer front ends than this number, the
# store adds frontend-2, frontend-3, … with port-offset 12, 13, … on the host of the first listed
# front end. `toyctl up --frontends N` adds front ends to a running store, and the data directory
# records the new number.
frontends: 1

# The currency that the pages show with prices and sums, as its three letters of ISO 4217, such as
# EUR. With an empty value, they show bare numbers. The store converts nothing, and its API, its
# files and toyctl always have bare numbers with two decimal places. It divides a sum into whole
# amounts if the currency has no cents, so give all hosts the same value.
currency: ''

# The store's time zone, by its IANA name, such as Europe/Berlin. It decides the days of reports, and
# each time without an offset in commands, files and pages. GET /seller tells it to shops. Timestamps
# of the API and of exports are always in UTC. With '', a new store on one host takes the zone of
# that host and keeps it, and a restored store keeps that of its backup. Any other store then uses UTC,
# and refuses a time without an offset that was typed on a computer in another zone.
zone: ''

security:
  # The directory with the certificates of this store, as an absolute path. With certificates, all
  # connections to the nodes' ports use TLS, and a node answers only who has a certificate or a token
  # of the store. 'toyctl certs init' creates the directory; docs/operating/security.md explains it.
  # The value may be empty only if all nodes listen on the loopback interface.
  certificates: ''
  # What clients may do that have neither a certificate nor an access token: none, read (products,
  # orders and the state of the store) or buy. 'toyctl token create' creates access tokens. Without
  # certificates, this setting has no effect, because only this computer can reach the nodes.
  anonymous: none
  # The largest number of requests that a front end accepts from each client in a second. Requests
  # beyond this number get status 429. The value 0 means no limit. The address of a client identifies
  # it, so do not set a limit if a proxy forwards the requests of many clients. Nodes and operators
  # have no limit.
  requests-per-client: 0
  # The largest number of connections that a front end accepts from each client at a time. The front
  # end closes further connections at once. The value 0 means no limit.
  connections-per-client: 0
  # A directory in which each front end also listens without TLS, at the Unix socket NAME.sock, for
  # a proxy on its host. A request there has the rights of its token, as with TLS. The path is
  # absolute, and other users must not be able to write there. Without certificates, or if the value
  # is empty, there are no sockets.
  proxy-sockets: ''
  # The name or id of the user who runs that proxy, such as caddy or www-data. A front end closes
  # the connections of all other users, also those of root.
  proxy-user: ''

http:
  # The time limit of a client request, including all retries inside the store. When the time limit
  # passes, the client gets status 503 with a Retry-After header.
  request-deadline: 10s
  # The largest request body, in bytes. A request with a larger body gets status 413. A basket can
  # always have 2 MiB.
  max-body-bytes: 65536
  # The sites whose pages may read /products, /pools and /streams/products (CORS), such as
  # ["https://shop.example"]. These pages send no credentials, so a store with certificates also
  # needs security.anonymous: read.
  cors-origins: []
  # Further names under which a store without certificates answers, such as ["my-tunnel.example"].
  # It also answers under IP addresses, localhost and the hosts of its nodes, unless a header such as
  # X-Forwarded-For shows that a proxy has forwarded the request. Whoever reaches such a store through
  # a tunnel or a proxy may do everything.
  host-names: []

batch:
  # The largest number of requests that share one call between nodes, one Raft entry and one fsync.
  # The largest allowed value is 2000.
  max-size: 512
  # The largest number of requests of about one size that wait for a batch. Requests beyond this
  # number get status 503.
  max-queued: 2048

cache:
  # Whether front ends cache products.
  enabled: true
  # The largest number of products in the cache of a front end. The default is less than the 10
  # products of the shipped catalog, so that a full cache replaces entries. 'toyctl config init'
  # writes 10000.
  size: 8
  # The length of the lease that the catalog grants to a front end (Gray & Cheriton 1989). A front
  # end answers from its cache only while its lease is valid. A front end that hangs delays
  # purchases once, by at most the length of a lease.
  lease: 1s
  # The tolerated drift between the monotonic clocks of two hosts during one lease.
  drift-allowance: 50ms
  # What happens to product queries while the catalog does not answer. With false, queries wait for
  # the catalog, up to http.request-deadline. With true, a front end without a valid lease answers
  # with the last state of the product that it knows. This state can be outdated; the Age header
  # gives the age of the state in seconds. The value true requires cache.enabled.
  serve-stale: false

catalog:
  # The number of catalog replicas: 1, or 3 to tolerate the failure of one replica. If `nodes` lists
  # fewer catalog nodes than this number, the store adds catalog-2 and catalog-3 with port-offset 7
  # and 8 on the host of the first listed catalog node. After the first start of a store, only
  # 'toyctl member' changes the catalog replicas.
  replicas: 1
  # Whether a new store begins with the ten toys of config/catalog.csv, unless `up` names other
  # products. 'toyctl config init' writes false.
  toys: true
  # How often the catalog restocks the sold-out products that have `restock: auto`.
  restock-interval: 10s
  # The number of units that a product has after a restock. The value 0 turns automatic restocking off.
  restock-to: 100
  # A hold (stock that is set aside for one request) without an outcome after this time is in doubt.
  # The catalog then asks the order log for the outcome.
  doubt-after: 10s
  # How long the catalog keeps holds that have ended. With these holds, the catalog recognizes late
  # duplicates of requests for holds.
  retention: 1d
  # The metrics show the stock of this number of products, beginning with the first product of the
  # catalog. Each of these products adds four time series to Prometheus. The largest allowed value
  # is 10000.
  product-metrics: 100
  # Within this time before an opens_at, an idle store rehearses the sale for up to 90 s, so that its
  # code is compiled when the buyers come. It does so once after each start of a front end, on a
  # throwaway store inside its processes. A value below 20s turns rehearsals off.
  rehearse-before: 10m

storage:
  # A replica first applies the entries of the Raft log to its state in memory. The replica then
  # writes all applied changes to H2 in one transaction, after each flush-interval, or earlier if
  # flush-rows rows are pending. Each replica lowers both limits by up to 30 % at random, so that the
  # replicas do not write at the same time.
  flush-interval: 250ms
  flush-rows: 3000
  # The largest number of rows that are applied but not yet in H2. When this number is reached, the
  # replica applies no further log entries until H2 has written some rows.
  max-pending-rows: 20000
  # The size of the H2 page cache, which is part of the heap. Under load, it contains the pages that
  # H2 has just written, so a larger cache makes garbage collections longer.
  cache-kb: 1024
  # The number of connections with which a node reads from H2.
  read-connections: 4
  # When a replica starts, it verifies only its newest rows against their hashes and checksums. After
  # the start, the replica verifies all rows in the background, at this number of rows per second.
  # While an order replica adds rows faster than that, it verifies a tenth as many hashes.
  # The value 0 turns off the verification in the background.
  scrub-rows-per-second: 500

replication:
  # The engine that replicates the logs of the catalog and of the orders: builtin or ratis. The
  # engine builtin is part of this store. The engine ratis is Apache Ratis; it needs more memory and
  # starts more slowly (see docs/reference/engines.md). After the first start, only
  # 'toyctl engine convert' can change the engine.
  engine: builtin

raft:
  # The range of the election timeout. A follower that receives nothing from the leader for a random
  # time in this range becomes a candidate. Among nodes with equal logs, the node with the highest
  # id wins the election. On a slow machine, nodes add up to 10s to this time and to step-down-after.
  election-timeout-min: 250ms
  election-timeout-max: 450ms
  # After a cold start, a node waits before it starts the first election. The wait grows by this
  # time for each node that has a higher id. Therefore, the node with the highest id normally
  # becomes the first leader.
  first-election-step: 1s
  # The node with the highest id takes over leadership when it has kept up with the leader for this
  # long.
  caught-up-for: 3s
  # A leader steps down if it receives nothing from a majority for election-timeout-max. It then
  # waits for step-down-after before it becomes a candidate again. A leader also steps down if its
  # process was paused for longer than step-down-after.
  step-down-after: 1500ms
  # The size of one segment file of the Raft log, in bytes. The engine ratis holds whole segments in
  # the heap, so its files have an eighth of this size.
  segment-bytes: 4194304
  # Each time a replica has applied this number of entries, it deletes old log entries whose changes
  # are already in H2. A larger number makes starts slower, because a start reads the whole Raft
  # log. Under load, one entry contains about thirty orders.
  snapshot-entries: 25000
  # The number of entries that remain in the Raft log for followers that lag. A follower that lags
  # by more than this number copies the missing data from the H2 file of the leader.
  preserve-entries: 25000
  # The size of the Raft log of a replica, in bytes, beyond which the replica deletes the oldest
  # segments, even if fewer than preserve-entries remain. The log can be larger by about one segment,
  # and by entries that the replica has not applied yet. Each entry needs room in the heap, so
  # entries count with at least 1,024 bytes.
  max-log-bytes: 33554432

logs:
  # The largest total size of the log files of one node in data/logs, in bytes. A node continues its
  # log in a new file when the file NODE.log has reached an eighth of this size, and deletes the
  # oldest files.
  max-bytes: 67108864
  # Whether the nodes log each request, cache hit, sale and order. Under load, a node writes a burst
  # of 500 such lines and then 20 a second, and counts the rest. 'toyctl config init' writes false.
  requests: true

tracing:
  # The URL to which front ends send OpenTelemetry spans (OTLP over HTTP), for example
  # http://127.0.0.1:4318/v1/traces. An empty value turns tracing off. See docs/reference/api.md.
  endpoint: ''
  # The percentage of requests without a traceparent header that get a span. For a request with this
  # header, the client decides.
  sample-percent: 100

# Options of the Java virtual machines (JVMs) that toyctl starts. The heap of a node limits the
# number of connections that the node accepts: one connection for each 60 kB of heap beyond
# 32 MB, or for each 240 kB if the store has certificates. The operating system's limit of open files
# also limits the number of connections. Connections beyond the limit wait until other connections
# end.
jvm:
  # The profile, which is a set of JVM options for one kind of machine. The possible values are
  # small, standard and auto. The value auto selects small on a machine with fewer than four cores,
  # and standard otherwise. The files in config/profiles contain the options of each profile.
  profile: auto
  # JVM options that are added to the options of the profile. Options in `common` apply to every
  # node; the other keys apply to the nodes of one role. An option given here overrides the same
  # option of the profile, and an option for a role overrides the same option in `common`.
  common: ''
  catalog: ''
  order: ''
  frontend: ''
  # Whether the nodes of a host share one process, with the options and the heaps of all.
  one-process: false
