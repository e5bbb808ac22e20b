workload:
  tables:
    - { name: events, rows: 1e9, row: 500 B }
