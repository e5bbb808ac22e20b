workload:
  tables:
    - { name: shop.orders, rows: 5e8, row: 400 B, tiflash: 2 }
    - { name: shop.events, rows: 1e9, row: 200 B }
objectives:
  survive: zone
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 500 GB }
hosts:
  10.40.1.1: { labels: { zone: z1 } }
  10.40.2.1: { labels: { zone: z2 } }
  10.40.3.1: { labels: { zone: z3 } }
  10.40.1.2: { labels: { zone: z1 } }
  10.40.2.2: { labels: { zone: z2 } }
  10.40.3.2: { labels: { zone: z3 } }
