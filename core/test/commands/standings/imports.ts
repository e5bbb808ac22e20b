/** Pasted output of one small cluster, and the files that an import makes of it. */

import { strict as assert } from 'node:assert';
import { wholeFiles } from '#core/commands/library/pasted';
import { importFiles } from '#core/generate/import/import';
import { check, type InputFile, type Outcome } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import { openWorkspace } from '#core/workspace/workspace';

export const file = (path: string, text: string | object): InputFile => ({
  path,
  text: typeof text === 'string' ? text : JSON.stringify(text, undefined, 2),
});
export const inState = (one: InputFile): InputFile => ({ ...one, path: `state/${one.path}`, state: true });
export const hosts = ['10.1.0.1', '10.1.0.2', '10.1.0.3'];
export const ports = { pd: [2379, 2380], tidb: [4000, 10_080], tikv: [20_160, 20_180] };

/** Three machines with a PD, a TiDB and a TiKV each. `states` are those of the last machine, by component. */
export function display(states: Record<string, string> = {}): InputFile {
  const instances = Object.entries(ports).flatMap(([role, own]) =>
    hosts.map((host, at) => {
      const status = (at === 2 && states[role]) || 'Up';
      return { id: `${host}:${own[0]}`, role, host, ports: own.join('/'), status };
    }),
  );
  return file('display.json', {
    cluster_meta: { cluster_name: 'shop', cluster_version: 'v8.5.0' },
    instances,
  });
}

interface StoreRow {
  readonly state?: string;
  readonly labels?: Record<string, string>;
  readonly regions?: number;
  readonly leaders?: number;
}

export function stores(rows: readonly StoreRow[], path = 'stores.json'): InputFile {
  const listed = rows.map(({ state = 'Up', labels = {}, regions = 0, leaders = 0 }, at) => ({
    store: {
      id: at + 1,
      address: `10.1.0.${at + 1}:${labels.engine ? 3930 : 20_160}`,
      state_name: state,
      labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
    },
    status: { region_count: regions, leader_count: leaders },
  }));
  return file(path, { count: listed.length, stores: listed });
}

export const topology = file(
  'topology.yaml',
  Object.keys(ports)
    .map((role) => `${role}_servers:\n${hosts.map((host) => `  - host: ${host}\n`).join('')}`)
    .join(''),
);
export const replication = file('replication.json', { 'max-replicas': 1, 'location-labels': '' });
export const schedule = file('schedule.json', {
  'max-store-down-time': '2h0m0s',
  'leader-schedule-limit': 4,
});
export const zoned = stores(
  ['a', 'a', 'b', 'b', 'c', 'c'].map((zone, at) => ({ labels: { host: `h${at}`, zone, disk: 'ssd' } })),
);
export const withTiflash = stores([{}, {}, {}, { labels: { engine: 'tiflash' }, regions: 40 }]);

export function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return answer.result;
}

export function importOf(...files: InputFile[]) {
  const answer = importFiles(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

/** The files that an import writes. */
export const written = (...files: InputFile[]): InputFile[] =>
  wholeFiles(importOf(...files)).map((one) =>
    one.path.startsWith('state/') ? { ...one, state: true } : one,
  );

export function descriptionOf(files: readonly InputFile[]) {
  const { clusters, plans } = openWorkspace(files);
  assert.ok(clusters[0]);
  return describeCluster(clusters[0], plans.get(clusters[0]));
}

export const codesIn = (files: readonly InputFile[]) =>
  resultOf(check(files)).files.flatMap(({ findings }) => findings.map(({ code }) => code));
export const edited = (files: readonly InputFile[], edit: (text: string) => string) =>
  files.map((one) => (one.path === 'topology.yaml' ? { ...one, text: edit(one.text) } : one));
