/** Checkouts, queues, tickets, call-offs and reports in a whole store. */
package toystore.tests.system.sales;
