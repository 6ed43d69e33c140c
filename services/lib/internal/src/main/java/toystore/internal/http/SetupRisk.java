package toystore.internal.http;

/** A stored product or pool whose set-up the catalog would refuse today, as the API lists it. */
public record SetupRisk(String name, String message) {}
