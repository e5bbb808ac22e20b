import { strict as assert } from 'node:assert';
import { message, render } from '#core/base/messages/message';
import { escapeHiddenCharacters, sanitize, sanitizeLine } from '#core/base/messages/sanitize';

/** What a file says, and what a reader sees of it. */
const rows: readonly (readonly [what: string, text: string, shown: string])[] = [
  ['words', 'zone=z1 机房 é ’', 'zone=z1 机房 é ’'],
  ['tabs and line ends', 'a\tb\n', 'a\tb\n'],
  ['emoji and joined letters', '👩‍🚀 می‌خواهم', '👩‍🚀 می‌خواهم'],
  ['a colour', '\u001b[31mred', '\ufffd[31mred'],
  ['a command of one character', '\u009b2J', '\ufffd2J'],
  ['a line that writes over itself', 'error\rfine', 'error\ufffdfine'],
  ['another order', 'a\u202eb\u2066c\u200fd', 'a\ufffdb\ufffdc\ufffdd'],
  ['a name that looks like another', 'z1\u200b z\u00ad1', 'z1\ufffd z\ufffd1'],
  ['letters carried along unseen', 'a\u{e0041}', 'a\ufffd\ufffd'],
];

describe('a text of a user', () => {
  for (const [what, text, shown] of rows) {
    it(`is shown with ${what}`, () => {
      assert.equal(sanitize(text), shown);
      assert.equal(text.length, shown.length, 'columns stay');
      assert.equal(JSON.parse(escapeHiddenCharacters(JSON.stringify(text))), text);
      assert.equal(
        escapeHiddenCharacters(JSON.stringify(text)),
        sanitize(escapeHiddenCharacters(JSON.stringify(text))),
      );
    });
  }

  it('has its line breaks replaced inside a message', () => {
    assert.equal(sanitizeLine('a\r\n::error::b'), 'a ::error::b');
    const template = { en: '{name}:\n{inner}' };
    const inner = message({ en: '“{name}”' }, { name: 'b\n\u0007' });
    assert.equal(render(message(template, { name: 'a\nb', inner }), 'en'), 'a b:\n“b \ufffd”');
  });
});
