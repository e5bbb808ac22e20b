/** Finds the label values of a cluster and its plan that are probably slips of the hand. */

import { groupBy } from '../../../base/collections/maps';
import { rememberedEach } from '../../../base/collections/remembered';
import type { Cluster, Instance, Label } from '../cluster';
import { isMachineLevel } from '../level-names';
import { likelyLevels } from '../likely-levels';
import { isStandIn } from '../stand-ins';
import { subnetOf } from '../subnets';
import { domainOf, type LabelSlip, type Sighting, SlipJudge } from './judge';
import { spellingPoints } from './spelling';

/** Returns the slips, those of the coarsest level first. TiKV's values are the measure for those of the other roles. */
export function labelSlipsOf({ instances, replication, fragment }: Cluster): readonly LabelSlip[] {
  const stated = replication.locationLabels.value;
  // A scale-out file does not repeat PD's `location-labels`.
  const keys =
    fragment && stated.length === 0
      ? likelyLevels(instances.filter(({ labels }) => labels.length > 0))
      : stated;
  const levels = [...new Set(keys.map((level) => level.toLowerCase()))];
  if (levels.length === 0) return [];
  const fingerprints = cachedFingerprints(instances, levels.join(), fingerprintOf);
  if (withoutSlips.has(fingerprints)) return [];
  const byRole = groupBy(
    instances.filter((one) => labelsOf(one).length > 0),
    ({ role }) => role,
  );
  // `plan/label-conflict` compares the plan with a store on the same machine.
  const storeHosts = new Set(byRole.get('tikv')?.flatMap(({ host }) => host?.value ?? []));
  const hasOwnLocation = ({ host, labels }: Instance) =>
    !storeHosts.has(host?.value ?? '') || labels.some(({ where }) => where !== 'plan');
  const slips = levels.flatMap((level, depth) => {
    const path = levels.slice(0, depth + 1);
    const namesMachines = isMachineLevel(level);
    // Machines with names of their own give no evidence on each other.
    if (namesMachines && haveOwnValues(instances, level)) return [];
    const stores = sightingsOf(byRole.get('tikv') ?? [], path, []);
    const ofStores = new SlipJudge(stores, [], namesMachines).slips();
    const trusted = namesMachines
      ? []
      : stores.filter(({ labels }) => !ofStores.some((slip) => slip.labels.includes(labels[0])));
    const ofOthers = [...byRole].flatMap(([role, nodes]) => {
      const judged = role === 'tikv' ? [] : sightingsOf(nodes.filter(hasOwnLocation), path, trusted);
      return judged.length === 0 ? [] : new SlipJudge(judged, trusted, namesMachines).slips();
    });
    return [...ofStores, ...ofOthers];
  });
  if (slips.length === 0) withoutSlips.add(fingerprints);
  return slips;
}

/** Gives the same array as last time if no address or label has changed, which is true after most keystrokes. */
const cachedFingerprints = rememberedEach<Instance, string>();
const withoutSlips = new WeakSet<readonly string[]>();

function fingerprintOf(instance: Instance): string {
  let text = `${instance.role} ${instance.host?.value}`;
  for (const { key, value } of labelsOf(instance)) text += ` ${key}=${value}`;
  return text;
}

function labelsOf({ role, host, labels, plannedDomains }: Instance): readonly Label[] {
  // `plan/label-conflict` compares the plan with the labels of a TiKV machine.
  if (!plannedDomains || (role === 'tikv' && host)) return labels;
  // Nobody types the location that kubectl shows.
  return [...labels, ...plannedDomains].filter(({ where }) => where !== 'kubectl');
}

/**
 * Returns the value that each machine has for the last level of `path`. A node without the coarser labels takes them from
 * one of the `stores`. A machine with two values is left to the rule `labels/machine-split`.
 */
function sightingsOf(
  instances: readonly Instance[],
  path: readonly string[],
  stores: readonly Sighting[],
): Sighting[] {
  const byMachine = new Map<string, Sighting | undefined>();
  for (const instance of instances) {
    const coarser = path.map((level) => labelFor(instance, level));
    const label = coarser.pop();
    if (label === undefined || isStandIn(label.value)) continue;
    const name = label.value.toLowerCase();
    const parent = coarser.includes(undefined)
      ? (
          stores.find((store) => store.name === name) ??
          stores.find((store) => spellingPoints(name, store.name))
        )?.parent
      : coarser.map((one) => one?.value.toLowerCase()).join('\n');
    if (parent === undefined) continue;
    const machine = instance.host?.value ?? instance.id;
    const earlier = byMachine.get(machine);
    if (!byMachine.has(machine))
      byMachine.set(machine, { name, parent, subnet: subnetOf(instance), labels: [label] });
    else
      byMachine.set(
        machine,
        earlier?.name === name ? { ...earlier, labels: [...earlier.labels, label] } : undefined,
      );
  }
  const sightings = [...byMachine.values()].filter((sighting) => sighting !== undefined);
  if (![...byMachine.keys()].some(isStandIn)) return sightings;
  // A stand-in is taken to be in the subnet of its domain, and a new domain to have a subnet of its own.
  const addressed = groupBy(
    [...stores, ...sightings].filter(({ subnet }) => subnet),
    domainOf,
  );
  return [...byMachine].flatMap(([machine, one]) =>
    one !== undefined && isStandIn(machine)
      ? { ...one, subnet: addressed.get(domainOf(one))?.[0].subnet ?? domainOf(one) }
      : (one ?? []),
  );
}

function labelFor(instance: Instance, level: string): Label | undefined {
  return labelsOf(instance).find(
    ({ key, value }) => key.length === level.length && value !== '' && key.toLowerCase() === level,
  );
}

function haveOwnValues(instances: readonly Instance[], level: string): boolean {
  const values = instances.map((instance) => labelFor(instance, level)?.value).filter(Boolean);
  return new Set(values).size === values.length;
}
