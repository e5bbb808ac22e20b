/** Plants one slip in a healthy file. A warning must mark its line, and one of its fixes must restore the file. */
import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { check } from '#core/index';
import { runs } from '../../../tools/mocha/runs';

const zoneStyles = [
  'z1 z2 z3',
  'a b c',
  'sh-a sh-b sh-c',
  'az-1 az-2 az-3',
  'dc8 dc9 dc10',
  'zonea zoneb zonec',
  'bjidc njidc shidc',
  'beijing shanghai hangzhou',
  'us-east-1a us-east-1b us-east-1d',
  'idc_01 idc_02 idc_03',
  'east west north',
];
const rackStyles = ['r#', 'rack-#', 'rack0#', '@-r#', 'cab_%#'];

const layouts = fc.record({
  zones: fc.constantFrom(...zoneStyles).map((names) => names.split(' ')),
  rack: fc.constantFrom(...rackStyles),
  stores: fc.integer({ min: 2, max: 8 }),
  /** The stores that each zone has beyond `stores`. */
  extra: fc.constantFrom<number[]>([0, 0, 0], [0, 0, 0], [1, 0, 0], [1, 1, 0]),
  hasSubnets: fc.boolean(),
  target: fc.nat(1000),
  position: fc.nat(1000),
});
type Layout = typeof layouts extends fc.Arbitrary<infer Value> ? Value : never;
type Files = Readonly<Record<string, string>>;

/** In these texts, `«place|value»` marks a value that may get the slip. */
function tiupFiles({ zones, rack, stores, extra, hasSubnets }: Layout): Files {
  const host = (zone: number, machine: number) =>
    hasSubnets ? `10.0.${zone}.${machine}` : `10.0.0.${zone * 30 + machine}`;
  const lines = (line: (name: string, zone: number) => string | string[]) => zones.flatMap(line).join('\n');
  const storesOf = (name: string, zone: number) =>
    Array.from({ length: stores + (extra[zone] ?? 0) }, (_, store) => {
      const rackName = rack
        .replace('@', name)
        .replace('%', `${zone + 1}`)
        .replace('#', `${1 + (store % 2)}`);
      // A rack with a name of its own and one machine leaves no evidence of its spelling.
      const marked = /[@%]/.test(rack) && stores < 4 ? rackName : `«rack|${rackName}»`;
      return `  - { host: ${host(zone, 10 + store)}, config: { server.labels: { zone: «zone|${name}», rack: ${marked}, host: h${zone}-${store} } } }`;
    });
  return {
    'topology.yaml': `server_configs: { pd: { replication.location-labels: [zone, rack, host] } }
pd_servers:\n${lines((_, zone) => `  - host: ${host(zone, 1)}`)}
tidb_servers:\n${lines((_, zone) => `  - host: ${host(zone, 2)}`)}
tikv_servers:\n${lines(storesOf)}\n`,
    'topology.plan.yaml': `hosts:\n${lines((name, zone) => [1, 2].map((machine) => `  ${host(zone, machine)}: { labels: { zone: «plan|${name}» } }`))}\n`,
    'policies.sql': `CREATE PLACEMENT POLICY near LEADER_CONSTRAINTS="[+zone=«policy|${zones[0]}»]";\n`,
    'rules.json': `[{ "group_id": "pd", "id": "default", "start_key": "", "end_key": "", "role": "voter", "count": 3, "location_labels": ["zone", "rack", "host"],
"label_constraints": [{ "key": "zone", "op": "in", "values": [${zones.map((name) => `"«rule|${name}»"`)}] }] }]\n`,
  };
}

function manifestFiles({ hasSubnets: hasShortNames }: Layout): Files {
  const levels = hasShortNames ? ['zone', 'host'] : ['topology.kubernetes.io/zone', 'kubernetes.io/hostname'];
  return {
    'cluster.yaml': `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.1
  topologySpreadConstraints: [{ topologyKey: «Kubernetes key|topology.kubernetes.io/zone» }]
  pd:
    replicas: 3
    config: |
      [replication]
      location-labels = [${levels.map((level) => `"«Kubernetes key|${level}»"`)}]
  tikv: { replicas: 3 }
  tidb: { replicas: 3 }\n`,
  };
}

/** Each kind returns the slip at the character `at`, or the value itself if that slip is impossible or leaves no evidence. */
const slips: Readonly<Record<string, (value: string, at: number, layout: Layout) => string>> = {
  'left out': (value, at) => value.slice(0, at) + value.slice(at + 1) || value,
  doubled: (value, at) => value.slice(0, at + 1) + value.slice(at),
  swapped: (value, at) => value.slice(0, at) + value.charAt(at + 1) + value.charAt(at) + value.slice(at + 2),
  separator: (value) => value.replace(/[-_.]/, (old) => (old === '-' ? '_' : '-')),
  'other subnet': (value, at, { zones, hasSubnets }) =>
    (hasSubnets && zones.filter((zone) => zone !== value)[at % 2]) || value,
};

const unmarked = (text: string) => text.replace(/«[^|]*\||»/g, '');

function findingsOf(files: Files, path?: string) {
  const checked = check(Object.entries(files).map(([name, text]) => ({ path: name, text: unmarked(text) })));
  assert.ok(checked.ok);
  return checked.result.files.flatMap((file) => ((path ?? file.path) === file.path ? file.findings : []));
}

/** Returns whether the slip was found and mended, or undefined if none could be planted. */
function isFound(layout: Layout, place: string, kind: string): boolean | undefined {
  const files = place === 'Kubernetes key' ? manifestFiles(layout) : tiupFiles(layout);
  const [path = '', text = ''] = Object.entries(files).find(([, one]) => one.includes(`«${place}|`)) ?? [];
  const marks = [...text.matchAll(new RegExp(`(?<=«${place}\\|)[^»]*`, 'g'))];
  const mark = marks[layout.target % marks.length];
  const slip = mark && slips[kind]?.(mark[0], layout.position % mark[0].length, layout);
  // A slip that spells another real name leaves no evidence, except by the subnet.
  if (!mark || !slip || slip === mark[0] || (kind !== 'other subnet' && text.includes(`|${slip}»`)))
    return undefined;
  const planted = unmarked(text.slice(0, mark.index) + slip + text.slice(mark.index + mark[0].length));
  const line = text.slice(0, mark.index).split('\n').length - 1;
  const [wrong = '', right] = [planted, unmarked(text)].map((one) => one.split('\n')[line]);
  return findingsOf({ ...files, [path]: planted }, path).some(
    ({ severity, range, fixes }) =>
      ['warning', 'error'].includes(severity) &&
      range.start.line === line &&
      fixes.some(
        ({ edits: [edit] }) =>
          edit &&
          wrong.slice(0, edit.range.start.character) +
            edit.newText +
            wrong.slice(edit.range.end.character) ===
            right,
      ),
  );
}

describe('slips in label values', () => {
  const drawn = fc.sample(layouts, { seed: 1, ...runs(100, 15), unbiased: true });
  const places = [
    // a place, and the kind of slip that a landing plants there
    ['zone', 'other subnet'],
    ['rack', 'left out'],
    ['plan', 'swapped'],
    ['rule', 'separator'],
    ['policy', 'doubled'],
    ['Kubernetes key', 'left out'],
  ] as const;
  for (const [place, landingKind] of places) {
    const kinds = Object.keys(slips).filter((one) => one !== 'other subnet' || /zone|plan/.test(place));
    for (const kind of kinds)
      it(`are found in 97 % of the files: ${place}, ${kind}${kind === landingKind ? '' : ' @all'}`, () => {
        const results = drawn.flatMap((layout) => isFound(layout, place, kind) ?? []);
        const found = results.filter(Boolean).length;
        assert.ok(found > 0 && found >= 0.97 * results.length, `${found} of ${results.length}`);
      }).timeout(0);
  }

  it('are not seen in healthy files, also with a third zone of one store', () => {
    for (const layout of drawn)
      for (const extra of [layout.extra, [0, 0, 1 - layout.stores], [0, 1 - layout.stores, 0]])
        assert.deepEqual(
          findingsOf(tiupFiles({ ...layout, extra })).flatMap(({ code, message }) =>
            code === 'labels/value-slip' ? message : [],
          ),
          [],
        );
  }).timeout(0);
});
