# Nothing in the topology says where PD and TiDB run; this plan file does.
hosts:
  10.3.1.1: { labels: { zone: z1 } }
  10.3.1.2: { labels: { zone: z1 } }
  10.3.2.1: { labels: { zone: z2 } }
  10.3.2.2: { labels: { zone: z2 } }
  10.3.3.1: { labels: { zone: z3 } }
  10.3.3.2: { labels: { zone: z3 } }
