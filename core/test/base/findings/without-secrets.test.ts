import { strict as assert } from 'node:assert';
import { withoutSecrets, writesSecret } from '#core/base/findings/without-secrets';
import { message, render } from '#core/base/messages/message';
import { parseFile } from '#core/base/text/parse';

/** Returns the file, and the place of the first `what` in it. */
function opened(text: string, what: string) {
  const from = text.indexOf(what);
  const at = { block: { path: 'a.yaml', text, start: 0 }, from, to: from + what.length };
  return { file: parseFile('a.yaml', text), at };
}

describe('a finding that quotes a value', () => {
  const rows: readonly (readonly [text: string, at: string, quoted: string, shown: string])[] = [
    ['password: a b', 'a b', 'a b', '• •'],
    ['password: a b', 'password', 'set a b here', 'set • • here'],
    ['token: First,second', 'First', 'first', '•••••'],
    ['user: tidb\npassword: tidb', 'user', 'tidb', 'tidb'],
    ['pasword: password', 'pasword', 'password', 'password'],
    ['secret-acces-key: secret', 'secret-acces-key', 'secret-access-key', 'secret-access-key'],
    ['a: 1', 'a', 'https://me:p/w@host', 'https://••••••@host'],
  ];
  for (const [text, what, quoted, shown] of rows)
    it(`shows ${shown} for ${JSON.stringify(text)}`, () => {
      const { file, at } = opened(text, what);
      const said = message({ en: '{quoted}' }, { quoted });
      const fixes = [{ title: said, safe: true, edits: [] }];
      const related = [{ at, message: said }];
      const found = withoutSecrets(
        { code: 'a/b', severity: 'error', message: said, at, related, fixes },
        file,
      );
      const messages = [found.message, found.related[0]?.message, found.fixes[0]?.title];
      assert.deepEqual(
        messages.map((one) => one && render(one, 'en')),
        [shown, shown, shown],
      );
    });
});

describe('an edit', () => {
  const rows: readonly (readonly [text: string, at: string, newText: string, hasSecret: boolean])[] = [
    ['pasword: word', 'pasword', 'password', false],
    ['token: 1234', '1234', '"1234"', true],
    ['a: 1', 'a: 1', 'b:\n  password: word', true],
    ['user: a\npassword: tidb', 'a', 'tidb', false],
  ];
  for (const [text, what, newText, hasSecret] of rows)
    it(`${hasSecret ? 'writes a' : 'writes no'} secret with ${JSON.stringify(newText)}`, () => {
      const { file, at } = opened(text, what);
      assert.equal(writesSecret([{ at, newText }], new Map([[file.path, file]])), hasSecret);
    });
});
