import { strict as assert } from 'node:assert';
import { printFigureInterval } from '#core/engines/formula/derivation';

describe('a printed figure', () => {
  const rows = [
    [15_183, 65_915, 345_639, '66,000/s (15,000/s–350,000/s)'],
    [65_915, 65_915, 65_915, '65,915/s'],
    [65_910, 65_915, 65_920, '66,000/s'],
  ] as const;
  for (const [low, mid, high, expected] of rows)
    it(expected, () => assert.equal(printFigureInterval({ low, mid, high }, '/s'), expected));
});
