/**
 * Summarises a difference in phrases like "adds 2 TiKV in z2". They appear in the summary of `change`, and in the
 * lenses of changed sections.
 */

import { roleName } from '../../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import type { Unrendered, Words } from '../../../base/messages/rendered';
import type { Instance, Role } from '../../../input/cluster/cluster';
import type { Difference } from '../../../model/difference/difference';
import { objectKey } from '../../../model/difference/kubectl-objects';
import { changesPlacement } from '../../../model/difference/placement';

const messages = {
  adds: { ...tr('adds {nodes}'), short: tr('+{few}') },
  removes: { ...tr('removes {nodes}'), short: tr('−{few}') },
  redeploys: tr('redeploys {nodes}'),
  relabels: tr('relabels {nodes}'),
  changes: tr('changes {keys} of {role}'),
  changesClusterWide: tr('changes {keys}'),
  several: tr('{count} settings'),
  version: tr('goes from {from} to {to}'),
  placement: tr('changes placement rules or policies'),
  counted: tr('{count} {role}'),
  countedWithLocations: tr('{count} {role} in {places}'),
};

export interface DifferencePhrase {
  /** The role that the phrase is about. Undefined for the whole cluster. */
  readonly role: Role | undefined;
  /** True if the phrase is about `server_configs` rather than the section of its role. */
  readonly isShared: boolean;
  readonly text: Words;
  /** A shorter form such as `+2 TiKV`, or the same as `text` if there is none. */
  readonly short: Words;
}

/**
 * Returns a phrase like `2 TiKV in z2` for instances of one role. It lists up to three values of the top location
 * label. With more values it lists none. It also lists none if the cluster has only one label, which would just name
 * the machines.
 */
export function countedNodes({ after }: Difference, instances: readonly Instance[]): Message {
  const [topLevel, secondLevel] = after.replication.locationLabels.value;
  const locations = [
    ...new Set(instances.map(({ labels }) => labels.find(({ key }) => key === topLevel)?.value)),
  ];
  const namesLocations = secondLevel !== undefined && locations.length <= 3 && !locations.includes(undefined);
  return message(namesLocations ? messages.countedWithLocations : messages.counted, {
    count: instances.length,
    role: roleName(instances[0]?.role ?? 'other'),
    places: locations.join('/'),
  });
}

/** Returns the phrases about the whole cluster, followed by the phrases about each role. */
export function phrasesOf(difference: Difference): Unrendered<DifferencePhrase>[] {
  const { before, after, placement, fields, manifests } = difference;
  // The changed keys that belong to no single instance and to no single set of Pods.
  const clusterWideKeys = new Set([
    ...fields.flatMap(({ instance, name }) => (instance === undefined ? [name] : [])),
    ...manifests.flatMap(({ what, sets, path, manifest }) =>
      what !== 'version' && sets.length !== 1 ? (path[0] ?? objectKey(manifest)) : [],
    ),
  ]);
  const [from, to] = [before.version.value, after.version.value];
  const clusterWide = [
    ...(from === to ? [] : [message(messages.version, { from, to })]),
    ...(changesPlacement(placement) ? [message(messages.placement)] : []),
    ...(clusterWideKeys.size === 0
      ? []
      : [message(messages.changesClusterWide, { keys: keysOrCount(clusterWideKeys) })]),
  ];
  const roles = new Set([...after.instances, ...before.instances].map(({ role }) => role));
  return [
    ...clusterWide.map((message) => ({ role: undefined, isShared: false, ...wordsOf(message) })),
    ...[...roles].flatMap((role) =>
      messagesOf(difference, role).map((message) => ({
        role,
        isShared: message.template === messages.changes && areAllChangesShared(difference, role),
        ...wordsOf(message),
      })),
    ),
  ];
}

function wordsOf({ template, args }: Message): Pick<Unrendered<DifferencePhrase>, 'text' | 'short'> {
  return { text: message(template, args), short: message(template.short ?? template, args) };
}

function keysOrCount(keys: ReadonlySet<string>): Message | string {
  return keys.size > 2 ? message(messages.several, { count: keys.size }) : [...keys].join(', ');
}

/** Returns true if all changes of a role are in `server_configs`, and none is on a single instance. */
function areAllChangesShared({ settings, fields, hardware }: Difference, role: Role): boolean {
  return (
    hardware.every(({ instance }) => instance.role !== role) &&
    settings.every((setting) => setting.role !== role || !setting.isOnInstance) &&
    fields.every(({ instance }) => instance?.role !== role)
  );
}

function messagesOf(difference: Difference, role: Role): Message[] {
  const { added, removed, redeployed, relabelled, settings, fields, manifests, hardware } = difference;
  const nodesMessage = (template: Template, instances: readonly Instance[]) => {
    const ofRole = instances.filter((instance) => instance.role === role);
    return ofRole.length === 0
      ? []
      : [
          message(template, {
            nodes: countedNodes(difference, ofRole),
            few: `${ofRole.length} ${roleName(role)}`,
          }),
        ];
  };
  const isUpgrade = difference.before.version.value !== difference.after.version.value;
  // The kinds of manifest changes that no other phrase covers. A change of kind `pods` restarts the Pods, and one of
  // kind `quiet` restarts nothing. A role's version is left out if the whole cluster is upgraded, because the upgrade
  // has its own phrase.
  const listedKinds = ['volumes', 'pods', 'quiet', 'unknown', ...(isUpgrade ? [] : ['version'])];
  const keys = new Set([
    ...hardware.flatMap(({ instance, resource, isOfPod }) =>
      instance.role === role && !isOfPod ? resource : [],
    ),
    ...settings.flatMap((setting) => (setting.role === role ? [setting.key] : [])),
    ...fields.flatMap(({ instance, name }) => (instance?.role === role ? [name] : [])),
    ...manifests.flatMap(({ what, sets, path }) =>
      listedKinds.includes(what) && sets.length === 1 && sets[0]?.role === role ? path.slice(-1) : [],
    ),
  ]);
  return [
    ...nodesMessage(messages.adds, added),
    ...nodesMessage(messages.removes, removed),
    ...nodesMessage(
      messages.redeploys,
      redeployed.map(([, replacement]) => replacement),
    ),
    ...nodesMessage(messages.relabels, relabelled),
    ...(keys.size === 0
      ? []
      : [message(messages.changes, { keys: keysOrCount(keys), role: roleName(role) })]),
  ];
}
