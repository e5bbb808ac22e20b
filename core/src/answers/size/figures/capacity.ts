/** Builds the figures for the existing disks and for the amount of data that fits on them. */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { databaseRoles } from '../../../base/facts/hardware';
import { tr, trAs } from '../../../base/messages/message';
import type { Derivation } from '../../../engines/formula/derivation';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Instance } from '../../../input/cluster/cluster';
import type { Figure } from '../../../model/results/size-result';
import { sources } from '../../../model/sizing/assumptions';
import { instancesOf } from '../../../model/sizing/components';
import { diskParts } from '../../../model/sizing/disk-parts';
import { usableBytes } from '../usable';
import { computed, type FigureContext, figure, stated } from './figure';

const titles = {
  usable: tr('Data that fits'),
  capacity: trAs('size', 'Disk'),
  present: tr('Nodes in the topology'),
};

const usableSource = tr('PD: one copy of a Region for each failure domain; unequal disks fill unequally');

export function usableFigure(context: FigureContext, sheet: Sheet, suffix: string): Figure | undefined {
  const { subject, cluster, language } = context;
  const share = sheet.value('usable_share')?.mid;
  if (share === undefined) return undefined;
  const usable = usableBytes(cluster, sheet, share);
  if (usable === undefined) return undefined;
  const children = ['usable_share', 'disk_per_byte', 'replicas', 'raft_log', 'mvcc_garbage'].map((name) =>
    sheet.derivation(name, language),
  );
  const expression = 'copies that fit on the disks * usable_share / disk_per_byte';
  const derivation = computed(
    context,
    'storage_usable',
    titles.usable,
    usable,
    'B',
    expression,
    usableSource,
    [capacity(context, instancesOf(subject.cluster, 'tikv')), ...children],
  );
  return figure(context, `storage.usable${suffix}`, 'cluster', derivation);
}

const diskOf = remembered(diskParts);

function capacity(context: FigureContext, stores: readonly Instance[]): Derivation | undefined {
  const { cluster, shapes } = context.subject;
  const usual = shapes.tikv.diskBytes;
  if (usual === undefined) return undefined;
  const bytes = stores.reduce((sum, store) => sum + (diskOf(cluster)(store) ?? usual), 0);
  return stated(context, 'storage_capacity', titles.capacity, bytes, sources.topology);
}

/** Returns the disk capacity of the cluster, of each failure domain and of each store. */
export function capacityFigures(context: FigureContext): Figure[] {
  const { subject } = context;
  const { level, domains } = subject.domains;
  const stores = domains.flatMap(({ machines }) => machines.flat());
  const named = [
    { scope: 'cluster', stores },
    ...(level === undefined
      ? []
      : domains.map(({ path, machines }) => ({ scope: path, stores: machines.flat() }))),
    ...stores.map((store) => ({ scope: store.id, stores: [store] })),
  ];
  const bySize = new Map<number, Derivation>();
  return named.flatMap(({ scope, stores: held }) => {
    const own = held.length === 0 ? undefined : capacity(context, held);
    return own === undefined
      ? []
      : figure(
          context,
          'storage.capacity',
          scope,
          cached(bySize, own.mid, () => own),
        );
  });
}

/** Returns the number of nodes of each role in the topology, for comparison with the needed counts. */
export function presentFigures(context: FigureContext): Figure[] {
  return databaseRoles.flatMap((role) => {
    const { count } = context.subject.shapes[role];
    if (count === 0) return [];
    const derivation = stated(context, `${role}_present`, titles.present, count, sources.topology, 'count');
    return [figure(context, `${role}.present`, 'cluster', derivation)];
  });
}
