import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { survivedLevel } from '../labels/levels';
import { byMachine } from '../locations';
import { related, relatedAll } from '../messages';
import type { Rule, Violation } from '../rule';
import { isTiUP } from '../settings';

export const onePlace: Rule = {
  code: 'tidb/one-place',
  severity: 'error',
  title: tr('All TiDB servers on one machine or in one zone'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    if (machineCount(context.tikv) < 3 || cluster.replication.maxReplicas.value < 3) return;
    const machine = onOneMachine(context);
    const found = machine ?? inOneZone(cluster, context);
    if (found === undefined) return;
    yield breaksObjective(cluster, context, found) ? found : { ...found, severity: 'information' };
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

/** Returns how many machines the stores are on. All stores without an address together count as one more. */
function machineCount(stores: readonly Instance[]): number {
  const machines = byMachine(stores).length;
  return stores.every(({ host }) => host !== undefined) ? machines : machines + 1;
}

/** Returns true if `objectives.survive` covers the failure that the violation is about. */
function breaksObjective({ survive }: Cluster, context: RuleContext, { args }: Violation): boolean {
  if (survive === undefined || survive.unit === 'nothing') return false;
  if (survive.unit === 'process') return context.ofRole('tidb').length === 1;
  return args?.level === undefined || survive.value.toLowerCase() === String(args.level).toLowerCase();
}

function onOneMachine(context: RuleContext): Violation | undefined {
  const servers = context.ofRole('tidb');
  const machine = servers[0]?.host?.value;
  if (machine === undefined || servers.some(({ host }) => host?.value !== machine)) return undefined;
  return violation(servers, servers.length === 1 ? messages.single : messages.machine, { machine });
}

function inOneZone(cluster: Cluster, context: RuleContext): Violation | undefined {
  const top = survivedLevel(cluster, context);
  if (top === undefined) return undefined;
  const servers = context.ofRole('tidb');
  const zoneOf = (server: Instance) => context.standing(server).location[top.index];
  const value = servers[0] && zoneOf(servers[0]);
  if (value === undefined) return undefined;
  if (servers.some((server) => zoneOf(server)?.toLowerCase() !== value.toLowerCase())) return undefined;
  return violation(servers, messages.zone, { level: top.name, value });
}

function violation(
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
    related: relatedAll(others, ({ head, id }) => related(head, messages.other, { server: id })),
  };
}
