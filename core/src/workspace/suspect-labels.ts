/** Records the label values that are probably slips, so that no verdict on their level gets a ✓. */

import { LineIndex } from '../base/text/tree/lines';
import type { ParsedFile } from '../base/text/tree/node';
import type { Cluster, Label } from '../input/cluster/cluster';
import { isMachineLevel } from '../input/cluster/level-names';
import { labelSlipsOf } from '../input/cluster/slips/find';
import type { Plan } from '../input/formats/plan/plan';
import type { Governed } from './files';
import type { PlannedClusters } from './plans';
import { type SettingsByPath, silencedBySettings } from './settings';
import { readSuppressions } from './suppress';

interface SilencingFile {
  readonly parsed: ParsedFile;
  readonly governed: readonly Governed[];
}

/** Sets `suspectLabels` of the clusters. Silencing the finding `labels/value-slip` confirms a value. */
export function withSuspectLabels(
  planned: PlannedClusters,
  files: readonly SilencingFile[],
  settings: SettingsByPath,
  today: string | undefined,
): PlannedClusters {
  const isSilenced = ({ valueAt: at }: Label) => {
    const file = files.find(({ parsed }) => parsed.path === at.block.path);
    if (file === undefined) return false;
    return [
      readSuppressions(file.parsed, new LineIndex(file.parsed.text)),
      silencedBySettings(file.governed, settings, today),
    ].some((silences) => silences({ code: 'labels/value-slip', at }));
  };
  const plans = new Map<Cluster, Plan>();
  const clusters = planned.clusters.map((cluster) => {
    // A misspelt host is still one machine, so it changes no verdict.
    const suspectLabels = (cluster.fragment ? [] : labelSlipsOf(cluster)).flatMap(({ labels: [label] }) =>
      isMachineLevel(label.key) || isSilenced(label) ? [] : label,
    );
    const marked = suspectLabels.length === 0 ? cluster : { ...cluster, suspectLabels };
    const plan = planned.plans.get(cluster);
    if (plan !== undefined) plans.set(marked, plan);
    return marked;
  });
  return { ...planned, clusters, plans };
}
