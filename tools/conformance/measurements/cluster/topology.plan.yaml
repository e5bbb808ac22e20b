version: v8.5.0
hosts:
  127.0.0.11: { labels: { region: r1, zone: z1 } }
  127.0.0.21: { labels: { region: r2, zone: z2 } }
  127.0.0.31: { labels: { region: r3, zone: z3 } }
  127.0.0.14: { labels: { region: r1, zone: z1 } }
