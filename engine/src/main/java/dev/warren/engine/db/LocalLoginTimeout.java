package dev.warren.engine.db;

import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Keeps a pool's login timeout from {@code DriverManager}, where it holds for the whole JVM. */
class LocalLoginTimeout extends DelegatingDataSource {
  private volatile int seconds; // written when the pool starts, and read when it closes

  LocalLoginTimeout(DataSource driver) {
    super(driver);
  }

  @Override
  public void setLoginTimeout(int seconds) {
    this.seconds = seconds;
  }

  @Override
  public int getLoginTimeout() {
    return seconds;
  }
}
