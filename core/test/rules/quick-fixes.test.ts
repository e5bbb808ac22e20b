import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { edited } from '../check/harm';
import { tidbCluster } from '../examples/tidb-cluster';
import { exampleTopology } from '../examples/topology';

const settings = (text: string) =>
  `# regionwise: version=v8.5.7\nserver_configs:\n${text.replace(/^/gm, '  ')}\n${exampleTopology()}`;
const ticdc = (config: string) =>
  `${tidbCluster({})}  ticdc:\n    baseImage: pingcap/ticdc\n    replicas: 2\n    config: ${config}\n`;
const tidb = (requests: string, limits: string) =>
  tidbCluster({}).replace(/ {2}tidb:\n(?: {4}.*\n)*/, '') +
  `  tidb:\n    baseImage: pingcap/tidb\n    replicas: 2\n    config: {}\n    requests: { ${requests} }\n    limits: { ${limits} }\n`;
const store = (host: string, labels: string) =>
  `  - host: ${host}\n${labels === '' ? '' : `    config:\n      server.labels: { ${labels} }\n`}`;
/** Two stores in each of three zones, and a seventh. */
const seventh = (host: string, labels: string) =>
  settings('pd:\n  replication.location-labels: [zone, host]').replace(/(?<=tikv_servers:\n).*/s, '') +
  ['11', '12', '21', '22', '31', '32']
    .map(([z, n]) => store(`10.1.${z}.${n}`, `zone: z${z}, host: h${z}${n}`))
    .join('') +
  store(host, labels);

/** A file, the codes of what is wrong with it, and what the file has after each of the first finding's fixes. */
const rows: readonly [name: string, text: string, codes: readonly string[], fixed: readonly string[]][] = [
  ['minutes by default', settings('pd:\n  schedule.max-store-down-time: 30'), ['config/bad-unit'], [': 30m']],
  [
    'seconds by default',
    settings('pd:\n  schedule.max-store-down-time: 1800'),
    ['config/bad-unit'],
    [': 1800s'],
  ],
  [
    'a key that is gone',
    settings('tikv:\n  raftstore.sync-log: true\n  log.level: warn'),
    ['config/unknown-key'],
    ['tikv:\n    log.level'],
  ],
  [
    'a successor with a list of words',
    settings('pd:\n  log-level: warn'),
    ['config/deprecated'],
    ['log.level: warn'],
  ],
  [
    'a successor with a unit',
    settings('tidb:\n  log.slow-threshold: 500'),
    ['config/deprecated'],
    ['instance.tidb_slow_log_threshold: 500'],
  ],
  [
    'a successor in MiB',
    settings('tikv:\n  log-rotation-size: 1GB'),
    ['config/deprecated'],
    ['log.file.max-size: 1024'],
  ],
  [
    'a switch that turned round',
    settings('tidb:\n  log.disable-timestamp: true'),
    ['config/deprecated'],
    ['log.enable-timestamp: false'],
  ],
  [
    'a successor in another section',
    settings('tidb:\n  log:\n    slow-threshold: 500'),
    ['config/deprecated'],
    ['tidb:\n    instance.tidb_slow_log_threshold: 500\n'],
  ],
  [
    'the same beside other keys',
    settings('tidb:\n  log:\n    level: warn\n    slow-threshold: 500'),
    ['config/deprecated'],
    ['level: warn\n    instance.tidb_slow_log_threshold: 500\n'],
  ],
  [
    'a successor that is set already',
    settings('tikv:\n  log-level: info\n  log.level: warn'),
    ['config/deprecated'],
    ['tikv:\n    log.level: warn'],
  ],
  [
    'a synonym of a level',
    seventh('10.1.3.3', 'az: z3, host: h33'),
    ['labels/unknown-key', 'labels/missing-level'],
    ['zone: z3, host: h33'],
  ],
  [
    'other names for two levels',
    seventh('10.1.3.3', 'zone: z3, host: h33')
      .replace('[zone,', '[dc, zone,')
      .replace(/zone: (z.)/g, 'az: $1, replication zone: $1'),
    ['labels/unknown-key'],
    ['dc: z3, zone: z3, host: h33'],
  ],
  [
    'a store without labels',
    seventh('10.1.3.3', ''),
    ['labels/missing-level'],
    ['host: 10.1.3.3\n    config:\n      server.labels:\n        zone: z3\n'],
  ],
  [
    'the same in a new subnet',
    seventh('10.1.9.3', ''),
    ['labels/missing-level'],
    ['zone: z1\n', 'zone: z2\n', 'zone: z3\n'],
  ],
  [
    'an address copied for another machine',
    seventh('10.1.3.2', 'zone: z3, host: h33'),
    ['tiup/port-conflict'],
    [],
  ],
  [
    'a second store without ports',
    seventh('10.1.3.2', 'zone: z3, host: h32'),
    ['tiup/port-conflict'],
    ['port: 20161\n    status_port: 20181'],
  ],
  [
    'the names of TiCDC in a map',
    ticdc('{ gc-ttl: 259200 }'),
    ['operator/config-dropped'],
    ['gcTTL: 259200'],
  ],
  [
    'the names of the operator in a map',
    ticdc('{ gcTTL: 1, timezone: UTC, logLevel: warn, logFile: a }'),
    [],
    [],
  ],
  [
    'the names of the operator in TOML',
    ticdc('"gcTTL = 259200"'),
    ['config/unknown-key'],
    ['gc-ttl = 259200'],
  ],
  [
    'a small request',
    tidb('memory: 8Mi', 'memory: 24Gi'),
    ['k8s/resource-unit'],
    ['requests: { memory: 8Gi }'],
  ],
  [
    'a request that would pass its limit',
    tidb('memory: 48Mi', 'memory: 24Gi'),
    ['k8s/resource-unit'],
    ['requests: { memory: 24Gi }'],
  ],
  [
    'two small amounts',
    tidb('memory: 16Mi', 'memory: 32Mi'),
    ['k8s/resource-unit', 'k8s/resource-unit'],
    ['memory: 16Gi }\n    limits: { memory: 32Gi'],
  ],
  ['mebibytes without a unit', tidb('cpu: 8', 'memory: 16384'), ['k8s/resource-unit'], ['memory: 16384Mi']],
  [
    'millicores twice',
    tidb('cpu: 4000', 'cpu: 8000, memory: 8Gi'),
    ['k8s/resource-unit', 'k8s/resource-unit'],
    ['cpu: 4000m }\n    limits: { cpu: 8000m'],
  ],
];

/** Not the advice that any small cluster gets. */
const relevant =
  /^(?:config|operator|tiup|yaml)\/|resource-unit|short-down-time|^labels\/(?:unknown-key|missing-level|machine-split)/;

function findingsOf(text: string) {
  const all = analyse([{ path: 'a.yaml', text }], { language: 'en' }).byFile.get('a.yaml') ?? [];
  return all.filter(({ code }) => relevant.test(code));
}

describe('quick fixes leave a file that is right', () => {
  for (const [name, text, codes, fixed] of rows) {
    it(name, () => {
      const found = findingsOf(text);
      assert.deepEqual(found.map(({ code }) => code).sort(), codes.toSorted());
      const fixes = found.find(({ code }) => code === codes[0])?.fixes ?? [];
      assert.equal(fixes.length, fixed.length, fixes.map(({ title }) => render(title, 'en')).join());
      for (const [index, { edits }] of fixes.entries()) {
        const after = edited([{ path: 'a.yaml', text }], edits)[0]?.text ?? '';
        assert.ok(after.includes(fixed[index] ?? ''), after);
        assert.deepEqual(
          findingsOf(after).map(({ code }) => code),
          [],
        );
      }
    });
  }
});
