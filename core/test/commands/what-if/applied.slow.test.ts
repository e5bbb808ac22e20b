import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { openWithFlags, size, sizeAnswer } from '#core/commands/size';
import { survive } from '#core/commands/survive';
import type { Wanted } from '#core/generate/what-if/control-definition';
import { remarksOf } from '#core/model/results/statements/remark';
import { isWorse } from '#core/model/results/verdict';
import { sizeLines } from '#core/present/summaries/size/lines';
import type { InputFile } from '#core/workspace/files';
import { changedFiles } from '#core/workspace/files';
import { costlyRuns, runs } from '../../../../tools/mocha/runs';
import { zoned } from '../../cluster-of';
import { runFixtures } from '../../fixtures';
import { commands } from './commands';
import { today, whatIfOn } from './tried';

const sample = (path: string): InputFile => ({
  path: path.replace(/.*\//, ''),
  text: readFileSync(`samples/${path}`, 'utf8'),
});

const topologies = [
  [sample('three-zones/topology.yaml')],
  [sample('six-stores/topology.yaml')],
  [sample('disaggregated/topology.yaml')],
  [{ path: 'topology.yaml', text: zoned(4, 2) }],
  [sample('kubernetes/tidb-cluster.yaml')],
  [sample('operator-v2/cluster.yaml'), sample('operator-v2/stores.yaml')],
];

const plans = [
  undefined,
  'workload:\n  data: 1 TB\n  growth: 80 %/year\n  qps: 9000\nhardware:\n  default: { cpu: 16, memory: 64 GiB, disk: 1 TB }\nprices: { node: 2 USD/h }\n',
  'workload: { growth: 3 GB/day, qps: 4000, hotData: 10 % }\nobserved:\n  storeUsed: 200 GB\n  tikvCpu: 10 %\nhardware:\n  tikv:\n    disks: [{ size: 2 TB, iops: 9000 }]\n',
];

/** A cluster with a comment above every line that can have one, and for each control whether and how far it is moved. */
const questions = fc
  .record({
    topology: fc.constantFrom(...topologies),
    plan: fc.constantFrom(...plans),
    lineBreak: fc.constantFrom('\n', '\r\n'),
    moves: fc.array(fc.constantFrom(0, 0, 0, -2, -1, 1, 1, 3), { minLength: 11, maxLength: 11 }),
  })
  .map(({ topology, plan, lineBreak, moves }) => {
    const planned =
      plan === undefined
        ? []
        : [{ path: topology[0]?.path.replace('.yaml', '.plan.yaml') ?? '', text: plan }];
    const files = [...topology, ...planned].map(({ path, text }) => ({
      path,
      text: text
        .replace(/^ {0,2}(?:- host|\w+):/gm, (line, at) => `# at ${at}\n${line}`)
        .replaceAll('\n', lineBreak),
    }));
    return { files, moves, lineBreak };
  });

function asked({ files, moves }: { files: readonly InputFile[]; moves: readonly number[] }) {
  const whatIf = whatIfOn(files);
  const wanted: Wanted = Object.fromEntries(
    whatIf.controls().flatMap(({ key, steps, start }, at) => {
      const step = moves[at] ? steps[start + moves[at]] : undefined;
      return step === undefined ? [] : [[key, step.value]];
    }),
  );
  const edits = whatIf.changes(wanted);
  assert.ok(edits.ok, edits.ok ? '' : render(edits.problem, 'en'));
  return { whatIf, wanted, applied: changedFiles(files, edits.result) };
}

describe('What if, before and after', () =>
  runFixtures('core/test/commands/what-if/testdata/answers', commands));

describe('What if, once it is applied', function () {
  this.timeout(0);

  for (const path of [
    'three-zones/topology.yaml',
    'kubernetes/tidb-cluster.yaml',
    'disaggregated/topology.yaml',
  ])
    for (const tikv of path.startsWith('disaggregated') ? [5] : [3, 12])
      it(`has ${tikv} TiKV as wanted, although five replicas would add stores: ${path}`, () => {
        const files = [sample(path)];
        const edits = whatIfOn(files).changes({ tikv, replicas: 5 });
        assert.ok(edits.ok);
        const controls = whatIfOn(changedFiles(files, edits.result)).controls();
        const presentOf = (wantedKey: string) => controls.find(({ key }) => key === wantedKey)?.present;
        assert.deepEqual([presentOf('tikv'), presentOf('replicas')], [tikv, 5]);
      });

  it('has the wanted values, and keeps all other lines', () => {
    fc.assert(
      fc.property(questions, (question) => {
        const { wanted, applied } = asked(question);
        const again = whatIfOn(applied);
        const present = Object.fromEntries(
          again.controls().flatMap((one) => (one.present === null ? [] : [[one.key, one.present]])),
        );
        // Data that is measured on each store is written with four digits.
        const { data, ...exact } = wanted;
        if (data !== undefined) assert.ok(Math.abs((present.data ?? 0) / data - 1) < 1e-3);
        assert.deepEqual({ ...present, ...exact }, present);
        assert.deepEqual(again.changes(present), { ok: true, result: [] });
        // Only the line of a value, of a setting that follows it, or of a node that leaves may go.
        const mayChange =
          /data|qps|growth|storeUsed|Cpu|disk|memory|storage|capacity|replicas|^ {2}- host|^ {4}\w|^ {6}\w|^ {8}\w/;
        for (const [at, { text }] of question.files.entries()) {
          const [before, after] = [text, applied[at]?.text ?? ''].map((one) => one.split(question.lineBreak));
          assert.ok(after?.every((line) => !/[\r\n]/.test(line)));
          // The sample's comment on the isolation of zones must go exactly if that setting goes.
          const isStale = (line: string) =>
            line.includes('# A replica that cannot be placed in a zone') &&
            !after?.join().includes('isolation-level: zone');
          assert.deepEqual(after?.filter(isStale), []);
          const kept =
            before?.filter((line) => (line.startsWith('#') || !mayChange.test(line)) && !isStale(line)) ?? [];
          let from = 0;
          for (const line of kept) {
            from = (after?.indexOf(line, from) ?? -1) + 1;
            assert.ok(from > 0, line);
          }
        }
      }),
      runs(40),
    );
  });

  it('gives the previewed answers in survive and size', () => {
    fc.assert(
      fc.property(questions, (question) => {
        const { whatIf, wanted, applied } = asked(question);
        const first = toEnd(whatIfOn(question.files).budgeting(wanted));
        const compared = toEnd(whatIf.comparing(wanted));
        assert.ok(compared.ok);
        const { survival, size: quick, costPerMonth: cost } = compared.result.after;
        const [survived, sized] = [
          survive(applied, { language: 'en' }),
          size(applied, { language: 'en', today }),
        ];
        assert.ok(survived.ok && sized.ok && quick !== null);
        // A preview gives the verdict of `survive` with its assumptions, and leaves the reason to that command.
        const [previewed, answered] = [survival, survived.result.outcome].map((outcome) => ({
          ...outcome,
          statements: remarksOf(outcome).filter(({ id }) => id === 'assumes'),
        }));
        assert.deepEqual(previewed, answered);
        const { needs, figures, ...whole } = quick;
        // A preview does not try the other options, so it has the words of `size` before that has tried them.
        const proposal = openWithFlags(applied, { language: 'en' });
        const early = proposal.ok ? sizeAnswer(proposal.result, { language: 'en', today }) : proposal;
        assert.ok(early.ok);
        assert.deepEqual({ ...early.result, ...whole }, early.result);
        assert.equal(quick.outcome.status, sized.result.outcome.status);
        assert.deepEqual(
          needs.map(({ count }) => count.mid),
          sized.result.needs.map(({ count }) => count.mid),
        );
        assert.deepEqual(first, { ok: true, result: sized.result.budgetsToday });
        assert.deepEqual(compared.result.budgets, sized.result.budgetsToday);
        const { verdict, isChanged, after } = compared.result;
        for (const { status } of isChanged ? [survival, quick.outcome, after.overall] : [])
          assert.ok(!isWorse(status, verdict.status), verdict.headline);
        for (const { name, value } of figures)
          assert.equal(value, sized.result.figures.find((figure) => figure.name === name)?.value, name);
        assert.deepEqual(sizeLines(quick, 'en'), sizeLines(sized.result, 'en'));
        assert.equal(cost, sized.result.costPerMonth);
      }),
      costlyRuns(10),
    );
  });
});
