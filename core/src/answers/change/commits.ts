/** Asks the user to commit each step, if Flux or Argo CD manages the cluster. */

import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Unrendered } from '../../base/messages/rendered';
import { sameJson } from '../../base/text/json/value';
import { ownerOf } from '../../model/difference/difference';
import { objectKey } from '../../model/difference/kubectl-objects';
import { manifestsOf } from '../../model/difference/manifests';
import type { Remark } from '../../model/results/statements/remark';
import type { Runbook } from './runbook';

const messages = {
  eachStep: tr(
    '{tool} manages this cluster, and can take a plain kubectl patch back. So commit each step to Git as you run it, and not the whole new file at once.',
  ),
  step: tr(
    'You are ready to commit this step’s edit of {objects} to Git. Otherwise {tool} can take it back. The same holds for its rollback.',
  ),
};

/** Returns the precondition of a step that edits a managed object. The interim objects of a change are not in Git. */
export function commitOfStep({ difference, start, states }: Runbook, index: number): Message[] {
  const owner = ownerOf(difference);
  if (owner === undefined) return [];
  const [old, now] = [states[index - 1] ?? start, states[index] ?? start];
  const keys = new Set([difference.before, difference.after].flatMap(manifestsOf).map(objectKey));
  const edited = [...keys].filter(
    (key) => !sameJson(old.objects.get(key) ?? null, now.objects.get(key) ?? null),
  );
  return edited.length === 0
    ? []
    : [message(messages.step, { tool: owner.tool, objects: abbreviatedList(edited) })];
}

/** Returns the remark for the first screen, if any step needs a commit. */
export function commitRemarks(runbook: Runbook): Unrendered<Remark>[] {
  const owner = ownerOf(runbook.difference);
  if (!owner || runbook.steps.every((_, index) => commitOfStep(runbook, index).length === 0)) return [];
  const text = message(messages.eachStep, { tool: owner.tool });
  return [{ id: 'commit-steps', topic: 'step:commit', part: 'reason', rank: 'vital', text }];
}
