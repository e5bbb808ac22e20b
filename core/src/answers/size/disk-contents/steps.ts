/** Builds the steps that show other files on a disk, and a stalled GC. */

import { message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { dataDirOf } from '../../../input/cluster/data-dir';
import type { Description } from '../../../model/description/describe';
import type { NextStep } from '../../../model/results/next-step';
import { gcSafePoints, largestFolders } from '../../actions/measuring/disk-commands';
import { pdCommand } from '../../actions/pd-ctl';
import { commandTargetOf } from '../../diagnosis/advice/command-target';
import { commandsWithSetup } from '../../diagnosis/advice/next-steps';

const messages = {
  look: tr('Look for other files on {store}, and move or delete them.'),
  keep: tr('Keep TiKV’s data files and space_placeholder_file.'),
  onlyIf: tr('Add space only if the other files must stay.'),
  gc: tr('See whether a service holds GC back.'),
};

/** The sentence and pd-ctl's command that show a stalled GC. Source: TiDB's SQL FAQ. */
export const gcLook = [messages.gc, gcSafePoints] as const;

/** Returns the step that finds the other files on the disk of a store. `isEnough` says that removing them ends the shortage. */
export function otherFilesStep(described: Description, id: string, isEnough = false): Unrendered<NextStep> {
  const target = commandTargetOf(described, []);
  const instance = described.demand.subject.cluster.instances.find((one) => one.id === id);
  return {
    title: message(messages.look, { store: instance?.host?.value ?? id }),
    unless: paragraph([message(messages.keep), ...(isEnough ? [message(messages.onlyIf)] : [])]),
    ...commandsWithSetup([largestFolders(target, id, instance && dataDirOf(instance))], target),
  };
}

export function gcStep(described: Description): Unrendered<NextStep> {
  return {
    title: message(messages.gc),
    ...commandsWithSetup([pdCommand(gcSafePoints)], commandTargetOf(described, [])),
  };
}
