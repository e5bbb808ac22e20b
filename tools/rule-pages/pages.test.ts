import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { newestLts, oldestKnown } from '#core/base/facts/versions';
import { languages } from '#core/base/messages/catalogues';
import { translate } from '#core/base/messages/message';
import { severityName } from '#core/check/print-page';
import { readPage } from '#core/check/read-page';
import { documentedRules } from '#core/rules/documented';
import { rulePageOf } from '#server/rule-pages/page-of';
import { pageText } from '#server/rule-pages/page-text';
import { pageFile, rulePages } from './pages';

describe('the pages of rules', () => {
  const files = readdirSync('docs/rules', { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.includes('/'));

  it('exist for each code in English and Chinese', () => {
    const wanted = documentedRules.flatMap(({ code }) => [pageFile(code, 'en'), pageFile(code, 'zh-cn')]);
    assert.deepEqual(
      wanted.filter((path) => !files.includes(path)),
      [],
    );
  });

  it('each belong to a code and a language', () => {
    const known = new Set(documentedRules.flatMap(({ code }) => languages.map((tag) => pageFile(code, tag))));
    assert.deepEqual(
      files.filter((path) => !known.has(path)),
      [],
    );
  });

  it('begin with the title, the code and the severity, and then give a reason', () => {
    for (const language of languages) {
      for (const rule of documentedRules) {
        const { code, title, severity } = rule;
        const text = pageText(code, language);
        if (text === undefined) continue;
        const head = [`# ${translate(title, language)}`, `\`${code}\` · ${severityName(severity, language)}`];
        assert.deepEqual(text.split('\n\n', 2), head, pageFile(code, language));
        assert.notEqual(rulePageOf(rule, language).why, '', pageFile(code, language));
      }
    }
  });

  it('have two examples and a source, and no section that `explain` would leave out', () => {
    for (const rule of documentedRules) {
      const { code, example, sources, liveCheck } = rulePageOf(rule, 'en');
      const sections = ['Wrong', 'Right', ...(liveCheck ? ['On a running cluster'] : []), 'Sources'];
      assert.deepEqual(pageText(code, 'en')?.match(/(?<=^## ).+/gm), sections, code);
      assert.ok(example.bad !== example.good && sources.length > 0 && !('' in example.beside), code);
    }
  });

  it('take only the reason from a translation, and the English one without it', () => {
    for (const rule of documentedRules) {
      const english = rulePageOf(rule, 'en');
      const chinese = rulePageOf(rule, 'zh-cn');
      assert.match(chinese.why, /\p{Script=Han}/u, rule.code);
      assert.deepEqual({ ...chinese, why: english.why }, english);
      assert.deepEqual(readPage(rule, pageText(rule.code, 'en') ?? '', undefined), english);
    }
  });

  it('name the releases whose settings are known', () => {
    for (const language of ['en', 'zh-cn'] as const) {
      const [reason = ''] = pageText('versions/not-known', language)?.split('\n## ') ?? [];
      assert.deepEqual(reason.match(/v\d+(?:\.\d+)+/g), [oldestKnown, newestLts]);
    }
  });
});

describe('the rule reference', () => {
  const pages = [...rulePages()];

  for (const [path, text] of pages) {
    it(`is up to date in ${path}`, () => {
      assert.ok(readFileSync(path, 'utf8') === text, 'run `npm run docs:rules`');
    });
  }
});
