# Alerts for Warren. docs/how-to/operate.md explains them; warren.rules.test.yml tests them:
#   promtool check rules warren.rules.yml && promtool test rules warren.rules.test.yml
groups:
  - name: warren
    rules:
      # The engine's list of problems, which the console and ./warren doctor show, too.
      # The codes that these two leave out have an alert of their own below, or may be wanted.
      - alert: WarrenStuck
        expr: max by (code, name) (warren_problems{level="fail", code!~"no-worker|workers-absent|tasks-failing|key-stopped|tasks-held|undo-.*"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Tasks are stuck: {{ $labels.code }} {{ $labels.name }}"
          action: ./warren doctor names the cause and the remedy

      - alert: WarrenProblem
        expr: max by (code, name) (warren_problems{level="warn", code!~"queue-.*|long-wait|outbox-lag|dead-letters|schedule-.*|.*-versions"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Warren needs a look: {{ $labels.code }} {{ $labels.name }}"
          action: ./warren doctor names the cause and the remedy

      - alert: WarrenNoEngine
        # An engine's gauges end with it. An installation that has only direct tasks never had them.
        expr: |
          (count(warren_tasks_unfinished) or vector(0)) == 0 and count(last_over_time(warren_tasks_unfinished[1d])) > 0
            or sum(warren_intake_unanswered) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: No engine reports or answers, so no stored task begins and no schedule fires
          action: Start a producer, or the application that has the engine.

      - alert: WarrenOutboxStuck
        expr: max by (job) (warren_jdbc_outbox_oldest_seconds) > 60
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Committed tasks do not leave the outbox of {{ $labels.job }}"
          action: Read the application's health indicator warrenOutbox, which has the rows and their last error.

      - alert: WarrenNoConsumers
        # A worker whose slots are busy with long tasks has no consumer, but it reports those tasks.
        expr: |
          max by (queue) (warren_queue_messages{state="ready"}) > 0
            and max by (queue) (warren_queue_consumers) == 0
            and max by (queue) (warren_queue_paused) == 0
            and max by (queue) (warren_queue_messages{state="unacked"}) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Tasks wait in queue {{ $labels.queue }}, and no worker listens"
          action: Start workers with this queue, or look at why they ended.

      - alert: WarrenQueueFull
        # A quorum queue that was full rejects tasks until it is drained to 80 %, and a scrape may miss the peak.
        expr: max by (queue) (warren_queue_messages{state="ready"}) > 0.8 * max by (queue) (warren_queue_limit)
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Queue {{ $labels.queue }} is full, or above 80 % of its bound: callers may be refused"
          action: Start more workers, or raise the queue's max-length.

      - alert: WarrenQueueOld
        # The first term knows stored tasks that wait; the second one knows all tasks, once they have begun.
        expr: |
          max by (queue) (label_replace(warren_problems{code="long-wait"}, "queue", "$1", "name", "(.*)")) > 0
            or histogram_quantile(0.9, sum by (queue, le) (rate(warren_task_wait_seconds_bucket[5m]))) > 600
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Tasks of queue {{ $labels.queue }} wait for more than 10 minutes"
          action: Start more workers.

      - alert: WarrenHighFailRate
        expr: |
          sum by (task) (increase(warren_tasks_finished_total{outcome=~"failed|timed-out|lost"}[10m]))
            / sum by (task) (increase(warren_tasks_finished_total[10m])) > 0.05
          and sum by (task) (increase(warren_tasks_finished_total[10m])) >= 20
          or max by (task) (label_replace(warren_problems{code="tasks-failing"}, "task", "$1", "name", "(.*)")) > 0
        labels: { severity: warning }
        annotations:
          summary: "More than 5 % of the tasks {{ $labels.task }} fail"
          action: "Read the stack trace in a worker's log, or: ./warren task list --state failed --task {{ $labels.task }}"

      - alert: WarrenDeadLetters
        # A counter begins with its first dead letter, which is no increase.
        expr: |
          sum by (queue) (
            (warren_tasks_deadlettered_total unless warren_tasks_deadlettered_total offset 10m)
              or increase(warren_tasks_deadlettered_total[10m])
          ) > 0
        labels: { severity: warning }
        annotations:
          summary: "Queue {{ $labels.queue }} has new dead letters"
          action: "./warren dead-letter list {{ $labels.queue }}"

      - alert: WarrenWorkersLost
        expr: |
          sum by (task) (
            (warren_tasks_redelivered_total unless warren_tasks_redelivered_total offset 10m)
              or increase(warren_tasks_redelivered_total[10m])
          ) >= 3
        labels: { severity: warning }
        annotations:
          summary: "Workers are lost while they run {{ $labels.task }}"
          action: Run this task in processes of its own (isolation=process), and look at its memory.

      - alert: WarrenPausedLong
        expr: max by (queue) (warren_queue_paused) == 1
        for: 24h
        labels: { severity: warning }
        annotations:
          summary: "Queue {{ $labels.queue }} has been paused for a day"
          action: "./warren queue resume {{ $labels.queue }}, unless the pause is still wanted"

      - alert: WarrenOutboxLag
        expr: max(warren_problems{code="outbox-lag"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Due tasks have waited in the producers' database for more than 30 seconds
          action: Look for a full queue, or at the producers' connection to the broker.

      - alert: WarrenKeyStopped
        expr: max(warren_keys_stopped) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Keys that have stopped at a failed task: {{ $value }}"
          action: ./warren limit keys --stopped, and retry or skip each failed task

      - alert: WarrenTasksHeld
        expr: max by (task) (warren_tasks_held) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Tasks {{ $labels.task }} that wait for a repair: {{ $value }}"
          action: "./warren task list --search held:true, and deploy a fix or resume them"

      - alert: WarrenUndoStuck
        expr: max(warren_undo_stuck) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Undos that have failed, or wait for too long: {{ $value }}"
          action: ./warren task list --task warren.undo --state failed,scheduled --search=-is:retried, and resume each held one or retry each failed one

      - alert: WarrenScheduleMissed
        # A restarted producer begins its counter with the ticks that were missed before.
        expr: |
          sum by (id) (
            (warren_schedule_missed_total unless warren_schedule_missed_total offset 10m)
              or increase(warren_schedule_missed_total[10m])
          ) > 0
        labels: { severity: warning }
        annotations:
          summary: "Schedule {{ $labels.id }} missed ticks, because no producer fired them in time"
          action: "./warren schedule runs {{ $labels.id }}, and submit what is still needed with backfill"

      - alert: WarrenWorkersGone
        expr: (sum(warren_slots) or vector(0)) < 0.5 * sum(warren_slots offset 1h)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Half of the workers' slots are gone since an hour ago
          action: Look at why the workers ended, unless somebody scaled them down.
