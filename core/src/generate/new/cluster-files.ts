/** Writes the topology of a new cluster and its plan, for `new` and `design`. */

import type { Language } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { type Description, describeCluster } from '../../model/description/describe';
import type { InputFile } from '../../workspace/files';
import { planPath } from '../../workspace/plans';
import { openWorkspace } from '../../workspace/workspace';
import { kubernetesFile } from './kubernetes-file';
import type { StarterLayout, StarterMachine } from './layout';
import { explanationLines } from './messages';
import type { Pods } from './node-pools';
import { locationLabelsText, tiupFile } from './tiup-file';
import type { Platform, Purpose } from './wishes';

/** The inputs for the two files, apart from the layout of the machines. */
export interface ClusterFileInputs {
  readonly platform: Platform;
  /** The file name of the topology. The name of the plan is derived from it. */
  readonly name: string;
  /** The user's requirements, which the topology's opening comments mention. */
  readonly purpose: Purpose;
  /** The resources of the Pods. Used only for Kubernetes. */
  readonly pods: Pods;
  /** The lines of the plan, without its heading and `hosts`. */
  readonly planLines: readonly string[];
}

/** Returns the topology, then its plan. */
export function clusterFiles(
  layout: StarterLayout,
  { platform, name, purpose, pods, planLines }: ClusterFileInputs,
  language: Language,
): [InputFile, InputFile] {
  const isTiUP = platform === 'tiup';
  const topology = isTiUP
    ? tiupFile(layout, purpose, name, language)
    : kubernetesFile(layout, purpose, { name, pods }, language);
  const hasLocations = layout.hasZones || layout.machines[0]?.rack !== undefined;
  const hosts = isTiUP && hasLocations ? hostLines(layout.machines, language) : [];
  return [
    { path: name, text: topology },
    {
      path: planPath(name),
      text: [
        ...explanationLines('plan', language, 0),
        ...explanationLines('undeployed', language, 0),
        '# regionwise: deployed=no',
        ...planLines,
        ...hosts,
        '',
      ].join('\n'),
    },
  ];
}

/**
 * Returns the plan's `hosts` section, with the location of each machine that runs no store. Stores have labels in the
 * topology.
 */
function hostLines(machines: readonly StarterMachine[], language: Language): readonly string[] {
  const lines = machines
    .filter(({ tikv, tiflash }) => !tikv && !tiflash)
    .map((machine) => `  ${stringText(machine.address)}: { labels: { ${locationLabelsText(machine)} } }`);
  return lines.length === 0 ? [] : [...explanationLines('places', language, 0), 'hosts:', ...lines];
}

/** Reads files that `clusterFiles` wrote, and returns their cluster as every command sees it. */
export function describeWritten(files: readonly InputFile[]): Description {
  const { clusters, plans } = openWorkspace(files);
  const [cluster] = clusters;
  if (cluster === undefined) throw new Error('the generated files describe no cluster');
  return describeCluster(cluster, plans.get(cluster));
}
