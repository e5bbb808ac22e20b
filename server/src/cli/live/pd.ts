/** This module reads the state of a running cluster from its PD. */

import { message } from '#core/base';
import { balancers, type DumpKind, dumpKindByContent, type ImportedDump, type Inventory } from '#core/input';
import type { Progress } from '../progress';
import type { Client } from './client';
import { messages } from './messages';
import { parsePdReply, pdApiPath } from './pd-api';
import { readRegions } from './pd-regions';

export interface PdInventory {
  /** The dumps and facts from which `import` builds its files. */
  readonly inventory: Inventory;
  readonly storeAddresses: readonly string[];
}

/** Reads the dumps that `--state` takes. Throws `LiveError`. */
export async function readPd(client: Client, progress: Progress): Promise<PdInventory> {
  const dumps: ImportedDump[] = [];
  // Returns the JSON at an API path. If `kind` is given, also records the reply as a dump. The dump keeps PD's
  // original text, because PD's ids are too large for JavaScript numbers.
  async function read<Json>(
    path: string,
    isExpected: (json: Json) => boolean,
    kind?: DumpKind,
  ): Promise<Json> {
    const reply = await client.get(pdApiPath + path);
    const json = parsePdReply(client, reply, isExpected);
    if (kind !== undefined) dumps.push({ kind, text: reply.text });
    progress.report();
    return json;
  }
  const isListOrNull = (json: string[] | null) => json === null || Array.isArray(json);
  // The states 0, 1 and 2 are Up, Offline and Tombstone.
  const { stores } = await read<{ stores: { store: { address: string } }[] }>(
    '/stores?state=0&state=1&state=2',
    (json) => json.stores.every(({ store }) => typeof store.address === 'string'),
    'stores',
  );
  const { members } = await read<{ members: { client_urls?: string[] }[] }>(
    '/members',
    (json) => Array.isArray(json.members),
    'members',
  );
  await read('/health', isListOrNull, 'health');
  await read<object>('/config', (json) => 'replication' in json, 'config');
  const rulesReply = await client.get(`${pdApiPath}/config/placement-rule`);
  // Status 412 means that placement rules are disabled. `--state` understands that reply, so it is saved too. Any
  // other reply is validated first.
  if (rulesReply.status !== 412) parsePdReply(client, rulesReply, isListOrNull);
  dumps.push({ kind: 'rules', text: rulesReply.text });
  const runningSchedulers = (await read('/schedulers', isListOrNull)) ?? [];
  await read('/schedulers?status=paused', isListOrNull, 'paused');
  for (const kind of ['evict-leader', 'grant-leader'] as const) {
    const schedulerName = `${kind}-scheduler`;
    if (runningSchedulers.includes(schedulerName))
      await read<object>(
        `/scheduler-config/${schedulerName}/list`,
        (json) => 'store-id-ranges' in json,
        kind,
      );
    // A scheduler that is not running gets a dump without stores.
    else dumps.push({ kind, text: '{"store-id-ranges": {}}\n' });
  }
  for (const kind of balancers) {
    const { text } = await client.get(`${pdApiPath}/schedulers/diagnostic/${kind}-scheduler`);
    // PD answers with an error if it has no report. The empty dump then replaces that of an earlier import.
    dumps.push({ kind, text: dumpKindByContent(text, 0) === kind ? text : 'null\n' });
  }
  const { count } = await read<{ count: number }>('/regions/count', (json) => json.count >= 0);
  const regions = await readRegions(client, count, (regionsRead) =>
    progress.report(Math.min(1, regionsRead / count)),
  );
  if (regions.count > 0) dumps.push({ kind: 'regions', text: regions.text });
  return {
    storeAddresses: stores.map(({ store }) => store.address),
    inventory: {
      dumps,
      hasTls: members.some(({ client_urls }) => String(client_urls).startsWith('https:')),
      warnings: regions.isComplete ? [] : [message(messages.missingRegions)],
    },
  };
}
