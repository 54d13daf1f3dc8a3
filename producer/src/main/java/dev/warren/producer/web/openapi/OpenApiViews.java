package dev.warren.producer.web.openapi;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.warren.producer.audit.AuditController;
import dev.warren.producer.bulk.BulkController;
import dev.warren.producer.bulk.BulkView;
import dev.warren.producer.console.CallerController.CallerView;
import dev.warren.producer.deadletter.DeadLetterController;
import dev.warren.producer.deadletter.DeadLetterView;
import dev.warren.producer.deadletter.FoundLettersView;
import dev.warren.producer.error.ErrorController;
import dev.warren.producer.error.ErrorGroupView;
import dev.warren.producer.group.GroupController;
import dev.warren.producer.group.GroupView;
import dev.warren.producer.load.QueueLoad;
import dev.warren.producer.load.Work;
import dev.warren.producer.overview.OverviewView;
import dev.warren.producer.queue.PauseView;
import dev.warren.producer.queue.QueueView;
import dev.warren.producer.queue.TaskNamesView;
import dev.warren.producer.schedule.RunView;
import dev.warren.producer.schedule.ScheduleController;
import dev.warren.producer.schedule.ScheduleForecast.CalendarView;
import dev.warren.producer.schedule.ScheduleForecast.EntryView;
import dev.warren.producer.schedule.ScheduleForecast.FrequentView;
import dev.warren.producer.schedule.ScheduleForecast.PreviewView;
import dev.warren.producer.schedule.ScheduleForecast.TickView;
import dev.warren.producer.schedule.ScheduleRunController;
import dev.warren.producer.schedule.ScheduleRuns.BackfillView;
import dev.warren.producer.series.SeriesView;
import dev.warren.producer.task.ArgumentsView;
import dev.warren.producer.task.AttemptsView;
import dev.warren.producer.task.RelatedController;
import dev.warren.producer.task.SuggestController;
import dev.warren.producer.task.TaskCountsController.CountView;
import dev.warren.producer.task.TaskListController;
import dev.warren.producer.task.TaskView;
import dev.warren.producer.why.LogController;
import dev.warren.producer.why.Reason;
import dev.warren.producer.why.StackController;
import dev.warren.producer.why.WhyController;
import dev.warren.producer.worker.LiveWorkerView;
import dev.warren.producer.worker.WorkerController;
import dev.warren.producer.worker.WorkerView;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adds to the API's document which members of an answer are always present, and which may be null,
 * as records and Jackson's annotations define it.
 */
final class OpenApiViews {

  static final List<Class<? extends Record>> ALL =
      List.of(
          TaskView.class,
          TaskView.ErrorView.class,
          TaskView.OptionsView.class,
          TaskView.ProgressView.class,
          TaskView.PartView.class,
          TaskListController.TaskListView.class,
          CountView.class,
          RelatedController.RelatedView.class,
          SuggestController.SuggestView.class,
          ArgumentsView.class,
          AttemptsView.class,
          AttemptsView.AttemptView.class,
          GroupView.class,
          GroupController.GroupListView.class,
          ErrorController.ErrorListView.class,
          ErrorGroupView.class,
          QueueView.class,
          TaskNamesView.class,
          TaskNamesView.KnownTask.class,
          PauseView.class,
          PauseView.WorkersView.class,
          ScheduleController.ScheduleListView.class,
          ScheduleRunController.RunListView.class,
          RunView.class,
          BackfillView.class,
          PreviewView.class,
          TickView.class,
          CalendarView.class,
          EntryView.class,
          FrequentView.class,
          CallerView.class,
          CallerView.FeaturesView.class,
          BulkController.DryRunView.class,
          BulkController.BulkListView.class,
          BulkView.class,
          BulkView.MatchesView.class,
          AuditController.ChangeListView.class,
          AuditController.ChangeView.class,
          DeadLetterView.class,
          DeadLetterController.DeadLetterListView.class,
          DeadLetterController.DoneView.class,
          FoundLettersView.class,
          FoundLettersView.FoundLetterView.class,
          WorkerView.class,
          WorkerView.SlotsView.class,
          WorkerView.QueueShareView.class,
          WorkerView.ProcessView.class,
          LiveWorkerView.class,
          LiveWorkerView.HeldTaskView.class,
          WorkerController.CommandView.class,
          WhyController.WhyView.class,
          LogController.LogView.class,
          LogController.LogLineView.class,
          StackController.StackView.class,
          StackController.ThreadView.class,
          Reason.class,
          OverviewView.class,
          OverviewView.TilesView.class,
          OverviewView.ProblemView.class,
          SeriesView.class,
          SeriesView.LineView.class,
          QueueLoad.class,
          Work.Slots.class,
          Work.Rate.class);

  private OpenApiViews() {}

  static void complete(Components components) {
    for (Class<? extends Record> view : ALL) {
      Schema<?> schema = Objects.requireNonNull(components.getSchemas().get(view.getSimpleName()));
      complete(schema, view);
    }
  }

  private static void complete(Schema<?> schema, Class<?> view) {
    for (RecordComponent member : view.getRecordComponents()) {
      if (member.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
        complete(schema, member.getType());
      } else if (member.getAccessor().isAnnotationPresent(JsonAnyGetter.class)) {
        schema.getProperties().remove(member.getName()); // OpenApiSchemas has the real ones
      } else if (!isLeftOutIfNull(member)) {
        String name = name(member);
        schema.addRequiredItem(name);
        if (member.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
          orNull(schema, name);
        }
      }
    }
  }

  /** A reference has no room for another type beside it. */
  static void orNull(Schema<?> schema, String name) {
    Schema<?> property = OpenApiSchemas.property(schema, name);
    if (property.get$ref() == null) {
      property.addType("null");
    } else {
      Schema<?> none = new Schema<>();
      none.addType("null");
      schema.addProperty(name, new Schema<>().addOneOfItem(property).addOneOfItem(none));
    }
  }

  private static String name(RecordComponent member) {
    JsonProperty named = member.getAccessor().getAnnotation(JsonProperty.class);
    return named == null ? member.getName() : named.value();
  }

  private static boolean isLeftOutIfNull(RecordComponent member) {
    return member.getDeclaringRecord().isAnnotationPresent(JsonInclude.class)
        || member.getAccessor().isAnnotationPresent(JsonInclude.class);
  }
}
