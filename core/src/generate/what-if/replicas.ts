/** Defines the control for the copies of each Region: PD's `replication.max-replicas`. */

import { message, tr, verbatim } from '../../base/messages/message';
import { setPath } from '../../base/text/edit/edit';
import { setTomlValue } from '../../base/text/edit/toml-edit';
import type { Edit } from '../../base/text/tree/node';
import { asMap, find, resolve } from '../../base/text/tree/walk';
import type { Rule } from '../../engines/placement/model/rule';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { componentMaps, sharedConfig } from '../../input/config/component-maps';
import { findAll, findPath } from '../../input/formats/keys';
import { tomlHostOf } from '../../input/formats/operator/config/config';
import { isForTiflash, voterCount } from '../../model/description/classes';
import { type Description, describeCluster } from '../../model/description/describe';
import { setShared } from '../../rules/set-shared';
import { type ControlDefinition, written } from './control-definition';
import type { Draft } from './draft';
import { overriddenByDump, ownedByTiUP, storesDump } from './refusals';
import { scaledAlong } from './workload';

const label = tr('Replicas');

const messages = {
  ruled: tr('Placement rules give the number of replicas, and they outrank max-replicas. Change the rules.'),
  noPd: tr('The manifests have no PD, and the number of replicas is a setting of PD.'),
  others: tr('Data with a placement policy or rules of its own keeps its replicas.'),
  cpu: tr(
    'observed.tikvCpu was measured with {count} replicas. Each replica adds work to a write, so measure it again.',
  ),
};

const key = 'replication.max-replicas';
const path = key.split('.');

/** Returns the control. Its value is the number of voters of the main class of data. */
export function replicasControl({ cluster, plan }: Draft): ControlDefinition {
  const described = describeCluster(cluster, plan);
  const { classes, standings, demand } = described;
  const voters = voterCount(classes[0]?.rules ?? []);
  const dumped = findPath(cluster.running?.state.config, key)?.value;
  const hasPd = cluster.kubernetes?.podSets.some(({ role }) => role === 'pd') ?? true;
  return {
    key: 'replicas',
    label,
    present: standings.replicas === 'unknown' ? undefined : voters,
    usual: 3,
    steps: () => [1, 3, 5, 7],
    print: (count) => message(verbatim(String(count))),
    refusal:
      ownedByTiUP(cluster) ??
      overriddenByDump(dumped ?? storesDump(cluster)) ??
      (isRuled(cluster, described) ? message(messages.ruled) : hasPd ? undefined : message(messages.noPd)),
    write: (count) => {
      // A store holds one copy of a Region at most.
      const { copies, stores } = demand.subject;
      const more = (classes[0]?.share ?? 1) * (Math.min(count, stores) - Math.min(voters, stores));
      const along = scaledAlong(plan, ['storeUsed'], (copies + more) / copies);
      return written({
        edits: [...setReplicas(cluster, count), ...along.edits],
        notes: [
          ...along.notes,
          ...(classes.some(({ rules }) => !followsSetting(rules)) ? [message(messages.others)] : []),
          ...(plan?.observed.tikvCpu && count > voters ? [message(messages.cpu, { count: voters })] : []),
        ],
      });
    },
  };
}

/**
 * Returns true if placement rules override `max-replicas`. PD derives the rule pd/default from the setting, unless a
 * file or a dump replaces that rule.
 */
function isRuled({ placement }: Cluster, { classes: [main], rules }: Description): boolean {
  const stated = placement?.ruleFiles.flatMap((file) => file.rules.map(({ rule }) => rule)) ?? [];
  return rules !== undefined && (stated.some(isDefault) || !followsSetting(main?.rules ?? []));
}

function followsSetting(rules: readonly Rule[]): boolean {
  return rules.every((rule) => isDefault(rule) || isForTiflash(rule) || rule.role === 'learner');
}

function isDefault({ groupId, id }: Rule): boolean {
  return groupId === 'pd' && id === 'default';
}

function setReplicas(cluster: Cluster, count: number): readonly Edit[] {
  if (cluster.kubernetes !== undefined)
    return cluster.kubernetes.podSets.flatMap((set) => (set.role === 'pd' ? setInManifest(set, count) : []));
  const stated = componentMaps(cluster, 'pd').flatMap((map) =>
    findAll(map, key).flatMap(({ value }) => value ?? []),
  );
  if (stated.length > 0) return stated.map((at) => ({ at, newText: String(count) }));
  const root = asMap(cluster.root);
  const isNested = asMap(find(sharedConfig(cluster, 'pd'), 'replication')?.value) !== undefined;
  return root === undefined ? [] : setShared(root, 'pd', isNested ? path : [key], count);
}

/** Sets the replicas in a manifest, with nested keys: in a manifest's maps, a dot does not separate sections. */
function setInManifest({ pods, config }: PodSet, count: number): readonly Edit[] {
  const own = resolve(find(pods, 'config')?.value);
  // The settings may be in a ConfigMap.
  const toml = own?.kind === 'scalar' && own.text.trim() !== '' ? own : config && tomlHostOf(config);
  if (toml !== undefined) return setTomlValue(toml, path, count);
  if (own?.kind === 'map') return setPath(own, path, count);
  return setPath(pods, ['config'], `[replication]\nmax-replicas = ${count}\n`);
}
