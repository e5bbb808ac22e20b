import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { cached } from '#core/base/collections/maps';
import { randomStream } from '#core/base/random';
import { parseFile } from '#core/base/text/parse';
import { exampleFiles } from '#core/check/example-files';
import { documentedRules } from '#core/rules/documented';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns, someOf } from '../../../../tools/mocha/runs';
import { pagesOf } from '../../examples/pages';
import { effectOf, isExplainedBySlip, type Offered, offeredButtons, offeredFixes, valuesOf } from './offered';
import { plainStyle, restyled, type Style } from './restyle';

const styles: fc.Arbitrary<Style> = fc.record({
  anchors: fc.boolean(),
  merges: fc.boolean(),
  flow: fc.constantFrom(0, 0.3, 1),
  comments: fc.boolean(),
  crlf: fc.boolean(),
  documents: fc.boolean(),
  json: fc.constantFrom(false, false, false, false, true),
});

const mixedStyle: Style = {
  anchors: true,
  merges: true,
  flow: 0.3,
  comments: true,
  crlf: true,
  documents: true,
  json: false,
};

type Slip = readonly [right: string | RegExp, wrong: string];

/** Mistakes that both stores of one machine share, as a replacement in the text of their settings. */
const slips: readonly Slip[] = [
  [/zone: (z\d)/g, 'zone: $1'],
  [/zone: z(\d)/g, 'zone: Z$1'],
  [/zone: z/g, 'zone: zz'],
  [/host: h/g, 'hots: h'],
  [/host: h(\d+)/g, 'host: $1'],
  [/, host: h\d+/g, ''],
  [/status_port/g, 'statusport'],
  [/ +(status_)?port: \d+\n/g, ''],
  [/log.level/g, 'log-level'],
  [/warn/g, 'wran'],
];

/** A topology with two stores on each machine, of which one machine has a mistake, and a plan. */
function clusterOf(machines: number, slip: Slip, terabytes: number): InputFile[] {
  const hosts = Array.from({ length: machines }, (_, at) => ({ zone: (at % 3) + 1, n: at + 1 }));
  const stores = hosts.map(({ zone, n }) =>
    [0, 1]
      .map(
        (at) => `  - host: 10.0.${zone}.${n}
    port: 2016${at}
    status_port: 2018${at}
    config:
      log.level: warn
      server.labels: { zone: z${zone}, host: h${n} }
`,
      )
      .join(''),
  );
  const three = (last: number) => [1, 2, 3].map((zone) => `  - host: 10.0.${zone}.${last}\n`).join('');
  const topology = `server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
${three(20)}tidb_servers:
${three(20)}tikv_servers:
${stores.with(-1, stores.at(-1)?.replace(...slip) ?? '').join('')}`;
  const plan = `version: v8.5.0
workload: { data: ${terabytes} TB, qps: 4000 }
hardware:
  tikv: { cpu: 32, memory: 128 GiB, disk: 2 TB }
  tidb: { cpu: 32, memory: 128 GiB, disk: 2 TB }
`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

const drawnClusters = fc
  .tuple(fc.constantFrom(3, 6), fc.constantFrom(...slips), fc.constantFrom(1, 9))
  .map((drawn) => clusterOf(...drawn));

const smallCluster = clusterOf(3, [/host: h/g, 'hots: h'], 1);

const sample = (...paths: string[]) =>
  paths.map((path) => ({ path: path.replace(/.*\//, ''), text: readFileSync(`samples/${path}`, 'utf8') }));

const samples = [
  sample('three-zones/topology.yaml', 'three-zones/topology.plan.yaml'),
  sample('disaggregated/topology.yaml'),
  sample('kubernetes/tidb-cluster.yaml'),
  sample('operator-v2/cluster.yaml', 'operator-v2/stores.yaml'),
];

/** Only valid YAML without aliases has a plain form. */
function hasPlainForm({ path, text }: InputFile): boolean {
  return !path.endsWith('.yaml') || (parseFile(path, text).problems.length === 0 && !/[ :] \*\w/.test(text));
}

function inStyle(files: readonly InputFile[], style: Style, seed: number): InputFile[] {
  const random = randomStream(seed, 'style');
  return files.map((file) =>
    file.path.endsWith('.yaml') ? { ...file, text: restyled(file.text, style, random.unit) } : file,
  );
}

const ofYaml = ({ changes }: Offered) => changes.every(({ path }) => path.endsWith('.yaml'));

const counts = { plain: 0, styled: 0 };

/** The edits for the plain form of the files of one test, which all its styles share. */
const plainEdits = new Map<string, (Offered & { readonly effect: ReturnType<typeof effectOf> })[]>();

/** Checks each edit that is offered for the files in a style against those for their plain form. Returns false if none is. */
function compare(
  offer: (files: readonly InputFile[]) => Offered[],
  files: readonly InputFile[],
  style: Style,
  seed: number,
): boolean {
  const plainFiles = inStyle(files, plainStyle, 0).map((file) =>
    style.json ? { ...file, text: file.text.replace(/^# regionwise.*\n/gm, '') } : file,
  );
  const plain = cached(plainEdits, JSON.stringify([offer.name, plainFiles]), () =>
    offer(plainFiles)
      .filter(ofYaml)
      .map((one) => ({ ...one, effect: effectOf(one) })),
  );
  const styled = offer(inStyle(files, style, seed)).filter(ofYaml);
  counts.plain += new Set(plain.map(({ kind }) => kind)).size;
  counts.styled += new Set(styled.map(({ kind }) => kind)).size;
  for (const one of styled) {
    const shown = [
      `${one.kind}: ${one.title}`,
      ...one.changes.flatMap(({ before, after }) => [before, after]),
    ].join('\n=====\n');
    const effect = effectOf(one);
    // Where instances share a value, one edit does what several do in the plain form. `--fix` may leave some of them out.
    const parts = plain.filter(({ kind }) => kind === one.kind);
    const whole = parts.filter(
      (part) => one.kind === '--fix' || part.effect.every((value) => effect.includes(value)),
    );
    const explained = new Set(whole.flatMap((part) => part.effect));
    // Slips are traced by line. If two share a line, their symptoms stand with fixes that the plain form does not offer.
    if (parts.length > 0 || !isExplainedBySlip(one.kind, plainFiles))
      assert.deepEqual(
        effect.filter((value) => !explained.has(value)),
        [],
        shown,
      );
    for (const change of one.changes) assertSameStyle(change, style, shown);
  }
  return styled.length > 0;
}

function assertSameStyle({ before, after }: Offered['changes'][number], style: Style, shown: string): void {
  if (before.startsWith('{\n')) assert.doesNotThrow(() => JSON.parse(after), shown);
  if (style.crlf && before.includes('\r\n')) assert.doesNotMatch(after, /(?<!\r)\n/, shown);
  // A comment may go only with its entry. Removing an item of a list renumbers the others.
  const comments = (text: string) => text.match(/(?<=# at )\S+/g) ?? [];
  const paths = (text: string) =>
    valuesOf(text).map((value) => value.replace(/^\w*/, '').replace(/ = .*/s, ''));
  const left = new Set(paths(after));
  const removed = paths(before).filter((path) => !left.has(path));
  const kept = new Set(comments(after));
  const lost = comments(before).filter((path) => {
    const entry = path.replace(/\[\d+\].*/, '[');
    return !kept.has(path) && !removed.some((gone) => gone.startsWith(path) || gone.startsWith(entry));
  });
  assert.deepEqual(lost, [], shown);
}

describe('an edit does the same in every style of YAML', () => {
  afterEach(() => plainEdits.clear());

  for (const { code, example } of pagesOf(someOf(documentedRules, 25))) {
    const files = exampleFiles(example, example.bad);
    if (!files.every(hasPlainForm) || !offeredFixes(files).some(ofYaml)) continue;
    it(`the fixes for the example of ${code} have the same effect`, () =>
      fc.assert(
        // A rule may refuse its fix where values are shared, and `fc.pre` must not reject an example.
        fc.property(styles, fc.nat(), (style, seed) =>
          fc.pre(compare(offeredFixes, files, style, seed) || style === mixedStyle),
        ),
        { ...costlyRuns(3, 2), examples: [[mixedStyle, 1]] },
      ));
  }

  it('the fixes for random clusters have the same effect', () =>
    fc.assert(
      fc.property(drawnClusters, styles, fc.nat(), (...drawn) => fc.pre(compare(offeredFixes, ...drawn))),
      {
        ...costlyRuns(60, 2),
        examples: [
          [smallCluster, mixedStyle, 1],
          [smallCluster, { ...plainStyle, json: true }, 1],
        ],
      },
    ));

  it('Apply, Add to topology and the chips have the same effect', () => {
    const clusters = fc.oneof(drawnClusters, fc.constantFrom(...samples));
    fc.assert(
      fc.property(clusters, styles, fc.nat(), (...drawn) => fc.pre(compare(offeredButtons, ...drawn))),
      { ...costlyRuns(15, 2), examples: [[smallCluster, mixedStyle, 1]] },
    );
  });

  // A check that refused every edit would pass the properties above.
  after(() =>
    assert.ok(
      counts.styled > 0.85 * counts.plain,
      `${counts.styled} of ${counts.plain} kinds of edit are offered`,
    ),
  );
});
