import { setTimeout as pause } from 'node:timers/promises';
import { LanguageClient } from '../../../server/test/lsp/language-client';
import { nearlyFull } from '../../../server/test/lsp/work/nearly-full';
import type { Build } from '../builds';
import type { Figure } from '../figures';

/** Types in 30 nearly full stores with a plan file and saved `pd-ctl` output. */
export async function measureNearlyFull({ server }: Build): Promise<Figure[]> {
  const [folder, texts] = ['file:///nearly-full/', nearlyFull(30, 0.66)];
  const files = new Map(Object.entries(texts).map(([path, text]) => [folder + path, text]));
  const client = await LanguageClient.ready({ script: server, files });
  const uri = client.openAt(`${folder}topology.yaml`, texts['topology.yaml']);
  const lenses = async () => JSON.stringify(await client.ask('textDocument/codeLens', uri));
  await lenses();
  await pause(5000);
  if (!/(Add|Needs) \d+ TiKV/.test(await lenses())) throw new Error('The cluster has no shortage.');
  const time = async (
    count: number,
    from: string,
    to: (index: number) => string,
    then?: () => Promise<unknown>,
  ) => {
    const values: number[] = [];
    for (let index = 0; index < count; index++) {
      const startMs = performance.now();
      await client.diagnostics(uri, client.edit(uri, index === 0 ? from : to(index - 1), to(index)));
      await then?.();
      values.push(performance.now() - startMs);
      // A fast typist presses ten keys a second.
      await pause(then ? 1500 : 100);
    }
    return values;
  };
  const afterComment = await time(3, 'pd_servers:', (index) => `# ${index}\npd_servers:`, lenses);
  const keys = await time(40, 'h3-3 ', (index) => `h3-3${index} `);
  const afterLabel = await time(3, 'h2-2 ', (index) => `h2-2${index} `, lenses);
  await client.stop();
  return [
    { name: 'a key in a label to the diagnostics, 30 nearly full stores', unit: 'ms', aim: 30, values: keys },
    { name: 'the same to all sizing lenses', unit: 'ms', values: afterLabel },
    { name: 'a key in a comment to all sizing lenses', unit: 'ms', values: afterComment },
  ];
}
