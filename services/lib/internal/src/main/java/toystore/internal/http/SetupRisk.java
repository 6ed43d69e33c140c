package toystore.internal.http;

/**
 * A product or pool that has a risky sale setup, such as a setup that could oversell, as the API
 * lists it. The catalog keeps this setup, but would refuse it if it were entered anew.
 */
public record SetupRisk(String name, String message) {}
