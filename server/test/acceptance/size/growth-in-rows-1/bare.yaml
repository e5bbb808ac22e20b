pd_servers:
  - host: 10.61.2.11
  - host: 10.61.2.12
  - host: 10.61.2.13

tidb_servers:
  - host: 10.61.2.21
  - host: 10.61.2.22

tikv_servers:
  - host: 10.61.2.31
  - host: 10.61.2.32
  - host: 10.61.2.33
