/** Summarises a difference in phrases like "adds 2 TiKV in z2", for a plan's summary and the lenses of changed sections. */

import { roleName } from '../../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import type { Unrendered, Words } from '../../../base/messages/rendered';
import type { Instance, Role } from '../../../input/cluster/cluster';
import { objectKey } from '../../actions/kubectl-objects';
import type { Difference } from './difference';
import { changesPlacement } from './placement';

const messages = {
  adds: { ...tr('adds {nodes}'), short: tr('+{few}') },
  removes: { ...tr('removes {nodes}'), short: tr('−{few}') },
  redeploys: tr('redeploys {nodes}'),
  relabels: tr('relabels {nodes}'),
  changes: tr('changes {keys} of {role}'),
  changesAll: tr('changes {keys}'),
  several: tr('{count} settings'),
  version: tr('goes from {from} to {to}'),
  placement: tr('changes placement rules or policies'),
  counted: tr('{count} {role}'),
  placed: tr('{count} {role} in {places}'),
};

export interface Phrase {
  /** The role that the phrase is about. Undefined for the whole cluster. */
  readonly role: Role | undefined;
  /** True if the phrase is about `server_configs` rather than the section of its role. */
  readonly isShared: boolean;
  readonly text: Words;
  /** A shorter form such as `+2 TiKV`, or the same as `text` if there is none. */
  readonly short: Words;
}

/** Returns a phrase like `2 TiKV in z2`. All instances have the same role. */
export function countedNodes({ after }: Difference, instances: readonly Instance[]): Message {
  const [top, finer] = after.replication.locationLabels.value;
  const places = [...new Set(instances.map(({ labels }) => labels.find(({ key }) => key === top)?.value))];
  const isPlaced = finer !== undefined && places.length <= 3 && !places.includes(undefined);
  return message(isPlaced ? messages.placed : messages.counted, {
    count: instances.length,
    role: roleName(instances[0]?.role ?? 'other'),
    places: places.join('/'),
  });
}

export function phrasesOf(difference: Difference): Unrendered<Phrase>[] {
  const { before, after, placement, fields, manifests } = difference;
  const keys = new Set([
    ...fields.flatMap(({ instance, name }) => (instance === undefined ? [name] : [])),
    ...manifests.flatMap(({ what, sets, path, manifest }) =>
      what !== 'version' && sets.length !== 1 ? (path[0] ?? objectKey(manifest)) : [],
    ),
  ]);
  const [from, to] = [before.version.value, after.version.value];
  const whole = [
    ...(from === to ? [] : [message(messages.version, { from, to })]),
    ...(changesPlacement(placement) ? [message(messages.placement)] : []),
    ...(keys.size === 0 ? [] : [message(messages.changesAll, { keys: named(keys) })]),
  ];
  const roles = new Set([...after.instances, ...before.instances].map(({ role }) => role));
  return [
    ...whole.map((message) => ({ role: undefined, isShared: false, ...wordsOf(message) })),
    ...[...roles].flatMap((role) =>
      messagesOf(difference, role).map((message) => ({
        role,
        isShared: message.template === messages.changes && areShared(difference, role),
        ...wordsOf(message),
      })),
    ),
  ];
}

function wordsOf({ template, args }: Message): Pick<Unrendered<Phrase>, 'text' | 'short'> {
  return { text: message(template, args), short: message(template.short ?? template, args) };
}

function named(keys: ReadonlySet<string>): Message | string {
  return keys.size > 2 ? message(messages.several, { count: keys.size }) : [...keys].join(', ');
}

function areShared({ settings, fields }: Difference, role: Role): boolean {
  return (
    settings.every((one) => one.role !== role || !one.isOwn) &&
    fields.every(({ instance }) => instance?.role !== role)
  );
}

function messagesOf(difference: Difference, role: Role): Message[] {
  const { added, removed, redeployed, relabelled, settings, fields, manifests } = difference;
  const about = (template: Template, instances: readonly Instance[]) => {
    const own = instances.filter((instance) => instance.role === role);
    return own.length === 0
      ? []
      : [message(template, { nodes: countedNodes(difference, own), few: `${own.length} ${roleName(role)}` })];
  };
  const isUpgrade = difference.before.version.value !== difference.after.version.value;
  const kinds = ['volumes', 'pods', 'quiet', 'unknown', ...(isUpgrade ? [] : ['version'])];
  const keys = new Set([
    ...settings.flatMap((one) => (one.role === role ? [one.key] : [])),
    ...fields.flatMap(({ instance, name }) => (instance?.role === role ? [name] : [])),
    ...manifests.flatMap(({ what, sets, path }) =>
      kinds.includes(what) && sets.length === 1 && sets[0]?.role === role ? path.slice(-1) : [],
    ),
  ]);
  return [
    ...about(messages.adds, added),
    ...about(messages.removes, removed),
    ...about(
      messages.redeploys,
      redeployed.map(([, now]) => now),
    ),
    ...about(messages.relabels, relabelled),
    ...(keys.size === 0 ? [] : [message(messages.changes, { keys: named(keys), role: roleName(role) })]),
  ];
}
