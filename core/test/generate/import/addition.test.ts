import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { analyse } from '#core/check/analyse';
import { addToImport } from '#core/generate/import/addition';
import { importFiles } from '#core/generate/import/import';
import { describeCluster } from '#core/model/description/describe';
import type { ImportResult } from '#core/model/results/import-result';

const table = (...rows: string[][]) =>
  `${rows.map((row) => row.map((cell) => cell.padEnd(26)).join('')).join('\n')}\n`;
const json = (value: unknown) => JSON.stringify(value, undefined, 2);

const display = (third = 'Down', net = '10.5') =>
  `Cluster type: tidb\nCluster name: shop\nCluster version: v8.5.0\n${table(
    ['ID', 'Role', 'Host', 'Ports', 'OS/Arch', 'Status', 'Data Dir', 'Deploy Dir'],
    ...[
      ['pd', `${net}.0.1`, '2379/2380', 'Up'],
      ['tidb', `${net}.0.2`, '4000/10080', 'Down'],
      ['tiflash', `${net}.0.3`, '9100/3931/20171/20293/8235/8124', 'Up'],
      ...[1, 2, 3].map((n) => ['tikv', `${net}.1.${n}`, '20161/20190', n === 3 ? third : 'Up']),
    ].map(([role = '', host = '', ports = '', state = '']) => [
      `${host}:${ports.split('/')[0]}`,
      role,
      host,
      `${ports}  `,
      'linux/x86_64',
      state,
      role === 'tidb' ? '-' : `/data/${role}`,
      `/deploy/${role}`,
    ]),
  )}Total nodes: 6\n`;
const store = (id: number, address: string, labels: Record<string, string>) => ({
  store: {
    id,
    address,
    version: '8.5.0',
    state_name: 'Up',
    labels: Object.entries(labels).map(([key, value]) => ({ key, value })),
  },
  status: { capacity: '1TiB', available: '800GiB' },
});
const dumpOf = (stores: object[]) => json({ count: stores.length, stores });
const stores = (zone = 'z') =>
  dumpOf([
    ...[1, 2, 3].map((n) => store(n, `10.5.1.${n}:20161`, { zone: `${zone}${n}` })),
    store(4, '10.5.0.3:3931', { engine: 'tiflash' }),
  ]);
const replication = json({ 'max-replicas': 1, 'location-labels': 'zone', 'isolation-level': '' });
const schema = 'CREATE TABLE shop.orders (id BIGINT PRIMARY KEY AUTO_RANDOM, a INT, KEY (a));\n';
const sizes =
  'TABLE_SCHEMA\tTABLE_NAME\tTABLE_ROWS\tAVG_ROW_LENGTH\tDATA_LENGTH\tINDEX_LENGTH\nshop\torders\t1000000\t200\t200000000\t0\n';

const pods = table(
  ['NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE', 'IP', 'NODE'],
  ...['pd-0', 'tidb-0', 'tikv-0', 'tikv-1', 'tikv-2'].map((name, at) => [
    `shop-${name}`,
    ...(at === 4 ? ['0/1', 'CrashLoopBackOff'] : ['1/1', 'Running']),
    '0',
    '9d',
    `10.6.0.${at}`,
    `n${at % 3}`,
  ]),
);
const nodes = table(
  ['NAME', 'STATUS', 'ROLES', 'AGE', 'VERSION', 'LABELS'],
  ...[0, 1, 2].map((n) => [
    `n${n}`,
    'Ready',
    '<none>',
    '9d',
    'v1.31.0',
    `kubernetes.io/hostname=n${n},topology.kubernetes.io/zone=z${n}`,
  ]),
);
const podStores = dumpOf(
  [0, 1, 2].map((n) =>
    store(n + 1, `shop-tikv-${n}.shop-tikv-peer.db.svc:20160`, { zone: `z${(n + 2) % 3}` }),
  ),
);

/** A folder that imports are made into. */
class Folder {
  readonly files = new Map<string, string>();
  result: ImportResult | undefined;

  /** Gives the problem, if there is one. */
  import(...texts: string[]): string | undefined {
    const pasted = texts.map((text) => ({ path: 'pasted', text }));
    const files = [...this.files].map(([path, text]) => ({ path, text }));
    const answer =
      files.length === 0
        ? importFiles(pasted, { language: 'en' })
        : addToImport({ topology: 'topology.yaml', files }, pasted, { language: 'en' });
    if (!answer.ok) return render(answer.problem, 'en');
    for (const { path, text } of answer.result.files) this.files.set(path, String(text));
    this.result = answer.result.result;
    return undefined;
  }

  get topology(): string {
    return this.files.get('topology.yaml') ?? '';
  }

  edit(path: string, change: (text: string) => string): void {
    this.files.set(path, change(this.files.get(path) ?? ''));
  }

  /** What the answers start from. */
  meaning() {
    const files = [...this.files].map(([path, text]) => ({
      path,
      text,
      ...(path.startsWith('state/') && { state: true as const }),
    }));
    const { clusters, plans, byFile } = analyse(files, { language: 'en' });
    const [cluster] = clusters;
    assert.ok(cluster !== undefined);
    const plan = plans.get(cluster);
    const { nodes: all, standings, levels, view, version } = describeCluster(cluster, plan);
    return {
      nodes: all.map(({ id, isDown, domains }) => `${id} ${isDown} ${[...domains].sort()}`).sort(),
      facts: [standings, levels, view.config.replication.maxReplicas, version],
      tables: plan?.workload.tables.map(({ name, rows, primary, indexes }) =>
        [name, rows, primary, indexes].map((one) => one?.value),
      ),
      findings: [...byFile.values()].flatMap((own) => own.map(({ code }) => code)).sort(),
      missing: this.result?.missing.map(({ what }) => what),
    };
  }
}

function folderOf(...texts: string[]): Folder {
  const folder = new Folder();
  for (const text of texts) assert.equal(folder.import(text), undefined);
  return folder;
}

describe('a second import', () => {
  const outputs = {
    display: display(),
    stores: stores(),
    replication,
    schema,
    sizes,
    pods,
    nodes,
    podStores,
  };
  for (const order of [
    ['display', 'stores', 'replication'],
    ['stores', 'replication', 'display'],
    ['schema', 'display', 'sizes'],
    ['sizes', 'stores', 'schema'],
    ['pods', 'nodes', 'podStores', 'replication'],
    ['podStores', 'replication', 'pods', 'nodes'],
  ] as const) {
    it(`of ${order.join(', then ')} means the same as one import of all`, () => {
      const texts = order.map((name) => outputs[name]);
      const atOnce = new Folder();
      assert.equal(atOnce.import(...texts), undefined);
      const folder = folderOf(...texts);
      assert.deepEqual(folder.meaning(), atOnce.meaning());
      folder.import(texts.at(-1) ?? '');
      const changed = folder.result?.files.filter((path) => path.endsWith('.yaml'));
      assert.deepEqual(changed, [], 'the same output again changes nothing');
    });
  }

  it('keeps every line that the user wrote, and says where the output differs', () => {
    const folder = folderOf(display());
    folder.edit('topology.yaml', (text) =>
      `# Check the rack before a restart.\n${text}`
        .replace('user: tidb', 'user: dba # ours')
        .replace('10.5.1.1\n', '10.5.1.1 # new disk\n    config:\n      server: { labels: { zone: east } }\n')
        .replace('10.5.1.2\n', '10.5.1.2\n    config:\n      log.level: warn\n')
        .replaceAll('\n', '\r\n'),
    );
    folder.edit(
      'topology.plan.yaml',
      (text) => `${text}objectives: { survive: zone } # agreed\nhardware:\n  tikv: { disk: 2 TB }\n`,
    );
    const own = [...folder.files].map(([path, text]) => [path, text.split('\n')] as const);
    folder.import(stores());
    for (const [path, lines] of own) {
      const now = folder.files.get(path)?.split('\n') ?? [];
      assert.deepEqual(
        lines.filter((line) => !now.includes(line) && !line.startsWith('# regionwise: unknown')),
        [],
      );
    }
    assert.doesNotMatch(folder.topology, /[^\r]\n/);
    assert.match(folder.topology, /log\.level: warn\r\n {6}server\.labels: { zone: z2 }/);
    assert.deepEqual(
      folder.result?.warnings
        .filter((text) => text.includes('keeps'))
        .map((text) => text.replace(/:\d+/, '')),
      [
        'topology.yaml keeps its value. The output has zone: z1.',
        'topology.plan.yaml keeps its value. The output has disk: 1100 GB.',
      ],
    );
  });

  it('replaces what an older dump said, and does not bring back a node that the user deleted', () => {
    const folder = folderOf(stores());
    folder.edit('topology.yaml', (text) => text.replace(/ {2}- host: 10\.5\.1\.1\n(?: {4}.*\n)*/, ''));
    folder.import(stores('az'));
    assert.deepEqual(folder.topology.match(/zone: \w+/g), ['zone: az2', 'zone: az3']);
    assert.match(folder.files.get('state/store.json') ?? '', /az1/);
  });

  it('follows a node that goes down and comes back, beside a comment on its line', () => {
    const folder = folderOf(display('Up'));
    folder.edit('topology.yaml', (text) => text.replace('10.5.1.3', '$& # old disk'));
    const up = folder.topology;
    folder.import(display('Down'));
    assert.ok(folder.meaning().nodes.includes('10.5.1.3:20161 true '));
    folder.import(display('Up'));
    assert.equal(folder.topology, up);
  });

  for (const [what, change, text, problem] of [
    ['another cluster', (own: string) => own, display('Up', '10.9'), /of another cluster/],
    [
      'a topology that no import wrote',
      (own: string) => own.replace(/^#.*\n/gm, ''),
      stores(),
      /not written by an import/,
    ],
    ['a broken topology', (own: string) => `${own}  - [`, stores(), /not valid YAML/],
    ['output that breaks off', (own: string) => own, stores().slice(0, 200), /^pasted:/],
  ] as const) {
    it(`refuses ${what}`, () => {
      const folder = folderOf(display());
      folder.edit('topology.yaml', change);
      assert.match(folder.import(text) ?? '', problem);
    });
  }
});

describe('PD’s leader in an import', () => {
  const led = (leader: number) =>
    `Cluster type: tidb\nCluster name: shop\nCluster version: v8.5.0\n${table(
      ['ID', 'Role', 'Host', 'Ports', 'OS/Arch', 'Status', 'Data Dir', 'Deploy Dir'],
      ...[1, 2, 3].flatMap((n) => [
        [
          `10.5.0.${n}:2379`,
          'pd',
          `10.5.0.${n}`,
          '2379/2380',
          'linux/x86_64',
          n === leader ? 'Up|L|UI' : 'Up',
          '/d',
          '/o',
        ],
        [`10.5.1.${n}:20161`, 'tikv', `10.5.1.${n}`, '20161/20190', 'linux/x86_64', 'Up', '/d', '/o'],
      ]),
    )}Total nodes: 6\n`;

  it('is kept until newer output names another leader', () => {
    const folder = new Folder();
    const leaders = [led(2), replication, led(3)].map((text) => {
      assert.equal(folder.import(text), undefined);
      return folder.topology.match(/pd-leader=.*/g);
    });
    assert.deepEqual(
      leaders,
      [2, 2, 3].map((n) => [`pd-leader=10.5.0.${n}:2379`]),
    );
  });
});

describe('a dump in which a store is disconnected', () => {
  for (const [title, texts, isNamed] of [
    ['is named if a newer display shows the store as up', [display('Up')], true],
    ['is not named if the display agrees', [display()], false],
    ['is not named if it is replaced', [display('Up'), stores()], false],
  ] as const)
    it(title, () => {
      const folder = folderOf(display(), stores().replace(/(10\.5\.1\.3.*?)"Up"/s, '$1"Disconnected"'));
      folder.import(...texts);
      assert.equal(
        /10\.5\.1\.3:20161 as up, but the older state\/store\.json/.test(`${folder.result?.warnings}`),
        isNamed,
      );
    });
});

describe('an addition to files that the user has rewritten', () => {
  it('keeps a plan in JSON', () => {
    const folder = new Folder();
    folder.import(display());
    folder.edit('topology.plan.yaml', () => json({ workload: { qps: 5 } }));
    assert.equal(folder.import(schema, sizes), undefined);
    const { workload } = JSON.parse(folder.files.get('topology.plan.yaml') ?? '');
    assert.deepEqual([workload.qps, workload.tables[0].name], [5, 'shop.orders']);
  });

  it('names a syntax error that hides the nodes', () => {
    const folder = new Folder();
    folder.import(display());
    folder.edit('topology.yaml', (text) => text.replaceAll('host: ', 'host: "'));
    assert.match(folder.import(stores()) ?? '', /not valid YAML/);
  });
});
