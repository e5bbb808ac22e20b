import { strict as assert } from 'node:assert';
import { parse } from 'yaml';
import { check } from '#core/index';

const head = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.2
  pd: { replicas: 3, requests: { storage: 20Gi }, config: {} }
  tikv:`;

/** Returns the component after the fix, or undefined if there is none. */
function fixed(component: string): unknown {
  const text = head + component;
  const answer = check([{ path: 'db.yaml', text }]);
  assert.ok(answer.ok);
  const finding = answer.result.files[0]?.findings.find(({ message }) => message.includes('“resources”'));
  assert.ok(finding);
  const edits = finding.fixes?.[0]?.edits;
  if (edits === undefined) return undefined;
  const offsetOf = ({ line, character }: { line: number; character: number }) =>
    text.split('\n', line).reduce((sum, one) => sum + one.length + 1, character);
  const edited = [...edits]
    .sort((a, b) => offsetOf(b.range.start) - offsetOf(a.range.start))
    .reduce(
      (all, { range, newText }) =>
        all.slice(0, offsetOf(range.start)) + newText + all.slice(offsetOf(range.end)),
      text,
    );
  return parse(edited).spec.tikv;
}

describe('the fix for `resources` in a component', () => {
  const wanted = { replicas: 3, requests: { storage: '1Ti', cpu: 8 }, limits: { memory: '64Gi' } };
  const [requests, limits] = ['requests: { storage: 1Ti, cpu: 8 }', 'limits: { memory: 64Gi }'];
  const lines = (...all: string[]) => `${all.map((line) => `\n    ${line}`).join('')}\n`;
  for (const [what, component, expected] of [
    [
      'a block',
      lines('resources:', '  requests:', '    storage: 1Ti', '    cpu: 8', `  ${limits}`, 'replicas: 3'),
      wanted,
    ],
    ['the end of the file', lines('replicas: 3', 'resources:', `  ${requests}`, `  ${limits}`), wanted],
    ['one line', ` { replicas: 3, resources: { ${requests}, ${limits} } }\n`, wanted],
    [
      'storage beside it',
      lines('replicas: 3', 'requests:', '  storage: 1Ti', `resources: { requests: { cpu: 8 }, ${limits} }`),
      wanted,
    ],
    [
      'nothing but requests',
      lines('replicas: 3', limits, 'requests: { storage: 1Ti }', 'resources: { requests: { cpu: 8 } }'),
      wanted,
    ],
    [
      'two amounts of one kind',
      lines('replicas: 3', requests, 'resources: { requests: { cpu: 4 } }'),
      undefined,
    ],
  ] as const)
    it(`${expected ? 'moves the amounts up' : 'is not offered'} for ${what}`, () =>
      assert.deepEqual(fixed(component), expected));
});
