/** Gives something to do to a bad result that leaves no node to bring back, such as an outage that has ended. */

import { message, type Template, tr } from '../../../base/messages/message';
import type { SimulateResult } from '../../../model/results/results';
import type { WriteLimit } from '../../../model/results/simulation/writes-result';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';

const forOutage = {
  quorums: tr(
    'For planned work, stop or restart a store only if all its Regions keep a majority without it. That takes at least three replicas for each Region.',
  ),
  pd: tr('Keep a majority of the PD members running. For planned work, stop one member at a time.'),
  tidb: tr('Run another TiDB on a machine that this failure does not hit.'),
  tiproxy: tr('Run another TiProxy on a machine that this failure does not hit.'),
};

const forWrites: Readonly<Partial<Record<WriteLimit, Template>>> = {
  'hot-region': tr('Write more slowly, or spread the keys of the writes over more Regions.'),
  'disk-bandwidth': tr('Write more slowly, add TiKV stores, or give them faster disks.'),
  cpu: tr('Write more slowly, or add {role} nodes.'),
  network: tr('Write more slowly, or give the network more bandwidth.'),
  timestamps: tr('Write more rows in each transaction, so that fewer timestamps are needed.'),
  'disk-space': tr('Add TiKV stores or enlarge their disks before these writes.'),
};

const messages = {
  tiflash: tr(
    'While TiFlash queries fail, run the urgent ones on TiKV: remove tiflash from their session’s tidb_isolation_read_engines. Skip this if TiKV cannot take the extra scans.',
  ),
  operations: tr(
    'Do not run these operations on the cluster yet. Change the scenario until each of them finishes.',
  ),
  expect: tr(
    'Find the cause in the events of the simulation. If you can accept this result, change the expectation in the scenario.',
  ),
};

/** The statements that become the action if there is no other. Beside the steps for a failure, they are only notes. */
const promotedIds = ['log-cure', 'measure-guess'];

export function withFallbackAction(result: SimulateResult, statements: Statement[]): Statement[] {
  const { outcome, errors } = result;
  const hasAction = statements.some(({ part, rank = 'detail' }) => part === 'todo' && rank !== 'detail');
  // Errors in the files have their own action.
  if (outcome.status === 'ok' || hasAction || errors !== undefined) return statements;
  if (statements.some(({ id }) => promotedIds.includes(id)))
    return statements.map((one) => (promotedIds.includes(one.id) ? { ...one, part: 'todo' } : one));
  const advice = adviceFor(result);
  return [
    ...statements,
    ...statementsOf(
      { id: 'prevent', topic: 'step:prevent', part: 'todo', rank: 'main' },
      advice && message(advice, { role: result.writes?.component ? 'TiDB' : 'TiKV' }),
    ),
  ];
}

function adviceFor({ outcome: { decidedBy }, outage, verdict, writes }: SimulateResult) {
  if (decidedBy === 'writes') return writes?.limit ? forWrites[writes.limit] : undefined;
  if (decidedBy === 'tiflash' || decidedBy === 'operations') return messages[decidedBy];
  if (verdict.cause) return forOutage.quorums;
  if (outage) return forOutage[outage.what];
  return decidedBy === 'expect' ? messages.expect : undefined;
}
