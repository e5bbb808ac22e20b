import { strict as assert } from 'node:assert';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { Desk } from '../cli/command';
import { runInProcess } from '../cli/in-process';

const today = () => '2027-01-04';
const imports = 'server/test/acceptance/import';
const changes = 'samples/changes/today.yaml samples/changes/replace-machine.yaml';

/** The pages with a table of JSON keys, and the runs that print those keys. `OUT` is a temporary folder with a cluster and its history. */
const pages = {
  'concepts/verdicts': ['survive samples/six-stores'],
  'guide/what-fills-the-disks': ['why samples/full-disk'],
  'reference/alerts': ['alerts samples/three-zones'],
  'reference/change': [`change ${changes}`],
  'reference/collect': ['collect samples/three-zones'],
  'reference/command-line': ['survive samples/six-stores'],
  'reference/compare': [`compare ${changes}`],
  'reference/design': ['design --data 500GB --qps 1k'],
  'reference/history': ['import OUT/history.csv --output OUT --update --today 2027-03-01'],
  'reference/import': [`import ${imports}/display-text-1/terminal.log --output OUT/nodes`],
  'reference/maintenance': ['maintenance samples/three-zones'],
  'reference/network': ['network samples/three-cities'],
  'reference/overview': ['overview samples/growing'],
  'reference/simulate': [
    'simulate samples/three-zones --fail zone=z3 --regions',
    'simulate samples/growing --writes --until 1h',
  ],
  'reference/size': ['size samples/growing'],
  'reference/survive': ['survive samples/three-cities --require region'],
  'reference/why': ['why samples/full-disk'],
};

/** Other programs rely on these keys too, although no first column names them. */
const furtherKeys: Readonly<Record<string, readonly string[]>> = {
  'reference/change': [
    'commands before waitFor bottleneck effect unavailable degraded leadersMoved ifSkipped undo',
  ],
  'reference/command-line': ['schema status headline reason conditions what rests verdict ok use'],
  'reference/compare': [
    'options replicas machines nodes byZone survives downtimeMs added removed steps minutes',
  ],
  'reference/design': [
    'replicas bill costPerMonth nodes each cores memoryBytes diskBytes needed byZone',
    'survives downtimeMs durations purchases untilMonth',
  ],
  'reference/simulate': [
    'failed lost expect operations rtoMs p99 unavailable recoveredMs load peak startsMs',
    'endsMs stores events curve assumptions objectives fate log',
  ],
  'reference/size': [
    'totalBytes limitBytes neededBytes parts present add because larger byMonth basis safeCount',
    'drawback changes neededBy earliest orderBy usedBytesInPlace usedBytesWithoutRepair',
    'innodbSize cacheBytes cachedShare diskReads',
  ],
  'reference/survive': ['level failures domains unavailable healing'],
  'reference/why': ['causes harmless assumptions'],
};

/** Returns the keys that a page's table of JSON keys names in its first column, and in lists such as `{from, to}`. */
function documentedKeys(page: string): string[] {
  const [, section = ''] =
    /^## .*JSON\n((?:(?!## ).*\n)*)/m.exec(readFileSync(`docs/${page}.md`, 'utf8')) ?? [];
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
  for (const [page, runs] of Object.entries(pages))
    it(`are still there for ${page}`, async () => {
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
      const keys = documentedKeys(page);
      assert.notDeepEqual(keys, []);
      assert.deepEqual(
        keys.filter((key) => !printed.has(key) && !optional.has(key)),
        [],
      );
      const further = furtherKeys[page]?.join(' ').split(' ') ?? [];
      assert.deepEqual(
        further.filter((key) => !printed.has(key)),
        [],
      );
    });
});
