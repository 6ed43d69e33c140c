package toystore.internal.http;

/**
 * An item of the API's list of risky sale setups: a stored product or pool whose setup the catalog
 * would refuse as a new one.
 */
public record SetupRisk(String name, String message) {}
