package dev.warren.producer.web;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.MappingMatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletMapping;
import org.springframework.mock.web.MockHttpServletRequest;

class BasePathTest {

  @ParameterizedTest
  @CsvSource({
    "/warren/api/v1/me,true",
    "//warren/api/v1/me,false",
    "/./warren/api/v1/me,false",
    "/x/../warren/api/v1/me,false"
  })
  void onlyTheMappedSpellingOfTheConsolesPathIsExact(String uri, boolean isExact) {
    MockHttpServletRequest request = new MockHttpServletRequest("GET", uri);
    request.setServletPath("/warren");
    request.setPathInfo("/api/v1/me");
    request.setHttpServletMapping(
        new MockHttpServletMapping("api/v1/me", "/warren/*", "console", MappingMatch.PATH));

    assertThat(BasePath.isExact(request)).isEqualTo(isExact);
  }
}
