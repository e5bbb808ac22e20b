import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { askPlan } from '#core/generate/plan/ask';
import { openWorkspace } from '#core/workspace/workspace';

const store = (zone: number, more = '') =>
  `  - { host: 10.0.${zone}.1, ${more}config: { server.labels: { zone: z${zone}, host: h${zone} } } }\n`;
const tiup = `server_configs:
  pd: { replication.location-labels: [zone, host] }
pd_servers: [{ host: 10.0.1.8 }, { host: 10.0.2.8 }, { host: 10.0.9.8 }]
tidb_servers: [{ host: 10.0.1.9 }, { host: 10.0.2.1 }]
tikv_servers:
${[1, 2, 3].map((zone) => store(zone)).join('')}`;

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.0
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd:
    replicas: 3
    limits: { memory: 8Gi }
    config: 'replication.location-labels = ["zone", "host"]'
  tikv: { replicas: 3, requests: { storage: 1Ti }, limits: { cpu: 8, memory: 32Gi }, config: {} }
  tidb: { replicas: 2, config: {} }
`;

const files = (topology: string, plan: string) => [
  { path: 'a.yaml', text: topology },
  ...(plan === '' ? [] : [{ path: 'a.plan.yaml', text: plan }]),
];

/** Answers each question from `given`, or else with its suggestion. It ends at a refused answer. */
function interview(topology: string, text: string, given: Record<string, string> = {}, keys?: string[]) {
  const { clusters, plans } = openWorkspace(files(topology, text));
  const [cluster] = clusters;
  assert.ok(cluster);
  const answers: Record<string, string> = {};
  for (;;) {
    const next = askPlan({ cluster, plan: plans.get(cluster) }, { text, answers, keys, language: 'en' });
    const asked = Object.keys(answers);
    if ('text' in next) return { asked, text: next.text };
    const { id, suggested, problem } = next.question;
    if (problem !== undefined) return { asked, text, problem };
    answers[id] = given[id] ?? suggested;
  }
}

describe('the questions for a plan', () => {
  it('write only the rates of failures that the user gives', () => {
    const { asked, text } = interview(tiup, '', { 'failures.host': '0.5', 'failures.repair': '24 h' }, [
      'failures',
    ]);
    assert.deepEqual(asked, ['failures.host', 'failures.zone', 'failures.repair']);
    assert.match(text, /failures:\s+host: 0.5\/year\s+repair: 24 h/);
  });

  it('write a whole plan without findings, and are not asked twice', () => {
    const { text } = interview(tiup, '', {
      'workload.data': '200 GB',
      'workload.qps': '2k',
      'workload.growth': '10',
      'hardware.tidb.memory': '8c32g',
      'hosts.10.0.9.8.labels.zone': 'z3',
    });
    assert.equal(
      text.replace(/\n {4,}/g, ' '),
      `workload:
  data: 200 GB
  qps: 2k
  growth: 10 %/year
hardware:
  tikv: disk: 2 TB cpu: 16 memory: 64 GiB
  tidb: cpu: 8 memory: 32 GiB
  pd: cpu: 8 memory: 16 GiB
hosts:
  10.0.2.1: cpu: 16 memory: 64 GiB
  10.0.1.8: labels: zone: z1
  10.0.2.8: labels: zone: z2
  10.0.1.9: labels: zone: z1
  10.0.9.8: labels: zone: z3
`,
    );
    assert.deepEqual(check(files(tiup, text), { language: 'en' }).files[1]?.findings, []);
    assert.deepEqual(interview(tiup, text).asked, []);
  });

  it('ask a manifest only for what it does not say', () => {
    const { asked, text } = interview(manifest, '', { 'workload.data': 'unknown', sites: 'a, b c' });
    assert.deepEqual(asked, ['workload.data', 'workload.qps', 'hardware.tidb.memory', 'sites']);
    assert.match(text, /^sites: \[\{ zone: a \}, \{ zone: b \}, \{ zone: c \}\]$/m);
    assert.deepEqual(check(files(manifest, text), { language: 'en' }).files[1]?.findings, []);
  });

  it('give stores in different folders a disk each', () => {
    const crowded = tiup.replace(
      store(1),
      store(1, 'data_dir: /d1/kv, ') + store(1, 'data_dir: /d2/kv, port: 1, '),
    );
    assert.equal(
      interview(crowded, '', {}, ['hardware.tikv.disk']).text,
      'hardware:\n  tikv:\n    disks: [{ path: /d1, size: 2 TB }, { path: /d2, size: 2 TB }]\n',
    );
  });

  it('ask once for machines that all components share', () => {
    const three = tiup.replace(/\.[89] /g, '.1 ').replace('10.0.9', '10.0.3');
    assert.equal(
      interview(three, 'hardware: { tikv: { disk: 1 TB } }', {}, ['hardware']).text,
      'hardware: { tikv: { disk: 1 TB }, default: { cpu: 16, memory: 64 GiB } }',
    );
  });

  const edits = [
    ['# mine', '# mine\nworkload:\n  data: 3 TB\n'],
    ['workload: # ours\n  # qps: 5\n', 'workload: # ours\n  data: 3 TB\n  # qps: 5\n'],
    ['workload:\n  data: # soon\n', 'workload:\n  data: 3 TB # soon\n'],
    ['workload:\n  data: "1 TB" # old\n', 'workload:\n  data: 3 TB # old\n'],
    ['workload: { qps: 5k } # peak\n', 'workload: { qps: 5k, data: 3 TB } # peak\n'],
    ['version: v8.5.0\r\n', 'version: v8.5.0\r\nworkload:\r\n  data: 3 TB\r\n'],
    ['workload:\n  qps: lots\n', 'workload:\n  qps: lots\n  data: 3 TB\n'],
  ] as const;
  for (const [before, after] of edits)
    it(`write one answer into ${JSON.stringify(before)}`, () =>
      assert.equal(interview(tiup, before, { 'workload.data': '3 TB' }, ['workload.data']).text, after));

  for (const hosts of ['{}', '{ 10.0.2.8: { cpu: 4 } }', '\n  10.0.2.8:\n    cpu: 4', '\n  10.0.2.8:\n'])
    it(`place several machines at once in hosts: ${JSON.stringify(hosts)}`, () => {
      const { text } = interview(tiup, `hosts: ${hosts}`, { 'hosts.10.0.9.8.labels.zone': 'z3' }, ['hosts']);
      assert.deepEqual(check(files(tiup, text), { language: 'en' }).files[1]?.findings, [], text);
      assert.deepEqual(interview(tiup, text, {}, ['hosts']).asked, [], text);
    });

  const refused = [
    ['workload.data', '', ''],
    ['workload.data', '500', ''],
    ['workload.qps', '-3', ''],
    ['workload.qps', '5k\nobjectives: { survive: host }', ''],
    ['workload.growth', 'fast', ''],
    ['hardware.tikv.disk', '0 GB', ''],
    ['hardware.tikv.memory', '64', ''],
    ['hardware.tikv.memory', '0 cores, 64 GiB', ''],
    ['hosts', 'z1', ''],
    ['hosts.10.0.9.8.labels.zone', 'z 1', ''],
    ['workload.qps', '5k', 'workload: [1]\n'],
    ['hardware.pd.memory', '8 GiB', 'hardware: { tikv: &all { cpu: 4 }, pd: *all }\n'],
  ] as const;
  for (const [key, answer, plan] of refused)
    it(`refuse ${JSON.stringify(answer)} for ${key} ${plan.trim()}`, () =>
      assert.ok(interview(tiup, plan, { [key]: answer }, [key]).problem));
});
