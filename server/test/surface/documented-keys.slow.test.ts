import { strict as assert } from 'node:assert';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { Desk } from '../cli/command';
import { runInProcess } from '../cli/in-process';

const today = () => '2027-01-04';
const imports = 'server/test/acceptance/import';
const changes = 'samples/changes/today.yaml samples/changes/replace-machine.yaml';

/**
 * The sections with a table of JSON keys, as `page: heading`, and the runs that print those keys.
 * `OUT` is a temporary folder with a cluster and its history.
 */
const sections = {
  'concepts/verdicts: JSON': ['survive samples/six-stores'],
  'guide/size: Full disks in JSON': ['why samples/full-disk'],
  'guide/quarterly-review: `alerts` in JSON': ['alerts samples/three-zones'],
  'guide/change: JSON': [`change ${changes}`],
  'guide/quarterly-review: `collect` in JSON': ['collect samples/three-zones'],
  'reference/command-line: JSON': ['survive samples/six-stores'],
  'guide/compare: JSON': [`compare ${changes}`],
  'guide/design: JSON': ['design --data 500GB --qps 1k'],
  'reference/history: JSON': ['import OUT/history.csv --output OUT --update --today 2027-03-01'],
  'guide/import: JSON': [`import ${imports}/display-text-1/terminal.log --output OUT/nodes`],
  'guide/maintenance: JSON': ['maintenance samples/three-zones'],
  'guide/sites: JSON': ['network samples/three-cities'],
  'guide/quarterly-review: `overview` in JSON': ['overview samples/growing'],
  'guide/failures: `simulate` in JSON': [
    'simulate samples/three-zones --fail zone=z3 --regions',
    'simulate samples/growing --writes --until 1h',
  ],
  'guide/size: JSON': ['size samples/growing'],
  'guide/failures: `survive` in JSON': ['survive samples/three-cities --require region'],
  'guide/why: JSON': ['why samples/full-disk'],
};

/** Other programs rely on these keys too, although no first column names them. */
const furtherKeys: Readonly<Record<string, readonly string[]>> = {
  'guide/change: JSON': [
    'commands before waitFor bottleneck effect unavailable degraded leadersMoved ifSkipped undo',
  ],
  'reference/command-line: JSON': ['schema status headline reason conditions what rests verdict ok use'],
  'guide/compare: JSON': [
    'options replicas machines nodes byZone survives downtimeMs added removed steps minutes',
  ],
  'guide/design: JSON': [
    'replicas bill costPerMonth nodes each cores memoryBytes diskBytes needed byZone',
    'survives downtimeMs durations purchases untilMonth',
  ],
  'guide/failures: `simulate` in JSON': [
    'failed lost expect operations rtoMs p99 unavailable recoveredMs load peak startsMs',
    'endsMs stores events curve assumptions objectives fate log',
  ],
  'guide/size: JSON': [
    'totalBytes limitBytes neededBytes parts present add because larger byMonth basis safeCount',
    'drawback changes neededBy earliest orderBy usedBytesInPlace usedBytesWithoutRepair',
    'innodbSize cacheBytes cachedShare diskReads',
  ],
  'guide/failures: `survive` in JSON': ['level failures domains unavailable healing'],
  'guide/why: JSON': ['causes harmless assumptions'],
};

/** Returns the text of each section of the users' pages whose heading ends in “JSON”, by `page: heading`. */
function sectionsOnJson(): Map<string, string> {
  const pages = ['concepts', 'guide', 'reference'].flatMap((folder) =>
    readdirSync(`docs/${folder}`).map((name) => `${folder}/${name.replace(/\.md$/, '')}`),
  );
  return new Map(
    pages.flatMap((page) =>
      [...readFileSync(`docs/${page}.md`, 'utf8').matchAll(/^## (.*JSON)\n((?:(?!## ).*\n)*)/gm)].map(
        ([, heading, text = '']) => [`${page}: ${heading}`, text] as const,
      ),
    ),
  );
}

/** Returns the keys that a section's table names in its first column, and in lists such as `{from, to}`. */
function documentedKeys(section: string): string[] {
  const firstCells = section.match(/(?<=^\| )`.*?(?= \|)/gm) ?? [];
  const lists = section.match(/\{[^`]*\}/g) ?? [];
  return [...firstCells, ...lists].join().match(/\w+/g) ?? [];
}

/** Only some clusters bring out an optional key, so its declaration has to do. */
function optionalKeys(): Set<string> {
  const folder = 'core/src/model/results';
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.ts'),
  );
  return new Set(
    names.flatMap((name) => readFileSync(`${folder}/${name}`, 'utf8').match(/\w+(?=\?:)/g) ?? []),
  );
}

describe('the keys of the JSON that the manual names', () => {
  const optional = optionalKeys();
  const texts = sectionsOnJson();

  it('are tested for every section that names them', () => {
    assert.deepEqual([...texts.keys()].sort(), Object.keys(sections).sort());
  });

  for (const [section, runs] of Object.entries(sections))
    it(`are still there for ${section}`, async () => {
      const desk = new Desk();
      const printed = new Set<string>();
      try {
        cpSync(`${imports}/history-bulk-load-1`, desk.folder, { recursive: true });
        for (const line of runs) {
          const args = `${line} --format json`.split(' ').map((word) => word.replace('OUT', desk.folder));
          const { out, err } = await runInProcess({ args, cwd: process.cwd(), env: {}, today });
          assert.notEqual(out, '', err);
          for (const key of out.match(/(?<=^ *")\w+(?=":)/gm) ?? []) printed.add(key);
        }
      } finally {
        desk.clear();
      }
      const keys = documentedKeys(texts.get(section) ?? '');
      assert.notDeepEqual(keys, []);
      assert.deepEqual(
        keys.filter((key) => !printed.has(key) && !optional.has(key)),
        [],
      );
      const further = furtherKeys[section]?.join(' ').split(' ') ?? [];
      assert.deepEqual(
        further.filter((key) => !printed.has(key)),
        [],
      );
    });
});
