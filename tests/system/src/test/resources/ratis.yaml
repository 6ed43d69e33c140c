# With this file, the build trains the start-up caches of both engines before the long tests.
replication: {engine: ratis}
