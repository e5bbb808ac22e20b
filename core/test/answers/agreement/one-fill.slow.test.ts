/** The law of full disks: however the fill of a cluster is stated, each command gives it the same mark. */

import { strict as assert } from 'node:assert';
import { surviveFor } from '#core/commands/library/survive';
import { change, check, type Outcome, simulate, why } from '#core/index';
import { statusMarks } from '#core/model/results/outcome';
import type { InputFile } from '#core/workspace/files';
import { eachValueOnce } from '../../../../tools/mocha/combinations';
import { someOf } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/library';
import { filledTo, type Way, ways } from './stated-ways';

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok);
  return answer.result;
}

function marksOf(files: InputFile[]) {
  const fail = '10.0.1.11';
  const [survived, sized] = [resultOf(surviveFor('row', files, { require: 'host' })), resultOf(size(files))];
  const findings = resultOf(check(files)).files.flatMap((file) => file.findings);
  return {
    losses: [survived, resultOf(simulate(files, { fail, untilMs: 60_000 })), resultOf(why(files, { fail }))]
      .map(({ outcome }) => statusMarks[outcome.status])
      .join(''),
    gate: survived.safety?.answer,
    size: statusMarks[sized.outcome.status],
    stores: Math.max(
      ...sized.needs.flatMap((need) => (need.component === 'tikv' ? [need.present, need.count.mid] : [])),
    ),
    isLow: findings.some(({ code }) => code.endsWith('/low-space')),
  };
}

// PD stops at 75 %, because ext4 reserves 5 %, and TiKV at 95 %. Data may take 74 % of the disks that remain after the loss of one store, so n stores
// hold 74 % × (n − 1) of one disk. Three stores rebuild nothing, and hold 74 % × 3. A dump has no reserve, which adds five points.
const table = [
  // stores, fill, survive + simulate + why, --require, size, stores after the order, a finding on low space
  [6, 55, '✓✓✓', 'safe', '✓', 6, false],
  [6, 72, '▲▲▲', 'safe', '✕', 9, false],
  [6, 97, '✕✕✕', 'unsafe', '✕', 9, true],
  [3, 72, '✓✓✓', 'safe', '✓', 3, false],
  [3, 85, '▲▲▲', 'safe', '✕', 6, true],
  [3, 97, '✕✕✕', 'unsafe', '✕', 6, true],
  [9, 55, '✓✓✓', 'safe', '✓', 9, false],
  [9, 73, '▲▲▲', 'safe', '✕', 12, false],
  [9, 99, '✕✕✕', 'unsafe', '✕', 15, true],
] as const;

describe('a fill that is stated in five ways', () => {
  // A landing sees that no way hides full disks, and each mark once.
  const isAtLanding = (present: number, percent: number, way: Way) =>
    present === 6 && (percent === 97 || way === 'share');
  // The way interacts with the fill, so each fill of six stores meets every way in a deep run. The other rows get one way each.
  const ofSix = table
    .filter(([present]) => present === 6)
    .flatMap((row) => ways.map((way) => [row, way] as const));
  const rows = [
    ...ofSix.filter(([[present, percent], way]) => isAtLanding(present, percent, way)),
    ...someOf(
      ofSix.filter(([[present, percent], way]) => !isAtLanding(present, percent, way)),
      3,
    ),
    ...eachValueOnce(
      table.filter(([present]) => present !== 6),
      ways,
    ),
  ];
  for (const [[present, percent, losses, gate, sizeMark, stores, isLow], way] of rows)
    it(`gives ${losses} for ${present} stores at ${percent} %, as ${way}${isAtLanding(present, percent, way) ? '' : ' @all'}`, () =>
      assert.deepEqual(marksOf(filledTo(percent, way, present / 3)), {
        losses,
        gate,
        size: sizeMark,
        stores,
        isLow,
      }));
});

describe('a restart of stores that refuse writes', () => {
  for (const [percent, way, mark] of [
    [55, 'share', '✓'],
    [97, 'share', '▲'],
    [97, 'sizeOnDisk', '▲'],
    [97, 'share without a size', '▲'],
  ] as const)
    it(`gets ${mark} from change at ${percent} %, as ${way}`, () => {
      const today = filledTo(percent, way);
      const wanted = today.map((file) => ({
        ...file,
        text: file.text.replace('server_configs:', 'server_configs:\n  tikv: { server.grpc-concurrency: 8 }'),
      }));
      assert.equal(statusMarks[resultOf(change(today, wanted)).outcome.status], mark);
    });
});
