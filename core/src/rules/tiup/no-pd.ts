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
    const fixes = addServers(cluster, context.locations);
    yield { at: sectionKey(cluster, 'tikv'), template: messages.missing, fixes };
  },
};

function addServers({ root, missing }: Cluster, locations: Locations): Fix[] {
  const map = asMap(root);
  const hosts = hostsApart(locations);
  if (map === undefined || map.flow || hosts.length === 0) return [];
  // Two PD members survive no more failures than one, so use one or three.
  const placed = { pd_servers: hosts.length < 3 ? hosts.slice(0, 1) : hosts, tidb_servers: hosts };
  const sections = Object.entries(placed)
    .filter(([name]) => missing.includes(name))
    .map(([name, own]) => [`${name}:`, ...own.map((host) => `  - host: ${stringText(host)}`)]);
  return choiceFix(sections.length > 1 ? messages.addBoth : messages.addPd, {}, appendYaml(map, sections));
}

/** Returns up to three hosts of stores, taken from different domains of the coarsest level first, then of finer levels. */
function hostsApart({ levels, domains, stores: all }: Locations): string[] {
  const firsts = levels.flatMap((_, level) => domains(level).map((domain) => domain.stores[0]));
  return [...new Set([...firsts, ...all].flatMap(({ instance }) => instance.host?.value ?? []))].slice(0, 3);
}
