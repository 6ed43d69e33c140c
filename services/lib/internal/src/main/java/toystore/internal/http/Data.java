package toystore.internal.http;

/** The format of every successful response of the public API: {@code {"data":…}}. */
public record Data<T>(T data) {}
