import { strict as assert } from 'node:assert';
import { configSentences } from '#core/input/schemas/config/catalogue';
import { chineseOf } from '#core/input/schemas/config/chinese';
import { readChinese } from './read';

const { meanings, values: written } = configSentences();
const translations = readChinese();

describe('meanings of configuration keys in Chinese', () => {
  it('are Chinese, and end without a full stop', () => {
    const odd = meanings
      .map((english) => chineseOf(english) ?? '')
      .filter((chinese) => !/\p{Script=Han}/u.test(chinese) || /[。.,;:]$/.test(chinese));
    assert.deepEqual(odd, []);
  });

  it('keep every number, and every name of a key or of a variable', () => {
    const lost = meanings.flatMap((english) => {
      const chinese = chineseOf(english) ?? '';
      const kept = english.match(/\b(?:\d+(?:\.\d+)*|\w+[._]\w[\w.-]*)/g) ?? [];
      const missing = kept.filter((part) => !chinese.includes(part));
      return missing.length === 0 ? [] : [`${english}: ${missing.join(', ')}`];
    });
    assert.deepEqual(lost, []);
  });

  it('are all in use', () => {
    assert.deepEqual(
      Object.keys(translations.meanings).filter((english) => !meanings.includes(english)),
      [],
    );
  });
});

describe('values of configuration keys in Chinese', () => {
  it('are told where they are words of English, and only there', () => {
    const words = /[\w%)] [a-z(]|^computed/;
    const silent = written.filter((value) => words.test(value) && translations.values[value] === undefined);
    assert.deepEqual(silent, []);
    assert.deepEqual(
      Object.keys(translations.values).filter((value) => !written.includes(value)),
      [],
    );
  });
});
