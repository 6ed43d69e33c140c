/** What earlier releases have stored and offered, and the upgrade from them. */
package toystore.tests.system.releases;
