/** Finds the settings that a scenario's `apply` changes, beside the nodes and the version. */

import type { Result } from '../../../base/result';
import type { Description } from '../../../model/description/describe';
import { withSetting } from '../../../model/description/settings/with-setting';

/** Returns the settings as the files state them, because only a dump of today's cluster may show other values. */
function writtenSettings({ demand: { subject } }: Description): ReadonlyMap<string, string> {
  const { replication } = subject.cluster.running?.written ?? subject.cluster;
  return new Map([
    ['max-replicas', `${replication.maxReplicas.value}`],
    ['location-labels', `${replication.locationLabels.value}`],
    ['isolation-level', replication.isolationLevel.value],
  ]);
}

/**
 * Returns `cluster` with the replication settings in which the topology `next` differs from `previous`, or PD's refusal.
 * The result is `cluster` itself if they do not differ.
 */
export function withReplicationOf(
  cluster: Description,
  previous: Description,
  next: Description,
): Result<Description> {
  const old = writtenSettings(previous);
  const changes = [...writtenSettings(next)].filter(([key, text]) => text !== old.get(key));
  // PD refuses location labels that lack the isolation level, so an old level goes first.
  const clearing = changes.flatMap(([key]) => (key === 'isolation-level' ? [[key, ''] as const] : []));
  return [...clearing, ...changes].reduce<Result<Description>>(
    (last, [key, text]) => (last.ok ? withSetting(last.result, key, text) : last),
    { ok: true, result: cluster },
  );
}
