/**
 * Reports a cluster whose data survives the loss of a machine or a zone, but whose TiDB servers are all on one
 * machine or in one zone.
 */

import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { survivedLevel } from '../labels/levels';
import { byMachine } from '../locations';
import { related, relatedForFirstFew } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';

export const onePlace: Rule = {
  code: 'tidb/one-place',
  severity: 'error',
  title: tr('All TiDB servers on one machine or in one zone'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    if (machineCount(context.tikv) < 3 || cluster.replication.maxReplicas.value < 3) return;
    const machineViolation = oneMachineViolation(context);
    const violation = machineViolation ?? oneZoneViolation(cluster, context);
    if (violation === undefined) return;
    yield breaksObjective(cluster, context, violation)
      ? violation
      : { ...violation, severity: 'information' };
  },
};

const messages = {
  single: tr(
    'The only TiDB: when {machine} fails, the cluster keeps its data but serves nobody. Add one on another machine.',
  ),
  machine: tr(
    'All {count} TiDB are on {machine}. When it fails, the cluster keeps its data but serves nobody. Put one on another machine.',
  ),
  zone: tr(
    'All {count} TiDB are in {level} {value}. When it fails, the cluster keeps its data but serves nobody. Put one in another {level}.',
  ),
  other: tr('{server} is there too.'),
};

/** Returns how many machines the stores are on. If some stores have no address, they count as one more machine. */
function machineCount(stores: readonly Instance[]): number {
  const machines = byMachine(stores).length;
  return stores.every(({ host }) => host !== undefined) ? machines : machines + 1;
}

/** Returns true if `objectives.survive` requires surviving the failure that the violation describes. */
function breaksObjective({ survive }: Cluster, context: RuleContext, { args }: Violation): boolean {
  if (survive === undefined || survive.unit === 'nothing') return false;
  if (survive.unit === 'process') return context.ofRole('tidb').length === 1;
  // The objective is now a machine or a larger domain. A violation without `level` is about one machine, so it breaks
  // any such objective.
  return args?.level === undefined || survive.value.toLowerCase() === String(args.level).toLowerCase();
}

function oneMachineViolation(context: RuleContext): Violation | undefined {
  const servers = context.ofRole('tidb');
  const machine = servers[0]?.host?.value;
  if (machine === undefined || servers.some(({ host }) => host?.value !== machine)) return undefined;
  return violationFor(servers, servers.length === 1 ? messages.single : messages.machine, { machine });
}

/**
 * Reports TiDB servers that are all in one failure domain, if the data survives the loss of that domain. The level is
 * the coarsest one that splits the stores, usually the zone.
 */
function oneZoneViolation(cluster: Cluster, context: RuleContext): Violation | undefined {
  const topLevel = survivedLevel(cluster, context);
  if (topLevel === undefined) return undefined;
  const servers = context.ofRole('tidb');
  const zoneOf = (server: Instance) => context.locationOf(server).location[topLevel.index];
  const firstZone = servers[0] && zoneOf(servers[0]);
  if (firstZone === undefined) return undefined;
  if (servers.some((server) => zoneOf(server)?.toLowerCase() !== firstZone.toLowerCase())) return undefined;
  return violationFor(servers, messages.zone, { level: topLevel.name, value: firstZone });
}

function violationFor(
  servers: readonly Instance[],
  template: Violation['template'],
  args: Readonly<Record<string, string>>,
): Violation | undefined {
  const [first, ...others] = servers;
  if (first === undefined) return undefined;
  return {
    at: first.head,
    template,
    args: { ...args, count: servers.length },
    related: relatedForFirstFew(others, ({ head, id }) => related(head, messages.other, { server: id })),
  };
}
