import { strict as assert } from 'node:assert';
import { analyse } from '#core/check/analyse';
import { withPlanKey } from '#core/input/formats/plan/edit';
import { describeCluster } from '#core/model/description/describe';
import { resolveFailure } from '#core/model/description/failures/failure-domain';
import { zoneUnknown } from '#core/rules/labels/zone-unknown';
import type { InputFile } from '#core/workspace/files';
import { rulePageOf } from '#server/rule-pages/page-of';
import { edited } from '../check/harm';
import { tidbCluster } from '../examples/tidb-cluster';

const filesOf = (text: string, plan?: string) => [
  { path: 'a.yaml', text },
  ...(plan === undefined ? [] : [{ path: 'a.plan.yaml', text: plan }]),
];
const findings = (files: readonly InputFile[]) =>
  [...analyse(files, { language: 'en' }).byFile.values()].flat();
const topology = `${rulePageOf(zoneUnknown, 'en').example.bad}tiflash_servers:\n  - host: 10.0.1.9\n`;
const unknown = zoneUnknown.code;

/** The roles that fail for certain; undefined if the expression is refused. */
function failed(files: readonly InputFile[], expression: string) {
  const [cluster] = analyse(files, { language: 'en' }).clusters;
  assert.ok(cluster);
  const failure = resolveFailure(describeCluster(cluster), expression);
  return failure.ok
    ? failure.result
        .flatMap(({ nodes }) => nodes.map(({ role }) => role))
        .sort()
        .join(' ')
    : undefined;
}

describe('the suggestions for an unknown fact', () => {
  const plans = [
    undefined,
    'version: v8.5.0',
    'hosts:\n',
    'hosts: {}\n',
    'hosts: { 10.0.2.8: { numa: 2 } }\n',
    'hosts:\n  10.0.3.8:\n    numa: 2\n',
  ];
  type Row = readonly [code: string, files: InputFile[], fail?: string, roles?: string];
  const rows: Row[] = [
    ...plans.map((plan): Row => [unknown, filesOf(topology, plan), 'z1', 'pd tidb tiflash tikv']),
    [
      unknown,
      filesOf(tidbCluster({}), 'objectives: { survive: zone }\n'),
      'zone=zone-a',
      'pd tidb tikv tikv',
    ],
    ['k8s/no-spread', filesOf(tidbCluster({ spread: '' }))],
    ['operator/pattern', filesOf(tidbCluster({}).replace('1Ti', '1000GB'))],
    ['operator/requests-above-limits', filesOf(tidbCluster({}).replace('1Ti', '1Ti\n      memory: 64Gi'))],
  ];
  for (const [code, files, fail, roles] of rows) {
    it(`fixes ${code}, with the plan ${JSON.stringify(files[1]?.text)}`, () => {
      const before = findings(files);
      const own = before.filter((finding) => finding.code === code);
      const fixes = own.flatMap((finding) => finding.fixes);
      assert.ok(fixes.length > 0);
      for (const { edits } of fixes) {
        const after = edited(files, edits);
        const codes = findings(after).map((finding) => finding.code);
        assert.ok(!codes.includes(code));
        assert.deepEqual(
          codes.filter((other) => before.every((old) => old.code !== other)),
          [],
        );
        if (fail !== undefined) assert.equal(failed(after, fail), roles);
      }
    });
  }

  it('guesses nothing if a subnet has several zones', () => {
    const flat = filesOf(topology.replace(/10\.0\.(\d)\./g, '10.0.0.$1'));
    assert.deepEqual(findings(flat).find(({ code }) => code === unknown)?.fixes, []);
  });

  it('gives sites and regions only to Pods that are spread', () => {
    const plan = 'sites: [{ zone: a, region: r }, { zone: b, region: b }, { zone: c, region: b }]';
    const regional = filesOf(tidbCluster({}).replace('= [', '= ["topology.kubernetes.io/region", '), plan);
    assert.equal(failed(regional, 'region=r'), 'pd tidb tikv tikv');
    assert.equal(failed(regional, 'b'), undefined, 'a zone and a region have this name');
    assert.equal(failed(filesOf(tidbCluster({ spread: '' }), plan), 'zone=a'), undefined);
  });

  for (const text of [
    'workload:\n  # qps: 1\n',
    'version: v8.5.0\n',
    'workload:\n  data: \n',
    'workload:\n  data:  # note\n',
  ]) {
    it(`puts the cursor at a key of ${JSON.stringify(text)}`, () => {
      const result = withPlanKey(text, 'workload.data');
      assert.ok(result);
      const typed = `${result.text.slice(0, result.offset)}1 TB${result.text.slice(result.offset)}`;
      const [plan] = analyse(filesOf(topology, typed), { language: 'en' }).plans.values();
      assert.equal(plan?.workload.data?.value.mid, 1e12);
    });
  }
});
