import { setTimeout as pause } from 'node:timers/promises';
import type { CodeLens } from 'vscode-languageserver';
import { LanguageClient } from '../../../server/test/lsp/language-client';
import { nearlyFull } from '../../../server/test/lsp/work/nearly-full';
import type { Build } from '../builds';
import type { Figure } from '../figures';
import { lookMs } from '../language-server';

const folder = 'file:///verdict/';
const opens = 3;

/** The edits of the labels of one store. Each text is new, so no cache has seen it. */
const renames = ['h3-3x', 'h3-3xy', 'h3-9', 'tikv-7', 'tikv-71'].map((host) => `rack: r3, host: ${host} `);
const moves = ['r1', 'r2', 'r4', 'r5'].map((rack) => `rack: ${rack}, host: tikv-71 `);

/** Measures the wait for the verdict lens of 30 nearly full stores with a plan file, with and without saved stores. */
export async function measureVerdictLens({ server }: Build): Promise<Figure[]> {
  const saved = nearlyFull(30, 0.66);
  const planned = {
    'topology.yaml': saved['topology.yaml'],
    'topology.plan.yaml': saved['topology.plan.yaml'].replace('workload:\n', 'workload:\n  data: 40 TB\n'),
  };
  return [
    ...(await waitsIn(server, planned, '30 stores')),
    ...(await waitsIn(server, saved, '30 saved stores')),
  ];
}

async function waitsIn(
  script: string,
  texts: { readonly 'topology.yaml': string },
  name: string,
): Promise<Figure[]> {
  const files = new Map(Object.entries(texts).map(([path, text]) => [folder + path, text]));
  const [opened, edited]: [number[], number[]] = [[], []];
  for (let run = 1; run <= opens; run++) {
    const client = await LanguageClient.ready({
      script,
      files,
      capabilities: { workspace: { codeLens: { refreshSupport: true } } },
      initializationOptions: { showsVerdict: true },
    });
    const fromMs = performance.now();
    const uri = client.openAt(`${folder}topology.yaml`, texts['topology.yaml']);
    await verdictLens(client, uri);
    opened.push(performance.now() - fromMs);
    let labels = 'rack: r3, host: h3-3 ';
    for (const next of run === opens ? [...renames, ...moves] : []) {
      await pause(edited.length === 0 ? 2 * lookMs : lookMs);
      const editMs = performance.now();
      client.edit(uri, labels, next);
      await verdictLens(client, uri);
      edited.push(performance.now() - editMs);
      labels = next;
    }
    await client.stop();
  }
  const [renamed, moved] = [edited.slice(0, renames.length), edited.slice(renames.length)];
  return [
    {
      name: `the verdict lens after a host label is retyped, ${name}`,
      unit: 'ms',
      aim: 100,
      values: renamed,
    },
    { name: 'the same after a store gets another zone', unit: 'ms', aim: 100, values: moved },
    { name: 'the same for a file just opened', unit: 'ms', values: opened },
  ];
}

/** Asks for the lenses at once, and waits for the titles of the verdicts. */
async function verdictLens(client: LanguageClient, uri: string): Promise<void> {
  const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
  const [first] = await Promise.all(
    lenses.flatMap((lens) => (lens.command ? [] : client.request<CodeLens>('codeLens/resolve', lens))),
  );
  if (!/^[✓▲✕?]/.test(first?.command?.title ?? '')) throw new Error('There is no verdict lens.');
}
