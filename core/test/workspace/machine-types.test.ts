import assert from 'node:assert/strict';
import { hardwareQuestions } from '#core/generate/plan/hardware';
import { equipping } from '#core/generate/reshape/new-hardware';
import { fasterDisksStep } from '#core/generate/what-if/faster-disks';
import { upgradeSteps } from '#core/generate/what-if/remedy-steps';
import { withControlEdits, withControlValue } from '#core/generate/what-if/rewrite';
import { check, size } from '#core/index';
import { isTiKV, type Resources } from '#core/input/cluster/cluster';
import { withPlanEntries } from '#core/input/formats/plan/entries';
import type { InputFile } from '#core/workspace/files';
import { type Proposal, proposalOf } from '#core/workspace/proposal/proposal';
import { opened } from '../commands/what-if/tried';
import { stated } from '../stated';

const gib = 2 ** 30;
const topology = `pd_servers: [{ host: p1 }, { host: p2 }, { host: p3 }]
tidb_servers: [{ host: d1 }, { host: d2 }]
tikv_servers:
  - { host: k1, data_dir: /a/kv }
  - { host: k2 }
  - { host: k3 }
`;
const files = (plan: string, more = ''): InputFile[] => [
  { path: 'topology.yaml', text: topology + more },
  { path: 'topology.plan.yaml', text: `${plan}\n` },
];
const tikv = (section: string, host = '') => `hardware: { tikv: { ${section} } }\nhosts: { k1: { ${host} } }`;

/** The type, the cores, the GiB of memory, the GB of disk and its MB/s. */
function shown({ machineType, cpuCores, memoryBytes, diskBytes, diskBytesPerSecond }: Resources): string {
  const amounts = [
    [cpuCores, 1],
    [memoryBytes, gib],
    [diskBytes, 1e9],
    [diskBytesPerSecond, 1e6],
  ] as const;
  const texts = amounts.map(([amount, unit]) => (amount ? Math.round(amount.value / unit) : '-'));
  return [machineType?.value.name ?? '-', ...texts].join(' ');
}
const storesOf = ({ cluster }: Pick<Proposal, 'cluster'>) =>
  cluster.instances.filter(isTiKV).map(({ resources }) => shown(resources));

function findingsIn(input: readonly InputFile[]) {
  const answer = check(input, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result.files.flatMap(({ findings }) => findings);
}

function proposalIn(input: readonly InputFile[]): Proposal {
  const { workspace, cluster } = opened(input);
  return proposalOf(workspace, cluster);
}

describe('the type of a machine in a plan', () => {
  const e8 = 'type: Standard_E8s_v4';
  // biome-ignore format: One row a line is easier to check.
  const rows: readonly (readonly [what: string, plan: string, first: string, more?: string])[] = [
    ['gives the cores, the memory and a local disk', tikv('type: i4i.4xlarge'), 'i4i.4xlarge 16 128 3750 -'],
    ['is read in any letter case', tikv('type: ECS.G7.2XLARGE'), 'ecs.g7.2xlarge 8 32 - 375'],
    ['applies from the default section', 'hardware: { default: { type: n2-standard-4 } }', 'n2-standard-4 4 16 - 252'],
    ['counts several local disks as one', tikv('type: Standard_L16s_v3'), 'Standard_L16s_v3 16 128 3840 -'],
    ['loses to the values beside it', tikv('type: i4i.4xlarge, cpu: 12, memory: 96 GiB, disk: 3 TB'), 'i4i.4xlarge 12 96 3000 -'],
    ['limits a volume of unknown speed', tikv(`${e8}, disk: 2 TB`), 'Standard_E8s_v4 8 64 2000 192'],
    ['limits a faster volume', tikv(`${e8}, cpu: 16, disks: [{ size: 2 TB, bandwidth: 1 GB/s }]`), 'Standard_E8s_v4 16 64 2000 192'],
    ['leaves a slower volume', tikv(`${e8}, disks: [{ size: 2 TB, bandwidth: 125 MB/s }]`), 'Standard_E8s_v4 8 64 2000 125'],
    ['does not limit a local disk', tikv('type: Standard_L8s_v3, disks: [{ bandwidth: 2 GB/s }]'), 'Standard_L8s_v3 8 64 1920 2000'],
    ['limits a disk that is larger than the local ones', tikv('type: Standard_L8s_v3, disk: 4 TB'), 'Standard_L8s_v3 8 64 4000 290'],
    ['invents no limit', tikv('type: n4-standard-16, disk: 2 TB'), 'n4-standard-16 16 64 2000 -'],
    ['divides the limit among the volumes of two stores', tikv(`${e8}, disks: [{ path: /a, size: 1 TB }, { path: /b, size: 1 TB }]`), 'Standard_E8s_v4 8 64 1000 96', '  - { host: k1, port: 20161, data_dir: /b/kv }'],
    ['of a host wins over the values of its role', tikv('cpu: 4, memory: 8 GiB, disk: 1 TB', 'type: i4i.4xlarge'), 'i4i.4xlarge 16 128 3750 -'],
    ['of a host keeps the volume of its role', tikv('type: m6i.4xlarge, disk: 1 TB', e8), 'Standard_E8s_v4 8 64 1000 192'],
    ['of a host has no local disk of another type', tikv('type: i4i.4xlarge', e8), 'Standard_E8s_v4 8 64 - 192'],
    ['of a role loses to a value of the host', tikv(e8, 'memory: 32 GiB'), 'Standard_E8s_v4 8 32 - 192'],
    ['of a role does not apply to a larger host', tikv(e8, 'cpu: 32, memory: 256 GiB'), '- 32 256 - -'],
    ['gives nothing if it is unknown', tikv('type: i4i.4xlrage'), '- - - - -'],
    ['leaves what is written beside an unknown one', tikv('type: i4i.4xlarge', 'type: own, cpu: 8, memory: 32 GiB'), '- 8 32 - -'],
  ];
  for (const [what, plan, first, more] of rows)
    it(what, () => assert.equal(storesOf(opened(files(plan, more)))[0], first));

  for (const [section, severity, words] of [
    ['type: i4i.4xlrage', 'error', /Did you mean i4i\.4xlarge\?/],
    ['type: E8s_v4', 'error', /Did you mean Standard_E8s_v4\?/],
    ['type: PowerEdge', 'error', /type\. Write `cpu` and `memory`/],
    ['type: PowerEdge, cpu: 16, memory: 64 GiB', 'warning', /only `cpu`, `memory`/],
  ] as const)
    it(`reports { ${section} } with the severity ${severity}`, () => {
      const input = files(tikv(section));
      const found = findingsIn(input).filter(({ code }) => code === 'plan/unknown-type');
      assert.deepEqual(
        found.map((one) => one.severity),
        [severity],
      );
      assert.match(found[0]?.message ?? '', words);
      assert.equal(opened(input).plan?.unread.length, severity === 'error' ? 1 : 0);
    });

  it('replaces the cores and the memory if the form is given a type', () => {
    const plan = tikv('cpu: 4, memory: 8 GiB, disk: 1 TB');
    const question = hardwareQuestions(opened(files(plan))).find(({ id }) => id === 'hardware.tikv.memory');
    const entries = question?.entries(' standard_e8s_v4');
    const text = entries?.ok ? withPlanEntries('topology.plan.yaml', plan, entries.result) : undefined;
    assert.ok(text?.ok);
    assert.equal(storesOf(opened(files(text.result)))[0], 'Standard_E8s_v4 8 64 1000 192');
  });
});

describe('the type of a Kubernetes Node', () => {
  const manifest = (resources: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.2
  pd: { replicas: 3, nodeSelector: { pool: pd }, requests: { storage: 20Gi } }
  tikv: { replicas: 3, nodeSelector: { pool: kv }, requests: { storage: 2T }, ${resources} }
`;
  const label = (type: string) => `node.kubernetes.io/instance-type=${type}`;
  const [e8, e16] = [label('Standard_E8s_v4'), label('Standard_E16s_v4')];
  interface Row {
    readonly nodes: readonly string[];
    readonly pods?: readonly number[];
    readonly resources?: string;
    readonly plan?: string;
  }
  // biome-ignore format: One row a line is easier to check.
  const rows: readonly (readonly [what: string, row: Row, first: string])[] = [
    ['comes from its label', { nodes: [e8, e8, e8] }, 'Standard_E8s_v4 8 64 2000 192'],
    ['comes from the beta label', { nodes: [e8, e8, e8].map((one) => one.replace('node', 'beta')) }, 'Standard_E8s_v4 8 64 2000 192'],
    ['is unknown if the Nodes differ', { nodes: [e16, e8, e8] }, '- - - 2000 -'],
    ['is that of the listed Pod’s Node', { nodes: [e16, e8, e8], pods: [0, 1, 2] }, 'Standard_E16s_v4 16 128 2000 384'],
    ['is shared by the Pods of a Node', { nodes: [e16, e8], pods: [0, 0, 1] }, 'Standard_E16s_v4 8 64 2000 192'],
    ['leaves the limits of the manifest', { nodes: [e8, e8, e8], resources: 'limits: { cpu: 6, memory: 48Gi }' }, 'Standard_E8s_v4 6 48 2000 192'],
    ['leaves a volume that is larger than its local disk', { nodes: [1, 2, 3].map(() => label('m6id.4xlarge')) }, 'm6id.4xlarge 16 64 2000 625'],
    ['loses to the plan', { nodes: [e8, e8, e8], plan: 'hardware: { tikv: { type: m6id.4xlarge } }' }, 'm6id.4xlarge 16 64 2000 625'],
    ['is no finding if it is unknown', { nodes: [1, 2, 3].map(() => label('k3s')), resources: 'limits: { cpu: 6 }' }, '- 6 - 2000 -'],
  ];
  for (const [what, { nodes, pods, resources = '', plan }, first] of rows)
    it(what, () => {
      const labels = [...nodes.map((one) => `pool=kv,${one}`), 'pool=pd'];
      const nodeRows = labels.map((one, at) => `n${at}  Ready  <none>  1d  v1  ${one}\n`).join('');
      const podRows = pods
        ?.map((node, at) => `db-tikv-${at}  1/1  Running  0  1d  10.0.0.1  n${node}\n`)
        .join('');
      const input = [
        { path: 'db.yaml', text: manifest(resources) },
        { path: 'nodes.txt', text: `NAME  STATUS  ROLES  AGE  VERSION  LABELS\n${nodeRows}` },
        ...(podRows
          ? [{ path: 'pods.txt', text: `NAME  READY  STATUS  RESTARTS  AGE  IP  NODE\n${podRows}` }]
          : []),
        ...(plan ? [{ path: 'db.plan.yaml', text: plan }] : []),
      ];
      assert.equal(storesOf(opened(input))[0], first);
      assert.ok(findingsIn(input).every(({ code }) => code !== 'plan/unknown-type'));
    });
});

describe('edits beside a type', () => {
  // biome-ignore format: One row a line is easier to check.
  const rows: readonly (readonly [plan: string, key: 'memory' | 'disk', bytes: number, first: string])[] = [
    [tikv('type: i4i.4xlarge'), 'memory', 96 * gib, 'i4i.4xlarge 16 96 3750 -'],
    [tikv('memory: 32 GiB, disk: 1 TB', 'type: i4i.4xlarge'), 'memory', 96 * gib, 'i4i.4xlarge 16 96 3750 -'],
    [tikv('type: i4i.4xlarge, disk: 5 TB'), 'disk', 6e12, 'i4i.4xlarge 16 128 6000 625'],
    [tikv('type: m6i.4xlarge, disk: 1 TB'), 'memory', 128 * gib, 'r6i.4xlarge 16 128 1000 625'],
    [tikv('type: m6i.4xlarge, disk: 1 TB'), 'memory', 96 * gib, '- 16 96 1000 -'],
    [tikv('disk: 1 TB', 'type: m6i.4xlarge'), 'memory', 96 * gib, '- 16 96 1000 -'],
    ['hardware: { default: { type: m6i.4xlarge, disk: 1 TB } }', 'memory', 96 * gib, '- 16 96 1000 -'],
  ];
  for (const [plan, key, bytes, first] of rows)
    it(`set the ${key} of ${plan.replace('\n', ', ')}`, () => {
      const start = proposalIn(files(plan));
      for (const edited of [
        withControlValue(start, [key, bytes]),
        equipping(isTiKV, { [key]: bytes })(start),
      ]) {
        assert.ok(edited.ok);
        assert.equal(storesOf(edited.result)[0], first);
      }
    });

  it('offer a larger type for more cores', () => {
    const steps = upgradeSteps(proposalIn(files(tikv('type: m6i.2xlarge'))), 'tikv', 'cpu');
    assert.deepEqual(
      steps.map((step) => step()?.changes[0]?.value),
      ['m6i.4xlarge', 'm6i.8xlarge'],
    );
  });
});

describe('advice on a volume that is too slow', () => {
  /** These writes take about 265 MB/s after a failure, which a disk of 331 MB/s carries within its limit of 80 %. */
  const writing = (section: string, host = '') =>
    files(
      `workload: { qps: 8000 }\nobserved: { storeUsed: 700 GB, ingest: 18 MB/s }\n${tikv(section, host)}`,
    );
  const slow = 'disks: [{ size: 2 TB, bandwidth: 125 MB/s }]';
  // biome-ignore format: One row a line is easier to check.
  const rows: readonly (readonly [section: string, host: string, limiting: string | undefined, first: string, tag?: string])[] = [
    ['type: Standard_E8s_v4, disk: 2 TB', '', 'Standard_E8s_v4', 'Standard_E16s_v4 16 128 2000 384'],
    ['type: Standard_E16s_v5, disk: 2 TB', 'type: Standard_E8s_v5', 'Standard_E8s_v5', 'Standard_E16s_v5 16 128 2000 600', ' @all'],
    [`type: Standard_E8s_v4, ${slow}`, '', undefined, 'Standard_E16s_v4 16 128 2000 384', ' @all'],
    [`type: Standard_E16s_v5, ${slow}`, '', undefined, 'Standard_E16s_v5 16 128 2000 419'],
  ];
  for (const [section, host, limiting, first, tag = ''] of rows)
    it(`leads from { ${section} } and { ${host} } to ${first}${tag}`, () => {
      const input = writing(section, host);
      const answer = size(input, { language: 'en' });
      assert.ok(answer.ok);
      assert.equal(answer.result.needs.find(({ component }) => component === 'tikv')?.limitingType, limiting);
      if (limiting) assert.doesNotMatch(JSON.stringify(answer.result), /Faster disks|a disk of \d+ MiB/);
      const start = proposalIn(input);
      const edited = withControlEdits(start, fasterDisksStep(start, 0)?.edits ?? assert.fail('no step'));
      assert.ok(edited.ok);
      assert.equal(storesOf(edited.result)[0], first);
    });

  it('names ARM cores and an assumed speed', () => {
    const answer = size(writing('type: m7g.4xlarge, disk: 2 TB'), { language: 'en' });
    assert.ok(answer.ok);
    assert.match(stated(answer.result), /as fast as m7g\.4xlarge allows.*m7g\.4xlarge are ARM cores/s);
  });
});
