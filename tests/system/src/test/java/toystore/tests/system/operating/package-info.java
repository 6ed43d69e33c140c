/** The manual's commands, the launcher, the proxies and the packages. */
package toystore.tests.system.operating;
