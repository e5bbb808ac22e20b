/** Sums up the steps of all waves in at most four statements, for a first screen. */

import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { printDuration } from '../../base/units/print';
import { holdsRegions } from '../../model/description/stores';
import type { JudgedStop } from './stops';
import type { Precautions } from './work';

const steps = {
  raise: tr(
    'Raise max-store-down-time from {from} to {to}, so that PD does not replace a stopped store, even if a wave runs late.',
  ),
  pause: tr('Pause TiDB Operator’s failover, so that it does not replace a stopped Pod.'),
  eachWave: tr('In each wave, move the leaders away, stop the nodes, do your work, and start them again.'),
  oneWave: tr('Move the leaders away, stop the nodes, do your work, and start them again.'),
  eachPlainWave: tr('In each wave, stop the nodes, do your work, and start them again.'),
  onePlainWave: tr('Stop the nodes, do your work, and start them again.'),
  stayUp: tr('Meanwhile, every other TiKV and PD must stay up.'),
  serversStayUp: tr('Meanwhile, the other nodes must stay up.'),
  catchUp: tr('Wait until the stores have caught up. Then let the leaders return, and begin the next wave.'),
  catchUpOnce: tr('Wait until the stores have caught up. Then let the leaders return.'),
  sync: tr(
    'Wait until the stores have caught up and DR auto-sync is in `sync` again. Then let the leaders return.',
  ),
  restore: tr('At the end, set max-store-down-time back to {from}.'),
  resume: tr('At the end, resume TiDB Operator’s failover.'),
  restoreBoth: tr('At the end, set max-store-down-time back to {from}, and resume the failover.'),
};

/** The id of the remarks that hold the overview. */
export const overviewId = 'overview';

/** Returns the actions in their order. */
export function overviewOf(
  waves: readonly JudgedStop[],
  { downTime, pausesFailover }: Precautions,
): Message[] {
  if (waves.length === 0) return [];
  const nodes = waves.flatMap(({ machines }) => machines.flatMap((machine) => machine.nodes));
  const isOne = waves.length === 1;
  const times = {
    from: printDuration(downTime?.fromMs ?? 0, 'exact'),
    to: printDuration(downTime?.toMs ?? 0, 'exact'),
  };
  const stop = nodes.some(({ role }) => role === 'tikv' || role === 'pd')
    ? [isOne ? steps.oneWave : steps.eachWave, steps.stayUp]
    : [isOne ? steps.onePlainWave : steps.eachPlainWave, steps.serversStayUp];
  const wait = waves.some(({ after }) => after.leavesSync)
    ? steps.sync
    : isOne
      ? steps.catchUpOnce
      : steps.catchUp;
  const undo = downTime
    ? pausesFailover
      ? steps.restoreBoth
      : steps.restore
    : pausesFailover && steps.resume;
  return [
    [downTime && steps.raise, pausesFailover && steps.pause],
    stop,
    [nodes.some(holdsRegions) && wait],
    [undo],
  ]
    .map((templates) => templates.flatMap((template) => (template ? message(template, times) : [])))
    .flatMap((sentences) => (sentences.length > 0 ? paragraph(sentences) : []));
}
