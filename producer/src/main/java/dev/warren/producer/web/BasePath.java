package dev.warren.producer.web;

import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.server.RequestPath;
import org.springframework.web.util.ServletRequestPathUtils;

/** What comes before {@code /api/v1} in the path of a request. */
public final class BasePath {
  private BasePath() {}

  /**
   * Whether a request spells its base path as it is mapped. A server also routes {@code //warren}
   * and {@code /./warren} to the console, whose routes and rules of access cannot match them.
   */
  public static boolean isExact(HttpServletRequest request) {
    try {
      ServletRequestPathUtils.parse(request);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** The context path, and inside an application also the console's path; may be empty. */
  public static String of(HttpServletRequest request) {
    RequestPath path = ServletRequestPathUtils.parse(request);
    return path.value()
        .substring(0, path.value().length() - path.pathWithinApplication().value().length());
  }
}
