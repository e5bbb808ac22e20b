/** The laws of kubectl's lists, over the placements that a real scheduler made. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type InputFile, survive } from '#core/index';
import { type ExampleNode, type ExamplePod, nodeForms, password, podForms } from '../examples/kubectl-forms';
import { type NodePool, nodeList } from '../examples/node-list';

interface Recording {
  readonly name: string;
  readonly files: readonly InputFile[];
  readonly pools: readonly NodePool[];
  readonly runs: readonly Readonly<Record<string, string | null>>[];
}

const recordings = readFileSync('tools/conformance/measurements/pods/placements.jsonl', 'utf8')
  .trim()
  .split('\n')
  .map((line): Recording => JSON.parse(line));

function answerFor(files: readonly InputFile[], ...texts: string[]) {
  const answer = survive([...files, ...texts.map((text, at) => ({ path: `list-${at}.txt`, text }))], {
    require: 'machine',
  });
  assert.doesNotMatch(JSON.stringify(answer), new RegExp(password));
  if (!answer.ok) return { marks: 'refused', isSafe: false, hasTick: false, text: answer.problem };
  const { outcome, safety, levels, warnings = [] } = answer.result;
  const harms = levels.map(
    ({ level, failures }) => `${level} ${Math.max(...failures.map((one) => one.unavailable))}`,
  );
  return {
    marks: [outcome.status, safety?.answer, ...harms].join(),
    isSafe: safety?.answer === 'safe',
    hasTick: outcome.status === 'ok',
    text: warnings.join(),
  };
}

const print = <Item>(
  forms: ReadonlyMap<string, (items: readonly Item[]) => string>,
  form: string,
  items: readonly Item[],
) => forms.get(form)?.(items) ?? '';

describe('the forms of kubectl, over the recorded placements', () => {
  for (const [turn, { name, files, pools, runs }] of recordings.entries()) {
    const pods = Object.entries(runs[0] ?? {}).map(([name, node]): ExamplePod => ({ name, node }));
    const healthy: ExampleNode[] = JSON.parse(nodeList(pools).text).items.map(
      ({ metadata }: { metadata: ExampleNode }) => metadata,
    );
    const lastNode = pods.findLast(({ name }) => name.includes('tikv'))?.node;
    const nodes = healthy.map((node) => ({ ...node, isLost: turn % 2 === 1 && node.name === lastNode }));
    const [podsJson, nodesJson] = [print(podForms, '-o json', pods), print(nodeForms, '-o json', nodes)];

    it(`gives ${name} the same marks in every form, or names what the form lacks`, () => {
      const { marks } = answerFor(files, podsJson, nodesJson);
      for (const [form, printed] of podForms) {
        assert.equal(answerFor(files, printed(pods), nodesJson).marks, marks, `Pods as ${form}`);
        assert.equal(
          answerFor(files, print(nodeForms, '-o yaml', nodes) + printed(pods)).marks,
          marks,
          `one file, ${form}`,
        );
      }
      for (const [form, printed] of nodeForms) {
        const answer = answerFor(files, podsJson, printed(nodes));
        const namesLack = form.includes('-L') && /does not show the labels/.test(answer.text);
        assert.ok(answer.marks === marks || namesLack, `Nodes as ${form}: ${answer.marks} is not ${marks}`);
      }
    });

    it(`gains no tick for ${name} if a list is cut off or emptied`, () => {
      const whole = answerFor(files, podsJson, nodesJson);
      const cuts = [
        ...[...podForms].map(([form, printed]) => ({ form, text: printed(pods), other: nodesJson })),
        ...[...nodeForms].map(([form, printed]) => ({ form, text: printed(nodes), other: podsJson })),
      ].flatMap((one) => [0, 0.02, 0.3, 0.6, 0.9].map((share) => ({ ...one, share })));
      for (const { form, text, other, share } of cuts) {
        const cut = answerFor(files, text.slice(0, text.length * share), other);
        assert.ok(whole.isSafe || !cut.isSafe, `${share} of ${form} is safe`);
        assert.ok(whole.hasTick || !cut.hasTick, `${share} of ${form} has a tick`);
      }
    });
  }
});
