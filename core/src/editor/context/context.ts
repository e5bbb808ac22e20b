import { cached, groupBy } from '../../base/collections/maps';
import { remembered, rememberedOver } from '../../base/collections/remembered';
import type { Language } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { type EffectiveInstance, hostOf, type Values } from '../../input/formats/tiup/effective';
import { topologyOf } from '../../input/formats/tiup/of-cluster';
import type { ServerSection } from '../../input/schemas/tiup/field';
import type { FoundCursor } from '../cursor/cursor';

/** The context of a completion: the cursor, and the cluster that is being edited. */
export interface CursorContext {
  readonly path: string;
  readonly text: string;
  readonly cursor: FoundCursor;
  /** Undefined if the file does not describe a cluster yet. */
  readonly cluster: Cluster | undefined;
  readonly plan: Plan | undefined;
  readonly language: Language;
}

/** Returns all instances except the one at the cursor. */
export function otherInstances(context: CursorContext): readonly Instance[] {
  return indexOfOthers(context).peers;
}

/** Returns the instances of one section, except the one at the cursor. */
export function othersInSection(context: CursorContext, server: ServerSection): readonly EffectiveInstance[] {
  const { bySection, effective } = indexOfOthers(context);
  return cached(bySection, server, () => effective.filter(({ section }) => section === server));
}

/** Returns the instances on one machine, except the one at the cursor. */
export function othersOnHost(context: CursorContext, host: string): readonly EffectiveInstance[] {
  return indexOfOthers(context).byHost.get(host) ?? [];
}

/** Returns the effective values of the `monitored` section. Empty outside a TiUP topology. */
export function monitoredValues(context: CursorContext): Values {
  return indexOfOthers(context).monitored;
}

interface IndexOfOthers {
  readonly byHost: ReadonlyMap<string, readonly EffectiveInstance[]>;
  readonly monitored: Values;
  readonly peers: readonly Instance[];
  readonly effective: readonly EffectiveInstance[];
  readonly bySection: Map<ServerSection, readonly EffectiveInstance[]>;
}

const groupedByHost = rememberedOver((all: readonly EffectiveInstance[]) => groupBy(all, hostOf));

/** Returns the other instances, cached for each context because many offers need them. */
const indexOfOthers = remembered(({ cluster, cursor, path }: CursorContext): IndexOfOthers => {
  const topology = cluster?.kind.startsWith('tiup') === true ? topologyOf(cluster) : undefined;
  const effective = (topology?.instances ?? []).filter(({ node }) => !isBeingWritten(node, path, cursor));
  return {
    peers: (cluster?.instances ?? []).filter(({ place }) => !isBeingWritten(place, path, cursor)),
    effective,
    byHost: groupedByHost(effective),
    monitored: topology?.monitored ?? {},
    bySection: new Map(),
  };
});

function isBeingWritten(place: Place, path: string, { item }: FoundCursor): boolean {
  if (item === undefined || place.block.path !== path) return false;
  const { from } = absolute(place);
  return from >= item.from && from < item.to;
}

/** Returns the plain field values of the list item at the cursor, by field name. */
export function ownValues({ cursor }: CursorContext): ReadonlyMap<string, string> {
  const index = cursor.path.indexOf('[]');
  return (index < 0 ? undefined : cursor.around[index + 1]?.values) ?? new Map();
}
