/** Gives each tab of a cluster the chips and the button of its answer. */

import { tr, translate } from '#core/base';
import { rankChips } from '#core/generate';
import type { ClusterReport, SimulateResult } from '#core/model';
import { actButton, type View } from '../links';
import { editsDigest } from './fix-digest';

const addNodes = tr('Add to topology');

/** For `run`, or without one for the verdict of `survive`. */
export function failuresView({ chips = [], survive }: ClusterReport, view: View, run?: SimulateResult): View {
  const conditions = (run ?? survive)?.outcome.conditions ?? [];
  return {
    ...view,
    chips: rankChips(chips, conditions, run?.writes ? ['failures', 'writes'] : ['failures']),
  };
}

export function capacityView({ chips = [], size, order }: ClusterReport, view: View): View {
  if (size === undefined) return view;
  const measured = size.measureNext.map(({ key }) => key);
  // A headline names only the first of several steps, and the button adds the nodes of all.
  const label = order && size.additions.length > 1 ? order.title : translate(addNodes, view.language);
  return {
    ...view,
    chips: rankChips(chips, size.outcome.conditions, ['capacity'], measured),
    button: order && actButton({ kind: 'order', digest: editsDigest(order) }, label, view),
  };
}
