import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { documented } from '#core/rules/documented';
import { rulePage } from '#server/lsp/rule-page';
import { rulePages } from './pages';

describe('the rule reference', () => {
  const pages = [...rulePages()];

  for (const [path, text] of pages) {
    it(`is up to date in ${path}`, () => {
      assert.ok(readFileSync(path, 'utf8') === text, 'run `npm run docs:rules`');
    });
  }

  it('has the heading that each finding links to', () => {
    const headings = new Map<string | undefined, string>(
      pages.flatMap(([path, text]) =>
        [...text.matchAll(/^## (.+)$/gm)].map(([, heading = '']) => [
          `${path}#${heading.toLowerCase().replace(/[/.]/g, '')}`,
          heading,
        ]),
      ),
    );
    for (const language of ['en', 'zh-cn'] as const) {
      for (const { code } of documented) {
        const link = rulePage(code, { rulePages: undefined }, language);
        assert.equal(headings.get(link?.split('/blob/main/')[1]), code);
      }
    }
  });
});
