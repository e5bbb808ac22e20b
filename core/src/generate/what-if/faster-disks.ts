/** Builds the step of a remedy that gives TiKV faster disks. */

import { highestPricedSpeed } from '../../answers/size/prices/aws-prices';
import { message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { mib } from '../../base/units/factors';
import { printNumber } from '../../base/units/print';
import { isTiKV } from '../../input/cluster/cluster';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgedUsages } from '../../model/capacity/judge';
import { describeCluster } from '../../model/description/describe';
import type { Proposal } from '../../workspace/proposal/proposal';
import type { RemedyStep } from './remedy-steps';

const messages = {
  title: tr('give each TiKV a disk of {speed}'),
  drawback: tr(
    'A cloud volume gets faster in place. A local disk has to be replaced, and its store rebuilt.',
  ),
};

/** The speeds that are offered, from cloud volumes up to local NVMe disks. Bandwidths are in MiB/s. */
const kinds = [
  {
    key: 'iops',
    resource: 'iops',
    field: 'diskIops',
    unit: 1,
    speeds: [
      4000, 6000, 8000, 10_000, 12_000, 16_000, 24_000, 32_000, 48_000, 64_000, 100_000, 200_000, 400_000,
    ],
    highestPriced: highestPricedSpeed.iops,
    yaml: (speed: number) => speed,
    print: (speed: number) => `${printNumber(speed)} IOPS`,
  },
  {
    key: 'bandwidth',
    resource: 'disk-bandwidth',
    field: 'diskBytesPerSecond',
    unit: mib,
    speeds: [250, 400, 500, 750, 1000, 1500, 2000, 3000, 4000],
    highestPriced: highestPricedSpeed.mibps,
    yaml: (speed: number) => `${speed} MiB/s`,
    print: (speed: number) => `${printNumber(speed)} MiB/s`,
  },
] as const;

/**
 * Returns the step to the slowest disks that carry the load of `month` after the plan's worst failure, or else to the
 * fastest on offer. Undefined if the speeds that the plan states are enough, or if no faster disk is on offer.
 */
export function fasterDisksStep({ cluster, plan }: Proposal, month: number): RemedyStep | undefined {
  if (plan === undefined) return undefined;
  const described = describeCluster(cluster, plan);
  const usages = judgedUsages(placedFleetOf(described), described.demand, { month, end: 'mid' });
  const disks = [...plan.hardware.values(), ...plan.hosts.values()].flatMap((section) => section.disks);
  const upgrades = kinds.flatMap((kind) => {
    const { key, resource, field, unit } = kind;
    const ofStores = usages.filter((usage) => usage.component === 'tikv' && usage.resource === resource);
    const factor = Math.max(0, ...ofStores.map(({ use, limit }) => use / limit));
    // Stores divide the speed of a shared disk, so the whole speed is read from the plan.
    const places = new Set(cluster.instances.filter(isTiKV).map(({ resources }) => resources[field]?.at));
    const stated = disks.flatMap(({ [key]: speed }) =>
      speed?.at && places.has(speed.at) ? { at: speed.at, speed: speed.value.mid / unit } : [],
    );
    const slowest = Math.min(...stated.map(({ speed }) => speed));
    // AWS's list has no price for a faster volume, which would then look free.
    const offered = kind.speeds.filter((speed) => !plan.prices.list || speed <= kind.highestPriced);
    const wanted = offered.find((speed) => speed >= factor * slowest) ?? offered.at(-1) ?? 0;
    return factor > 1 && wanted > slowest
      ? { kind, wanted, slower: stated.filter(({ speed }) => speed < wanted) }
      : [];
  });
  if (upgrades.length === 0) return undefined;
  return {
    title: message(messages.title, { speed: listOf(upgrades.map(({ kind, wanted }) => kind.print(wanted))) }),
    drawback: message(messages.drawback),
    changes: upgrades.map(({ kind, wanted }) => ({
      key: `hardware.tikv.disks.${kind.key}`,
      value: kind.yaml(wanted),
    })),
    edits: {
      edits: upgrades.flatMap(({ kind, wanted, slower }) =>
        slower.map(({ at }) => ({ at, newText: `${kind.yaml(wanted)}` })),
      ),
    },
  };
}
