import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { answerPlan } from '#core/generate/design/answer-fields';
import { startFromDesign } from '#core/generate/design/counted-start';
import { check } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { whatIfOn } from '../../commands/what-if/tried';
import { edited, filesOf, opened, threeZones } from '../reshape/clusters';
import { designed, type Options } from './wishes';

const plan = (survive: string, more = '', workload = 'data: 2 TB, qps: 40k') =>
  `workload: { ${workload} }\nobjectives: { survive: ${survive} }\n${more}`;
const large = 'catalogue: [{ name: large, cpu: 64, memory: 256 GiB, disk: 8 TB }]\nsharing: [tikv]\n';

describe('a design', () => {
  const wishes: readonly (readonly [plan: string, options?: Options])[] = [
    [plan('zone')],
    [plan('zone'), { platform: 'kubernetes' }],
    [plan('zone'), { layout: 'two-cities' }],
    [plan('region')],
    [plan('region'), { platform: 'kubernetes' }],
    [plan('rack')],
    [plan('host')],
    [plan('host', '', 'data: 100 GB, qps: 1k')],
    [plan('host', large, 'data: 500 GB, qps: 5k')],
  ];
  for (const [text, options] of wishes)
    it(`has no finding that asks to change it: ${text.replaceAll('\n', ' ')}${JSON.stringify(options ?? {})}`, () => {
      const answer = check(designed(text, { ...options, isBrief: true }).files);
      assert.ok(answer.ok);
      const findings = answer.result.files.flatMap((file) => file.findings);
      assert.deepEqual(
        findings.flatMap(({ code, fixes }) => (fixes.length > 0 ? code : [])),
        [],
      );
    });

  it('has the instance types that the form names as the user’s own machines', () => {
    const text = plan('zone');
    const machines = 'i4i.4xlarge; m6i.4xlarge, 200 GB';
    const answered = answerPlan({ path: 'shop.plan.yaml', text }, { machines }, { language: 'en' });
    assert.ok(answered?.options);
    const written = designed(text, { ...answered.options, isBrief: true }).files.find(({ path }) =>
      path.endsWith('.plan.yaml'),
    );
    assert.match(written?.text ?? '', /tikv: \{ type: i4i\.4xlarge, disk: 3750 GB \}/);
    assert.match(written?.text ?? '', /pd: \{ type: m6i\.4xlarge, disk: 200 GB \}/);
  });
});

describe('an isolation level that we set', () => {
  const plan = `workload: { growth: 0 % }
observed: { storeUsed: 55 %, otherFiles: 0 }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }
objectives: { survive: zone, rebuild: zone }
`;
  const free = filesOf({ ...threeZones, tikv: [4, 4, 4], isolation: '', plan });
  const isNoted = (files: readonly InputFile[]) =>
    JSON.stringify(check(files)).includes('labels/isolation-no-spare');
  const remedied = () =>
    toEnd(whatIfOn(free).remedying()).tried.find(
      ({ remedy }) => remedy.givesUpSafety && remedy.kind === 'setting',
    )?.proposal.files ?? [];
  for (const [what, written] of [
    ['the edit `layout`', () => edited(free, 'layout three-zones')],
    ['the edit `isolation`', () => edited(free, 'isolation zone')],
    ['two edits', () => edited(free, 'isolation zone', 'layout three-zones')],
    ['a remedy', remedied],
  ] as const)
    it(`has one comment, and no note that asks to undo it: ${what}`, () => {
      const files = written();
      assert.match(files[0]?.text ?? '', /isolation-level: zone/);
      assert.equal(files[0]?.text.match(/By design, a lost zone/g)?.length, 1);
      assert.equal(isNoted(files), false);
    });

  it('keeps the note on the user’s own setting', () => {
    assert.ok(isNoted(edited(filesOf(threeZones), 'layout three-zones')));
  });
});

describe('`new` with a workload', () => {
  it('writes the machines of the recommended design', () => {
    const start = startFromDesign({ data: '20 TB', qps: '100k', zones: '3' }, { language: 'en' });
    assert.ok(start && 'files' in start);
    const { result } = designed(plan('zone', '', 'data: 20 TB, qps: 100k'), {
      onlyCheapest: false,
      isBrief: true,
    });
    assert.equal(result.recommended, 'recommended');
    const design = result.designs.find(({ name }) => name === 'recommended');
    const { instances } = opened(start.files.map(({ name, text }) => ({ path: name, text }))).cluster;
    for (const role of ['tikv', 'tidb'])
      assert.equal(
        instances.filter((one) => one.role === role).length,
        design?.nodes.find(({ component }) => component === role)?.count,
      );
  });
});
