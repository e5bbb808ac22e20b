import { strict as assert } from 'node:assert';
import { message, render, tr } from '#core/base/messages/message';
import { headlineOf } from '#core/model/results/outcome';

const chosen = (...texts: string[]) =>
  render(headlineOf('ok', ...texts.map((text) => message(tr('{order}'), { order: text }))).headline, 'en');

describe('a headline', () => {
  for (const [title, texts, expected] of [
    ['has up to 80 letters', ['a'.repeat(81), 'b'.repeat(80), 'c'], 'b'.repeat(80)],
    ['has up to 49 Chinese characters', ['甲'.repeat(50), '乙'.repeat(49), '丙'], '乙'.repeat(49)],
    ['is cut where no wording fits', ['a'.repeat(90)], `${'a'.repeat(79)}…`],
    ['is cut by its columns', ['甲'.repeat(60)], `${'甲'.repeat(39)}…`],
  ] as const)
    it(title, () => assert.equal(chosen(...texts), expected));

  for (const [start, expected] of [
    ['zone', 'Zone'],
    ['z1', 'z1'],
    ['us-east', 'us-east'],
    ['db.example', 'db.example'],
  ] as const)
    it(`begins its short form with ${expected}`, () => {
      const template = {
        ...tr('{scope} is overloaded even without a failure'),
        short: tr('{scope} is overloaded'),
      };
      const { short = '' } = headlineOf('failed', message(template, { scope: start }));
      assert.equal(render(short, 'en'), `${expected} is overloaded`);
    });
});
