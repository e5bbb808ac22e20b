version: "2.1"
services:
  pd0:
    image: pingcap/pd:latest
    command:
      - --name=pd0
  tikv0:
    image: pingcap/tikv:latest
  tidb:
    image: pingcap/tidb
