/** This module reads the state of a running cluster from its PD. */

import { type Message, message } from '#core/base';
import {
  balancers,
  type DumpKind,
  dumpCommands,
  dumpKindByContent,
  type ImportedDump,
  type Inventory,
} from '#core/input';
import type { ProgressLine } from '../progress';
import { type HttpClient, LiveError } from './client';
import { messages } from './messages';
import { parsePdReply, pdApiPath } from './pd-api';
import { readRegions } from './pd-regions';

export interface PdInventory {
  /** The dumps and facts from which `import` builds its files. */
  readonly inventory: Inventory;
  readonly storeAddresses: readonly string[];
}

/** After this many requests without any reply, the others are not sent, because each would wait for its timeout. */
const maxUnanswered = 2;

/**
 * Reads the dumps that `--state` takes. Throws `LiveError`. With `allowsGaps`, a failed request becomes a warning,
 * unless PD answers none.
 */
export async function readPd(
  client: HttpClient,
  progress: ProgressLine,
  allowsGaps: boolean,
): Promise<PdInventory> {
  const dumps: ImportedDump[] = [];
  const warnings: Message[] = [];
  const errors: LiveError[] = [];
  // Returns what `request` returns, or undefined if that part may be left out.
  async function part<T>(kind: DumpKind, request: () => Promise<T>): Promise<T | undefined> {
    try {
      const unanswered = errors.filter(
        ({ problem: { template } }) => template === messages.timeout || template === messages.unreachable,
      );
      if (unanswered.length >= maxUnanswered) throw unanswered[0];
      return await request();
    } catch (error) {
      if (!allowsGaps || !(error instanceof LiveError)) throw error;
      // At the first request, any other error means a wrong address or no access.
      if (kind === 'stores' && error.problem.template !== messages.unexpectedStatus) throw error;
      errors.push(error);
      const command = dumpCommands[kind].replace(' --out=', '');
      warnings.push(message(messages.leftOut, { command, problem: error.problem }));
      return undefined;
    }
  }
  // Returns the JSON at an API path, and records the reply as a dump. The dump keeps PD's original text, because PD's
  // ids are too large for JavaScript numbers.
  const read = <Json>(path: string, isExpected: (json: Json) => boolean, kind: DumpKind) =>
    part(kind, async () => {
      const reply = await client.get(pdApiPath + path);
      // Status 412 means that placement rules are disabled. `--state` understands that reply, so it is saved too.
      const json =
        kind === 'rules' && reply.status === 412 ? undefined : parsePdReply(client, reply, isExpected);
      // An import has the list of schedulers in PD's settings.
      if (kind !== 'schedulers' || allowsGaps) dumps.push({ kind, text: reply.text });
      progress.report();
      return json;
    });
  const isListOrNull = (json: string[] | null) => json === null || Array.isArray(json);
  // The states 0, 1 and 2 are Up, Offline and Tombstone.
  const storeList = await read<{ stores: { store: { address: string } }[] }>(
    '/stores?state=0&state=1&state=2',
    (json) => json.stores.every(({ store }) => typeof store.address === 'string'),
    'stores',
  );
  const memberList = await read<{ members: { client_urls?: string[] }[] }>(
    '/members',
    (json) => Array.isArray(json.members),
    'members',
  );
  await read('/health', isListOrNull, 'health');
  await read<object>('/config', (json) => 'replication' in json, 'config');
  if (dumps.length === 0) throw errors[0];
  await read('/config/placement-rule', isListOrNull, 'rules');
  const schedulers = await read('/schedulers', isListOrNull, 'schedulers');
  if (allowsGaps && (schedulers === null || schedulers?.length === 0))
    warnings.push(message(messages.noSchedulers));
  await read('/schedulers?status=paused', isListOrNull, 'paused');
  for (const kind of ['evict-leader', 'grant-leader'] as const) {
    const name = `${kind}-scheduler`;
    const isListed =
      schedulers?.includes(name) ??
      (schedulers === undefined &&
        dumps.some((dump) => dump.kind === 'config' && String(dump.text).includes(`"${kind}"`)));
    if (isListed)
      await read<object>(`/scheduler-config/${name}/list`, (json) => 'store-id-ranges' in json, kind);
    // A scheduler that is not running gets a dump without stores.
    else dumps.push({ kind, text: '{"store-id-ranges": {}}\n' });
  }
  for (const kind of balancers) {
    const reply = await part(kind, () => client.get(`${pdApiPath}/schedulers/diagnostic/${kind}-scheduler`));
    // PD answers with an error if it has no report. The empty dump then replaces that of an earlier import.
    dumps.push({ kind, text: reply && dumpKindByContent(reply.text, 0) === kind ? reply.text : 'null\n' });
  }
  await part('regions', async () => {
    const reply = await client.get(`${pdApiPath}/regions/count`);
    const { count } = parsePdReply<{ count: number }>(client, reply, (json) => json.count >= 0);
    const regions = await readRegions(client, count, (regionsRead) =>
      progress.report(Math.min(1, regionsRead / count)),
    );
    if (regions.count > 0) dumps.push({ kind: 'regions', text: regions.text });
    if (!regions.isComplete) warnings.push(message(messages.missingRegions));
  });
  return {
    storeAddresses: storeList?.stores.map(({ store }) => store.address) ?? [],
    inventory: {
      dumps,
      hasTls:
        memberList?.members.some(({ client_urls }) => String(client_urls).startsWith('https:')) ?? false,
      warnings,
    },
  };
}
