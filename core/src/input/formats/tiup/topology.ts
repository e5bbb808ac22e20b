/** Converts a TiUP topology to a `Cluster`. */

import { concat } from '../../../base/collections/concat';
import { remembered, rememberedEach } from '../../../base/collections/remembered';
import type { MapNode, ParsedFile, Place } from '../../../base/text/tree/node';
import { asMap, mapAt } from '../../../base/text/tree/walk';
import type { Cluster, Instance, Section } from '../../cluster/cluster';
import type { ServerSection } from '../../schemas/tiup/field';
import { readReplication } from '../replication';
import { versionIn, versionOf } from '../version';
import type { Detected } from './detect';
import { readInstance } from './instance';
import { type SectionItems, serverItems } from './items';
import { readShared, type Shared } from './shared';

/** Reads a detected topology. Unreadable parts are skipped, and the rest is kept. */
export function readTopology(parsed: ParsedFile, detected: Detected, place: Place): Cluster {
  const { topology, kind, meta, fragment, isIncomplete } = detected;
  const shared = readShared(topology);
  const items = serverItems(topology);
  const instances = concat(
    items.map(({ section, items: all }) =>
      eachOf(section)(all, shared, (item) => readInstance(item, section, shared)),
    ),
  );
  const sections = items.map(toSection);
  return {
    kind,
    path: parsed.path,
    name: nameOf(parsed.path, kind),
    tiupName: parsed.directives.find(({ name }) => name === 'name')?.value,
    version: versionOf(parsed, versionIn([meta], 'tidb_version')),
    instances,
    replication: readReplication(pdConfigs(shared, instances)),
    sections,
    root: topology,
    fragment,
    missing: isIncomplete ? missingParts(sections) : [],
    place,
  };
}

const eachOf = remembered((_: ServerSection) => rememberedEach<MapNode, Instance>());

function toSection({ section, pair }: SectionItems): Section {
  return { role: section.role, name: section.name, key: pair.key, place: pair };
}

/**
 * Returns PD's configurations in order of precedence. The instances' own come first, as the first PD bootstraps the
 * cluster.
 */
function pdConfigs(shared: Shared, instances: readonly Instance[]): (MapNode | undefined)[] {
  const own = instances
    .filter((instance) => instance.role === 'pd')
    .map((instance) => asMap(instance.config));
  return [...own, mapAt(shared.serverConfigs, 'pd')];
}

/**
 * Returns a cluster's name, which a topology does not contain: the file's name, or the folder's if the file's is
 * generic.
 */
function nameOf(path: string, kind: Cluster['kind']): string {
  const parts = path.split('/');
  const file = (parts.at(-1) ?? path).replace(/\.(ya?ml|json)$/i, '');
  const folder = parts.at(-2) ?? '';
  const ordinary = kind === 'tiup-meta' ? file === 'meta' : /^(topology|topo|cluster|deploy)$/i.test(file);
  return ordinary && !['', '.', '..'].includes(folder) ? folder : file;
}

function missingParts(sections: readonly Section[]): string[] {
  const wanted = ['pd_servers', 'tikv_servers', 'tidb_servers'];
  return wanted.filter((name) => !sections.some((section) => section.name === name));
}
