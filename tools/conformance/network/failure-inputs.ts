/** Writes the cluster and the failure of a recorded run, as a user would give them to `simulate`. */

import { stringify } from 'yaml';
import type { Run } from './failure-records';
import { rule } from './placement-rule';

const failures = {
  zone: { fail: 'zone=z1', how: 'partition' },
  link: { fail: 'link=z1:z2' },
  'dr-cut': { fail: 'zone=z2', how: 'partition' },
  'dr-store': { fail: 'store=10.0.2.1:20160', how: 'crash' },
} as const;

export function failureOf({ failure }: Run) {
  return failures[failure];
}

/** A machine is named by its zone and its number there, so `z2-1` is 10.0.2.1. */
const threeZones = {
  pd: ['z1-1', 'z2-1', 'z3-1'],
  tidb: ['z1-1', 'z2-1', 'z3-1'],
  tikv: ['z1-1', 'z2-1', 'z3-1'],
};
const twoCentres = {
  pd: ['z1-1', 'z1-2', 'z2-1'],
  tidb: ['z1-1', 'z2-1'],
  tikv: ['z1-1', 'z1-2', 'z2-1', 'z2-2'],
};

const drAutoSync = {
  'replication-mode': 'dr-auto-sync',
  'dr-auto-sync': { 'label-key': 'zone', primary: 'z1', dr: 'z2', 'primary-replicas': 2, 'dr-replicas': 1 },
};

/** Each Region had as many clients of each kind. */
const statements = { pointGet: '33.33 %', rangeScan: '33.33 %', write: '33.34 %' };

export function filesOf({ failure, leaders, forwarding }: Run) {
  const isDr = failure.startsWith('dr-');
  const { pd, tidb, tikv } = isDr ? twoCentres : threeZones;
  const server = (name: string) => ({ host: `10.0.${name.slice(1).replace('-', '.')}` });
  const topology = {
    server_configs: {
      pd: {
        'replication.location-labels': ['zone', 'host'],
        ...(isDr && { 'replication-mode': drAutoSync }),
      },
      tidb: { 'enable-forwarding': forwarding },
    },
    pd_servers: pd.map(server),
    tidb_servers: tidb.map(server),
    tikv_servers: tikv.map((name) => ({
      ...server(name),
      config: { 'server.labels': { zone: name.slice(0, 2), host: name } },
    })),
  };
  const plan = { version: 'v8.5.0', workload: { statements }, observed: { storeUsed: '1 GB', regions: 95 } };
  const rules = isDr
    ? [
        rule('voter', 2, 'zone', ['z1']),
        rule('follower', 1, 'host', ['z2-1']),
        rule('learner', 1, 'host', ['z2-2']),
      ]
    : [rule('leader', 1, 'zone', ['z1']), rule('voter', 2, 'zone', ['z2', 'z3'])];
  return [
    { path: 'topology.yaml', text: stringify(topology) },
    { path: 'topology.plan.yaml', text: stringify(plan) },
    ...(leaders.length === 1
      ? [{ path: 'rules.json', text: JSON.stringify([{ group_id: 'pd', rules }]) }]
      : []),
  ];
}
