import { strict as assert } from 'node:assert';
import { survivalHeadline } from '#core/present';

describe('the mark of what a layout survives', () => {
  const machine = { level: 'machine', count: 1, status: 'ok', effect: '', isPlanned: true } as const;
  for (const [what, zone, mark] of [
    ['a zone is survived too', { status: 'ok' }, 'ok'],
    ['a zone is survived only by a guess', { status: 'unknown', likely: 'ok' }, 'unknown'],
    ['a zone is fatal, and need not be survived', { status: 'failed' }, 'ok'],
  ] as const)
    it(`is ${mark} if ${what}`, () => {
      const losses = [machine, { level: 'zone', count: 1, effect: '', ...zone } as const];
      assert.equal(survivalHeadline({ losses })?.status, mark);
    });
});
