server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.0.1.1
  - host: 10.0.2.1
  - host: 10.0.3.1
tidb_servers:
  - { host: 10.0.1.1, config: { labels: { zone: z1 } } }
  - { host: 10.0.2.1, config: { labels: { zone: z2 } } }
  - { host: 10.0.3.1, config: { labels: { zone: z3 } } }
tikv_servers:
  - { host: 10.0.1.1, config: { server.labels: { zone: z1, host: h1 } } }
  - { host: 10.0.1.2, config: { server.labels: { zone: z1, host: h2 } } }
  - { host: 10.0.2.1, config: { server.labels: { zone: z2, host: h3 } } }
  - { host: 10.0.2.2, config: { server.labels: { zone: z2, host: h4 } } }
  - { host: 10.0.3.1, config: { server.labels: { zone: z3, host: h5 } } }
  - { host: 10.0.3.2, config: { server.labels: { zone: z3, host: h6 } } }
