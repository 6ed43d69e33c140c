# JVM options of nodes on a machine with four cores or more. This profile sets the garbage collector
# and the heap sizes, and leaves all other options at the defaults of the JVM.
common: -XX:+UseG1GC
catalog: -Xmx512m
order: -Xmx512m
frontend: -Xmx1g
shared: ''
