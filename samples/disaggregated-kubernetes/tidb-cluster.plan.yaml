workload:
  data: 2 TB
  growth: 30 %/year
  qps: 8000
  hotData: 20 %
  tables:
    - { name: orders, rows: 3e9, row: 250 B, primary: auto_random, tiflash: 2 }
  analytics:
    # Dashboards. Nobody has timed them, so their cost is estimated from the rows.
    - { rows: 1e8, costPerQuery: simple, perHour: 1200 }
    # The closing report took 15 s alone on 32 cores. Two must finish within 20 s.
    - { cpuTime: 480 s, perHour: 20, atOnce: 2, within: 20 s }
observed: { ingest: 4 MB/s }
sites: [{ zone: eu-central-1a }, { zone: eu-central-1b }, { zone: eu-central-1c }]
