import { strict as assert } from 'node:assert';
import { flawsOf, gapFinder } from './flaws';

describe('the flaws of a screen', () => {
  for (const [kind, flawed, sound] of [
    ['a value that is missing', 'Disk NaN % of 2 TB', 'Disk 8 % of 2 TB'],
    ['a value that is missing', 'Add undefined TiKV', 'pd store >/dev/null'],
    ['a value that is missing', 'It lasts for null days', 'Labels: none'],
    ['a placeholder that is not filled', 'Add {count} TiKV', `tiup cluster start $\{cluster}`],
    ['an empty placeholder', 'The key “” is unknown', 'The key “a” is unknown'],
    ['an empty placeholder', 'Replace it in .', 'regionwise check . --all'],
    ['an empty placeholder', 'It stays up ()', 'pd() { tiup ctl; }'],
    ['a cut inside a word or a figure', '3 TB of data bef…', 'lens: ✓ Survives | Size this cluster…'],
    ['a cut inside a word or a figure', '6 TiKV, 3 TiDB, 5…', 'in lines 23, 27, … (+47)'],
    ['a cut inside a word or a figure', '磁盘已使…', 'usage: regionwise size PATH…'],
    ['a figure without its unit', 'is at 80\n  % now', 'is at\n  80 % now'],
    ['a doubled line', 'Add 3 TiKV.\nAdd 3 TiKV.', 'Add 3 TiKV.\nAdd 3 TiDB.'],
    ['a doubled word', 'Lose the the zone', 'Lose the theme'],
  ] as const)
    it(`include ${kind}: ${JSON.stringify(flawed)}, but not ${JSON.stringify(sound)}`, () =>
      assert.deepEqual([flawsOf(flawed), flawsOf(sound)], [[{ kind, text: flawed }], []]));

  const gapsOf = gapFinder([
    'If {lost} does not come back, act.',
    'Add {count} nodes to it.',
    'Add nodes to it.',
  ]);
  for (const [screen, count] of [
    ['If does not come back, act.', 1],
    ['If  does not\n  come back, act.', 1],
    ['If z1 does not come back, act.', 0],
    ['Add nodes to it.', 0],
  ] as const)
    it(`include ${count} gap between words in ${JSON.stringify(screen)}`, () =>
      assert.equal(gapsOf(screen).length, count));
});
