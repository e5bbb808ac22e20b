import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { costlyRuns, someOf } from '../../../../tools/mocha/runs';
import { disagreements } from './law';
import { base, type Racked, racked, rackedFiles, today } from './racked';

const examples: Readonly<Record<string, Partial<Racked>>> = {
  'the last store of a zone has no room for a lost rack': {
    racks: [
      [2, 1],
      [2, 2],
      [2, 2],
    ],
    fill: 0.72,
  },
  'racks differ in size': {
    racks: [
      [2, 1],
      [2, 1],
      [2, 1],
    ],
    fill: 0.45,
  },
  'a sale needs CPU after the disks have filled': { sale: 3, isSaved: false },
  'CPU and disks are both short today': {
    racks: [
      [2, 1],
      [2, 2],
      [2, 2],
    ],
    isolation: true,
    fill: 0.67,
    cpu: { tidb: 0.45, tikv: 0.6 },
    gbPerDay: 0,
    sale: 2,
    objective: 'zone',
    isSaved: false,
  },
  'the application is in one zone': { isInOneZone: true, cpu: { tidb: 0.2, tikv: 0.2 } },
};

const folder = 'server/test/acceptance';

/** The acceptance cases that consist of a topology and its plan file, perhaps with saved output. */
const cases = ['size', 'survive', 'simulate', 'compare'].flatMap((command) =>
  readdirSync(join(folder, command)).flatMap((name) => {
    const paths = readdirSync(join(folder, command, name), { recursive: true, encoding: 'utf8' })
      .map((path) => path.replaceAll('\\', '/'))
      .filter((path) => !['case.json', 'screens.txt', 'state'].includes(path));
    const own = paths.filter((path) => !path.startsWith('state/')).sort();
    return own.join() === 'topology.plan.yaml,topology.yaml' ? { name: `${command}/${name}`, paths } : [];
  }),
);

describe('one figure for one fact', () => {
  for (const [name, parts] of Object.entries(examples))
    it(`holds where ${name}`, () => {
      assert.deepEqual(disagreements(rackedFiles({ ...base, ...parts }), today, 0, 1, 2), []);
    });

  it('holds where the disks of twelve stores fill, and for drawn clusters', () => {
    fc.assert(
      fc.property(
        racked,
        fc.nat().map((pick) => [pick]),
        (drawn, picks) => assert.deepEqual(disagreements(rackedFiles(drawn), today, ...picks), []),
      ),
      { ...costlyRuns(80, 2), endOnFailure: true, examples: [[base, [0, 1, 2]]] },
    );
  }).timeout(0);

  it('is checked on many cases', () => assert.ok(cases.length > 100, `${cases.length}`));

  for (const { name, paths } of someOf(cases, 6))
    it(`holds in ${name} @all`, () => {
      const files = paths.map((path) => ({
        path,
        text: readFileSync(join(folder, name, path), 'utf8'),
        ...(path.startsWith('state/') && { state: true as const }),
      }));
      assert.deepEqual(disagreements(files, today, name.length), []);
    });
});
