/** Files that have the name of a cluster's plan, and hold none. */

import type { Finding } from '../base/findings/finding';
import { message } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import type { ReadFile } from './join';
import { planPath } from './plans';

const messages = {
  en: 'This file is named like the plan of {topology}, but has none of the keys of a plan, so it is not \
used. A plan begins with `workload:`, `hardware:` or `objectives:`.',
  'zh-cn':
    '按文件名，此文件是 {topology} 的规划文件，但其中没有任何规划键，内容不予使用。规划文件以 `workload:`、`hardware:` 或 `objectives:` 等键开头。',
};

/** Whether a file has more than comments, and the name of the cluster's plan, but is none. */
export function isMisnamedPlan(cluster: Cluster, { parsed, read }: ReadFile): boolean {
  const name = parsed.path.toLowerCase();
  if (!name.endsWith('.plan.yaml')) return false;
  const isNamed = filesOf(cluster).some((path) => planPath(path).toLowerCase() === name);
  return isNamed && read.plan === undefined && /^[ \t]*[^#\s]/m.test(parsed.text);
}

/** What `check` says of them, but where it shows what is wrong with their text. */
export function misnamedPlanFindings(
  clusters: readonly Cluster[],
  files: readonly ReadFile[],
): readonly Finding[] {
  return files.flatMap((file): Finding[] => {
    const { parsed, read } = file;
    if (read.plan !== undefined || (read.kind !== 'none' && parsed.problems.length > 0)) return [];
    const cluster = clusters.find((one) => isMisnamedPlan(one, file));
    if (cluster === undefined) return [];
    const { path, text } = parsed;
    return [
      {
        code: 'plan/not-a-plan',
        severity: 'warning',
        message: message(messages, { topology: cluster.path.split('/').at(-1) ?? '' }),
        at: { block: { path, text, start: 0 }, from: 0, to: Math.max(1, text.search(/[\r\n]|$/)) },
        related: [],
        fixes: [],
      },
    ];
  });
}
