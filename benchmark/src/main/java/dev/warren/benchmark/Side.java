package dev.warren.benchmark;

import java.util.Locale;

/** A row in the tables of {@link Comparison}. */
enum Side {
  DB_SCHEDULER("db-scheduler", 0.5),
  DB_SCHEDULER_REST("db-scheduler behind a controller", 2),
  DBOS("DBOS", 1.2),
  ONE("Warren, one process", 1),
  APP("Warren, one application on RabbitMQ", 1),
  JAVA("Warren, three JVMs, from Java", 1.3),
  /** Shares the processes of {@link #JAVA}. */
  REST("Warren, three JVMs, over REST", 1.3),
  REST_QUORUM("Warren, three JVMs, over REST", 3),
  ALONE("one instance", 1),
  THREE("Warren, three instances", 1),
  FLOOR("floor, one process", 0.2),
  FLOOR_BROKER("floor on RabbitMQ", 0.2),
  FLOOR_REST("floor, three JVMs, over REST", 1.5),
  RELAY("tuned AMQP client", 0.4),
  PYTHON("CPython's pool", 0),
  DIRECT("Warren", 1),
  THREADS("Warren, threads", 1),
  PROCESSES("Warren, child processes", 1.3),
  APP_BEFORE("the earlier build", 1),
  JAVA_BEFORE("the earlier build", 1.3),
  /** Shares the processes of {@link #JAVA_BEFORE}. */
  REST_BEFORE("the earlier build", 1.3),
  H2_BEFORE("the earlier build", 1),
  H2("this build", 1);

  final String title;

  /** Its share of a table's warm-up, by how much code it has to compile. */
  final double warmUp;

  Side(String title, double warmUp) {
    this.title = title;
    this.warmUp = warmUp;
  }

  /** Returns its name in {@code --sides}. */
  String option() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean isEarlier() {
    return name().endsWith("_BEFORE");
  }

  boolean isRest() {
    return this == REST || this == REST_QUORUM || this == REST_BEFORE;
  }

  /** Returns the side whose processes it uses. */
  Side owner() {
    return this == REST ? JAVA : this == REST_BEFORE ? JAVA_BEFORE : this;
  }
}
