# regionwise: base=topology.yaml
tikv_servers:
  - host: 10.30.1.14
    config:
      server.labels: { zone: z1, host: h10 }
  - host: 10.30.2.14
    config:
      server.labels: { zone: z2, host: h11 }
  - host: 10.30.3.14
    config:
      server.labels: { zone: z3, host: h12 }
