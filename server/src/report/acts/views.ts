/** Adds a tab's chips and action button to its `View`, the context for drawing the tab. */

import { formatIn, sum, tr } from '#core/base';
import { rankChips } from '#core/generate';
import type { ClusterReport, SimulateResult } from '#core/model';
import { horizonMonthsOf } from '#core/present';
import { actionButton, type View } from '../links';
import { editsDigest } from './fix-digest';

const messages = {
  add: tr('Add to topology'),
  addAll: tr('Add all {count} nodes for {months} months'),
};

/**
 * Returns the view of the *Failures* tab. Its chips are those of the simulation `run`, or else those of the `survive`
 * command's verdict.
 */
export function failuresView({ chips = [], survive }: ClusterReport, view: View, run?: SimulateResult): View {
  const conditions = (run ?? survive)?.outcome.conditions ?? [];
  return {
    ...view,
    chips: rankChips(chips, conditions, run?.writes ? ['failures', 'writes'] : ['failures']),
  };
}

/** Returns the view of the *Capacity* tab, with its chips and the button that adds the missing nodes to the topology. */
export function capacityView({ chips = [], size, order: addNodesEdit }: ClusterReport, view: View): View {
  if (size === undefined) return view;
  const keysToMeasure = size.measureNext.map(({ key }) => key);
  // The headline names only the nodes that are needed first, but the button also adds those needed in later months. In
  // that case the label gives the total.
  const hasSeveralDueMonths = new Set(size.additions.map(({ month }) => month)).size > 1;
  const label = formatIn(view.language)(hasSeveralDueMonths ? messages.addAll : messages.add, {
    count: sum(size.additions.map(({ more: addedCount }) => addedCount)),
    months: horizonMonthsOf(size),
  });
  return {
    ...view,
    chips: rankChips(chips, size.outcome.conditions, ['capacity'], keysToMeasure),
    button: addNodesEdit && actionButton({ kind: 'order', digest: editsDigest(addNodesEdit) }, label, view),
  };
}
