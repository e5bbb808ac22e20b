import { strict as assert } from 'node:assert';
import type { RemedyKind } from '#core/model/results/remedy';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../../lazy-size/library';
import { filesOf } from '../../../model/capacity/clusters';

const units = new Map([
  ['%', 0.01],
  ...['K', 'M', 'G', 'T'].flatMap((prefix, index): [string, number][] => [
    [`${prefix}B`, 1000 ** (index + 1)],
    [`${prefix}iB`, 1024 ** (index + 1)],
  ]),
]);

/** Calculates a printed expression as a reader would: from its numbers, units, signs and brackets alone. */
function calculate(text: string): number {
  const flat = text.replace(/\(([^()]*)\)/g, (_, inner: string) =>
    /\d/.test(inner) ? `${calculate(inner)}` : '',
  );
  if (flat !== text) return calculate(flat);
  let total = 0;
  for (const term of text.split('+')) {
    let product = 1;
    for (const factor of term.split(/(?=[×÷])/)) {
      const [, digits = '', unit = ''] = /(\d[\d,]*(?:\.\d+)?)\s?(%|\w+)?/.exec(factor) ?? assert.fail(text);
      const value = Number(digits.replaceAll(',', '')) * (units.get(unit) ?? 1);
      product *= factor.startsWith('÷') ? 1 / value : value;
    }
    total += product;
  }
  return total;
}

/** Each printed figure has three digits, so a result may be off by a little more than 1 %. */
function assertNear(actual: number, expected: number, text: string): void {
  assert.ok(Math.abs(actual / expected - 1) < 0.015, `${actual} is not ${expected}: ${text}`);
}

/** Checks that all sides of a printed equation are equal, and returns their value. */
function redo(text: string): number {
  const equation = text.replace(/^.*: /, '').replace(/\. .*/, '');
  const [first = Number.NaN, ...others] = equation.split('=').map(calculate);
  for (const other of others) assertNear(other, first, text);
  return first;
}

const three = { tikv: [1, 1, 1], isIsolated: true };
const six = { tikv: [2, 2, 2], isIsolated: true };
const edited = (files: readonly InputFile[], from: string, to: string) =>
  files.map((file) => ({ ...file, text: file.text.replace(from, to) }));
const added = (files: readonly InputFile[], section: string) =>
  edited(files, 'pd_servers:', `${section}\n$&`);
const busy = 'workload: { data: 100 GB, qps: 5000 }\nobserved: { tikvCpu: 70 %';

/** The files, a remedy that they have, and a part of its arithmetic. */
const rows: readonly (readonly [string, readonly InputFile[], RemedyKind, RegExp])[] = [
  [
    'larger disks',
    filesOf(six, 'workload: { sizeOnDisk: 3 TB }'),
    'machines',
    /^\D*6 TiKV\D+1.5 TB.*= 100 %.*= 66.7 %/,
  ],
  [
    'no room for a repair @all',
    filesOf(six, 'workload: { sizeOnDisk: 3 TB }'),
    'objective',
    /all up: 3 TB × 16.7 %.*= 50 %/,
  ],
  [
    'isolated zones @all',
    filesOf({ tikv: [4, 4, 4] }, 'workload: { sizeOnDisk: 6.6 TB }\nobjectives: { rebuild: zone }'),
    'setting',
    /one zone.*: .*one store.*: .*= 73.3 %/,
  ],
  [
    'an export',
    filesOf(six, 'workload: { exportSize: 4 TB, growth: 20 % }'),
    'nodes',
    /4 TB\D+export × 1.2 \(growth\) × 1.3 /,
  ],
  [
    'a size in MySQL, in other units @all',
    filesOf(six, 'workload: { innodbSize: 4 TiB }'),
    'nodes',
    /4 TiB in MySQL × 0.85 /,
  ],
  [
    'an empty database @all',
    filesOf(three, 'workload: { growth: 10 GB/day }'),
    'machines',
    /\| 3.65 TB of growth × 3 replicas/,
  ],
  // The other store of the zone gets a whole copy, and five stores share the leaders.
  ['a measured CPU', filesOf(six, `${busy} }`), 'nodes', /60 cores × 70 %.*writes × 33.3 % .* reads × 20 %/],
  ['an uneven CPU @all', filesOf(three, `${busy}, cpuSkew: { tikv: 1.5 } }`), 'nodes', /uneven load/],
  [
    'more cores',
    filesOf(three, 'workload: { qps: 45000, costPerQuery: simple }'),
    'machines',
    /\b3 TiDB\D+16 cores/,
  ],
  [
    'shared machines @all',
    filesOf({ ...three, isShared: true }, 'workload: { qps: 30000 }'),
    'nodes',
    /other use/,
  ],
  [
    'a deadline beside a steady load',
    added(
      filesOf(
        three,
        'workload: { data: 100 GB, analytics: [{ cpuTime: 150 s, perHour: 60, atOnce: 2, within: 20 s }] }',
      ),
      'tiflash_servers: [{ host: 10.0.1.77 }]',
    ),
    'nodes',
    /= 15 cores.*no node/,
  ],
  [
    'smaller caches',
    edited(filesOf(three, 'workload: { data: 100 GB }'), '256 GiB', '10 GiB'),
    'setting',
    /memory.*block cache/,
  ],
  [
    'the disk of Prometheus',
    edited(
      added(filesOf(three, 'workload: { data: 100 GB }'), 'monitoring_servers: [{ host: 10.0.9.9 }]'),
      'hardware: { ',
      '$&monitoring: { disk: 10 GB }, ',
    ),
    'machines',
    /10.0.9.9.*\b10 GB/,
  ],
];

describe('a reader can redo the printed arithmetic', () => {
  for (const [name, files, kind, expected] of rows)
    it(`of ${name}`, () => {
      const answer = size(files);
      assert.ok(answer.ok);
      const { needs, remedies } = answer.result;
      for (const { basis } of needs) {
        if (basis === null) continue;
        assertNear(redo(basis.sum), basis.total, basis.sum);
        if (basis.note?.includes('=')) redo(basis.note);
        else if (basis.headings[0]?.includes(' of '))
          for (const { count, allUp } of basis.rows)
            assertNear(basis.total / count / calculate(basis.headings[0]), allUp, basis.title);
      }
      for (const { title, changes, reasons = [] } of remedies) {
        assert.ok(reasons.length > 0, title);
        for (const reason of reasons) {
          redo(reason.sum);
          assert.equal(reason.rows.at(-1)?.isEnough, true, title);
          for (const [index, note] of reason.notes.filter((text) => text.includes('=')).entries()) {
            const cell = reason.rows[index]?.cells.findLast((text) => text.includes('%')) ?? '';
            assertNear(redo(note), calculate(cell), note);
          }
          const [, count, component] = /^why (\d+) (\w+)/.exec(reason.title.toLowerCase()) ?? [];
          const present = needs.find((need) => need.component === component)?.present;
          if (count)
            assert.equal(Number(count), changes.find(({ key }) => key === component)?.value ?? present);
        }
      }
      const texts = remedies
        .find((remedy) => remedy.kind === kind)
        ?.reasons?.flatMap((one) => [
          one.title,
          one.sum,
          ...one.rows.flatMap(({ cells }) => cells),
          ...one.notes,
        ]);
      assert.match(texts?.join(' | ') ?? '', expected);
    });
});
