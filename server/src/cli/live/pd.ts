/** This module reads the state of a running cluster from its PD. */

import { message } from '#core/base';
import type { DumpKind, ImportedDump, Inventory } from '#core/input';
import type { Progress } from '../progress';
import type { Client } from './client';
import { messages } from './messages';
import { pdApi, pdJson } from './pd-api';
import { readRegions } from './pd-regions';

export interface PdInventory {
  readonly inventory: Inventory;
  readonly storeAddresses: readonly string[];
}

/** Reads the dumps that `--state` takes. Throws `LiveError`. */
export async function readPd(client: Client, progress: Progress): Promise<PdInventory> {
  const dumps: ImportedDump[] = [];
  // A dump keeps PD's original text, because PD's ids are too large for JavaScript numbers.
  async function read<Json>(
    path: string,
    isExpected: (json: Json) => boolean,
    kind?: DumpKind,
  ): Promise<Json> {
    const reply = await client.get(pdApi + path);
    const json = pdJson(client, reply, isExpected);
    if (kind !== undefined) dumps.push({ kind, text: reply.text });
    progress.reached();
    return json;
  }
  const isList = (json: string[] | null) => json === null || Array.isArray(json);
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
  await read('/health', isList, 'health');
  await read<object>('/config', (json) => 'replication' in json, 'config');
  const rules = await client.get(`${pdApi}/config/placement-rule`);
  // Status 412 means that placement rules are disabled. `--state` understands that reply.
  if (rules.status !== 412) pdJson(client, rules, isList);
  dumps.push({ kind: 'rules', text: rules.text });
  const running = (await read('/schedulers', isList)) ?? [];
  await read('/schedulers?status=paused', isList, 'paused');
  for (const kind of ['evict-leader', 'grant-leader'] as const) {
    const name = `${kind}-scheduler`;
    if (running.includes(name))
      await read<object>(`/scheduler-config/${name}/list`, (json) => 'store-id-ranges' in json, kind);
    else dumps.push({ kind, text: '{"store-id-ranges": {}}\n' });
  }
  const { count } = await read<{ count: number }>('/regions/count', (json) => json.count >= 0);
  const regions = await readRegions(client, count, (done) => progress.reached(Math.min(1, done / count)));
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
