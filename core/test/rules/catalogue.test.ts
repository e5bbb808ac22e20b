import { strict as assert } from 'node:assert';
import type { Edit, Finding } from '#core/base/findings/finding';
import { render, translate } from '#core/base/messages/message';
import { absolute } from '#core/base/text/tree/place';
import { analyse } from '#core/check/analyse';
import { exampleFiles } from '#core/check/example-files';
import type { RuleExample, RulePage } from '#core/check/read-page';
import { catalogue } from '#core/rules/catalogue';
import type { InputFile } from '#core/workspace/files';
import { edited } from '../check/harm';
import { pagesOf } from '../examples/pages';

/** Most examples put TiDB on the machines of TiKV to stay short. That gives a note, which only its own page must show. */
const sharedMemory = 'resources/memory-on-machine';

function findingsIn(files: readonly InputFile[], example: RuleExample): readonly Finding[] {
  const isOwnPage = pages.some((page) => page.code === sharedMemory && page.example === example);
  return (analyse(files, { language: 'en' }).byFile.get(example.path) ?? []).filter(
    ({ code, severity }) => isOwnPage || code !== sharedMemory || severity !== 'information',
  );
}

const pages = pagesOf(catalogue);
const findings = (example: RuleExample, text: string) => findingsIn(exampleFiles(example, text), example);

const codes = (example: RuleExample, text: string) => [
  ...new Set(findings(example, text).map(({ code }) => code)),
];

/** The same text with a comment behind every line that can bear one. */
const commented = (text: string) => text.replace(/(?<=[^|])\n/g, ' # keep\n');

/** Lines that go, and the comments behind them. */
function linesRemoved({ at: { block, from, to }, newText }: Edit): number {
  return Math.max(0, count(block.text.slice(from, to), '\n') - count(newText, '\n'));
}

const count = (text: string, part: string) => text.split(part).length - 1;

/** The facts that remain after a rule's fix. Five copies in four zones survive a zone, but two of them share one. */
const remainingCodes: Readonly<Record<string, readonly string[]>> = {
  'labels/isolation-no-spare': ['tiup/stand-in'],
  'plan/too-few-nodes': ['tiup/stand-in'],
  'labels/isolation-domains': ['replicas/more-than-domains'],
};

function assertFixed({ code, example }: RulePage, text: string, found: readonly Finding[]): void {
  for (const { edits } of found.flatMap(({ fixes }) => fixes)) {
    assert.ok(edits.length > 0);
    const after = edited(exampleFiles(example, text), edits);
    const fixed = after.find(({ path }) => path === example.path)?.text ?? '';
    assert.deepEqual(
      findingsIn(after, example).map((finding) => finding.code),
      remainingCodes[code] ?? [],
      fixed,
    );
    const linesGone = edits.reduce((sum, edit) => sum + linesRemoved(edit), 0);
    assert.ok(count(fixed, '# keep') >= count(text, '# keep') - linesGone, fixed);
    assert.equal(count(fixed, '\r\n'), text.includes('\r\n') ? count(fixed, '\n') : 0);
  }
}

describe('the catalogue of rules', () => {
  it('names every rule once, by its folder', () => {
    const all = catalogue.map(({ code }) => code);
    assert.deepEqual([...new Set(all)], all);
    for (const code of all) assert.match(code, /^[a-z][a-z0-9-]*\/[a-z][a-z0-9-]*$/);
  });

  for (const rule of pages) {
    describe(rule.code, () => {
      const found = findings(rule.example, rule.example.bad);

      it('is reported for the wrong example, and no other rule is', () => {
        assert.deepEqual([...new Set(found.map(({ code }) => code))], [rule.code]);
      });

      it('is not reported for the right example, and no other rule is', () => {
        assert.deepEqual(codes(rule.example, rule.example.good), []);
      });

      it('has every message in both languages, with every placeholder filled', () => {
        for (const text of [rule.title.en, translate(rule.title, 'zh-cn')]) assert.notEqual(text.trim(), '');
        for (const { message, related, fixes } of found) {
          const said = [message, ...related.map((each) => each.message), ...fixes.map(({ title }) => title)];
          for (const each of said) {
            assert.doesNotMatch(render(each, 'en'), /\{\w+\}|undefined/);
            assert.match(render(each, 'zh-cn'), /./);
            assert.doesNotMatch(render(each, 'zh-cn'), /\{\w+\}|undefined/);
          }
        }
      });

      it('underlines one short token', () => {
        for (const { at } of found) {
          const { from, to } = absolute(at);
          const token = rule.example.bad.slice(from, to);
          assert.ok(token.length > 0 && !token.includes('\n'), JSON.stringify(token));
        }
      });

      if (found.every(({ fixes }) => fixes.length === 0)) return;
      it('is gone after each of its fixes', () => assertFixed(rule, rule.example.bad, found));

      it('is gone after each of its fixes, which keep comments and CRLF @all', () => {
        const { path, bad } = rule.example;
        // JSON has no comments.
        const text = (path.endsWith('.json') ? bad : commented(bad)).replaceAll('\n', '\r\n');
        assertFixed(rule, text, findings(rule.example, text));
      });
    });
  }
});
