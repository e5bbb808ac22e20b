# .regionwise.yaml
ignore:
  - code: labels/value-slip      # or labels/* for the family
    path: staging/               # without it, every file
    until: 2027-06-30            # the last day
    why: the second rack is delivered in June
failOn: warning
clusterVersion: v8.5.0
language: en                     # only for the command line
