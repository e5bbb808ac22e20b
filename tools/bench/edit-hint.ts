import { setTimeout as pause } from 'node:timers/promises';
import type { InlayHint } from 'vscode-languageserver';
import { LanguageClient } from '../../server/test/lsp/language-client';
import type { Figure } from './figures';
import { topology } from './topologies';

const range = { start: { line: 0, character: 0 }, end: { line: 20, character: 0 } };
const capacities = ['1TB', '300GB', '400GB', '500GB', '600GB', '700GB', '800GB', '2TB', '3TB', '4TB'];

/** From the diagnostics of an edit to its hint. The first hint also starts the worker and judges the old text. */
export async function measureEditHint(): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const [tikv, aim] of [
    [30, 300],
    [150, 600],
  ] as const) {
    const client = await LanguageClient.ready({ alone: true });
    const uri = client.open(topology({ pd: 3, tidb: 3, tikv }, -1));
    const values: number[] = [];
    for (const [index, capacity] of capacities.slice(1).entries()) {
      await pause(500);
      await client.diagnostics(uri, client.edit(uri, capacities[index] ?? '', capacity));
      const from = performance.now();
      const hints = await client.ask<InlayHint[]>('textDocument/inlayHint', uri, { range });
      values.push(performance.now() - from);
      if (!hints.some(({ label }) => String(label).includes('room')))
        throw new Error('The edit has no hint.');
    }
    await client.stop();
    figures.push(
      { name: `diagnostics to the hint of an edit, ${tikv} stores`, unit: 'ms', aim, values },
      { name: 'the first of them', unit: 'ms', values: values.slice(0, 1) },
    );
  }
  return figures;
}
