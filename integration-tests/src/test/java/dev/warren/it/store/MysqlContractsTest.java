package dev.warren.it.store;

import dev.warren.engine.bulk.BulkContract;
import dev.warren.engine.console.ConsoleSessionsContract;
import dev.warren.engine.durable.StepStoreContract;
import dev.warren.engine.flow.AdmissionContract;
import dev.warren.engine.flow.UniquenessContract;
import dev.warren.engine.history.AuditTrailContract;
import dev.warren.engine.history.SeriesContract;
import dev.warren.engine.observe.ObserverContract;
import dev.warren.engine.runtime.TaskStoreContract;
import dev.warren.engine.schedule.SchedulesContract;
import dev.warren.it.kit.TestMysql;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The store's contracts, on MySQL and MariaDB. In CI, these servers take turns. */
@ParameterizedClass
@MethodSource("dev.warren.it.kit.TestMysql$Kind#ofThisTurn")
class MysqlContractsTest {
  private final DataSource emptied;

  MysqlContractsTest(TestMysql.Kind kind) {
    emptied = MysqlDatabase.emptied(kind);
  }

  @Nested
  class OfTaskStore extends TaskStoreContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfAdmission extends AdmissionContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }

    @Test
    void anEngineThatFreezesWithTheLockHoldsNoOtherUp() {
      admitsWhileAnotherEngineIsFrozenWithTheLock();
    }
  }

  @Nested
  class OfUniqueness extends UniquenessContract {
    // These two are no tests here, because no earlier release has run on MySQL.
    @Override
    protected void aSeriesThatAnEarlierReleaseBeganGoesOnInItsLane() {}

    @Override
    protected void aWorkflowOfAnEarlierReleaseKeepsItsKey() {}

    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfBulk extends BulkContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfStepStore extends StepStoreContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfSchedules extends SchedulesContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfSeries extends SeriesContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfAuditTrail extends AuditTrailContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfObserver extends ObserverContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }

  @Nested
  class OfConsoleSessions extends ConsoleSessionsContract {
    @Override
    protected DataSource emptyDatabase() {
      return emptied;
    }
  }
}
