import { strict as assert } from 'node:assert';
import { cleanTopologyText, Desk } from '../command';

describe('a first screen', () => {
  const desk = new Desk();
  before(() => desk.write({ 'shop/topology.yaml': cleanTopologyText(3, 2) }));
  after(() => desk.clear());

  const screens = new Map<string, string>();
  function screenOf(line: string): string {
    const screen = screens.get(line) ?? desk.run(line.split(' ')).out;
    screens.set(line, screen);
    return screen;
  }

  // biome-ignore format: a table
  for (const [command, text, isShown] of [
    ['size shop/topology.yaml', /^ {2}shop\/topology\.yaml$/m, false],
    ['size shop', /^ {2}shop\/topology\.yaml$/m, false],
    ['survive shop --require zone', /^ +Safe:/m, false],
    ['survive shop --require zone', /assumed to carry|Load +not checked/, true],
    ['survive shop --require zone --down host=h1-1', /^✕ /m, true],
    ['simulate shop --fail host=h1-2', /Peak load +unknown/, false],
    ['simulate shop --fail host=h1-2', /assumed to carry|Load +not checked/, true],
    ['simulate shop --fail host=h1-2', /tiup cluster start/, true],
    ['simulate shop --fail host=h1-2', /tiup cluster scale-in/, false],
  ] as const)
    it(`of ${command} ${isShown ? 'has' : 'leaves to --all'} ${text}`, () => {
      const has = (...flags: string[]) => text.test(screenOf([command, ...flags].join(' ')));
      assert.deepEqual([has('--all'), has()], [true, isShown]);
    });
});
