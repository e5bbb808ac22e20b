import { strict as assert } from 'node:assert';
import { readPasted } from '#core/input/import/read';
import { aligned, pods } from './pasted-texts';

const list = (...items: unknown[]) => JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, undefined, 4);

describe('kubectl get -o json', () => {
  const pod = (status: object, metadata = {}, nodeName = 'n1') => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a-tikv-0', ...metadata },
    spec: { nodeName },
    status,
  });
  const running = { phase: 'Running', containerStatuses: [{ ready: true }] };
  const crashing = [{ ready: false, state: { waiting: { reason: 'CrashLoopBackOff' } } }];
  // A Pod, and its READY, STATUS, RESTARTS and NODE in the table.
  const rows: [object, string[]][] = [
    [pod(running), ['1/1', 'Running']],
    [pod({ ...running, containerStatuses: crashing }), ['0/1', 'CrashLoopBackOff']],
    [pod({ ...running, conditions: [{ type: 'Ready', status: 'False' }] }), ['0/1', 'Running']],
    [pod(running, { deletionTimestamp: '2026-01-01T00:00:00Z' }), ['1/1', 'Terminating']],
    [pod({ phase: 'Pending' }, {}, ''), ['0/1', 'Pending', '0', '<none>']],
  ];
  for (const [item, cells] of rows) {
    it(`gives what the table gives of a Pod that is ${cells.join(' ')}`, () =>
      assert.deepEqual(readPasted(list(item)), readPasted(pods(['a-tikv-0', ...cells]))));
  }

  it('gives the labels of Nodes', () => {
    const table = aligned([
      ['NAME', 'STATUS', 'ROLES', 'AGE', 'VERSION', 'LABELS'],
      ['n1', 'Ready', '<none>', '9d', 'v1.30.1', 'a=b'],
    ]);
    for (const text of [table, list({ kind: 'Node', metadata: { name: 'n1', labels: { a: 'b' } } })]) {
      const read = readPasted(text);
      assert.ok(read?.ok);
      assert.deepEqual(
        read.result.map(({ kubernetesNodes }) =>
          kubernetesNodes?.map(({ name, labels }) => [name, ...labels]),
        ),
        [[['n1', ['a', 'b']]]],
      );
    }
  });

  it('refuses a truncated list, and names one of unrelated Pods', () => {
    assert.equal(readPasted(list(pod(running)).slice(0, -40))?.ok, false);
    const unrelated = readPasted(list(pod(running, { name: 'nginx' }), null, 7));
    assert.match(JSON.stringify(unrelated?.ok && unrelated.result[0]?.gap), /no Pod of a TiDB cluster/);
  });
});

describe('JSON from a forum', () => {
  const dump = { count: 1, stores: [{ store: { id: 1, address: 'a:20160' } }] };
  const curly = (text: string) => text.replace(/"([^"]*)"/g, '“$1”');
  for (const indent of [0, 2]) {
    const text = JSON.stringify(dump, undefined, indent);
    it(`is read with curly quotes and an indent of ${indent}, unless it breaks off`, () => {
      assert.deepEqual(readPasted(curly(text)), readPasted(text));
      assert.deepEqual(readPasted(text.replace('"address"', curly)), readPasted(text));
      assert.equal(readPasted(curly(text).slice(0, -3))?.ok, false);
    });
  }

  it('keeps curly quotes within a string', () => {
    const read = readPasted(JSON.stringify({ ...dump, note: '“x”' }));
    assert.match(JSON.stringify(read), /“x”/);
  });
});

describe('JSON that breaks off', () => {
  for (const [kind, isRefused] of [
    ['Pod', true],
    ['Service', false],
  ] as const)
    it(`is ${isRefused ? 'refused' : 'skipped'} if it is a ${kind}`, () => {
      const answer = readPasted(`{\n"apiVersion": "v1",\n"kind": "${kind}",\n"metadata": {`);
      assert.equal(answer?.ok === false, isRefused);
    });
});
