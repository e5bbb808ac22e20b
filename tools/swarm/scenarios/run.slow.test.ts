import { strict as assert } from 'node:assert';
import { runScenarios } from './run';

describe('drawn scenarios keep what every result must keep', () => {
  for (const [name, seed, count] of [
    ['the first few @all', 1, 8],
    ['a hot Region moves onto a disk that is full', 264, 1],
    ['replicas wait for busy senders, and others overtake them', 471, 1],
    ['stores restart after a table was dropped', 2224, 1],
    ['the Regions of a dropped table merge before its space is freed', 8404, 1],
  ] as const) {
    it(name, () => {
      const lines: string[] = [];
      assert.equal(
        runScenarios(seed, count, (line) => lines.push(line)),
        0,
        lines.join('\n'),
      );
    });
  }
});
