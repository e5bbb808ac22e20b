import { strict as assert } from 'node:assert';
import { movesFar } from '#core/input/config/far-moves';
import { amountOfText } from '#core/input/config/value';
import { configComponents, configKeys } from '#core/input/schemas/config/catalogue';

const [version, machine] = ['v8.5.2', { cores: 16, memoryBytes: 64 * 1024 ** 3 }];

describe('every limit and timeout of the catalogue', () => {
  for (const component of configComponents) {
    const keys = [...configKeys(component).values()].filter(
      ({ key, type }) =>
        /^(?:int|size|duration)$/.test(type) &&
        /limit|quota|timeout|lease|max[-_]|pool-size|concurrency/.test(key) &&
        !/log|metric|summary|tracing|level$|port$/.test(key),
    );
    const rows = keys.flatMap((key) => {
      const amount = amountOfText(String(key.defaultIn(version)), key, key) ?? 0;
      const textOf = (factor: number) =>
        `${key.type === 'size' ? Math.floor(amount * factor) : amount * factor}${key.type === 'duration' ? 'ms' : ''}`;
      const isFar = (factor: number) =>
        movesFar(key, { before: undefined, after: textOf(factor) }, version, machine);
      return amount > 0 && amount < 1e18 ? { name: key.key, isFar } : [];
    });
    if (rows.length === 0) continue;
    it(`of ${component} moves far at ten times or a tenth of its default, and not at five times or a half`, () => {
      const wrong = rows.filter(({ isFar }) => !isFar(10) || !isFar(0.1) || isFar(5) || isFar(0.5));
      assert.deepEqual(
        wrong.map(({ name }) => name),
        [],
      );
    });
  }
});

describe('a wait that is off by default', () => {
  const key = configKeys('tidb').get('graceful-wait-before-shutdown');
  for (const [before, after, isFar] of [
    [undefined, '30', false],
    ['30', '15', false],
    ['30', '0', true],
    ['30', undefined, true],
  ] as const)
    it(`${isFar ? 'moves' : 'does not move'} far from ${before} to ${after}`, () =>
      assert.equal(key && movesFar(key, { before, after }, version, machine), isFar));
});
