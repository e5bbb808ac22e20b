import { strict as assert } from 'node:assert';
import type { Outcome } from '../../server/test/cli/in-process';
import { type Expectation, parseCase, type Run } from './case';
import { missesOf } from './judge';

const at = (line: number) => ({ start: { line } });
const lines = ['tikv_servers:', '  - port: 1', '  - port: 2'];
const answer = {
  stores: [
    { zone: 'z1', labels: ['a', 'b'], peers: 10, full: null },
    { zone: 'z2', labels: ['c'], peers: 30, full: true },
  ],
  files: [
    {
      path: 'prod/topology.yaml',
      findings: [
        {
          code: 'tiup/port',
          severity: 'warning',
          message: 'The port is taken.',
          range: at(1),
          related: [{ path: 'prod/scale-out.yaml', range: at(2) }],
          fixes: [{ title: 'Use 3' }],
        },
      ],
    },
  ],
};
const printed: Outcome = { code: 1, out: JSON.stringify(answer), err: 'a complaint' };
const passes = (run: Omit<Run, 'args'>, outcome = printed) =>
  missesOf({ args: [], ...run }, outcome, (_, line) => lines[line] ?? '').length === 0;

describe('the runner of acceptance cases', () => {
  const expectations: readonly [holds: Expectation, fails: Expectation][] = [
    [
      { path: 'stores[0].zone', is: 'z1' },
      { path: 'stores[*].zone', is: 'z1' },
    ],
    [
      { path: 'stores[0].full', is: null },
      { path: 'stores[0].misspelt', is: null },
    ],
    [
      { path: 'stores[labels=a + b].peers', is: 10 },
      { path: 'stores[zone=z2&peers=10].peers', is: 10 },
    ],
    [
      { path: 'stores[*].peers', sum: true, is: 40 },
      { path: 'stores[*].peers', is: 40 },
    ],
    [
      { path: 'stores[-1].peers', near: 28, by: 2 },
      { path: 'stores[-1].peers', near: 28, by: 1 },
    ],
    [
      { path: 'stores[0].peers', near: 11, percent: 10 },
      { path: 'stores[0].full', near: 0, by: 1 },
    ],
    [
      { path: 'stores[*].peers', between: [10, null] },
      { path: 'stores[*].peers', between: [null, 29] },
    ],
    [
      { path: 'stores[0]', says: '"Z1"' },
      { path: 'stores[*].zone', says: '1' },
    ],
    [
      { path: 'stores[2]', exists: false },
      { path: 'stores[1]', exists: false },
    ],
    [
      { path: 'stores[*].labels', count: 3 },
      { path: 'stores', count: [3, null] },
    ],
    [{ finding: { file: 'scale-out.yaml' } }, { finding: { file: 'plan.yaml' } }],
    [{ finding: { line: 'port: 2' } }, { finding: { line: 'tikv_servers' } }],
    [{ finding: { from: 'warning' } }, { finding: { from: 'error' } }],
    [
      { finding: { to: 'information' }, exists: false },
      { finding: { to: 'warning' }, exists: false },
    ],
    [{ finding: { says: 'use 3' } }, { finding: { says: 'disk' } }],
  ];
  for (const [holds, fails] of expectations) {
    it(`accepts ${JSON.stringify(holds)}, but not ${JSON.stringify(fails)}`, () => {
      assert.deepEqual([passes({ expect: [holds] }), passes({ expect: [fails] })], [true, false]);
    });
  }

  const noFinding = { expect: [{ finding: {}, exists: false }] };
  const runs: readonly [name: string, run: Omit<Run, 'args'>, outcome: Outcome, passes: boolean][] = [
    ['accepts one of the exit codes', { exit: [0, 1] }, printed, true],
    ['refuses another exit code', { exit: 0 }, printed, false],
    ['refuses a crash, even if nothing is expected', {}, { ...printed, code: null }, false],
    ['refuses output that is no JSON', noFinding, { ...printed, out: '' }, false],
    [
      'reads standard error as text',
      { text: true, expect: [{ path: '', says: 'complaint' }] },
      printed,
      true,
    ],
  ];
  for (const [name, run, outcome, wanted] of runs) it(name, () => assert.equal(passes(run, outcome), wanted));

  const textOf = (run: object) => JSON.stringify({ asks: '', because: '', runs: [{ args: [], ...run }] });
  const malformed: readonly [name: string, run: object][] = [
    ['a misspelt key', { exits: 0 }],
    ['no comparison', { expect: [{ path: 'a' }] }],
    ['two comparisons', { expect: [{ path: 'a', is: 1, count: 1 }] }],
    ['an unknown severity', { expect: [{ finding: { from: 'warn' } }] }],
  ];
  for (const [name, run] of malformed) {
    it(`refuses a case with ${name}`, () =>
      assert.throws(() => parseCase(textOf(run)), /case\.json\/runs\/0/));
  }
});
