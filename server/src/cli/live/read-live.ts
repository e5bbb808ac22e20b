/** This module implements `import --pd URL --prometheus URL`, and asks PD for `why` and `maintenance`. */

import { message, render } from '#core/base';
import {
  asPartial,
  fitsQuery,
  type Inventory,
  type InventoryResult,
  type MeasureOptions,
  measureCluster,
  queryPath,
  readPasted,
  readReply,
} from '#core/input';
import type { InputFile } from '#core/workspace';
import { errorCodeOrMessage } from '../../files/read-text';
import type { Call, FlagValues } from '../command';
import { readAtMost } from '../files/bounded';
import { absolutePath } from '../files/location';
import { ProgressLine } from '../progress';
import { type ClientOptions, HttpClient, LiveError } from './client';
import { type Endpoint, readEndpoint } from './endpoint';
import { defaultDays, defaultTimeoutSeconds } from './flags';
import { messages } from './messages';
import { readPd } from './pd';

type LiveCall = Pick<Call, 'flags' | 'language' | 'terminal'>;

/** The limit of `--days`: ten years. A longer history would only send many empty queries. */
const maxDays = 3650;
/** The size limit of a certificate file. The bundle of all public CAs is about 200 KB. */
const maxCertificateBytes = 8 * 2 ** 20;

/**
 * Queries the servers given by `--pd` and `--prometheus`, and returns inventories: the facts that each reports about
 * the cluster. `files` are the other inputs of the import. With neither flag, it returns an empty list and uses no
 * network.
 */
export async function readLive(
  call: LiveCall,
  files: readonly InputFile[],
  command: 'import' | 'why' | 'maintenance' = 'import',
): Promise<NonNullable<InventoryResult>> {
  const { flags, language, terminal } = call;
  try {
    checkFlagDependencies(flags, command === 'import' ? importDependencies : pdDependencies);
    const [pd, prometheus] = (['pd', 'prometheus'] as const).map((flag) => {
      const text = flags.text(flag);
      const endpoint =
        text === undefined
          ? undefined
          : readEndpoint(flag, text, terminal.env, flags.has('allow-http-credentials'));
      // An invalid URL gives a `Message` instead of an endpoint.
      if (endpoint !== undefined && 'template' in endpoint) throw new LiveError(endpoint);
      return endpoint;
    });
    const tls = await readCertificates(call, [pd, prometheus]);
    const options = { tls, timeoutSeconds: flags.number('timeout') ?? defaultTimeoutSeconds };
    const withClient = async <Result>(
      endpoint: Endpoint,
      read: (client: HttpClient, progress: ProgressLine) => Promise<Result>,
    ) => {
      const client = new HttpClient(endpoint, options);
      const progressLabel = render(message(messages.reading, { address: endpoint.address }), language);
      return read(client, new ProgressLine(progressLabel, terminal)).finally(() => client.close());
    };
    const fromPd =
      pd && (await withClient(pd, (client, progress) => readPd(client, progress, command === 'why')));
    const inventories = fromPd === undefined ? [] : [fromPd.inventory];
    if (prometheus !== undefined) {
      const days = Math.min(flags.number('days') ?? defaultDays, maxDays);
      // PD does not list the TiDB servers. If no file lists them either, take them from Prometheus.
      const shouldListTidb = fromPd !== undefined && !files.some(hasTidb);
      const measureOptions = {
        cluster: flags.text('cluster'),
        days,
        stores: fromPd?.storeAddresses,
        listsTidb: shouldListTidb,
      };
      inventories.push(
        ...(await withClient(prometheus, (client, progress) =>
          readPrometheus(client, progress, measureOptions),
        )),
      );
    }
    return { ok: true, result: inventories };
  } catch (error) {
    if (error instanceof LiveError) return { ok: false, problem: error.problem };
    throw error;
  }
}

/**
 * Returns true if a file has pasted output that lists TiDB servers. Such a list is preferred to Prometheus's, because
 * it has the servers' SQL ports.
 */
function hasTidb({ text }: InputFile): boolean {
  const pasted = readPasted(text);
  return (
    pasted?.ok === true && pasted.result.some(({ nodes }) => nodes?.some((node) => node.component === 'tidb'))
  );
}

/** The dependencies between flags. Each flag requires at least one of the flags in its list. */
type FlagDependencies = readonly (readonly [string, readonly string[]])[];

const certificateDependencies: FlagDependencies = [
  ['cert', ['key']],
  ['key', ['cert']],
];

/** The dependencies for a command that reads only PD. */
const pdDependencies: FlagDependencies = [['timeout', ['pd']], ...certificateDependencies];

const importDependencies: FlagDependencies = [
  ['cluster', ['prometheus']],
  ['days', ['prometheus']],
  ['timeout', ['pd', 'prometheus']],
  ['update', ['output']],
  ...certificateDependencies,
];

function checkFlagDependencies(flags: FlagValues, dependencies: FlagDependencies): void {
  for (const [flag, requiredFlags] of dependencies) {
    if (!flags.has(flag) || requiredFlags.some((other) => flags.has(other))) continue;
    const other = requiredFlags.map((name) => `--${name}`).join(' / ');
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
    const bytesOrErrorCode = await readAtMost(absolutePath(terminal.cwd, path), maxCertificateBytes).catch(
      errorCodeOrMessage,
    );
    // Undefined means that the file is too large.
    if (typeof bytesOrErrorCode !== 'object')
      throw new LiveError(message(messages.unreadableFile, { flag, reason: bytesOrErrorCode ?? 'EFBIG' }));
    tls[name] = bytesOrErrorCode;
  }
  return tls;
}

/**
 * Drives the generator `measureCluster`: sends each query that it yields to Prometheus, and passes the resulting time
 * series back.
 */
async function readPrometheus(
  client: HttpClient,
  progress: ProgressLine,
  options: MeasureOptions,
): Promise<readonly Inventory[]> {
  const measurement = measureCluster(options);
  let step = measurement.next();
  // The first warning in which Prometheus says that a reply has only a part of the data.
  let partialDataWarning: string | undefined;
  while (step.done !== true) {
    const reply = await client.get(queryPath(step.value));
    const parsedReply = reply.status === 200 ? readReply(reply.text) : undefined;
    if (parsedReply === undefined) throw client.unexpectedReplyError(reply, 'Prometheus');
    if (!fitsQuery(parsedReply, step.value)) throw client.error(messages.replyExceedsQuery);
    partialDataWarning ??= parsedReply.partialWarning;
    progress.report();
    step = measurement.next(parsedReply.series);
  }
  const warningExcerpt = partialDataWarning === undefined ? undefined : client.excerpt(partialDataWarning);
  if (step.value.ok)
    return step.value.result.map((inventory) =>
      warningExcerpt === undefined ? inventory : asPartial(inventory, warningExcerpt),
    );
  const { problem } = step.value;
  throw warningExcerpt === undefined
    ? new LiveError(problem)
    : client.error(messages.problemWithPartialData, { problem, reason: warningExcerpt });
}
