import { strict as assert } from 'node:assert';
import { change, check } from '#core/index';
import { chooseCluster } from '#core/workspace/choose-cluster';
import { openWorkspace } from '#core/workspace/workspace';
import { bundle, inputFiles, rule } from '../answers/change/written';
import { zoned } from '../cluster-of';
import { size } from '../lazy-size/library';

/** Twelve nodes: three PD, three TiDB and six TiKV. */
const topology = zoned(3, 2);
const pd = 'pd_servers: [{ host: 10.0.9.1 }, { host: 10.0.9.2 }]\n';
const tikv = 'tikv_servers: [{ host: 10.0.9.3, config: { server.labels: { zone: z1, host: h9 } } }]\n';
const base = '# regionwise: base=topology.yaml\n';

function opened(files: Readonly<Record<string, string>>, path: string) {
  const workspace = openWorkspace(inputFiles({ 'topology.yaml': topology, ...files }));
  const chosen = chooseCluster(workspace, path, 'proposed');
  assert.ok(chosen.ok);
  return { cluster: chosen.result, plan: workspace.plans.get(chosen.result) };
}

describe('a file beside a topology', () => {
  for (const [what, path, text, nodes, isProposal] of [
    ['without PD adds its nodes', 'more.yaml', tikv, 13, true],
    ['with PD and a base adds its nodes', 'more.yaml', base + pd + tikv, 15, true],
    ['with PD and the name of a scale-out file adds its nodes', 'scale-out.yaml', pd + tikv, 15, true],
    ['with a base and most of its nodes replaces it', 'next.yaml', base + zoned(3, 3), 15, true],
    ['with PD and no base is another cluster', 'other.yaml', pd + tikv, 3, false],
  ] as const)
    it(what, () => {
      const { cluster } = opened({ [path]: text }, path);
      assert.deepEqual([cluster.instances.length, cluster.proposed !== undefined], [nodes, isProposal]);
    });
});

describe('the plan of a scale-out file', () => {
  it('keeps each objective and each figure of hardware that it does not state', () => {
    const { plan } = opened(
      {
        'topology.plan.yaml': 'objectives: { survive: zone }\nhardware: { tikv: { cpu: 8, disk: 1 TB } }\n',
        'more.yaml': tikv,
        'more.plan.yaml': 'objectives: { repair: replace }\nhardware: { tikv: { cpu: 16 } }\n',
      },
      'more.yaml',
    );
    const { cpu, disks } = plan?.hardware.get('tikv') ?? {};
    assert.deepEqual(
      [
        plan?.objectives.survive?.value,
        plan?.objectives.repair?.value,
        cpu?.value.mid,
        disks?.[0]?.size?.value.mid,
      ],
      ['zone', 'replace', 16, 1e12],
    );
  });
});

describe('today’s rules and policies', () => {
  const today = inputFiles({
    'today/topology.yaml': topology,
    'today/rules.json': JSON.stringify([bundle([rule('own', 3)])]),
    'today/policies.sql': 'CREATE PLACEMENT POLICY p FOLLOWERS=2;\n',
  });
  const policy = 'CREATE PLACEMENT POLICY q FOLLOWERS=2;\n';
  for (const [what, wanted, removed, isRisk] of [
    ['stay with a scale-out file', { 'more.yaml': tikv }, [], false],
    ['stay with a second topology @all', { 'next.yaml': zoned(3, 3) }, [], false],
    [
      'give way to those that a proposal states @all',
      { 'next.yaml': topology, 'q.sql': policy },
      ['policy p'],
      false,
    ],
    [
      'go if a replica of the folder lacks their files',
      { 'new/topology.yaml': topology },
      ['policy p', 'rule pd/own'],
      true,
    ],
  ] as const)
    it(what, () => {
      const planned = change(today, inputFiles(wanted));
      assert.ok(planned.ok);
      const { diff, risks } = planned.result;
      assert.deepEqual(
        diff.flatMap(({ sign, subject }) => (sign === '-' ? subject : [])),
        removed,
      );
      assert.equal(
        risks.some((risk) => risk.includes('their file is missing')),
        isRisk,
      );
    });
});

describe('observed.nodes', () => {
  const measured = (nodes: string, text = topology) =>
    inputFiles({
      'topology.yaml': text,
      'topology.plan.yaml': `hardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }\nobserved:\n  storeUsed: 600 GB\n${nodes}`,
    });

  // The measured total is 600 GB times the count. All TiKV of the topology share it.
  for (const [count, hostsPerZone, meanGB] of [
    [undefined, 4, 600],
    [6, 4, 300],
    [9, 2, 900],
  ] as const)
    it(`of ${count ?? 'no'} TiKV puts ${meanGB} GB on each of ${3 * hostsPerZone}`, () => {
      const sized = size(measured(count ? `  nodes: { tikv: ${count} }\n` : '', zoned(3, hostsPerZone)));
      assert.ok(sized.ok);
      const total = sized.result.figures.find(({ name }) => name === 'storage.provisioned')?.value ?? NaN;
      assert.equal(Math.round(total / (3 * hostsPerZone) / 1e9), meanGB);
    });

  for (const count of ['0', '1.5', 'six'])
    it(`of ${count} is an error at its line`, () => {
      const checked = check(measured(`  nodes: { tikv: ${count} }\n`));
      assert.ok(checked.ok);
      const errors = checked.result.files.flatMap(({ path, findings }) =>
        findings.flatMap(({ severity, range }) =>
          severity === 'error' ? `${path}:${range.start.line + 1}` : [],
        ),
      );
      assert.deepEqual(errors, ['topology.plan.yaml:4']);
    });
});
