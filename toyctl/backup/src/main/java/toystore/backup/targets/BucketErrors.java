package toystore.backup.targets;

import static java.util.Objects.requireNonNullElse;

import javax.net.ssl.SSLException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import toystore.internal.text.FailureText;

/**
 * Describes why a request to a bucket has failed, and quotes the server's error message if there is
 * one.
 */
final class BucketErrors {
  private static final int LONGEST_REASON = 300;

  private BucketErrors() {}

  static String code(S3Exception e) {
    return e.awsErrorDetails() == null
        ? ""
        : requireNonNullElse(e.awsErrorDetails().errorCode(), "");
  }

  static boolean isNotImplemented(S3Exception e) {
    return e.statusCode() == 501 || code(e).equals("NotImplemented");
  }

  /**
   * @param object the address of the object or folder that the request concerned
   */
  static String describe(String object, Exception e) {
    if (e instanceof S3Exception refusal) {
      String reason =
          refusal.awsErrorDetails() == null
              ? ""
              : requireNonNullElse(refusal.awsErrorDetails().errorMessage(), "").strip();
      return ("the server answers " + refusal.statusCode() + " " + code(refusal)).strip()
          + " for "
          + object
          + (reason.isEmpty()
              ? ""
              : ": \"" + reason.substring(0, Math.min(reason.length(), LONGEST_REASON)) + '"')
          + advice(refusal, reason);
    }
    Throwable cause = e;
    while (cause.getCause() != null && !(cause instanceof SSLException)) {
      cause = cause.getCause();
    }
    return "the request for "
        + object
        + " has failed: "
        + (FailureText.isExpected(cause)
            ? FailureText.reasonWithPath(cause)
            : "the answer is not one of S3")
        + (FailureText.isRefusedCertificate(e)
            ? "; to trust your own authority, name its PEM file in AWS_CA_BUNDLE, beside the credentials"
            : "; check AWS_ENDPOINT_URL and the network, and HTTPS_PROXY if this host has a proxy");
  }

  /**
   * Returns advice for the user, or an empty string. The advice depends on the S3 error code,
   * because the HTTP status alone is ambiguous: status 403 can also mean an exhausted quota or a
   * locked object.
   */
  private static String advice(S3Exception e, String reason) {
    return switch (code(e)) {
      case "InvalidAccessKeyId", "SignatureDoesNotMatch" -> "; check the credentials";
      case "NoSuchBucket" -> "; create the bucket, or correct its name";
      case "AuthorizationHeaderMalformed", "PermanentRedirect", "TemporaryRedirect" ->
          "; check AWS_REGION and AWS_ENDPOINT_URL";
      case "AccessDenied", "" ->
          (e.statusCode() == 401 || e.statusCode() == 403)
                  && reason.matches("(?i)(access denied\\.?)?")
              ? "; check the credentials and their rights"
              : "";
      default -> "";
    };
  }
}
