/** Kills, pauses and cuts off nodes. {@code ReplicaKillTest} compares the databases afterwards. */
package toystore.tests.system.crashes;
