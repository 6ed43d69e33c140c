# JVM options of nodes on a machine with fewer than four cores. On such a machine, five JVMs and
# their compilers share the cores. docs/decisions.md explains the choice.

# The first compiler (C1) compiles a method after 128 calls. The slower second compiler (C2)
# compiles a method after another 32,768 calls, so that it compiles only the most frequently called
# methods. With less inlining and fewer loop optimizations, compilation takes a third of the time,
# and the compiled code is about as fast as with the default options. The JVM returns freed native
# memory to the system every 5 s. For reflective calls, the JVM uses native code and generates no
# classes. Each JVM maps its ahead-of-time cache at the same address, so that the order nodes share
# this memory. The JVM writes no file of performance counters, which could delay a garbage
# collection while the disk is busy.
common: >-
  -XX:+UseSerialGC -Xss512k -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions
  -XX:TrimNativeHeapInterval=5000 -XX:ArchiveRelocationMode=0
  -XX:MaxInlineLevel=9 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1200
  -XX:-UseSuperWord -XX:-PartialPeelLoop -XX:-UseProfiledLoopPredicate
  -XX:LoopUnrollLimit=10 -XX:LoopOptsCount=8
  -XX:Tier0InvokeNotifyFreqLog=7 -XX:Tier2InvokeNotifyFreqLog=15 -XX:Tier2BackedgeNotifyFreqLog=17
  -Djdk.reflect.useNativeAccessorOnly=true

# Options for Linux only, because other systems do not support them. The heap and the compiled code
# use pages of 2 MB if the kernel allows them. The compiled code has one area instead of three,
# because the last page of each area is partly empty.
linux: -XX:+UseTransparentHugePages -XX:-SegmentedCodeCache

# A catalog or order node uses about 25 MB of its heap. A catalog with 100,000 products uses more.
# The catalog itself starts garbage collections, so that its heap grows no larger than necessary.
# The survivor spaces have room for the rows of one transaction. Otherwise, these rows would fill the
# old generation, whose collection stops the node for 50 to 100 ms. Each collection of the young
# generation copies about the same amount of data, so a larger young generation, which is collected
# less often, saves time. But an order node needs this room in its old generation, for its
# connections.
catalog: -Xms44m -Xmx320m -Xmn24m -XX:SurvivorRatio=4 -XX:TargetSurvivorRatio=90
order: -Xms36m -Xmx56m -Xmn16m -XX:SurvivorRatio=2 -XX:TargetSurvivorRatio=90

# A front end needs more than 30 MB only while thousands of connections are busy. Large survivor
# spaces keep the data of recent requests in the young generation. Otherwise, the heap would fill
# with old garbage under load. Like the catalog, a front end starts garbage collections itself.
# A platform thread polls the sockets. The default poller is a virtual thread, which waits behind
# the busy connections.
frontend: -Xms32m -Xmx272m -XX:SurvivorRatio=4 -Djdk.pollerMode=1
