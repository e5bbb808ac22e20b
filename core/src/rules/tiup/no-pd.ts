/** Reports a TiUP topology that has stores but no PD. */

import { tr } from '../../base/messages/message';
import { appendYaml } from '../../base/text/edit/edit';
import { stringText } from '../../base/text/edit/render';
import { asMap } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import type { Locations } from '../locations';
import { choiceFix } from '../messages';
import type { Fix, Rule } from '../rule';
import { isTiUP, sectionKey } from '../settings';

const messages = {
  missing: tr(
    'This cluster has no PD, and TiKV cannot start without one. The answers cover only the stores. Add pd_servers. If this is a scale-out file, name its topology with “# regionwise: base=FILE”.',
  ),
  addBoth: tr('Add PD and TiDB'),
  addPd: tr('Add PD'),
};

export const noPd: Rule = {
  code: 'tiup/no-pd',
  severity: 'warning',
  title: tr('Stores without a PD'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster) || !cluster.missing.includes('pd_servers')) return;
    const fixes = addServersFix(cluster, context.locations);
    yield { at: sectionKey(cluster, 'tikv'), template: messages.missing, fixes };
  },
};

/** Returns a fix that adds the missing PD and TiDB sections. The new servers share machines with the stores. */
function addServersFix({ root, missing: missingSections }: Cluster, locations: Locations): Fix[] {
  const map = asMap(root);
  const hosts = hostsApart(locations);
  if (map === undefined || map.flow || hosts.length === 0) return [];
  // Two PD members survive no more failures than one, so use one or three.
  const hostsBySection = {
    pd_servers: hosts.length < 3 ? hosts.slice(0, 1) : hosts,
    tidb_servers: hosts.slice(0, 2),
  };
  const sections = Object.entries(hostsBySection)
    .filter(([name]) => missingSections.includes(name))
    .map(([name, sectionHosts]) => [
      `${name}:`,
      ...sectionHosts.map((host) => `  - host: ${stringText(host)}`),
    ]);
  return choiceFix(sections.length > 1 ? messages.addBoth : messages.addPd, {}, appendYaml(map, sections));
}

/**
 * Returns up to three hosts of stores that are as far apart as possible. It takes one host from each domain of the
 * coarsest level, and then one from each domain of the finer levels.
 */
function hostsApart({ levels, domains, stores }: Locations): string[] {
  const firstOfEachDomain = levels.flatMap((_, levelIndex) =>
    domains(levelIndex).map((domain) => domain.stores[0]),
  );
  return [
    ...new Set([...firstOfEachDomain, ...stores].flatMap(({ instance }) => instance.host?.value ?? [])),
  ].slice(0, 3);
}
