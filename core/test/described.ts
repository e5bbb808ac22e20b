import { strict as assert } from 'node:assert';
import { type Description, describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { open } from '#core/workspace/open';

/** Returns the description of the one cluster in these files, with its plan. */
export function descriptionOf(files: readonly InputFile[]): Description {
  const opened = open(files, {}).proposal;
  assert.ok(opened.ok);
  return describeCluster(opened.result.cluster, opened.result.plan);
}

/** Works like `described` for the texts of a topology and its plan. */
export function describedWithPlan(topology: string, plan: string): Description {
  return descriptionOf([
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: plan },
  ]);
}
