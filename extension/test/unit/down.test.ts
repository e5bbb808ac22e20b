import { strict as assert } from 'node:assert';
import type { ShownSimulations } from '../../../server/src/protocol/requests';
import {
  afterClick,
  type FailablePart,
  runAfter,
  runSwitched,
  runWith,
  withParts,
} from '../../webview/drawing/down';

describe('a click in the drawing', () => {
  // The stores of each part, one letter per store. For example, the host h1 has the stores a and b.
  const storesByPart = { z1: 'abc', h1: 'ab', a: 'a', b: 'b', h2: 'c', c: 'c', z2: 'de', h3: 'd', h4: 'e' };
  const allParts = Object.entries(storesByPart).map(
    ([path, letters]): FailablePart => ({ path, nodes: [...letters] }),
  );
  const partsNamed = (paths: string) =>
    paths.split(' ').flatMap((name) => allParts.filter(({ path }) => path === name));
  for (const [down, clicked, wanted] of [
    ['', 'z1', 'z1'],
    ['z1', 'h3', 'z1 h3'],
    ['z1 h3', 'z1', 'h3'],
    ['h3', 'h3', ''],
    ['a h3', 'z1', 'h3 z1'],
    ['z1 h3', 'a', 'h3 b h2'],
    ['z1', 'h2', 'h1'],
    ['h3 h4', 'z2', ''],
    ['h2', 'c', ''],
  ] as const) {
    it(`on ${clicked} turns [${down}] into [${wanted}]`, () => {
      const [part] = partsNamed(clicked);
      assert.ok(part !== undefined);
      assert.deepEqual(afterClick(part, partsNamed(down), allParts), partsNamed(wanted));
    });
  }
});

describe('a link beside a failed zone', () => {
  const [z1, z2] = [
    { path: 'zone=z1', nodes: ['a', 'b'] },
    { path: 'zone=z2', nodes: ['c'] },
  ];
  const link = { path: 'link=z1:z2', nodes: ['link=z1:z2'], ends: [z1.nodes, z2.nodes] };
  const host = { path: 'host=a', nodes: ['a'] };
  const listed = (part: FailablePart) => ({ label: '', detail: '', group: '', hasStores: true, ...part });
  for (const [down, added, fail] of [
    [link, z2, ['zone=z2']],
    [z2, link, ['zone=z2']],
    [link, host, ['link=z1:z2', 'host=a']],
  ] as const)
    it(`${down.path} and then ${added.path} is ${fail}`, () => {
      const menu = { parts: [z1, z2, link, host].map(listed), down: [listed(down)] };
      assert.deepEqual(runWith(menu, { fail: down.path }, { fail: added.path }), { fail });
    });
});

// A run says what to simulate. Its `fail` lists the failed parts.
describe('the run after a click', () => {
  const click = { type: 'down', cluster: 'shop', isFirst: false, add: ['h7'], remove: [] } as const;
  const runWithOnlyH7 = { cluster: 'shop', fail: ['h7'] };
  const rows: readonly [string, ShownSimulations | undefined, object, ShownSimulations | undefined][] = [
    ['begins with the part', undefined, {}, runWithOnlyH7],
    ['keeps the kind of failure', { fail: 'z2', how: 'power' }, {}, { fail: ['z2', 'h7'], how: 'power' }],
    ['keeps a click that the page missed', { fail: ['z2', 'h8'] }, {}, { fail: ['z2', 'h8', 'h7'] }],
    ['has each part once', { fail: 'z2, h7' }, {}, { fail: ['z2', 'h7'] }],
    ['forgets a run that the page does not show', { fail: 'z9' }, { isFirst: true }, runWithOnlyH7],
    ['is nothing without a part', { fail: 'z2' }, { add: [], remove: ['z2'] }, undefined],
  ];
  for (const [name, shown, clickOverrides, wanted] of rows)
    it(name, () => assert.deepEqual(runAfter(shown, { ...click, ...clickOverrides }), wanted));
});

describe('a part from the list or the side bar', () => {
  const commonFields = { label: '', detail: '', group: '', hasStores: true, cluster: 'a' };
  const parts = Object.entries({ z1: ['1', '2'], h1: ['1'], h3: ['3'] }).map(([path, nodes]) => ({
    ...commonFields,
    path,
    nodes,
  }));
  for (const [down, added, cluster, expected] of [
    [[], 'h3', 'a', { fail: 'h3', cluster: 'a' }],
    [['z1'], 'h3', 'a', { fail: ['z1', 'h3'], how: 'power' }],
    [['h1', 'h3'], 'z1', 'a', { fail: ['h3', 'z1'], how: 'power' }],
    [['z1'], 'h1', 'a', { fail: ['z1'], how: 'power' }],
    [['z1'], 'typed,z1', undefined, { fail: ['z1', 'typed'], how: 'power' }],
    [['z1'], 'h3', 'b', { fail: 'h3', cluster: 'b' }],
  ] as const)
    it(`${added} of cluster ${cluster}, while ${down.join() || 'nothing'} is down`, () => {
      const menu = { parts, down: parts.filter(({ path }) => down.some((one) => one === path)) };
      const run = { fail: added, ...(cluster && { cluster }) };
      assert.deepEqual(runWith(menu, { fail: down, how: 'power' }, run), expected);
    });
});

describe('the switches of a failure', () => {
  const run = { fail: ['zone=z3', 'link=z1:z2'], how: 'hang', pdLeader: 'z2' };
  const { fail } = run;
  for (const [name, changed, expected] of [
    [
      'another kind',
      runSwitched(run, { type: 'switch', key: 'how', value: 'power' }),
      { fail, how: 'power' },
    ],
    [
      'another leader',
      runSwitched(run, { type: 'switch', key: 'pdLeader', value: 'z1' }),
      { ...run, pdLeader: 'z1' },
    ],
    [
      'the worst case',
      runSwitched(run, { type: 'switch', key: 'pdLeader', value: '' }),
      { fail, how: 'hang' },
    ],
    [
      'all machines in place of one',
      runSwitched(
        { operation: 'maintenance', stop: 'h1', duration: '5min' },
        { type: 'switch', key: 'stop', value: '' },
      ),
      { operation: 'maintenance', duration: '5min' },
    ],
    ['mending the link', withParts(run, ['zone=z3']), { fail: ['zone=z3'], how: 'hang' }],
    ['bringing the zone back', withParts(run, ['link=z1:z2']), { fail: ['link=z1:z2'] }],
  ] as const)
    it(`after ${name}`, () => assert.deepEqual(changed, expected));
});
