/** Drafts a first plan for a cluster that has none. */

import { databaseRoles } from '../../base/facts/hardware';
import { type Format, formatIn, type Language, tr } from '../../base/messages/message';
import { flowText, stringText } from '../../base/text/edit/render';
import { savedPath } from '../../base/text/rendered-path';
import type { Cluster } from '../../input/cluster/cluster';
import { locationsBySubnet } from '../../input/cluster/subnets';
import { unnamedZoneSpread } from '../../input/formats/operator/domains';
import { advisedMachine } from '../../input/formats/plan/advised-machine';
import { zoneLevel } from './zones';

const messages = {
  title: tr('Plan file for the cluster in {topology}: its workload, objectives and hardware.'),
  howToUse: tr('To use a line, remove its leading # and replace the example with your value.'),
  data: tr('with indexes, one replica, before compression'),
  growth: tr('or an amount, such as 5 GB/day'),
  qps: tr('peak QPS'),
  survive: tr('any one {level} may fail'),
  rto: tr('longest interruption after a failure'),
  headroom: tr('of each disk stays free'),
  hardware: tr('of one machine; if left out, the sizes in the TiDB documentation'),
  count: tr('{count} in the topology'),
  subnet: tr('from the stores in the same subnet: check it'),
  sites: tr('the zones of your Nodes'),
  hosts: tr('where these machines are: they have no labels'),
};

/**
 * Returns the text of a first plan. The values for workload, objectives and hardware are commented out, so that no
 * answer depends on example values.
 */
export function planDraft(cluster: Cluster, language: Language): string {
  const format = formatIn(language);
  const topology = savedPath(cluster.path).split('/').at(-1) ?? cluster.path;
  const level = zoneLevel(cluster);
  const sections = [
    [`# ${format(messages.title, { topology })}`, `# ${format(messages.howToUse)}`],
    [
      'workload:',
      `  # data: 500 GB # ${format(messages.data)}`,
      `  # growth: 20 %/year # ${format(messages.growth)}`,
      `  # qps: 5000 # ${format(messages.qps)}`,
    ],
    [
      'objectives:',
      `  # survive: ${stringText(level ?? 'host')} # ${format(messages.survive, { level: level ?? 'host' })}`,
      `  # rto: 1 min # ${format(messages.rto)}`,
      `  # headroom: 20 % # ${format(messages.headroom)}`,
    ],
    sectionUnlessEmpty(`hardware: # ${format(messages.hardware)}`, hardwareLines(cluster, format)),
    sectionUnlessEmpty(`hosts: # ${format(messages.hosts)}`, hostLines(cluster, format)),
    // A manifest may spread its Pods over zones without naming them. The plan's key `sites` names those zones.
    cluster.kubernetes?.podSets.some(unnamedZoneSpread)
      ? [`# sites: [{ zone: zone-a }, { zone: zone-b }, { zone: zone-c }] # ${format(messages.sites)}`]
      : [],
  ];
  return `${sections.flat().join('\n')}\n`;
}

function sectionUnlessEmpty(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [title, ...lines];
}

/** Returns an example line for each role that has an instance with unknown cores. */
function hardwareLines(cluster: Cluster, format: Format): string[] {
  return databaseRoles.flatMap((role) => {
    const instances = cluster.instances.filter((instance) => instance.role === role);
    const areCoresKnown = instances.every(({ resources }) => resources.cpuCores !== undefined);
    if (instances.length === 0 || areCoresKnown) return [];
    return [`  # ${role}: ${advisedMachine(role)} # ${format(messages.count, { count: instances.length })}`];
  });
}

/** Returns one line for each machine whose location can be guessed from the stores in its subnet. */
function hostLines(cluster: Cluster, format: Format): string[] {
  return [...locationsBySubnet(cluster)].map(
    ([host, labels]) =>
      `  ${stringText(host)}: ${flowText({ labels: Object.fromEntries(labels) })} # ${format(messages.subnet)}`,
  );
}
