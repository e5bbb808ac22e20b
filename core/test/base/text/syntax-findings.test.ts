import assert from 'node:assert/strict';
import { syntaxFindings } from '#core/base/findings/syntax';
import { syntaxCodes } from '#core/base/findings/syntax-codes';
import { render } from '#core/base/messages/message';
import { applyEdits } from '#core/base/text/edit/edit';
import { parseFile } from '#core/base/text/parse';
import { pagesOf } from '../../examples/pages';

/** Text, then: severity, code, sentence, title of the fix. */
const cases: readonly (readonly [string, string])[] = [
  [
    'a：1\n',
    'error yaml/full-width The character “：” only looks like “:”, which YAML needs here. [Replace it by \
“:”]',
  ],
  // White space to YAML, and the end of the file to go-yaml.
  [
    'a: 1\n\t\nb: 2\n',
    'error yaml/tab YAML does not take tabs as indentation: use spaces. [Indent with spaces]',
  ],
  [
    'a:\n  b: 1\n \t# why\n',
    'error yaml/tab YAML does not take tabs as indentation: use spaces. [Indent with spaces]',
  ],
  ['a:\n\tb: 1\n', 'error yaml/tab YAML does not take tabs as indentation: use spaces. [Indent with spaces]'],
  ['a: "x\n', 'error yaml/syntax This quote is never closed. [Close it at the end of the line]'],
  [
    'a: &a [1]\nb:\n  <<: *a\n',
    'error yaml/syntax `<<` takes a map or a list of maps, and this is neither: TiUP and kubectl refuse \
the file.',
  ],
  [
    'a: {<<: }\n',
    'error yaml/syntax `<<` takes a map or a list of maps, and this is neither: TiUP and kubectl refuse \
the file.',
  ],
  [
    'a: 1\na: 2\n',
    'error yaml/duplicate-key The key `a` occurs twice in this mapping; the deployers refuse that.',
  ],
  [
    'a: {{ x }}\n',
    'information yaml/template This is a template: the value of `{{ x }}` is not known and is not checked.',
  ],
];

describe('findings/syntax', () => {
  for (const [text, want] of cases) {
    it(JSON.stringify(text), () => {
      const said = syntaxFindings(parseFile('x.yaml', text)).map((finding) => {
        const fixes = finding.fixes.map(({ title }) => ` [${render(title, 'en')}]`).join('');
        return `${finding.severity} ${finding.code} ${render(finding.message, 'en')}${fixes}`;
      });
      assert.deepEqual(said, [want]);
    });
  }

  for (const { code, severity, example } of pagesOf(syntaxCodes)) {
    it(`${code}: only the wrong example has the finding, and a fix removes it`, () => {
      const findings = (text: string) => syntaxFindings(parseFile(example.path, text));
      const found = findings(example.bad);
      assert.deepEqual(
        found.map((finding) => [finding.code, finding.severity]),
        [[code, severity]],
      );
      assert.deepEqual(findings(example.good), []);
      for (const { edits } of found.flatMap(({ fixes }) => fixes)) {
        assert.deepEqual(findings(applyEdits(example.bad, edits)), []);
      }
    });
  }

  it('says everything in Chinese too', () => {
    const [finding] = syntaxFindings(parseFile('x.yaml', 'a: "x\n'));
    assert.equal(finding && render(finding.message, 'zh-cn'), '此处的引号没有闭合。');
  });
});
