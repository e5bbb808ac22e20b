import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { importFiles } from '#core/generate/import/import';
import { check, survive } from '#core/index';
import type { ImportedNode, Inventory } from '#core/input/import/inventory';

function imported(...parts: Inventory[]) {
  const answer = importFiles([], { language: 'en', parts });
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  const files = answer.result.files.map(({ path, text }) => ({
    path,
    text: typeof text === 'string' ? text : [...text].join(''),
  }));
  return { ...answer.result.result, texts: files };
}

function errorsIn({ texts }: ReturnType<typeof imported>): string[] {
  const checked = check(texts);
  assert.ok(checked.ok);
  return checked.result.files.flatMap(({ findings }) =>
    findings.flatMap(({ severity, code }) => (severity === 'error' ? code : [])),
  );
}

const node = (component: ImportedNode['component'], address: string, more: Partial<ImportedNode> = {}) => ({
  component,
  address,
  ...more,
});
const servers = [node('pd', 'a:2379'), node('pd', 'b:2379'), node('pd', 'c:2379'), node('tidb', 'a:4000')];
const stores = ['a', 'b', 'c'].map((host) => node('tikv', `${host}:20160`));

describe('two sources name one node', () => {
  const rows: [string, ImportedNode, ImportedNode, Pick<ImportedNode, 'address' | 'state'>[]][] = [
    [
      'by the two ports of TiFlash',
      node('tiflash', 'f:9000'),
      node('tiflash', 'f:3930', { state: 'Up' }),
      [{ address: 'f:9000', state: 'Up' }],
    ],
    [
      'by ports that are not the usual ones',
      node('tiflash', 'f:3931'),
      node('tiflash', 'f:9001', { ports: { flash_service_port: 3931 } }),
      [{ address: 'f:9001' }],
    ],
    [
      'by its Pod and its service',
      node('tikv', 'x-tikv-0'),
      node('tikv', 'x-tikv-0.x-tikv-peer.db.svc:20160'),
      [{ address: 'x-tikv-0' }],
    ],
    [
      'as up and as down',
      node('tikv', 'k:1', { state: 'Up' }),
      node('tikv', 'k:1', { state: 'Down' }),
      [{ address: 'k:1', state: 'Down' }],
    ],
    [
      'that has the address of a Tombstone',
      node('tikv', 'k:1', { state: 'Tombstone' }),
      node('tikv', 'k:1', { state: 'Up' }),
      [{ address: 'k:1', state: 'Up' }],
    ],
  ];
  for (const [what, one, other, wanted] of rows) {
    it(what, () => {
      const { nodes } = imported({ nodes: [one] }, { nodes: [other] });
      assert.deepEqual(
        nodes.map(({ component: _, ...rest }) => rest),
        wanted,
      );
    });
  }
});

describe('what an import does not know is no error', () => {
  const pods = (component: ImportedNode['component']) =>
    [0, 1, 2].map((at) => node(component, `x-${component}-${at}`));
  const rows: [string, Inventory][] = [
    ['labels of stores that share a machine', { nodes: [...servers, ...stores, node('tikv', 'a:20161')] }],
    [
      'other ports of two TiFlash on a machine',
      {
        nodes: [...servers, ...stores, node('tiflash', 'f:3930'), node('tiflash', 'f:3931')],
        version: 'v8.5.0',
      },
    ],
    ['PD and TiDB', { nodes: stores }],
    [
      'volumes and the version of Pods',
      { namespace: '', nodes: [...pods('pd'), ...pods('tidb'), ...pods('tikv')] },
    ],
  ];
  for (const [what, inventory] of rows) it(what, () => assert.deepEqual(errorsIn(imported(inventory)), []));
});

describe('an import', () => {
  it('passes the locations of the Pods to survive', () => {
    const on = (component: ImportedNode['component'], machines: string[]) =>
      machines.map((machine, at) => node(component, `x-${component}-${at}`, { machine }));
    const zones = { n1: 'a', n2: 'a', n3: 'b', n4: 'c' };
    const { texts } = imported({
      namespace: 'db',
      nodes: [
        ...on('pd', ['n1', 'n2', 'n3']),
        ...on('tidb', ['n1', 'n4']),
        ...on('tikv', ['n2', 'n3', 'n4']),
      ],
      kubernetesNodes: Object.entries(zones).map(([name, zone]) => ({
        name,
        labels: new Map([['topology.kubernetes.io/zone', zone]]),
      })),
    });
    const answer = survive(texts, { all: true });
    assert.ok(answer.ok);
    const { failures = [] } = answer.result.levels.find(({ level }) => level.endsWith('zone')) ?? {};
    const byZone = failures.flatMap(({ domains, service }) =>
      domains.length === 1 ? `${domains[0]?.at(-1)} ${service.pd}` : [],
    );
    assert.deepEqual(byZone.sort(), ['a lost', 'b quorum', 'c quorum']);
  });

  it('treats imported names as plain text', () => {
    const odd = 'no\n- host: x # "y"';
    const found = imported({
      nodes: [...servers, ...stores, node('tikv', 'd:20160', { state: odd, dataDir: `/${odd}` })],
    });
    const answer = survive(found.texts);
    assert.equal(answer.ok && answer.result.stores, 4);
  });

  it('refuses the output of two clusters', () => {
    const answer = importFiles([], {
      language: 'en',
      parts: [
        { name: 'one', nodes: stores },
        { name: 'two', nodes: stores },
      ],
    });
    assert.match(answer.ok ? '' : render(answer.problem, 'en'), /different clusters: one, two/);
  });
});
