/** The laws of kubectl's lists, over the placements that a real scheduler made. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { once } from '#core/base/collections/remembered';
import { type InputFile, survive } from '#core/index';
import { eachPair, eachValueOnce } from '../../../tools/mocha/combinations';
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
  if (!answer.ok) return { marks: 'refused', isSafe: false, isOk: false, text: answer.problem };
  const { outcome, safety, levels, warnings = [] } = answer.result;
  const harms = levels.map(
    ({ level, failures }) => `${level} ${Math.max(...failures.map((one) => one.unavailable))}`,
  );
  return {
    marks: [outcome.status, safety?.answer, ...harms].join(),
    isSafe: safety?.answer === 'safe',
    isOk: outcome.status === 'ok',
    text: warnings.join(),
  };
}

const print = <Item>(
  forms: ReadonlyMap<string, (items: readonly Item[]) => string>,
  form: string,
  items: readonly Item[],
) => forms.get(form)?.(items) ?? '';

const forms = [
  ...[...podForms.keys()].map((form) => ['Pods', form] as const),
  ...[...nodeForms.keys()].map((form) => ['Nodes', form] as const),
];

// Reading a form does not depend on the placement, so forms and recordings are dealt out together.
// Each form is tried with and without a lost Node.
const rows = eachValueOnce(recordings, eachPair(forms, [false, true]));

describe('the forms of kubectl, over the recorded placements', () => {
  for (const [{ name, files, pools, runs }, [[kind, form], losesNode]] of rows) {
    const pods = Object.entries(runs[0] ?? {}).map(([name, node]): ExamplePod => ({ name, node }));
    const healthy: ExampleNode[] = JSON.parse(nodeList(pools).text).items.map(
      ({ metadata }: { metadata: ExampleNode }) => metadata,
    );
    const lastNode = pods.findLast(({ name }) => name.includes('tikv'))?.node;
    const nodes = healthy.map((node) => ({ ...node, isLost: losesNode && node.name === lastNode }));
    const [podsJson, nodesJson] = [print(podForms, '-o json', pods), print(nodeForms, '-o json', nodes)];
    const [text, other] =
      kind === 'Pods' ? [print(podForms, form, pods), nodesJson] : [print(nodeForms, form, nodes), podsJson];
    const whole = once(() => answerFor(files, podsJson, nodesJson));

    describe(`${name}${losesNode ? ' with a lost Node' : ''}, ${kind} as ${form}`, () => {
      it('has the same marks as in JSON, or names what the form lacks', () => {
        const answer = answerFor(files, text, other);
        const namesLack =
          kind === 'Nodes' && form.includes('-L') && /does not show the labels/.test(answer.text);
        if (!namesLack) assert.equal(answer.marks, whole().marks);
        if (kind === 'Pods')
          assert.equal(
            answerFor(files, print(nodeForms, '-o yaml', nodes) + text).marks,
            whole().marks,
            'one file',
          );
      });

      it('gains no ✓ if the list is cut off or emptied', () => {
        for (const share of [0, 0.02, 0.3, 0.6, 0.9]) {
          const cut = answerFor(files, text.slice(0, text.length * share), other);
          assert.ok(whole().isSafe || !cut.isSafe, `${share} of it is safe`);
          assert.ok(whole().isOk || !cut.isOk, `${share} of it has a tick`);
        }
      });
    });
  }
});
