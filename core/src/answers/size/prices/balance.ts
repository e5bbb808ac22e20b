/** Explains the difference between two bills machine by machine, so that the lines add up to it. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { roleName } from '../../../base/facts/roles';
import { message, tr, verbatim, wordingKey } from '../../../base/messages/message';
import type { Unrendered } from '../../../base/messages/rendered';
import { priceListOf } from '../../../input/formats/plan/price-list';
import type { Description } from '../../../model/description/describe';
import type { BalanceLine } from '../../../model/results/proposal/option-brief';
import { componentNames, componentOf, roleOf } from '../../../model/sizing/components';
import { familiesOf } from '../../../model/sizing/families';
import { machineText } from '../order';
import { plannedMonths } from '../schedule/period';
import { costIn, followsHardware, inWholeUnits, serviceLines } from './bill';
import type { Sized } from './machine-groups';
import { billedMachines } from './machines';
import { placesOf, zoneReader } from './purchases';

const messages = {
  typed: tr('{name} with {machine} ({machineType})'),
  plain: tr('{name} with {machine}'),
  changed: tr('{item}, instead of {old}'),
  repriced: tr('{item}, at another price'),
};

const services = [
  ['s3', tr('S3')],
  ['traffic', tr('Traffic')],
  ['backups', tr('Backups')],
] as const;

export interface BilledCluster {
  readonly described: Description;
  /** The needs that `size` finds. They give the hardware that no file states. */
  readonly needs: readonly Sized[];
}

type Machine = ReturnType<typeof machinesOf>[number];
type Line = Unrendered<BalanceLine> & { readonly costPerMonth: number };

/**
 * Returns what is bought, given up and changed. A machine is known by its address, and a Pod by its name. `total` is
 * the difference between the rounded bills, or null if it is unknown.
 */
export function balanceOf(
  today: BilledCluster,
  option: BilledCluster,
  total: number | null,
): Unrendered<BalanceLine>[] {
  const [before, after] = [machinesOf(today), machinesOf(option)];
  const oldByName = new Map(before.map((one) => [one.name, one]));
  const newNames = new Set(after.map(({ name }) => name));
  const bought = after.filter(({ name }) => !oldByName.has(name));
  const givenUp = before.flatMap((one) =>
    newNames.has(one.name) ? [] : { ...one, costPerMonth: -one.costPerMonth },
  );
  const changed = after.flatMap((one) => {
    const old = oldByName.get(one.name);
    if (old === undefined) return [];
    const costPerMonth = total === null ? 0 : one.costPerMonth - old.costPerMonth;
    const isAlike = keyOf(one) === keyOf(old);
    const item = message(isAlike ? messages.repriced : messages.changed, { item: one.item, old: old.item });
    return costPerMonth === 0 && (isAlike || one.stated === old.stated) ? [] : { ...one, item, costPerMonth };
  });
  const lines = [...linesOf('buy', bought), ...linesOf('giveUp', givenUp), ...linesOf('change', changed)];
  return total === null
    ? lines.map((line) => ({ ...line, costPerMonth: null }))
    : inWholeUnits([...lines, ...changedServices(today.described, option.described)], total);
}

function machinesOf({ described, needs }: BilledCluster) {
  const { subject } = described.demand;
  const zoneOf = zoneReader(described);
  const list = priceListOf(subject.plan);
  const families = familiesOf(subject.cluster, subject.plan);
  return billedMachines(subject, needs).map(({ nodes, machine, ...billed }) => {
    const names = groupBy(nodes, (node) => {
      const component = componentOf(node);
      return component ? componentNames[component] : roleName(node.role);
    });
    const name = [...names].map(([one, { length }]) => (length > 1 ? `${length} ${one}` : one)).join(' + ');
    const isListed = machine.runs.every((component) => followsHardware(subject.plan, roleOf(component)));
    const machineType = (isListed && list && machine.offer(list)?.name) || '';
    const template = machine.cores === 0 ? verbatim('{name}') : machineType ? messages.typed : messages.plain;
    return {
      ...billed,
      item: message(template, { name, machine: machineText(machine, families), machineType }),
      zone: zoneOf(nodes[0]),
      // Assumed hardware may differ between two versions of a machine that does not change.
      stated: nodes
        .map(({ role, resources: { cpuCores, memoryBytes, diskBytes } }) => [
          role,
          cpuCores?.value,
          memoryBytes?.value,
          diskBytes?.value,
        ])
        .join(),
    };
  });
}

const keyOf = ({ item }: Machine) => wordingKey(item);

/** Returns a line for each group of equal machines, the largest amount first. */
function linesOf(kind: BalanceLine['kind'], machines: readonly Machine[]): Line[] {
  return [...groupBy(machines, keyOf).values()]
    .map((alike) => ({
      kind,
      item: alike[0].item,
      count: alike.length,
      ...placesOf(alike.map(({ zone }) => zone)),
      costPerMonth: sum(alike.map(({ costPerMonth }) => costPerMonth)),
      costOnce: kind === 'buy' ? Math.round(sum(alike.map(({ costOnce }) => costOnce))) : 0,
    }))
    .sort((a, b) => Math.abs(b.costPerMonth) - Math.abs(a.costPerMonth));
}

function changedServices(today: Description, option: Description): Line[] {
  const [before, after] = [
    serviceLines(today, plannedMonths(option)),
    serviceLines(option, plannedMonths(option)),
  ];
  return services.flatMap(([what, name]) => {
    const costPerMonth = costIn({ bill: after }, what) - costIn({ bill: before }, what);
    return costPerMonth === 0 ? [] : { kind: 'change', item: message(name), costPerMonth, costOnce: 0 };
  });
}
