/** Converts a TiUP topology to a `Cluster`. */

import { concat } from '../../../base/collections/concat';
import { remembered, rememberedEach } from '../../../base/collections/remembered';
import type { MapNode, ParsedFile, Place } from '../../../base/text/tree/node';
import { asMap, mapAt } from '../../../base/text/tree/walk';
import type { Cluster, FileSection, Instance } from '../../cluster/cluster';
import type { ServerSection } from '../../schemas/tiup/field';
import { readReplication } from '../replication';
import { versionIn, versionOf } from '../version';
import type { DetectedTopology } from './detect';
import { readInstance } from './instance';
import { type SectionItems, serverItems } from './items';
import { type InheritedValues, readInheritedValues } from './shared';
import { readSshLogin } from './ssh-login';

/** Reads a detected topology. Unreadable parts are skipped, and the rest is kept. */
export function readTopology(parsed: ParsedFile, detected: DetectedTopology, place: Place): Cluster {
  const { topology, kind, meta, fragment, isIncomplete } = detected;
  const inherited = readInheritedValues(topology);
  const sectionItems = serverItems(topology);
  const instances = concat(
    sectionItems.map(({ section, items }) =>
      instanceMapperOf(section)(items, inherited, (item) => readInstance(item, section, inherited)),
    ),
  );
  const sections = sectionItems.map(toSection);
  return {
    kind,
    path: parsed.path,
    name: topologyName(parsed.path, kind),
    // The name in TiUP's commands, from the comment `# regionwise: name=…`.
    tiupName: parsed.directives.find(({ name }) => name === 'name')?.value,
    sshLogin: readSshLogin(parsed.text, topology),
    formerNodes: parsed.directives.flatMap(({ name, value }) => (name === 'formerly' ? value : [])),
    version: versionOf(parsed, versionIn([meta], 'tidb_version')),
    instances,
    replication: readReplication(pdConfigs(inherited, instances)),
    sections,
    root: topology,
    fragment,
    missing: isIncomplete ? missingSections(sections) : [],
    place,
  };
}

/** Returns a caching `map` function, one for each section. It reuses the `Instance` of each unchanged list item. */
const instanceMapperOf = remembered((_: ServerSection) => rememberedEach<MapNode, Instance>());

function toSection({ section, pair }: SectionItems): FileSection {
  return { role: section.role, name: section.name, key: pair.key, place: pair };
}

/**
 * Returns PD's configurations in order of precedence: each PD instance's `config`, then `server_configs.pd`. The
 * instances keep the file's order, because the first PD bootstraps the cluster.
 */
function pdConfigs(inherited: InheritedValues, instances: readonly Instance[]): (MapNode | undefined)[] {
  const instanceConfigs = instances
    .filter((instance) => instance.role === 'pd')
    .map((instance) => asMap(instance.config));
  return [...instanceConfigs, mapAt(inherited.serverConfigs, 'pd')];
}

/**
 * Returns a name for the cluster, because a topology contains none. It is the file's name, or the folder's name if
 * the file has a generic name such as `topology.yaml`.
 */
export function topologyName(path: string, kind: Cluster['kind']): string {
  const parts = path.split('/');
  const file = (parts.at(-1) ?? path).replace(/\.(ya?ml|json)$/i, '');
  const folder = parts.at(-2) ?? '';
  const isGenericName =
    kind === 'tiup-meta' ? file === 'meta' : /^(topology|topo|cluster|deploy)$/i.test(file);
  return isGenericName && !['', '.', '..'].includes(folder) ? folder : file;
}

function missingSections(sections: readonly FileSection[]): string[] {
  const requiredSections = ['pd_servers', 'tikv_servers', 'tidb_servers'];
  return requiredSections.filter((name) => !sections.some((section) => section.name === name));
}
