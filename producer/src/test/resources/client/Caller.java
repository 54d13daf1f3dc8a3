

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpClient;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.TasksApi;
import org.openapitools.client.model.NewTask;
import org.openapitools.client.model.NewTaskOptions;
import org.openapitools.client.model.Problem;
import org.openapitools.client.model.TaskListView;
import org.openapitools.client.model.TaskView;

/** A program that uses the generated client, and refuses whatever the document does not name. */
public final class Caller {

  public static void main(String[] arguments) throws Exception {
    ObjectMapper strict =
        ApiClient.createDefaultObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    TasksApi tasks = new TasksApi(new ApiClient(HttpClient.newBuilder(), strict, arguments[0]));

    NewTask task =
        new NewTask()
            .task("text.word_count")
            .args(List.of("one two"))
            .kwargs(Map.of("k", 1))
            .options(new NewTaskOptions().eta(OffsetDateTime.now().plusDays(1)).maxRetries(2));
    TaskView posted = tasks.postTasks(task, null, "a-key");
    require(posted.getState() == TaskView.StateEnum.SCHEDULED, posted);
    require(posted.getWorker() == null && posted.getDueAt() != null, posted);

    TaskView found = tasks.getTasksById(posted.getId().toString(), "1ms");
    require(found.equals(posted), found);
    TaskListView page = tasks.getTasks(null, null, null, null, null, 10, null, null, null);
    require(page.getTasks().contains(posted) && page.getNext() == null, page);

    try {
      tasks.postTasks(new NewTask().task("no name"), null, null);
      throw new AssertionError("a wrong task is accepted");
    } catch (ApiException e) {
      Problem problem = strict.readValue(e.getResponseBody(), Problem.class);
      require(problem.getType() == Problem.TypeEnum.URN_WARREN_PROBLEM_INVALID_TASK, problem);
      require(problem.getErrors().get(0).getPointer().equals("/task"), problem);
    }
  }

  private static void require(boolean holds, Object seen) {
    if (!holds) {
      throw new AssertionError(seen);
    }
  }
}
