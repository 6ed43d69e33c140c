/** The web pages in a real browser. */
package toystore.tests.system.pages;
