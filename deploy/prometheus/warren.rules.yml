# Alerts for Warren. docs/how-to/monitor.md explains them; warren.rules.test.yml tests them:
#   promtool check rules warren.rules.yml && promtool test rules warren.rules.test.yml
groups:
  - name: warren
    rules:
      - alert: WarrenNoConsumers
        expr: |
          max by (queue) (warren_queue_messages{state="ready"}) > 0
            and max by (queue) (warren_queue_consumers) == 0
            and max by (queue) (warren_queue_paused) == 0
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
        # The first term knows REST tasks that wait; the second one knows all tasks, once they have begun.
        expr: |
          max by (queue) (warren_queue_oldest_seconds) > 600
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
        expr: max(warren_outbox_lag_seconds) > 30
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
          action: ./warren task list --task warren.undo --state failed,scheduled, and retry each failed one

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
