/** This module adds the chips and the action button of an answer to the view of its tab. */

import { tr, translate } from '#core/base';
import { rankChips } from '#core/generate';
import type { ClusterReport, SimulateResult } from '#core/model';
import { actButton, type View } from '../links';
import { editsDigest } from './fix-digest';

const addNodes = tr('Add to topology');

/** Returns the view of the *Failures* tab, with the chips for `run`, or else for the verdict of `survive`. */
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
  // With several additions, use the order's own title: the headline names only the first, but the button adds all.
  const label = order && size.additions.length > 1 ? order.title : translate(addNodes, view.language);
  return {
    ...view,
    chips: rankChips(chips, size.outcome.conditions, ['capacity'], measured),
    button: order && actButton({ kind: 'order', digest: editsDigest(order) }, label, view),
  };
}
