/**
 * Builds the figures for what the cluster has: its nodes, its disks, and the amount of data that fits on them. A
 * figure is a named value that the `size` command prints, and its derivation is the tree of values behind it.
 */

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
import { diskBytesReader, diskSourceOf } from '../../../model/sizing/disk-parts';
import { usableBytes } from '../usable';
import { computedDerivation, type FigureContext, figure, statedDerivation } from './figure';

const titles = {
  usable: tr('Data that fits'),
  capacity: trAs('size', 'Disk'),
  present: tr('Nodes in the topology'),
};

const usableSource = tr('PD: one replica of a Region for each failure domain; unequal disks fill unequally');

/** Returns the figure for the data that fits, with `suffix` appended to its name. Undefined if disks are unknown. */
export function usableFigure(context: FigureContext, sheet: Sheet, suffix: string): Figure | undefined {
  const { subject, described, language } = context;
  const usableShare = sheet.value('usable_share')?.mid;
  if (usableShare === undefined) return undefined;
  const usable = usableBytes(described, sheet, usableShare);
  if (usable === undefined) return undefined;
  const children = ['usable_share', 'disk_per_byte', 'replicas', 'raft_log', 'mvcc_garbage'].map((name) =>
    sheet.derivation(name, language),
  );
  const expression = 'copies that fit on the disks * usable_share / disk_per_byte';
  const derivation = computedDerivation(
    context,
    'storage_usable',
    titles.usable,
    usable,
    'B',
    expression,
    usableSource,
    [capacityDerivation(context, instancesOf(subject.cluster, 'tikv')), ...children],
  );
  return figure(context, `storage.usable${suffix}`, 'cluster', derivation);
}

/** Returns a function that gives the bytes of a store's disk, or of its part of a shared disk. */
const diskReaderOf = remembered(diskBytesReader);

/** Returns the total disk size of these stores. A store whose disk is unknown counts with the typical size. */
function capacityDerivation(context: FigureContext, stores: readonly Instance[]): Derivation | undefined {
  const { cluster, shapes } = context.subject;
  const typicalBytes = shapes.tikv.diskBytes;
  if (typicalBytes === undefined) return undefined;
  const bytes = stores.reduce((sum, store) => sum + (diskReaderOf(cluster)(store) ?? typicalBytes), 0);
  const stated = stores.find(({ resources }) => resources.diskBytes !== undefined);
  const source = stated ? diskSourceOf(stated) : sources.assumption;
  return statedDerivation(context, 'storage_capacity', titles.capacity, bytes, source);
}

/** Returns the disk capacity of the cluster, of each failure domain and of each store. */
export function capacityFigures(context: FigureContext): Figure[] {
  const { subject } = context;
  const { level, domains } = subject.domains;
  const stores = domains.flatMap(({ machines }) => machines.flat());
  const scopes = [
    { scope: 'cluster', stores },
    ...(level === undefined
      ? []
      : domains.map(({ path, machines }) => ({ scope: path, stores: machines.flat() }))),
    ...stores.map((store) => ({ scope: store.id, stores: [store] })),
  ];
  // Scopes of equal size share one derivation, so that it is formatted only once.
  const derivationCache = new Map<number, Derivation>();
  return scopes.flatMap(({ scope, stores: scopeStores }) => {
    const derivation = scopeStores.length === 0 ? undefined : capacityDerivation(context, scopeStores);
    return derivation === undefined
      ? []
      : figure(
          context,
          'storage.capacity',
          scope,
          cached(derivationCache, derivation.mid, () => derivation),
        );
  });
}

/** Returns the number of nodes of each role in the topology, for comparison with the needed counts. */
export function existingNodeFigures(context: FigureContext): Figure[] {
  return databaseRoles.flatMap((role) => {
    const { count } = context.subject.shapes[role];
    if (count === 0) return [];
    const derivation = statedDerivation(
      context,
      `${role}_present`,
      titles.present,
      count,
      sources.topology,
      'count',
    );
    return [figure(context, `${role}.present`, 'cluster', derivation)];
  });
}
