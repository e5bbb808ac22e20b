# Imported by Regionwise. Add what is missing, such as objectives: { survive: zone }.
asOf: 2027-01-05
version: v8.5.0 # From PD, 2027-01-05
hardware:
  tikv:
    disk: 2199 GB # From PD, 2027-01-05
