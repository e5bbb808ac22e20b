/** Checks the form of the manual. The pages of the rules are not part of it. */
import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { findDocumentedRule } from '#core/rules/documented';
import { commands } from '../server/src/cli/commands';

const pages = ['docs', 'docs/guide', 'docs/concepts', 'docs/reference', 'docs/internals']
  .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  .filter((path) => path.endsWith('.md'))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

const jobPages = pages.filter(({ path }) => /^docs\/guide\/(?!install|tutorial|troubleshooting)/.test(path));

describe('the manual', () => {
  it('shows each command on the page of a job, and the language server on its own page', () => {
    const serverPages = pages.filter(({ path }) => path === 'docs/reference/language-server.md');
    const isShown = (name: string) =>
      (name === 'lsp' ? serverPages : jobPages).some(({ text }) =>
        new RegExp(`regionwise ${name}\\b`).test(text),
      );
    assert.deepEqual(
      commands.map(({ name }) => name).filter((name) => !isShown(name)),
      [],
    );
  });

  it('has at most 45,000 words for users', () => {
    const words = pages
      .filter(({ path }) => !path.startsWith('docs/internals/'))
      .flatMap(({ text }) => text.match(/\S+/g) ?? []);
    assert.ok(words.length <= 45_000, `It has ${words.length} words.`);
  });

  it('names no private message of the language server', () => {
    assert.doesNotMatch(readFileSync('docs/reference/language-server.md', 'utf8'), /regionwise\//);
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
      .filter(({ path }) => /^docs\/reference\/(?!accuracy)/.test(path))
      .filter(({ text }) => !/^(<!--.*-->\n)?# .+\n\n```/.test(text))
      .map(({ path }) => path);
    assert.deepEqual(withoutExample, []);
  });

  it('shows an example on the page of each job, before its first section', () => {
    const withoutExample = jobPages.filter(({ text }) => !text.split('\n## ')[0]?.includes('```'));
    assert.deepEqual(
      withoutExample.map(({ path }) => path),
      [],
    );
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
