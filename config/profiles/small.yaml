# JVM options of nodes on a machine with fewer than four cores. On such a machine, five JVMs and
# their compilers share the cores. docs/internals/decisions.md explains the choice.

# With less inlining, the second compiler (C2) leaves more of the cores to the requests. For the same
# reason it waits for 16,000 calls of a method that the start-up cache knows, instead of 2,000. The JVM
# returns freed native memory to the system every 5 s. It writes no file of performance counters,
# which could delay a garbage collection while the disk is busy. It maps its start-up cache at a
# fixed address, so that it need not copy the pages. A platform thread polls the sockets: the default
# poller is a virtual thread, which waits behind the busy connections. The JVM looks for unused
# locks once a second, not four times.
common: >-
  -XX:+UseSerialGC -Xss512k -XX:TrimNativeHeapInterval=5000 -XX:-UsePerfData
  -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 -Djdk.pollerMode=1
  -XX:MaxInlineLevel=9 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1200
  -XX:Tier2InvokeNotifyFreqLog=14 -XX:Tier2BackedgeNotifyFreqLog=17 -XX:AsyncDeflationInterval=1000

# A catalog or order node uses about 25 MB of its heap, and more with Ratis or with 100,000 products.
# Each node itself starts garbage collections, so that its heap grows no larger than necessary.
# The survivor spaces have room for the rows of one transaction. Otherwise, these rows would fill the
# old generation, whose collection stops the node for 50 to 100 ms. Each collection of the young
# generation copies about the same amount of data, so a larger young generation, which is collected
# less often, saves time.
catalog: -Xms44m -Xmx320m -Xmn24m -XX:SurvivorRatio=4 -XX:TargetSurvivorRatio=90
order: -Xms44m -Xmx160m -Xmn24m -XX:SurvivorRatio=3 -XX:TargetSurvivorRatio=90

# A front end needs its largest heap only while thousands of connections are open. Large survivor
# spaces keep the data of recent requests in the young generation. Otherwise, the heap would fill
# with old garbage under load. After a rush, the heap shrinks in one step.
frontend: -Xms44m -Xmx544m -XX:NewRatio=3 -XX:SurvivorRatio=4 -XX:-ShrinkHeapInSteps

# With jvm.one-process, these options replace those of the roles. The heap can grow to the sum of theirs.
shared: >-
  -Xms72m -XX:NewSize=32m -XX:NewRatio=3 -XX:SurvivorRatio=3 -XX:TargetSurvivorRatio=90
  -XX:-ShrinkHeapInSteps

# These options were tried without gain:
# - Huge pages: a store with certificates and keys sells 0.94 times as much.
# - Earlier first and later second compilation: that store sells 0.91 times as much.
# - Tier2InvokeNotifyFreqLog=15, Tier2BackedgeNotifyFreqLog=17 and jdk.reflect.useNativeAccessorOnly
#   together: a start is a third shorter, but a warm store without TLS sells about a tenth less.
# - Only the first compiler: the start is faster, but a third of the warm throughput is lost.
# - Higher compile thresholds: the warm-up is slower.
# - AOTCompileEagerly: a new store on a busy machine sells half as much again, but `up` takes 1.8
#   times as long, and 2.6 times the CPU time, which a restarting node takes from the others.
# - Tier0InvokeNotifyFreqLog=3 or 10, or no AOTReplayTraining: on a busy machine, the first checkout
#   takes longer, and the store sells less.
# - Compile thresholds by name patterns: matching the patterns costs 0.6 s of CPU time.
# - Compact object headers, cached stubs, slightly larger heaps: the throughput is the same.
# - Earlier promotion to the old generation: full collections are four times as frequent.
