/** Every key of a plan gets its behaviour from its `KeySpec`, so a new key is tested here without a new row. */
import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { unreadForCounts, unreadForSafety } from '#core/answers/conditions/unread';
import { assumptionsOf } from '#core/answers/size/assumption-list';
import type { SizeFigures } from '#core/answers/size/size';
import { planOrScenarioCompletions } from '#core/editor/completion/own-files';
import { planValueHover } from '#core/editor/plan/values';
import { check } from '#core/index';
import { planKeys, planTree } from '#core/input/formats/plan/keys';
import { exampleOf } from '#core/input/formats/schema/example';
import { descendants, stepsOf } from '#core/input/formats/schema/key-spec';
import { describedWithPlan } from '../../../described';
import { exampleTopology } from '../../../examples/topology';

const topology = exampleTopology({ version: 'v8.5.0' });
const firstOf = (needs: readonly string[] = []) => needs.map((need) => need.split('|')[0] ?? '');

/** Returns a plan with the example of each key. */
function planWith(paths: readonly string[]): string {
  const flowOf = (node: typeof planTree | undefined, below: readonly string[][]): string => {
    if (below.every((steps) => steps.length === 0) || node?.item) return exampleOf(node, below[0]);
    const pairs = [...new Set(below.map(([key = '']) => key))].map((key) => {
      const rest = below.flatMap(([first, ...steps]) => (first === key ? [steps] : []));
      return `${key}: ${flowOf(node?.children.get(key), rest)}`;
    });
    return `{ ${pairs.join(', ')} }`;
  };
  return flowOf(planTree, ['version', ...paths].map(stepsOf));
}

/** Returns what `plan/idle-key` says about `path` in a plan that also has the `others`. */
function idleMessage(path: string, others: readonly string[]): string {
  const answer = check([
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: planWith([path, ...others]) },
  ]);
  assert.ok(answer.ok);
  const messages = answer.result.files
    .flatMap(({ findings }) => findings)
    .flatMap(({ code, message }) => (code === 'plan/idle-key' ? message : []));
  return messages.find((message) => message.startsWith(`${path.replaceAll('[]', '.0')} `)) ?? '';
}

function assumptionsWith(paths: readonly string[]) {
  const described = describedWithPlan(topology, planWith(paths));
  return assumptionsOf(described, described.demand.sheet).map(({ template }) => template);
}

const needsOf = (key: string) => firstOf(planKeys.find(({ path }) => path === key)?.needs);

describe('a key of the plan file describes itself', () => {
  for (const { path, type, needs, outranks = [], assumption, formula } of planKeys) {
    // The topology has no TiFlash, which is another reason for a key to be idle.
    if (needs && !/tiflash|traffic/.test(path))
      it(`${path} is idle without each key that it needs`, () => {
        const needed = firstOf(needs);
        for (const missing of needed) {
          const others = needed.filter((key) => key !== missing);
          assert.ok(idleMessage(path, others).endsWith(` changes no answer without ${missing}.`));
        }
        assert.doesNotMatch(idleMessage(path, needed), / without /);
      });

    for (const weaker of outranks)
      it(`${path} outranks ${weaker}`, () => {
        assert.match(idleMessage(weaker, [path, ...needsOf(weaker)]), new RegExp(`(by|because) ${path}\\b`));
        assert.equal(idleMessage(path, [weaker, ...firstOf(needs)]), '');
      });

    if (assumption)
      it(`${path} has its assumption while it is missing and would count`, () => {
        assert.ok(assumptionsWith(firstOf(needs)).includes(assumption));
        assert.ok(!assumptionsWith([path, ...firstOf(needs)]).includes(assumption));
        assert.equal(assumptionsWith([]).includes(assumption), needs === undefined);
      });

    if (formula)
      it(`${path} replaces ${formula}`, () => {
        assert.ok(type.kind === 'quantity' && ['share', 'count'].includes(type.dimension));
        const text = stringify(
          stepsOf(path).reduceRight<unknown>((value, key) => ({ [key]: value }), type.max),
        );
        const expected = Number.parseFloat(type.max) / (type.dimension === 'share' ? 100 : 1);
        const value = describedWithPlan(topology, text).demand.sheet.value(formula);
        assert.deepEqual([value?.low, value?.high], [expected, expected]);
      });
  }

  it('names only keys that exist', () => {
    const paths = new Set(planKeys.map(({ path }) => path));
    const named = planKeys.flatMap(({ path, needs = [], outranks = [], tiedTo = [], requiredKeys = [] }) => [
      ...[...needs, ...outranks, ...tiedTo].flatMap((keys) => keys.split('|')),
      ...requiredKeys.flatMap((keys) => keys.split('|').map((key) => `${path}.${key}`)),
    ]);
    assert.deepEqual(
      named.filter((key) => !paths.has(key)),
      [],
    );
  });

  it('is completed below its parent', () => {
    for (const { spec, children } of descendants(planTree)) {
      if (children.size === 0) continue;
      const steps = spec ? stepsOf(spec.path) : [];
      const text =
        `{${steps.map((step) => (step === '[]' ? '[' : `${step.replace('*', 'a')}: {`)).join('')}`.replaceAll(
          '{[',
          '[{',
        );
      const labels = planOrScenarioCompletions(text, text.length, planTree, 'en').map(({ label }) => label);
      assert.deepEqual(labels, [...children.keys()], text);
    }
  });

  it('shows each figure that it moves in its hover', () => {
    const { cluster } = describedWithPlan(topology, planWith([])).demand.subject;
    for (const { path, moves = [] } of planKeys) {
      const figures = moves.map((name) => ({ name, text: `<${name}>` }));
      const size = { figures, growth: [{ sentence: '<growth>' }], assumptions: [] } as unknown as SizeFigures;
      const hover = planValueHover({ key: path, name: '' }, cluster, size, 'en').join();
      for (const name of moves) assert.ok(hover.includes(`<${name}>`), `${path}: ${name}`);
    }
  });

  const unreadRows = [
    // plan, the counts are unknown, today's safety is unknown
    ['workload: { qps: x }', true, true],
    ['workload: { growth: x }', true, false],
    ['workload: { tables: [{ rows: x }] }', true, true],
    ['workload: { nonsense: 1 }', true, true],
    ['hosts: { 10.0.1.1: { memory: x } }', true, false],
    ['hosts: { 10.0.1.1: { disks: [{ size: x }] } }', true, true],
    ['catalogue: [{ name: a, cpu: x }]', false, false],
    ['network: { zone: x }', false, false],
    ['network: { bandwidth: x }', true, true],
    ['objectives: x', true, true],
    ['objectives: { nonsense: 1 }', false, false],
  ] as const;
  for (const [text, ...expected] of unreadRows)
    it(`decides what it or its parent says, if it cannot be read: ${text}`, () => {
      const { plan } = describedWithPlan(topology, text).demand.subject;
      assert.deepEqual([unreadForCounts(plan), unreadForSafety(plan)].map(Boolean), expected);
    });
});
