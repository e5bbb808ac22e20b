/** Checks the form of the manual. The pages of the rules are not part of it. */
import { strict as assert } from 'node:assert';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { findDocumentedRule } from '#core/rules/documented';
import { commands } from '../server/src/cli/commands';

const pages = ['docs', 'docs/guide', 'docs/concepts', 'docs/reference', 'docs/internals']
  .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  .filter((path) => path.endsWith('.md'))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

describe('the manual', () => {
  it('has a reference page for each command', () => {
    const missing = commands
      .map(({ name }) => `docs/reference/${name === 'lsp' ? 'language-server' : name}.md`)
      .filter((path) => !existsSync(path));
    assert.deepEqual(missing, []);
  });

  it('quotes only messages of the product on the page about troubleshooting', () => {
    // The keys of a catalogue are the English messages.
    const messages = [
      'core/locales/zh-cn.json',
      'extension/l10n/bundle.l10n.zh-cn.json',
      'server/bin/regionwise.mjs',
    ].flatMap((path) => readFileSync(path, 'utf8').split('\n'));
    const quotes = [
      ...readFileSync('docs/guide/troubleshooting.md', 'utf8').matchAll(/^\| `([^`]+)` \|/gm),
    ].map(([, quote = '']) => quote);
    const isPrinted = (quote: string) =>
      messages.some((message) => quote.split('…').every((part) => message.includes(part.trim())));
    assert.notEqual(quotes.length, 0);
    assert.deepEqual(
      quotes.filter((quote) => !isPrinted(quote)),
      [],
    );
  });

  it('opens each reference page with an example, except the tables of measurements', () => {
    const withoutExample = pages
      .filter(({ path }) => /^docs\/reference\/(?!accuracy|performance)/.test(path))
      .filter(({ text }) => !/^(<!--.*-->\n)?# .+\n\n```/.test(text))
      .map(({ path }) => path);
    assert.deepEqual(withoutExample, []);
  });

  it('names only rules that exist', () => {
    const families = new Set(readdirSync('docs/rules'));
    const codes = pages
      .flatMap(({ text }) => [...text.matchAll(/`(([a-z0-9-]+)\/[a-z0-9-]+)`/g)])
      .flatMap(([, code = '', family = '']) => (families.has(family) ? [code] : []));
    assert.notEqual(codes.length, 0);
    assert.deepEqual(
      codes.filter((code) => findDocumentedRule(code) === undefined),
      [],
    );
  });
});
