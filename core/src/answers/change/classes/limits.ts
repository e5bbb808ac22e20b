/**
 * Names the limits and timeouts that a change moves far. If the sizing knows the load that a limit must carry, it judges
 * the end of the change instead.
 */

import { advisedShapes, ordinarySsd } from '../../../base/facts/hardware';
import { message, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Instance } from '../../../input/cluster/cluster';
import { areTenfoldApart, movesFar } from '../../../input/config/far-moves';
import { configContextOf } from '../../../input/config/maps';
import { throttleKeys } from '../../../input/formats/throttles';
import { hazardOf } from '../../../input/schemas/changes/hazards';
import type { SettingChange } from '../../../model/difference/settings';
import { knowsFill } from '../../../model/disks/account/known-fill';
import type { Resource } from '../../../model/results/resource';
import { roleOf } from '../../../model/sizing/components';
import { connectionKeys, takesConnections } from '../../../model/sizing/connections';
import { assumedCores, coresOf } from '../../../model/sizing/core-pools';
import type { Phase, Runbook } from '../runbook';
import { farFields } from './far-fields';

const movedFar = tr(
  '{keys}: this change sets a new limit, or moves one tenfold from its old or default value. No file shows whether that suits the workload. Try it on one node first, or go in smaller steps.',
);

/** The default of `rocksdb.rate-bytes-per-sec`, which every TiKV has as a limit. */
const usualDiskThrottle = 10 * 1024 ** 3;

export const nameFarMoves: Phase = (runbook) => {
  const { settings, inherited, kept, manifests, before } = runbook.difference;
  // New nodes take over the work of the old ones, so their settings count too.
  const ofKnownRoles = inherited.filter(({ role }) => before.instances.some((one) => one.role === role));
  const oldById = new Map(before.instances.map((instance) => [instance.id, instance]));
  const keys = new Set([
    ...[...settings, ...ofKnownRoles].filter((one) => isFarSetting(runbook, one)).map(({ key }) => key),
    ...kept.flatMap((instance) => farResources(runbook, oldById.get(instance.id) ?? instance, instance)),
    ...manifests.flatMap(farFields),
  ]);
  if (keys.size > 0) runbook.risks.push(message(movedFar, { keys: listOf([...keys]) }));
};

/** Returns true if the sizing compares a load with this resource at the end of the change. */
function isJudged({ sides }: Runbook, role: string, resource: Resource): boolean {
  return sides
    .end()
    .demand.works.some((work) => roleOf(work.component) === role && work.resource === resource);
}

function isFarSetting(runbook: Runbook, change: SettingChange): boolean {
  const { role, key, catalogueEntry, hazard, instances } = change;
  // A throttle is compared as a resource, whichever setting gives it.
  if (
    catalogueEntry === undefined ||
    hazard ||
    Object.values(throttleKeys[role] ?? {})
      .flat()
      .includes(key)
  )
    return false;
  const { component } = catalogueEntry;
  // The limit on the size of a request has a hazard only if it falls. Requests that pass today pass a higher one too.
  if (key.endsWith('size-limit') && hazardOf(component, key) === 'requests') return false;
  const { cpuCores, memoryBytes } = instances[0]?.resources ?? {};
  const typical = advisedShapes.physical.tikv;
  const machine = {
    cores: cpuCores?.value ?? typical.cpuCores,
    memoryBytes: memoryBytes?.value ?? typical.memoryBytes,
  };
  const { version } = configContextOf(runbook.difference.after, component);
  if (!movesFar(catalogueEntry, change, version, machine)) return false;
  if (takesConnections(role) && connectionKeys[role].some((limitKey) => limitKey === key))
    return runbook.sides.wanted.plan?.workload.connections === undefined;
  return !(
    role === 'tikv' &&
    key === 'storage.reserve-space' &&
    knowsFill({ described: runbook.sides.end() })
  );
}

/** Returns the names of an instance's limits that fall tenfold. */
function farResources(runbook: Runbook, old: Instance, wanted: Instance): string[] {
  const { role, resources } = wanted;
  const falls = (from: number | undefined, to: number | undefined) =>
    from !== undefined && to !== undefined && to < from && areTenfoldApart(from, to);
  const [oldCores = resources.throttles?.cores && assumedCores, cores] = [old, wanted].map(
    (one) => coresOf([one])[0],
  );
  const { memoryBytes } = resources;
  return [
    ...(falls(oldCores, cores) && !isJudged(runbook, role, 'cpu')
      ? [resources.throttles?.cores?.key ?? 'CPU']
      : []),
    ...(memoryBytes?.origin !== 'plan' && falls(old.resources.memoryBytes?.value, memoryBytes?.value)
      ? ['memory']
      : []),
    ...(['read', 'write'] as const).flatMap((kind) => {
      const throttle = resources.throttles?.[kind];
      const isFar = falls(
        old.resources.throttles?.[kind]?.value ??
          (role === 'tikv' ? usualDiskThrottle : ordinarySsd.bandwidth),
        throttle?.value,
      );
      return throttle && isFar && !isJudged(runbook, role, 'disk-bandwidth') ? throttle.key : [];
    }),
  ];
}
