/** Prints what an editor shows in the files of a folder: the lenses, the inlay hints and the findings. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CodeLens, InlayHint } from 'vscode-languageserver';
import { groupBy } from '#core/base/collections/maps';
import { LanguageClient } from '../../server/test/lsp/language-client';
import { severities } from './case';

/**
 * Opens each YAML file in a language server of this thread, and returns one screen for each. The client cannot refresh
 * what it shows, so the server gives only final answers. Throws if the server logs an error.
 */
export async function editorScreen(folder: string): Promise<string> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.ya?ml$/.test(path))
    .sort();
  const client = await LanguageClient.ready({ here: true, root: pathToFileURL(folder).href });
  try {
    const screens: string[] = [];
    for (const path of paths) {
      const file = join(folder, path);
      const uri = client.openAt(pathToFileURL(file).href, readFileSync(file, 'utf8'));
      screens.push([`$ code ${path}`, ...(await markedLines(client, uri)), ''].join('\n'));
      client.close(uri);
    }
    if (client.logged.length > 0) throw new Error(client.logged.join('\n'));
    return screens.join('\n');
  } finally {
    await client.stop();
  }
}

/** Returns the lines of a file that have a lens, a hint or a finding, each with its number and with those below it. */
async function markedLines(client: LanguageClient, uri: string): Promise<string[]> {
  const lines = client.text(uri).split(/\r?\n/);
  const range = { start: { line: 0, character: 0 }, end: { line: lines.length, character: 0 } };
  const { items: findings } = await client.pull(uri);
  const hints = await client.ask<InlayHint[]>('textDocument/inlayHint', uri, { range });
  const lenses: CodeLens[] = [];
  for (const lens of await client.ask<CodeLens[]>('textDocument/codeLens', uri))
    lenses.push(lens.command ? lens : await client.request<CodeLens>('codeLens/resolve', lens));
  const marks = [
    ...[...groupBy(lenses, (lens) => lens.range.start.line)].map(([line, row]) => ({
      line,
      text: `lens: ${row.map(({ command }) => command?.title).join(' | ')}`,
    })),
    ...hints.map(({ position, label }) => ({ line: position.line, text: `hint: ${label}` })),
    ...findings.map(({ range: { start }, severity = 1, code, message }) => ({
      line: start.line,
      text: `${severities.at(-severity)} ${code}: ${message}`,
    })),
  ].sort((a, b) => a.line - b.line);
  return [...groupBy(marks, ({ line }) => line)].flatMap(([line, own]) => [
    `${String(line + 1).padStart(4)} | ${lines[line]}`.trimEnd(),
    ...own.map(({ text }) => `       ${text}`),
  ]);
}
