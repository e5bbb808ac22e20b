/** Builds a cluster's tree of nested failure domains, for the drawing. */

import type { Role } from '../../base/facts/roles';
import type { LineIndex, Position } from '../../base/text/tree/lines';
import { absolute } from '../../base/text/tree/place';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import {
  domainPath,
  type InstanceLocation,
  instanceLocations,
  processDomain,
} from '../../input/cluster/location';
import { locationsBySubnet, statedValue } from '../../input/cluster/subnets';

export type TopologyKind =
  /** The whole cluster. */
  | 'cluster'
  /** The domain of a location label. */
  | 'label'
  /** One machine, identified by its address. */
  | 'machine'
  /** The nodes that no label, store or plan locates. */
  | 'unplaced'
  /** Pods, whose machines Kubernetes chooses later. */
  | 'unscheduled';

export interface TopologyNode {
  readonly kind: TopologyKind;
  /** The label's key, for the kind `label`. */
  readonly level: string;
  /** The label's value, or the address. Empty for kinds that need no name. */
  readonly name: string;
  /** Every spelling by which results name this domain: `zone=z1/host=h1`, `machine=10.0.0.1`. */
  readonly domains: readonly string[];
  readonly children: readonly TopologyNode[];
  readonly instances: readonly TopologyInstance[];
}

export interface TopologyInstance {
  readonly role: Role;
  readonly id: string;
  /** Set for a TiFlash node that has its data in S3. */
  readonly tiflashMode?: 'write' | 'compute';
  /**
   * The names by which results refer to losing only this instance: `store=10.0.0.1:20160`, `pd=pd-1`. A Pod is also
   * its own machine.
   */
  readonly domains: readonly string[];
  /** The position of the instance in the file `path`. */
  readonly at: Position;
  readonly path: string;
}

/** The roles that are drawn: those that take part in serving data, which monitoring does not. */
const drawn: readonly Role[] = ['pd', 'tso', 'scheduling', 'tidb', 'tiproxy', 'tikv', 'tiflash', 'ticdc'];

interface Building {
  readonly kind: TopologyKind;
  readonly level: string;
  readonly name: string;
  readonly domains: string[];
  readonly children: Map<string, Building>;
  readonly instances: TopologyInstance[];
}

/**
 * Returns the cluster's tree: location labels from coarse to fine, then machines. A machine without labels is placed
 * in the zone of its subnet. `linesOf` has the line index of each file, by path.
 */
export function topologyOf(cluster: Cluster, linesOf: ReadonlyMap<string, LineIndex>): TopologyNode {
  const root = building('cluster', '', cluster.name);
  const levels = cluster.replication.locationLabels.value;
  const where = instanceLocations(cluster);
  for (const instance of cluster.instances) {
    if (!drawn.includes(instance.role)) continue;
    const [stated, guess] = [where.get(instance), locationsBySubnet(cluster).get(instance.host?.value ?? '')];
    const location = levels.map((level) => statedValue(instance, stated, level) ?? guess?.get(level));
    const home = homeOf(root, instance, stated && instance.host ? { ...stated, location } : stated, levels);
    const { path } = instance.head.block;
    const { tiflashMode } = instance;
    home.instances.push({
      role: instance.role,
      id: instance.id,
      ...((tiflashMode === 'write' || tiflashMode === 'compute') && { tiflashMode }),
      domains: domainsOf(instance),
      at: linesOf.get(path)?.position(absolute(instance.head).from) ?? { line: 0, character: 0 },
      path,
    });
  }
  return finished(root, levels.at(-1));
}

function domainsOf({ role, id, name, host }: Instance): string[] {
  const own = processDomain(role, id, name?.value);
  return host === undefined ? [own, `machine=${id}`] : [own];
}

/**
 * Returns the tree node of an instance's machine, below its known domains, and creates the node on first use. If the
 * labels name only machines, a machine without a label is still its own place.
 */
function homeOf(
  root: Building,
  instance: Instance,
  standing: InstanceLocation | undefined,
  levels: readonly string[],
): Building {
  const location = standing?.location ?? [];
  const unknown = location.indexOf(undefined);
  const depth = unknown < 0 ? location.length : unknown;
  let home = root;
  for (let level = 0; level < depth; level++) {
    const path = domainPath(levels, standing, level);
    home = child(home, 'label', levels[level] ?? '', location[level] ?? '', path);
  }
  if (instance.host === undefined) return depth > 0 ? home : child(home, 'unscheduled', '', '', undefined);
  if (depth === 0 && levels.some((level) => !isMachineLevel(level))) {
    home = child(home, 'unplaced', '', '', undefined);
  }
  const address = instance.host.value;
  return child(home, 'machine', '', address, `machine=${address}`);
}

/** Returns a child, and creates it on first use. As in PD, names are case-insensitive: `Z1` and `z1` are one domain. */
function child(
  parent: Building,
  kind: TopologyKind,
  level: string,
  name: string,
  domain: string | undefined,
) {
  const key = `${kind} ${name.toLowerCase()}`;
  const known = parent.children.get(key);
  if (known !== undefined) return known;
  const made = building(kind, level, name);
  if (domain !== undefined) made.domains.push(domain);
  parent.children.set(key, made);
  return made;
}

function building(kind: TopologyKind, level: string, name: string): Building {
  return { kind, level, name, domains: [], children: new Map(), instances: [] };
}

function finished(node: Building, finest: string | undefined): TopologyNode {
  const { kind, level, name, domains, instances } = node;
  const children = [...node.children.values()].map((below) => finished(below, finest)).sort(placedFirst);
  const [only] = children;
  // A domain of the finest label that is one machine is drawn as one box, with both names.
  const isMachine = level === finest && children.length === 1 && only?.kind === 'machine';
  if (isMachine && instances.length === 0) {
    return { ...only, kind, level, name, domains: [...domains, ...only.domains] };
  }
  return { kind, level, name, domains, children, instances };
}

/** Sorts the nodes without a location last, and otherwise keeps the file's order. */
function placedFirst(a: TopologyNode, b: TopologyNode): number {
  const last = (node: TopologyNode) => (node.kind === 'unplaced' || node.kind === 'unscheduled' ? 1 : 0);
  return last(a) - last(b);
}
