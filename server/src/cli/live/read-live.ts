/** This module implements `import --pd URL --prometheus URL`. */

import { resolve } from 'node:path';
import { message, render } from '#core/base';
import {
  asPartial,
  fitsQuery,
  type Inventory,
  type MeasureOptions,
  measureCluster,
  queryPath,
  type Read,
  readPasted,
  readReply,
} from '#core/input';
import type { InputFile } from '#core/workspace';
import { reasonOf } from '../../files/read-text';
import type { Call, FlagValues } from '../command';
import { readAtMost } from '../files/bounded';
import { Progress } from '../progress';
import { Client, type ClientOptions, LiveError } from './client';
import { type Endpoint, readEndpoint } from './endpoint';
import { defaultDays, defaultTimeoutSeconds } from './flags';
import { messages } from './messages';
import { readPd } from './pd';

type LiveCall = Pick<Call, 'flags' | 'language' | 'terminal'>;

/** The limit of `--days`: ten years. A longer history would only send many empty queries. */
const daysMost = 3650;
/** The size limit of a certificate file. The bundle of all public CAs is about 200 KB. */
const certificateBytesMost = 8 * 2 ** 20;

/** Reads the servers of `--pd` and `--prometheus`. Without these flags, returns an empty list and uses no network. */
export async function readLive(call: LiveCall, files: readonly InputFile[]): Promise<NonNullable<Read>> {
  const { flags, language, terminal } = call;
  try {
    checkFlags(flags);
    const [pd, prometheus] = (['pd', 'prometheus'] as const).map((flag) => {
      const text = flags.text(flag);
      const endpoint = text === undefined ? undefined : readEndpoint(flag, text, terminal.env);
      if (endpoint !== undefined && 'template' in endpoint) throw new LiveError(endpoint);
      return endpoint;
    });
    const tls = await readCertificates(call, [pd, prometheus]);
    const options = { tls, timeoutSeconds: flags.number('timeout') ?? defaultTimeoutSeconds };
    const visit = async <Result>(
      endpoint: Endpoint,
      read: (client: Client, progress: Progress) => Promise<Result>,
    ) => {
      const client = new Client(endpoint, options);
      const what = render(message(messages.reading, { address: endpoint.address }), language);
      return read(client, new Progress(what, terminal)).finally(() => client.close());
    };
    const fromPd = pd && (await visit(pd, readPd));
    const parts = fromPd === undefined ? [] : [fromPd.inventory];
    if (prometheus !== undefined) {
      const days = Math.min(flags.number('days') ?? defaultDays, daysMost);
      const listsTidb = fromPd !== undefined && !files.some(hasTidb);
      const wanted = { cluster: flags.text('cluster'), days, stores: fromPd?.storeAddresses, listsTidb };
      parts.push(
        ...(await visit(prometheus, (client, progress) => readPrometheus(client, progress, wanted))),
      );
    }
    return { ok: true, result: parts };
  } catch (error) {
    if (error instanceof LiveError) return { ok: false, problem: error.problem };
    throw error;
  }
}

/** Returns true if a file lists TiDB servers. Pasted output has their SQL ports, which Prometheus lacks. */
function hasTidb({ text }: InputFile): boolean {
  const read = readPasted(text);
  return (
    read?.ok === true && read.result.some(({ nodes }) => nodes?.some((node) => node.component === 'tidb'))
  );
}

/** The dependencies between flags. Each flag requires at least one of the flags in its list. */
const needs = [
  ['cluster', ['prometheus']],
  ['days', ['prometheus']],
  ['timeout', ['pd', 'prometheus']],
  ['update', ['output']],
  ['cert', ['key']],
  ['key', ['cert']],
] as const;

function checkFlags(flags: FlagValues): void {
  for (const [flag, others] of needs) {
    if (!flags.has(flag) || others.some((other) => flags.has(other))) continue;
    const other = others.map((name) => `--${name}`).join(' / ');
    throw new LiveError(message(messages.needsFlag, { flag, other }));
  }
}

async function readCertificates(
  { flags, terminal }: LiveCall,
  endpoints: readonly (Endpoint | undefined)[],
): Promise<ClientOptions['tls']> {
  const tls: Record<string, Buffer> = {};
  for (const [name, flag] of Object.entries({ ca: 'cacert', cert: 'cert', key: 'key' })) {
    const path = flags.text(flag);
    if (path === undefined) continue;
    if (!endpoints.some((endpoint) => endpoint?.address.startsWith('https:')))
      throw new LiveError(message(messages.needsHttps));
    const read = await readAtMost(resolve(terminal.cwd, path), certificateBytesMost).catch(reasonOf);
    if (typeof read !== 'object')
      throw new LiveError(message(messages.unreadableFile, { flag, reason: read ?? 'EFBIG' }));
    tls[name] = read;
  }
  return tls;
}

async function readPrometheus(
  client: Client,
  progress: Progress,
  options: MeasureOptions,
): Promise<readonly Inventory[]> {
  const work = measureCluster(options);
  let step = work.next();
  let partial: string | undefined;
  while (step.done !== true) {
    const reply = await client.get(queryPath(step.value));
    const read = reply.status === 200 ? readReply(reply.text) : undefined;
    if (read === undefined) throw client.unexpected(reply, 'Prometheus');
    if (!fitsQuery(read, step.value)) throw client.error(messages.notAsked);
    partial ??= read.partial;
    progress.reached();
    step = work.next(read.series);
  }
  const reason = partial === undefined ? undefined : client.excerpt(partial);
  if (step.value.ok)
    return step.value.result.map((part) => (reason === undefined ? part : asPartial(part, reason)));
  const { problem } = step.value;
  throw reason === undefined
    ? new LiveError(problem)
    : client.error(messages.afterPartial, { problem, reason });
}
