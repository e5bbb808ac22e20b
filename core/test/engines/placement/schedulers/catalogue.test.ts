import { strict as assert } from 'node:assert';
import {
  defaultSchedulersOf,
  schedulerCatalogue,
  schedulerOf,
} from '#core/engines/placement/schedulers/catalogue';

describe('the default schedulers', () => {
  const base = 'balance-region balance-leader hot-region';
  const rows = [
    ['v5.1.5', `${base} label`],
    ['v5.4.0', base],
    ['v6.1.7', `${base} split-bucket`],
    ['v6.6.0', `${base} balance-witness transfer-witness-leader split-bucket`],
    ['v7.1.0', `${base} balance-witness transfer-witness-leader`],
    ['v7.5.4', `${base} balance-witness transfer-witness-leader`],
    ['v7.5.7', base],
    ['v7.6.0', `${base} evict-slow-store balance-witness transfer-witness-leader`],
    ['v8.5.4', `${base} evict-slow-store`],
    ['v8.5.7', `${base} evict-slow-store evict-stopping-store`],
    ['v9.0.0', `${base} evict-slow-store evict-stopping-store`],
  ] as const;
  for (const [version, expected] of rows) {
    it(`of ${version} are ${expected}`, () =>
      assert.equal(
        defaultSchedulersOf(version)
          .map(({ type }) => type)
          .join(' '),
        expected,
      ));
  }
  it('have unique names', () => {
    assert.equal(new Set(schedulerCatalogue.map(({ type }) => type)).size, schedulerCatalogue.length);
    assert.equal(new Set(schedulerCatalogue.map(({ name }) => name)).size, schedulerCatalogue.length);
    assert.equal(schedulerOf('balance-nothing'), undefined);
  });
});
