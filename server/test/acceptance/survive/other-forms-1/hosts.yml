all:
  children:
    pd_servers:
      hosts:
        10.0.0.1:
    tikv_servers:
      hosts:
        10.0.0.2:
