package dev.warren.producer.embed;

import dev.warren.producer.security.SecuritySettings;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.validation.Validator;
import org.springframework.web.servlet.config.annotation.AsyncSupportConfigurer;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Spring MVC for the console's own servlet, as Spring Boot sets it up in a producer. It is no
 * {@code @Configuration}, because the producer would find it as well.
 */
@EnableWebMvc
@EnableConfigurationProperties(SecuritySettings.class)
class ConsoleMvc implements WebMvcConfigurer {
  private final Validator validator;
  private final JsonMapper mapper = new JsonMapper();

  ConsoleMvc(Validator validator) {
    this.validator = validator;
  }

  @Bean
  JsonMapper jsonMapper() {
    return mapper;
  }

  @Override
  public Validator getValidator() {
    return validator;
  }

  /** Only JSON, whichever formats and modules the application has on its class path. */
  @Override
  public void configureMessageConverters(HttpMessageConverters.ServerBuilder builder) {
    builder.configureMessageConvertersList(converters -> {
      converters.clear();
      converters.add(new ByteArrayHttpMessageConverter());
      converters.add(new StringHttpMessageConverter(StandardCharsets.UTF_8));
      converters.add(new JacksonJsonHttpMessageConverter(mapper));
    });
  }

  @Override
  public void configureAsyncSupport(AsyncSupportConfigurer async) {
    SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor("warren-answer-");
    threads.setDaemon(true);
    async.setTaskExecutor(threads);
  }
}
