import { majority } from '../../../base/facts/majority';
import type { Service } from '../../results/service';
import type { Description } from '../describe';
import type { FailedDomain } from './failed-domain';
import type { Members } from './levels';
import { membersAmong } from './levels';
import type { NodesByRole } from './nodes-by-role';
import { nodesByRole } from './nodes-by-role';

/** The nodes that certainly fail, and in `perhaps` those that may fail too. */
export interface FailedMembers extends Members {
  readonly perhaps: Members;
}

/**
 * Returns the state of PD, TiDB and TiProxy after these domains fail. A node that may be in a failed domain does not
 * count as a survivor. `served` is true if every Region certainly keeps a quorum.
 */
export function serviceAfter(
  { nodes, demand }: Description,
  failed: readonly FailedMembers[],
  served: boolean,
): Service {
  const where = nodesByRole(nodes);
  const tiproxy = countsOf('tiproxy', where, failed);
  const needsTiproxy = tiproxy.all > 0 && demand.subject.plan?.proxy !== undefined;
  const pd = countsOf('pd', where, failed);
  const tidb = countsOf('tidb', where, failed);
  const tiflash = countsOf('tiflash', where, failed);
  const state = pdState(pd, majority(pd.all));
  const left = tidb.all === 0 ? 1 : tidb.left / tidb.all;
  return {
    pd: state,
    tidb: left,
    ...(tidb.unknown === 0 ? {} : { tidbUnknown: tidb.unknown / tidb.all }),
    ...(tiflash.all === 0 ? {} : { tiflash: tiflash.left / tiflash.all }),
    ...(tiproxy.all === 0 ? {} : { tiproxy: tiproxy.left / tiproxy.all }),
    ...(tiproxy.unknown === 0 ? {} : { tiproxyUnknown: tiproxy.unknown / tiproxy.all }),
    ...(needsTiproxy && { needsTiproxy }),
    ok: state === 'quorum' && left > 0 && (!needsTiproxy || tiproxy.left > 0) && served,
  };
}

function pdState({ all, left, unknown }: Counts, quorum: number): Service['pd'] {
  if (all === 0) return 'unknown';
  if (left >= quorum) return 'quorum';
  return left + unknown >= quorum ? 'unknown' : 'lost';
}

interface Counts {
  readonly all: number;
  /** `left` counts the nodes that certainly survive, and `unknown` those that may. */
  readonly left: number;
  readonly unknown: number;
}

function countsOf(kind: keyof Members, where: NodesByRole, failed: readonly FailedMembers[]): Counts {
  const all = where[kind].length;
  const gone = new Set(failed.flatMap((domain) => domain[kind]));
  for (const [index, node] of where[kind].entries()) if (node.isDown) gone.add(index);
  const perhaps = new Set(failed.flatMap(({ perhaps }) => perhaps[kind]).filter((index) => !gone.has(index)));
  return { all, left: all - gone.size - perhaps.size, unknown: perhaps.size };
}

/** Returns what is left of PD, TiDB and TiFlash without these domains. */
export function serviceWithout(cluster: Description, domains: readonly FailedDomain[]): Service {
  const where = nodesByRole(cluster.nodes);
  const failed = domains.map((domain) => ({
    ...membersAmong(where, domain.nodes),
    perhaps: membersAmong(where, domain.perhaps),
  }));
  return serviceAfter(cluster, failed, true);
}
