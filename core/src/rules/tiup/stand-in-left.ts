/** Reports an address that was typed over a stand-in, while a label, another field or the plan still has that stand-in. */

import { groupBy } from '../../base/collections/maps';
import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { mapAt } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isStandIn, roleOfStandIn, standInsOf } from '../../input/cluster/stand-ins';
import { componentOf } from '../../model/sizing/components';
import { namesOf } from '../../workspace/names';
import { addressFieldsOf, isAddress, machineEdits } from '../../workspace/rename/machine';
import type { RuleContext } from '../context';
import { deferredFix, related, removalFix } from '../messages';
import type { Rule } from '../rule';

const messages = {
  inEntry: tr('{address} still has the placeholder {name} in its labels or fields. Rename that too.'),
  inPlan: tr(
    'The plan file still lists the placeholder {name}, which no node has. If {address} is that machine, rename it in the plan file too.',
  ),
  fix: tr('Rename {name} to {address} everywhere'),
};

export const standInLeft: Rule = {
  code: 'tiup/stand-in-left',
  severity: 'warning',
  onFragments: true,
  title: tr('A placeholder that was replaced only in part'),
  check: function* (cluster, context) {
    const { plan, byHost } = context;
    const inEntries = leftInEntries(cluster);
    for (const [name, address] of [...inEntries, ...leftInPlan(cluster, context, inEntries)]) {
      const nodes = byHost.get(address) ?? [];
      const typed =
        nodes.find((one) => leftoverOf(one)) ?? nodes.find((one) => componentOf(one) === roleOfStandIn(name));
      const at = typed?.host?.at;
      if (at === undefined) continue;
      const [hosts, planKey] = [mapAt(plan?.root, 'hosts'), plan?.hosts.get(name)?.key];
      const removal = hosts === undefined ? [] : removalFix(hosts, name);
      const edits = () => {
        const renames = machineEdits(cluster, namesOf(cluster, plan), name, address);
        // If the plan has the address already, that entry counts.
        return plan?.hosts.has(address)
          ? [...renames.filter((edit) => edit.at.block.path !== plan.path), ...(removal[0]?.edits ?? [])]
          : renames;
      };
      const args = { name, address };
      yield {
        at,
        template: inEntries.has(name) ? messages.inEntry : messages.inPlan,
        args,
        related: [planKey && related(planKey, tr('Here too.'))],
        fixes: [
          ...(isAddress(address) ? [deferredFix(messages.fix, edits, args)] : []),
          ...(inEntries.has(name) ? [] : removal),
        ],
      };
    }
  },
};

/** For each stand-in, the address that has replaced it. */
type Replacements = Map<string, string>;

const cachedLeftovers = rememberedEach<Instance, readonly [string, string] | undefined>();

function leftInEntries({ instances }: Cluster): Replacements {
  return new Map(cachedLeftovers(instances, '', leftoverOf).filter((pair) => pair !== undefined));
}

function leftoverOf(instance: Instance): readonly [standIn: string, address: string] | undefined {
  const { host, labels } = instance;
  if (host === undefined || isStandIn(host.value)) return undefined;
  const names = [
    ...labels.map(({ value }) => value),
    ...addressFieldsOf(instance).map(({ address }) => address),
  ];
  const name = names.find(isStandIn);
  return name === undefined ? undefined : [name, host.value];
}

/**
 * Pairs the stand-ins that only the plan has with machines that it lacks. New machines are appended to their section and
 * to the plan in the same order, so both lists are compared from their ends.
 */
function leftInPlan(
  { instances }: Cluster,
  { plan, clusters }: RuleContext,
  known: Replacements,
): Replacements {
  const found: Replacements = new Map();
  const planned = [...(plan?.hosts.keys() ?? [])].filter(isStandIn);
  if (planned.length === 0) return found;
  // The plan also serves the scale-out files of its topology.
  const inUse = new Set(
    [{ instances }, ...clusters.filter(({ base }) => base !== undefined)].flatMap(standInsOf),
  );
  const paired = new Set(known.values());
  const isFree = (address: string) =>
    !isStandIn(address) && !plan?.hosts.has(address) && !paired.has(address);
  for (const [role, names] of groupBy(planned, roleOfStandIn)) {
    let addresses = instances.flatMap((one) => (one.host && componentOf(one) === role ? one.host.value : []));
    for (const name of names.toReversed()) {
      const present = known.get(name) ?? (inUse.has(name) ? name : undefined);
      const address = present ?? addresses.findLast(isFree);
      if (address === undefined || !addresses.includes(address)) continue;
      addresses = addresses.slice(0, addresses.indexOf(address));
      if (present === undefined) found.set(name, address);
      paired.add(address);
    }
  }
  return found;
}
