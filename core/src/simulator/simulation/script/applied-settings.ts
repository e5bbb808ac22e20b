/** Finds the settings that a scenario's `apply` changes, beside the nodes and the version, and those that it leaves out. */

import { type Message, message, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import type { Result } from '../../../base/result';
import type { Scenario } from '../../../input/formats/scenario/scenario';
import type { Description } from '../../../model/description/describe';
import { scheduleRows } from '../../../model/description/settings/pd-config';
import { snapshotKeys } from '../../../model/description/settings/snapshots';
import { withSetting } from '../../../model/description/settings/with-setting';
import { differenceOf } from '../../../model/difference/difference';

const messages = {
  settings: tr(
    '{file} also changes {keys}, which `do: {action}` does not simulate. Add an event with `do: set`.',
  ),
  labels: tr(
    '{file} also changes the labels of {stores}, which `do: {action}` does not simulate. Start the scenario from that file.',
  ),
};

/** Returns the cluster as its files describe it, without the dumps. */
function writtenCluster({ demand: { subject } }: Description) {
  return subject.cluster.running?.written ?? subject.cluster;
}

/** Returns the keys of a scenario's `do: set` events. */
export function keysSetBy({ events }: Scenario): ReadonlySet<string> {
  return new Set(events.flatMap((event) => (event.kind === 'do' ? event.config.map(({ key }) => key) : [])));
}

/** Says which differences between two topologies would change the simulation, but are not made by `action`. `alreadySet` has the keys of the scenario's `do: set`. */
export function unappliedDifferences(
  previous: Description,
  next: Description,
  alreadySet: ReadonlySet<string>,
  args: { readonly file: string; readonly action: string },
): Message[] {
  const { settings, relabelled } = differenceOf(writtenCluster(previous), writtenCluster(next));
  const simulated = [
    ...Object.values(scheduleRows).map(([name]) => `schedule.${name}`),
    ...snapshotKeys,
    ...(args.action === 'apply'
      ? []
      : [...writtenSettings(next).keys()].map((name) => `replication.${name}`)),
  ];
  // A file of new nodes lacks the shared settings, and that changes none of them.
  const keys = settings.flatMap(({ key, after }) =>
    simulated.includes(key) &&
    ![key, key.slice(key.indexOf('.') + 1)].some((name) => alreadySet.has(name)) &&
    (after !== undefined || args.action === 'apply')
      ? key
      : [],
  );
  const stores = relabelled.map(({ id }) => id);
  return [
    ...(keys.length > 0
      ? [message(messages.settings, { ...args, keys: abbreviatedList([...new Set(keys)]) })]
      : []),
    ...(stores.length > 0 ? [message(messages.labels, { ...args, stores: abbreviatedList(stores) })] : []),
  ];
}

/** Returns the settings as the files state them, because only a dump of today's cluster may show other values. */
function writtenSettings(described: Description): ReadonlyMap<string, string> {
  const { replication } = writtenCluster(described);
  return new Map([
    ['max-replicas', `${replication.maxReplicas.value}`],
    ['location-labels', `${replication.locationLabels.value}`],
    ['isolation-level', replication.isolationLevel.value],
  ]);
}

/**
 * Returns `described` with the replication settings in which the topology `next` differs from `previous`, or PD's refusal.
 * The result is `described` itself if they do not differ.
 */
export function withReplicationOf(
  described: Description,
  previous: Description,
  next: Description,
): Result<Description> {
  const old = writtenSettings(previous);
  const changes = [...writtenSettings(next)].filter(([key, text]) => text !== old.get(key));
  // PD refuses location labels that lack the isolation level, so an old level goes first.
  const clearing = changes.flatMap(([key]) => (key === 'isolation-level' ? [[key, ''] as const] : []));
  return [...clearing, ...changes].reduce<Result<Description>>(
    (last, [key, text]) => (last.ok ? withSetting(last.result, key, text) : last),
    { ok: true, result: described },
  );
}
