package dev.warren.engine.api;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Assembles the operations that every engine offers. */
@Configuration(proxyBeanMethods = false)
@Import({
  BulkApi.class,
  GroupHeads.class,
  GroupsApi.class,
  HistoryApi.class,
  LimitsApi.class,
  QueriesApi.class,
  QueuesApi.class,
  SchedulesApi.class,
  ScheduleViews.class,
  TaskLists.class,
  TasksApi.class,
  TasksApi.Accepting.class
})
public class ApiConfiguration {}
