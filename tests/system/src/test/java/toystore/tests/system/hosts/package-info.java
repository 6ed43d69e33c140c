/** Stores on several hosts, with certificates, tokens and changing members. */
package toystore.tests.system.hosts;
