/**
 * Holds the memory of TiDB's connections against TiDB's own limit, after the loss that the plan must survive. That limit
 * does not protect a server from them, because it cancels only large statements.
 */

import { message, tr } from '../../../base/messages/message';
import { printBytes, printNumber } from '../../../base/units/print';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import type { Description } from '../../../model/description/describe';
import { isNewCluster } from '../../../model/description/new-cluster';
import { type Trouble, trouble } from '../../../model/results/verdict';
import { idleNeeds } from '../../../model/sizing/memory/process-needs';
import { mostLostTidb } from '../../judge/losses';

export interface PoolShortage {
  /** What the fullest server needs, and its limit. */
  readonly neededBytes: number;
  readonly limitBytes: number;
  /** The servers that are lost, whose connections the others take. */
  readonly lostCount: number;
  /** The connections of that server, and what each takes. */
  readonly connections: number;
  readonly bytesEach: number;
  /** The share of the connections that would fit. */
  readonly fittingShare: number;
}

const short = tr('TiDB may lack memory for connections');

const messages = {
  oneLost: { ...tr('If one TiDB is lost, connections may exceed TiDB’s memory limit of {limit}'), short },
  someLost: {
    ...tr('If {count} TiDB are lost, connections may exceed TiDB’s memory limit of {limit}'),
    short,
  },
  allUp: { ...tr('TiDB’s connections may exceed its memory limit of {limit}'), short },
  guess: tr('That is a guess: with {count} connections of about {each} each, one server needs {needed}.'),
  measure: tr('Measure TiDB’s peak memory, and set observed.tidbMemory.'),
  trial: tr('Before you buy, measure TiDB’s memory in a trial with your own connection pools.'),
};

/** Returns the server that lacks most in `month`, or undefined if the connections fit or are not stated. */
export function poolShortageOf(described: Description, month: number): PoolShortage | undefined {
  const { cluster, plan } = described.demand.subject;
  if (plan?.workload.connections === undefined) return undefined;
  const servers = memoryBudgetsOf(described, month)
    .flatMap(({ processes }) => processes)
    .filter(({ instance }) => instance.role === 'tidb');
  const idle = idleNeeds(cluster, plan);
  const shortageWith = (left: number) =>
    servers
      .flatMap(({ instance, needs: { bytes, limitBytes, sheet } }): PoolShortage[] => {
        const factor = servers.length / left;
        const mid = (name: string) => sheet.value(name)?.mid ?? 0;
        const idleBytes = idle.get(instance)?.bytes ?? 0;
        const neededBytes = idleBytes + factor * (bytes - idleBytes);
        const poolBytes = factor * (mid('tidb_connections') + mid('tidb_sessions'));
        if (limitBytes === undefined || neededBytes <= limitBytes || neededBytes - poolBytes >= limitBytes)
          return [];
        const connections = factor * mid('open_connections');
        const fittingShare = 1 - (neededBytes - limitBytes) / poolBytes;
        const bytesEach = poolBytes / connections;
        const lostCount = servers.length - left;
        return [{ neededBytes, limitBytes, lostCount, connections, bytesEach, fittingShare }];
      })
      .sort((a, b) => a.fittingShare - b.fittingShare)[0];
  // Most pools even fit into one server, which spares listing the losses.
  return shortageWith(1) && shortageWith(Math.max(1, servers.length - mostLostTidb(described)));
}

/** Returns the warning for such a shortage. It asks for a measurement, unless the plan file has one. */
export function poolTrouble(described: Description, month: number): Trouble | undefined {
  const shortage = poolShortageOf(described, month);
  if (shortage === undefined) return undefined;
  const { neededBytes, limitBytes, lostCount, connections, bytesEach } = shortage;
  const args = {
    needed: printBytes(neededBytes, 'binary', 'rough'),
    limit: printBytes(limitBytes, 'binary'),
  };
  const isGuess =
    described.demand.subject.plan?.observed.tidbMemory === undefined &&
    memoryBudgetsOf(described, month).some(({ processes }) =>
      processes.some(({ needs }) => needs.guessedBytes > 0),
    );
  const guess = {
    load: 'connections',
    sentence: message(messages.guess, {
      ...args,
      count: printNumber(Math.round(connections)),
      each: printBytes(bytesEach, 'binary', 'rough'),
    }),
    advice: message(isNewCluster(described) ? messages.trial : messages.measure),
    key: 'observed.tidbMemory',
  } as const;
  const afterLoss = lostCount === 1 ? messages.oneLost : messages.someLost;
  return {
    ...trouble('warning', message(lostCount > 0 ? afterLoss : messages.allUp, { ...args, count: lostCount })),
    amount: neededBytes / limitBytes,
    ...(isGuess && { guess }),
  };
}
