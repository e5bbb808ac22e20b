/** Accounts for the values of a plan file that no answer uses: those that cannot be read, and those that fit nothing in the cluster. */

import { cached, groupBy } from '../../base/collections/maps';
import { rememberedPair } from '../../base/collections/remembered';
import { message, tr, wordingKey } from '../../base/messages/message';
import { LineIndex } from '../../base/text/tree/lines';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import { labelSlipsOf } from '../../input/cluster/slips/find';
import type { Plan } from '../../input/formats/plan/plan';
import { unknownRebuiltLevel, unknownSurvivedLevel } from '../../input/formats/schema/intended-word';
import { describeCluster } from '../../model/description/describe';
import { slipOfEntry, unusedEntryMessage, unusedZoneOf } from '../../model/network/link-names';
import type { Workspace } from '../workspace';
import type { IgnoredValue, PlacedValue } from './ignored-value';
import { planSlips } from './plan-slips';

const labelSlip = tr('Did you mean “{near}” instead of “{name}”?');

/** Returns the ignored values of a cluster's plan file. A figure with two meanings is used, so it is not among them. */
export const ignoredValues = rememberedPair(
  (cluster: Cluster, workspace: Workspace): readonly IgnoredValue[] => {
    const plan = workspace.plans.get(cluster);
    if (plan === undefined) return [];
    const unread = plan.unread.flatMap(({ key, line, why, isAmbiguous }) =>
      isAmbiguous ? [] : { key, line, why, isError: true },
    );
    const placed = [
      ...ignoredByNetwork(cluster, plan).filter((value) => !isOfOtherVersion(value, workspace)),
      ...ofLevels(cluster, plan),
      ...ofHosts(plan, workspace),
      ...ofLabels(cluster, plan),
      ...planSlips(cluster, plan),
    ];
    const indexes = new Map<string, LineIndex>();
    const unmatched = placed.flatMap(({ at, ...value }) => {
      const text = workspace.files.find(({ path }) => path === at?.block.path)?.parsed.text;
      if (at === undefined || text === undefined) return [];
      const line = cached(indexes, text, () => new LineIndex(text)).position(absolute(at).from).line + 1;
      // An entry whose ends cannot be read has no ends either.
      const isUnread = unread.some((one) => one.line === line && one.key.startsWith(value.key));
      return isUnread ? [] : { line, ...value };
    });
    return [...unread, ...unmatched].map((value) => ({ file: 'plan', ...value }));
  },
);

/** Returns the ignored values of several versions of a cluster. Those that they share stand once. */
export function ignoredValuesOf(
  versions: readonly { readonly cluster: Cluster; readonly workspace: Workspace }[],
): IgnoredValue[] {
  const all = versions.flatMap(({ cluster, workspace }) => ignoredValues(cluster, workspace));
  const byFault = groupBy(all, ({ key, why }) => `${key} ${wordingKey(why)}`);
  return [...byFault.values()].map(([first]) => first);
}

/** Returns the values that the waits and the traffic leave out. */
export function ignoredByNetwork(cluster: Cluster, plan: Plan): PlacedValue[] {
  if (plan.workload.zone === undefined && plan.network.links.length === 0) return [];
  const { network, demand } = describeCluster(cluster, plan);
  const zone = unusedZoneOf(network);
  const hasLoad = demand.subject.workload.knowsQueries || plan.workload.connections !== undefined;
  return [
    ...(zone ? [{ key: 'workload.zone', decides: hasLoad ? 'application' : 'site', ...zone } as const] : []),
    ...network.links.unused.map(
      (unused): PlacedValue => ({
        key: 'network.links',
        at: unused.entry.at,
        why: unusedEntryMessage(network, unused),
        name: unused.unknown[0]?.value,
        slip: slipOfEntry(network.sites.all, unused),
        decides: unused.entry.bandwidth ? 'links' : 'latency',
      }),
    ),
  ];
}

/** Returns true if another version of the cluster, such as the one after a scale-out, has the sites of this link. */
function isOfOtherVersion({ at }: PlacedValue, { plans }: Workspace): boolean {
  return [...plans].some(
    ([cluster, plan]) =>
      plan.network.links.length > 0 &&
      !cluster.fragment &&
      describeCluster(cluster, plan)
        .network.links.all()
        .some(({ entry }) => entry !== undefined && entry.at === at),
  );
}

function ofLevels(cluster: Cluster, { objectives: { survive, rebuild } }: Plan): PlacedValue[] {
  const values: PlacedValue[] = [];
  const notSurvived = survive === rebuild ? undefined : unknownSurvivedLevel(survive, cluster);
  if (survive && notSurvived) {
    // The labels may lack a usual level, such as `zone`. The verdict on that level says so itself.
    const use = rankOf(survive.value) === undefined ? {} : ({ use: 'doubted' } as const);
    const { at, value: name } = survive;
    values.push({ key: 'objectives.survive', decides: 'level', at, name, why: notSurvived, ...use });
  }
  const why = unknownRebuiltLevel(rebuild, cluster);
  if (rebuild && why)
    values.push({ key: 'objectives.rebuild', at: rebuild.at, name: rebuild.value, why, isError: true });
  return values;
}

/** The workspace finds the unknown hosts, because the plan file also covers the machines of a scale-out. */
function ofHosts(plan: Plan, { findings }: Workspace): PlacedValue[] {
  return findings.flatMap(({ code, at, message: why }) => {
    const name = code === 'plan/unknown-host' ? why.args.host : undefined;
    const host = typeof name === 'string' ? plan.hosts.get(name) : undefined;
    if (host?.key.block !== at.block) return [];
    const decides = host.labels.length > 0 ? 'service' : 'capacity';
    return { key: `hosts.${name}`, at, why, name: `${name}`, decides, isError: true };
  });
}

/** Returns the suspect values of labels. The verdicts on their level get no ✓ anyway. */
function ofLabels(cluster: Cluster, plan: Plan): PlacedValue[] {
  const suspects = cluster.suspectLabels?.filter(({ valueAt }) => valueAt.block.path === plan.path) ?? [];
  return (suspects.length === 0 ? [] : labelSlipsOf(cluster)).flatMap(({ labels: [label], meant }) => {
    const { value: name, valueAt: at } = label;
    if (suspects.every(({ valueAt }) => valueAt !== at)) return [];
    const why = message(labelSlip, { name, near: meant[0].value });
    return { key: `labels.${label.key}`, decides: 'service', use: 'doubted', at, name, why };
  });
}
