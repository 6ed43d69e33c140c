# Every setting of the toy store, with its default. Each node and toyctl read this file.
#
# A value can be overridden for one process by a system property (-Dtoystore.cache.size=16) or an
# environment variable (TOYSTORE_CACHE_SIZE=16); the property wins. A file given with --config only
# needs the keys that differ. Unknown keys are errors. Durations: 100ms, 10s, 5m, 1d.

# The name that a data directory is bound to: a node refuses the directory of another cluster.
cluster: toy-store

# A node's HTTP port is port-base + port-offset; Raft listens 100 above it, observe (health and
# metrics) 200 above it.
port-base: 12500

# Where nodes bind, and where others find them. Give a node its own host to spread the store.
nodes:
  - {name: catalog,  role: catalog,  id: 1, host: 127.0.0.1, port-offset: 1}
  - {name: order-1,  role: order,    id: 1, host: 127.0.0.1, port-offset: 2}
  - {name: frontend, role: frontend, id: 1, host: 127.0.0.1, port-offset: 3}
  - {name: order-2,  role: order,    id: 2, host: 127.0.0.1, port-offset: 4}
  - {name: order-3,  role: order,    id: 3, host: 127.0.0.1, port-offset: 5}

# How many front ends there are. If fewer are listed above, the others are added on the host of the
# first one, as frontend-2, frontend-3, … with port-offset 12, 13, …; at most 16. `toyctl up
# --frontends N` adds some to a store that runs, and the data directory remembers how many.
frontends: 1

http:
  # One deadline for a whole client request, retries included; after it 503 with Retry-After.
  request-deadline: 10s
  # Largest request body, in bytes; above it 413.
  max-body-bytes: 65536

batch:
  # Requests that one hop sends as one call, one Raft entry, one fsync; 2000 at most.
  max-size: 512
  # Requests that may wait for a place in a batch; beyond, 503.
  max-queued: 2048

cache:
  # Product cache of a front end. The catalog has 10 products: replacement happens.
  enabled: true
  size: 8
  # How long a front end may answer from its cache without hearing from the catalog
  # (Gray & Cheriton 1989). A hung front end delays purchases by at most this, once.
  lease: 1s
  # How far two monotonic clocks may drift apart in one lease.
  drift-allowance: 50ms
  # While the catalog does not answer, product queries wait for it, up to http.request-deadline.
  # With true, a front end whose lease is over answers them with what it knew last, if it does: the
  # state may be old and wrong, and the header Age says how many seconds old. Needs enabled.
  serve-stale: false

catalog:
  # How many nodes keep the catalog: 1, or 3 where it must survive the death of any one of them. If
  # fewer are listed above, the others are added on the host of the first one, as catalog-2 and
  # catalog-3 with port-offset 7 and 8. A store keeps the number that it was first started with.
  replicas: 1
  # Every so often, products that are out of stock are restocked to this many.
  restock-interval: 10s
  restock-to: 100
  # A hold that is neither settled nor released for this long is resolved by the order log.
  doubt-after: 10s
  # Settled and released holds, and tombstones, are kept this long to recognise late duplicates.
  retention: 1d

storage:
  # H2 follows the Raft log: everything applied since is written in one transaction this often,
  # or as soon as so many rows wait. A full queue slows the log down.
  flush-interval: 250ms
  flush-rows: 5000
  max-pending-rows: 20000
  # H2's page cache, which is part of the heap, and the read pool of one node.
  cache-kb: 4096
  read-connections: 4
  # Order replicas re-read their whole log in the background, so many rows a second, and check it
  # against its running hash; a start only checks the newest rows. 0: not at all.
  scrub-rows-per-second: 500

raft:
  # A follower that hears nothing from the leader for a random time between these stands for
  # election; among equals the highest id wins.
  election-timeout-min: 250ms
  election-timeout-max: 450ms
  # At a cold start, lower ids leave the first election to the highest for this long a step.
  first-election-step: 1s
  # The highest id takes leadership back after it has been caught up for this long.
  caught-up-for: 3s
  # A leader that hears from no majority for election-timeout-max steps down. It does not stand
  # again for this long, and a process that stood still for this long steps down when it goes on.
  step-down-after: 1500ms
  # The Raft log: size of one segment file, how often what H2 holds may be dropped from the log,
  # and how many entries stay for replicas that are a little behind; others get what they missed from
  # the leader's file. A start reads the whole log. Under load an entry holds some thirty orders.
  segment-bytes: 4194304
  snapshot-entries: 25000
  preserve-entries: 25000

# Options of the Java virtual machines that toyctl starts. After 100,000 purchases the five nodes take
# 0.7 GB of real memory. Of the heap of a catalog or an order
# node some 25 MB are in use; give it more (-Xmx256m -Xmn96m) where there is memory for it. How many
# connections a node accepts follows from its heap, one for each 60 kB beyond 32 MB, and from the limit
# of open files; further ones wait until others end.
jvm:
  catalog: -Xms32m -Xmx56m -Xmn12m -XX:SurvivorRatio=4
  order: -Xms32m -Xmx56m -Xmn12m -XX:SurvivorRatio=4
  # What it has beyond 30 MB it takes only while thousands of connections are busy.
  frontend: -Xms32m -Xmx272m
  # Mapping the start-up caches where they were made saves relocating them, and their pages are
  # shared between nodes. What the compilers took is given back to the system every few seconds.
  # The compilers of five JVMs share a few cores with what they compile: methods that inline less and
  # have plainer loops cost a third of the compiling, and the code is about as fast. While a store
  # warms up, the first compiler, which is quick, has a method after 256 calls, and the second, which
  # takes far longer, after 16,384 more and not after 2,048: so it does what matters first.
  # Reflection, which reads the settings, makes no classes.
  common: -XX:+UseSerialGC -Xss512k -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -XX:TrimNativeHeapInterval=5000 -XX:MaxInlineLevel=9 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1200 -XX:-UseSuperWord -XX:-PartialPeelLoop -XX:-UseProfiledLoopPredicate -XX:LoopUnrollLimit=10 -XX:LoopOptsCount=8 -XX:Tier0InvokeNotifyFreqLog=8 -XX:Tier2InvokeNotifyFreqLog=14 -XX:Tier2BackedgeNotifyFreqLog=17 -Djdk.reflect.useNativeAccessorOnly=true
  # Beside these on Linux only, since other systems do not know the options. Heap and compiled code in
  # pages of 2 MB: a tenth more purchases a second by one client alone on a virtual machine. Without
  # effect where /sys/kernel/mm/transparent_hugepage/enabled says never.
  linux: -XX:+UseTransparentHugePages
