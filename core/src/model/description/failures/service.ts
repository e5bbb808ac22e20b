/** Computes which of PD, TiDB, TiFlash and TiProxy still serve after some failure domains are lost. */

import { majority } from '../../../base/facts/majority';
import type { Service } from '../../results/service';
import type { Description } from '../describe';
import type { FailedDomain } from './failed-domain';
import type { Members } from './levels';
import { membersAmong } from './levels';
import type { NodesByRole } from './nodes-by-role';
import { nodesByRole } from './nodes-by-role';

/**
 * The nodes that certainly fail, as indexes by role. `possibleMembers` are those that may fail too, because their
 * location is unknown.
 */
export interface FailedMembers extends Members {
  readonly possibleMembers: Members;
}

/**
 * Returns the state of PD, and the surviving fraction of the other roles, after these domains fail. A node that may
 * be in a failed domain does not count as a survivor. `keepsAllQuorums` is true if every Region certainly keeps a
 * quorum.
 */
export function serviceAfter(
  { nodes, demand }: Description,
  failed: readonly FailedMembers[],
  keepsAllQuorums: boolean,
): Service {
  const byRole = nodesByRole(nodes);
  const tiproxy = countsOf('tiproxy', byRole, failed);
  const needsTiproxy = tiproxy.total > 0 && demand.subject.plan?.proxy !== undefined;
  const pd = countsOf('pd', byRole, failed);
  const tidb = countsOf('tidb', byRole, failed);
  const tiflash = countsOf('tiflash', byRole, failed);
  const pdStatus = pdState(pd, majority(pd.total));
  const tidbSurvivingShare = tidb.total === 0 ? 1 : tidb.surviving / tidb.total;
  return {
    pd: pdStatus,
    tidb: tidbSurvivingShare,
    ...(tidb.unknown === 0 ? {} : { tidbUnknown: tidb.unknown / tidb.total }),
    ...(tiflash.total === 0 ? {} : { tiflash: tiflash.surviving / tiflash.total }),
    ...(tiproxy.total === 0 ? {} : { tiproxy: tiproxy.surviving / tiproxy.total }),
    ...(tiproxy.unknown === 0 ? {} : { tiproxyUnknown: tiproxy.unknown / tiproxy.total }),
    ...(needsTiproxy && { needsTiproxy }),
    ok:
      pdStatus === 'quorum' &&
      tidbSurvivingShare > 0 &&
      (!needsTiproxy || tiproxy.surviving > 0) &&
      keepsAllQuorums,
  };
}

function pdState({ total, surviving, unknown }: Counts, quorum: number): Service['pd'] {
  if (total === 0) return 'unknown';
  if (surviving >= quorum) return 'quorum';
  return surviving + unknown >= quorum ? 'unknown' : 'lost';
}

interface Counts {
  readonly total: number;
  /** `surviving` nodes certainly survive. `unknown` nodes may or may not. */
  readonly surviving: number;
  readonly unknown: number;
}

function countsOf(kind: keyof Members, byRole: NodesByRole, failed: readonly FailedMembers[]): Counts {
  const total = byRole[kind].length;
  const failedIndexes = new Set(failed.flatMap((domain) => domain[kind]));
  for (const [index, node] of byRole[kind].entries()) if (node.isDown) failedIndexes.add(index);
  const uncertain = new Set(
    failed.flatMap((domain) => domain.possibleMembers[kind]).filter((index) => !failedIndexes.has(index)),
  );
  return { total, surviving: total - failedIndexes.size - uncertain.size, unknown: uncertain.size };
}

/** Returns which services remain without these domains. It assumes that every Region keeps its quorum. */
export function serviceWithout(described: Description, domains: readonly FailedDomain[]): Service {
  const byRole = nodesByRole(described.nodes);
  const failed = domains.map((domain) => ({
    ...membersAmong(byRole, domain.nodes),
    possibleMembers: membersAmong(byRole, domain.possibleNodes),
  }));
  return serviceAfter(described, failed, true);
}
