# Nothing in the topology says where PD and TiDB run; this plan file does.
hosts:
  10.5.1.1: { labels: { zone: z1 } }
  10.5.1.2: { labels: { zone: z1 } }
  10.5.2.1: { labels: { zone: z2 } }
  10.5.2.2: { labels: { zone: z2 } }
  10.5.3.1: { labels: { zone: z3 } }
  10.5.3.2: { labels: { zone: z3 } }
