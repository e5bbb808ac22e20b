/** *What if* on the one cluster of some files. */
import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { WhatIf } from '#core/commands/what-if/what-if';
import { type Description, describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';

export const today = '2027-01-15';

export function opened(files: readonly InputFile[]) {
  const workspace = openWorkspace(files);
  const [cluster] = workspace.clusters;
  assert.ok(cluster !== undefined, 'the files hold no cluster');
  return { workspace, cluster, plan: workspace.plans.get(cluster) };
}

export function whatIfOn(files: readonly InputFile[], language: Language = 'en'): WhatIf {
  const { workspace, cluster } = opened(files);
  return new WhatIf(workspace, cluster, { language, today });
}

export function describedIn(files: readonly InputFile[]): Description {
  const { cluster, plan } = opened(files);
  return describeCluster(cluster, plan);
}
