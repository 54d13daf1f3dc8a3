rule_files: [warren.rules.yml]
evaluation_interval: 1m

tests:
  - name: each problem of the list has one alert, until it is gone
    interval: 1m
    input_series:
      - series: warren_problems{code="limit-paused",level="fail",name="crm",instance="a"}
        values: 25x9 stale
      - series: warren_problems{code="limit-paused",level="fail",name="crm",instance="b"}
        values: 25x9 stale
      - series: warren_problems{code="task-unknown",level="fail",name="order.legacy",instance="a"}
        values: 3x9 stale
      - series: warren_problems{code="intake-unread",level="fail",instance="a"}
        values: 0x12
      - series: warren_problems{code="tasks-failing",level="fail",name="mail",instance="a"}
        values: 300x9 stale
      - series: warren_problems{code="long-turn",level="warn",name="tasks",instance="a"}
        values: 54x9 stale
      - series: warren_problems{code="queue-paused",level="warn",name="tasks",instance="a"}
        values: 1x12
    alert_rule_test:
      - { eval_time: 1m, alertname: WarrenStuck, exp_alerts: [] }
      - eval_time: 6m
        alertname: WarrenStuck
        exp_alerts:
          - exp_labels: { severity: critical, code: limit-paused, name: crm }
            exp_annotations:
              summary: "Tasks are stuck: limit-paused crm"
              action: ./warren doctor names the cause and the remedy
          - exp_labels: { severity: critical, code: task-unknown, name: order.legacy }
            exp_annotations:
              summary: "Tasks are stuck: task-unknown order.legacy"
              action: ./warren doctor names the cause and the remedy
      - eval_time: 6m
        alertname: WarrenProblem
        exp_alerts:
          - exp_labels: { severity: warning, code: long-turn, name: tasks }
            exp_annotations:
              summary: "Warren needs a look: long-turn tasks"
              action: ./warren doctor names the cause and the remedy
      - eval_time: 6m
        alertname: WarrenHighFailRate
        exp_alerts:
          - exp_labels: { severity: warning, task: mail }
            exp_annotations:
              summary: More than 5 % of the tasks mail fail
              action: "Read the stack trace in a worker's log, or: ./warren task list --state failed --task mail"
      - { eval_time: 11m, alertname: WarrenStuck, exp_alerts: [] }
      - { eval_time: 11m, alertname: WarrenProblem, exp_alerts: [] }

  - name: an application has no engine that Prometheus has ever seen
    interval: 1m
    input_series:
      - series: warren_intake_unanswered{job="shop",instance="a"}
        values: 0 0 4 9 12 15 0
      - series: warren_jdbc_outbox_oldest_seconds{job="shop",instance="a"}
        values: 0 0 50 110 170 230 0
    alert_rule_test:
      - { eval_time: 3m, alertname: WarrenOutboxStuck, exp_alerts: [] }
      - eval_time: 5m
        alertname: WarrenOutboxStuck
        exp_alerts:
          - exp_labels: { severity: critical, job: shop }
            exp_annotations:
              summary: Committed tasks do not leave the outbox of shop
              action: Read the application's health indicator warrenOutbox, which has the rows and their last error.
      - eval_time: 5m
        alertname: WarrenNoEngine
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No engine reports or answers, so no stored task begins and no schedule fires
              action: Start a producer, or the application that has the engine.
      - { eval_time: 6m, alertname: WarrenOutboxStuck, exp_alerts: [] }
      - { eval_time: 6m, alertname: WarrenNoEngine, exp_alerts: [] }

  - name: one engine ends, then the last one, and then one starts
    interval: 1m
    input_series:
      - series: warren_tasks_unfinished{instance="a"}
        values: _x5 0x2 stale
      - series: warren_tasks_unfinished{instance="b"}
        values: _x5 0x9 stale _x4 0x2
    alert_rule_test:
      - { eval_time: 4m, alertname: WarrenNoEngine, exp_alerts: [] }
      - { eval_time: 14m, alertname: WarrenNoEngine, exp_alerts: [] }
      - eval_time: 18m
        alertname: WarrenNoEngine
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No engine reports or answers, so no stored task begins and no schedule fires
              action: Start a producer, or the application that has the engine.
      - { eval_time: 21m, alertname: WarrenNoEngine, exp_alerts: [] }

  - name: the last worker of a queue is killed while tasks wait
    interval: 1m
    input_series:
      - series: warren_queue_messages{queue="tasks",state="ready",instance="a"}
        values: 0 0 5 9 20 30 40
      - series: warren_queue_messages{queue="tasks",state="unacked",instance="a"}
        values: 2 2 0 0 0 0 0
      - series: warren_queue_consumers{queue="tasks",instance="a"}
        values: 2 2 0 0 0 0 0
      - series: warren_queue_paused{queue="tasks",instance="a"}
        values: 0x6
    alert_rule_test:
      - { eval_time: 3m, alertname: WarrenNoConsumers, exp_alerts: [] }
      - eval_time: 4m
        alertname: WarrenNoConsumers
        exp_alerts:
          - exp_labels: { severity: critical, queue: tasks }
            exp_annotations:
              summary: Tasks wait in queue tasks, and no worker listens
              action: Start workers with this queue, or look at why they ended.

  - name: a worker that is busy with long tasks has no consumer
    interval: 1m
    input_series:
      - series: warren_queue_messages{queue="tasks",state="ready",instance="a"}
        values: 5x6
      - series: warren_queue_messages{queue="tasks",state="unacked",instance="a"}
        values: 4x6
      - series: warren_queue_consumers{queue="tasks",instance="a"}
        values: 0x6
      - series: warren_queue_paused{queue="tasks",instance="a"}
        values: 0x6
    alert_rule_test:
      - { eval_time: 5m, alertname: WarrenNoConsumers, exp_alerts: [] }

  - name: a quorum queue rejects tasks between 80 % and its bound
    interval: 1m
    input_series:
      - series: warren_queue_messages{queue="tasks",state="ready",instance="a"}
        values: 50 80 97 85 92
      - series: warren_queue_limit{queue="tasks",instance="a"}
        values: 100 100 100 100 100
    alert_rule_test:
      - { eval_time: 2m, alertname: WarrenQueueFull, exp_alerts: [] }
      - eval_time: 3m
        alertname: WarrenQueueFull
        exp_alerts:
          - exp_labels: { severity: warning, queue: tasks }
            exp_annotations:
              summary: "Queue tasks is full, or above 80 % of its bound: callers may be refused"
              action: Start more workers, or raise the queue's max-length.

  - name: one of two tasks fails too often
    interval: 1m
    input_series:
      - series: warren_tasks_finished_total{task="good",outcome="succeeded",exception="none"}
        values: 0+100x20
      - series: warren_tasks_finished_total{task="bad",outcome="succeeded",exception="none"}
        values: 0+90x20
      - series: warren_tasks_finished_total{task="bad",outcome="failed",exception="IOException"}
        values: 0+10x20
    alert_rule_test:
      - eval_time: 15m
        alertname: WarrenHighFailRate
        exp_alerts:
          - exp_labels: { severity: warning, task: bad }
            exp_annotations:
              summary: More than 5 % of the tasks bad fail
              action: "Read the stack trace in a worker's log, or: ./warren task list --state failed --task bad"

  - name: a message becomes a dead letter
    interval: 1m
    input_series:
      - series: warren_tasks_deadlettered_total{queue="tasks",task="x",reason="not-json"}
        values: _ _ _ 1 1 1
    alert_rule_test:
      - { eval_time: 2m, alertname: WarrenDeadLetters, exp_alerts: [] }
      - eval_time: 4m
        alertname: WarrenDeadLetters
        exp_alerts:
          - exp_labels: { severity: warning, queue: tasks }
            exp_annotations:
              summary: Queue tasks has new dead letters
              action: ./warren dead-letter list tasks

  - name: a task takes its workers down
    interval: 1m
    input_series:
      - series: warren_tasks_redelivered_total{queue="tasks",task="greedy",reason="worker-lost"}
        values: _ 1 2 3 3 3
    alert_rule_test:
      - { eval_time: 1m, alertname: WarrenWorkersLost, exp_alerts: [] }
      - eval_time: 5m
        alertname: WarrenWorkersLost
        exp_alerts:
          - exp_labels: { severity: warning, task: greedy }
            exp_annotations:
              summary: Workers are lost while they run greedy
              action: Run this task in processes of its own (isolation=process), and look at its memory.

  - name: all workers disappear
    interval: 1m
    input_series:
      - series: warren_slots{state="idle",instance="a"}
        values: 4x70 stale _x48
    alert_rule_test:
      - { eval_time: 60m, alertname: WarrenWorkersGone, exp_alerts: [] }
      - eval_time: 80m
        alertname: WarrenWorkersGone
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Half of the workers' slots are gone since an hour ago
              action: Look at why the workers ended, unless somebody scaled them down.

  - name: two of three workers disappear
    interval: 1m
    input_series:
      - series: warren_slots{state="idle",instance="a"}
        values: 4x120
      - series: warren_slots{state="idle",instance="b"}
        values: 4x70 stale _x48
      - series: warren_slots{state="idle",instance="c"}
        values: 4x70 stale _x48
    alert_rule_test:
      - { eval_time: 60m, alertname: WarrenWorkersGone, exp_alerts: [] }
      - eval_time: 80m
        alertname: WarrenWorkersGone
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Half of the workers' slots are gone since an hour ago
              action: Look at why the workers ended, unless somebody scaled them down.

  - name: no task begins, and the oldest one waits
    interval: 1m
    input_series:
      - series: warren_problems{code="long-wait",level="warn",name="tasks",instance="a"}
        values: _x11 1x9
    alert_rule_test:
      - { eval_time: 10m, alertname: WarrenQueueOld, exp_alerts: [] }
      - eval_time: 12m
        alertname: WarrenQueueOld
        exp_alerts:
          - exp_labels: { severity: warning, queue: tasks }
            exp_annotations:
              summary: Tasks of queue tasks wait for more than 10 minutes
              action: Start more workers.

  - name: a paused queue has no consumers, as it should
    interval: 1m
    input_series:
      - series: warren_queue_messages{queue="tasks",state="ready",instance="a"}
        values: 5x1500
      - series: warren_queue_messages{queue="tasks",state="unacked",instance="a"}
        values: 0x1500
      - series: warren_queue_consumers{queue="tasks",instance="a"}
        values: 0x1500
      - series: warren_queue_paused{queue="tasks",instance="a"}
        values: 0 1x1500
    alert_rule_test:
      - { eval_time: 10m, alertname: WarrenNoConsumers, exp_alerts: [] }
      - { eval_time: 24h, alertname: WarrenPausedLong, exp_alerts: [] }
      - eval_time: 24h2m
        alertname: WarrenPausedLong
        exp_alerts:
          - exp_labels: { severity: warning, queue: tasks }
            exp_annotations:
              summary: Queue tasks has been paused for a day
              action: ./warren queue resume tasks, unless the pause is still wanted

  - name: due tasks stay in the database
    interval: 1m
    input_series:
      - series: warren_problems{code="outbox-lag",level="warn",instance="a"}
        values: 0 0 7 9 12
    alert_rule_test:
      - { eval_time: 2m, alertname: WarrenOutboxLag, exp_alerts: [] }
      - eval_time: 3m
        alertname: WarrenOutboxLag
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Due tasks have waited in the producers' database for more than 30 seconds
              action: Look for a full queue, or at the producers' connection to the broker.

  - name: tasks wait for long
    interval: 1m
    input_series:
      - series: warren_task_wait_seconds_bucket{queue="tasks",le="300.0"}
        values: 0x20
      - series: warren_task_wait_seconds_bucket{queue="tasks",le="900.0"}
        values: 0+10x20
      - series: warren_task_wait_seconds_bucket{queue="tasks",le="+Inf"}
        values: 0+10x20
    alert_rule_test:
      - eval_time: 15m
        alertname: WarrenQueueOld
        exp_alerts:
          - exp_labels: { severity: warning, queue: tasks }
            exp_annotations:
              summary: Tasks of queue tasks wait for more than 10 minutes
              action: Start more workers.

  - name: a producer starts again after ticks were missed
    interval: 1m
    input_series:
      - series: warren_schedule_missed_total{id="nightly",instance="a"}
        values: _x5 3x30
      - series: warren_schedule_missed_total{id="hourly",instance="a"}
        values: 0x35
    alert_rule_test:
      - { eval_time: 4m, alertname: WarrenScheduleMissed, exp_alerts: [] }
      - eval_time: 7m
        alertname: WarrenScheduleMissed
        exp_alerts:
          - exp_labels: { severity: warning, id: nightly }
            exp_annotations:
              summary: Schedule nightly missed ticks, because no producer fired them in time
              action: ./warren schedule runs nightly, and submit what is still needed with backfill
      - { eval_time: 30m, alertname: WarrenScheduleMissed, exp_alerts: [] }

  - name: keys stop, and go on later
    interval: 1m
    input_series:
      - series: warren_keys_stopped{instance="a"}
        values: 0x2 2x10 0x5
      - series: warren_keys_stopped{instance="b"}
        values: 0x2 2x10 0x5
    alert_rule_test:
      - { eval_time: 6m, alertname: WarrenKeyStopped, exp_alerts: [] }
      - eval_time: 10m
        alertname: WarrenKeyStopped
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: "Keys that have stopped at a failed task: 2"
              action: ./warren limit keys --stopped, and retry or skip each failed task
      - { eval_time: 16m, alertname: WarrenKeyStopped, exp_alerts: [] }

  - name: tasks are held and an undo fails, until both are repaired
    interval: 1m
    input_series:
      - series: warren_tasks_held{instance="a", task="order"}
        values: 3x12 stale
      - series: warren_undo_stuck{instance="a"}
        values: 0x2 1x10 0x5
    alert_rule_test:
      - { eval_time: 2m, alertname: WarrenTasksHeld, exp_alerts: [] }
      - eval_time: 10m
        alertname: WarrenTasksHeld
        exp_alerts:
          - exp_labels: { severity: warning, task: order }
            exp_annotations:
              summary: "Tasks order that wait for a repair: 3"
              action: "./warren task list --search held:true, and deploy a fix or resume them"
      - eval_time: 10m
        alertname: WarrenUndoStuck
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: "Undos that have failed, or wait for too long: 1"
              action: ./warren task list --task warren.undo --state failed,scheduled --search=-is:retried, and resume each held one or retry each failed one
      - { eval_time: 16m, alertname: WarrenTasksHeld, exp_alerts: [] }
      - { eval_time: 16m, alertname: WarrenUndoStuck, exp_alerts: [] }
