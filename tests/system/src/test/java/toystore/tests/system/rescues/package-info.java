/** Damaged and lost files, backups, restores and archives. */
package toystore.tests.system.rescues;
