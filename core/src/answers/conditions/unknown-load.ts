/** Keeps a ✓ of `size` from covering a role whose load is unknown. */

import type { SizedRole } from '../../base/facts/hardware';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { budgetsOf } from '../../model/budgets/budgets';
import { rolesWithUnknownCpu } from '../../model/capacity/load-assumptions';
import type { Description } from '../../model/description/describe';
import { judgedDiskWorkOf } from '../../model/disks/account/stated-disks';
import type { AnswerOutcome } from '../../model/results/outcome';
import { trouble, withAssumption, withCheck } from '../../model/results/verdict';
import { componentNames, instancesOf } from '../../model/sizing/components';
import { knowsLoad } from '../../model/sizing/demand';

const messages = {
  tiflash: {
    ...tr('TiFlash was not sized, because its load is unknown'),
    short: tr('The load of TiFlash is unknown'),
  },
  compute: {
    ...tr('The data fits, but the load of TiFlash’s Compute Nodes is unknown'),
    short: tr('The load of TiFlash is unknown'),
  },
  queries: {
    ...tr('The data fits, but the load of {names} is unknown'),
    short: tr('The load of {names} is unknown'),
  },
  unchecked: tr('The CPU of {names} is not checked, because the load is unknown.'),
};

/**
 * Turns a ✓ into a question mark if the load of TiDB or TiKV is unknown, or if nothing at all sizes the TiFlash nodes
 * that run queries. A ✓ that stays names the roles whose CPU it leaves out. Any other verdict is kept, because a
 * question mark would hide its advice.
 */
export function withUnknownLoad(
  outcome: Unrendered<AnswerOutcome>,
  described: Description,
): Unrendered<AnswerOutcome> {
  if (outcome.status !== 'ok') return outcome;
  const { demand } = described;
  const isUnsized = (component: 'tiflash' | 'tiflash-compute' | 'ticdc') =>
    instancesOf(demand.subject.cluster, component).length > 0 && !knowsLoad(demand, component);
  // A schedule states how many Compute Nodes are needed.
  const hasSchedule = (demand.subject.plan?.computeNodes.length ?? 0) > 0;
  const doesDataFit = () =>
    judgedDiskWorkOf(demand, 'tikv') &&
    budgetsOf(described, 0).some(({ resource, neededBytes }) => resource === 's3' && neededBytes.mid > 0);
  if (isUnsized('tiflash') || (isUnsized('tiflash-compute') && !hasSchedule))
    return withCheck(outcome, {
      what: 'tiflash-load',
      trouble: trouble('unknown', message(doesDataFit() ? messages.compute : messages.tiflash)),
      rests: [{ sources: ['workload.analytics', 'observed.tiflashCpu'] }],
    });
  const servers = serversWithoutLoad(described);
  if (servers.length > 0) {
    const template = judgedDiskWorkOf(demand, 'tikv') ? messages.queries : messages.queries.short;
    return withCheck(outcome, {
      what: 'query-load',
      trouble: trouble('unknown', message(template, { names: namesOf(servers) })),
      rests: [{ sources: ['workload.qps'] }],
    });
  }
  const roles = [...rolesWithUnknownCpu(described), ...(['ticdc'] as const).filter(isUnsized)];
  if (roles.length === 0) return outcome;
  const unchecked = message(messages.unchecked, { names: namesOf(roles) });
  return withAssumption(outcome, { topic: 'load:assumed', text: unchecked });
}

/** Returns those of TiDB and TiKV for which the plan gives neither the queries nor the measured CPU. */
export function serversWithoutLoad(described: Description): SizedRole[] {
  const { workload, plan } = described.demand.subject;
  return rolesWithUnknownCpu(described).filter(
    (role) => (role === 'tidb' || role === 'tikv') && !workload.knowsQueries && !plan?.observed[`${role}Cpu`],
  );
}

function namesOf(roles: readonly SizedRole[]): Message {
  return listOf(roles.map((role) => componentNames[role]));
}
