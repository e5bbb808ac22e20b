import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { InlayHint } from 'vscode-languageserver';
import { LanguageClient } from './language-client';

const range = { start: { line: 0, character: 0 }, end: { line: 999, character: 0 } };

describe('an odd store in the editor', () => {
  let client: LanguageClient;
  before(async () => {
    client = await LanguageClient.ready();
  });
  after(() => client.stop());

  for (const [recording, expected, drawsDisk, tag = ''] of [
    ['healthy-even-1', /^$/, false],
    ['evict-leader-1', /^- .*host: .* ▲ a forgotten evict-leader-scheduler$/, false, ' @all'],
    ['compression-1', /^- .*host: .* ▲ is .* full.*: data that compresses worse$/, true],
  ] as const)
    it(`shows what was planted in ${recording}${tag}`, async () => {
      const path = resolve('server/test/acceptance/why', recording, 'topology.yaml');
      const text = readFileSync(path, 'utf8');
      const uri = client.openAt(pathToFileURL(path).href, text);
      const { html } = await client.ask<{ html: string }>('regionwise/report', uri, { uri });
      const hints = await client.ask<InlayHint[]>('textDocument/inlayHint', uri, { range });
      const shown = hints.map(({ position, label }) => `${text.split('\n')[position.line]?.trim()} ${label}`);
      assert.match(shown.join('\n'), expected);
      assert.equal(html.includes('class="odd-stores"'), hints.length > 0);
      assert.equal(html.includes('What fills the disk of'), drawsDisk);
    });
});
