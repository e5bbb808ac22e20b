/** Adds a tab's chips and action button to its `View`, the context for drawing the tab. */

import { formatIn, tr } from '#core/base';
import { rankChips } from '#core/generate';
import type { ClusterReport, SimulateResult } from '#core/model';
import { actionButton, type View } from '../links';
import { editsDigest } from './fix-digest';

const messages = {
  add: tr('Add to topology'),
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
export function capacityView(
  { chips = [], basis = [], size, order: addNodesEdit }: ClusterReport,
  view: View,
): View {
  if (size === undefined) return view;
  const keysToMeasure = size.measureNext.map(({ key }) => key);
  // The headline names only the nodes that are needed first. If more follow later, the remedies list them with their dates.
  const isDueAtOnce = new Set(size.additions.map(({ month }) => month)).size <= 1;
  const label = formatIn(view.language)(messages.add);
  return {
    ...view,
    chips: { ...rankChips(chips, size.outcome.conditions, ['capacity'], keysToMeasure), basis },
    button:
      addNodesEdit && isDueAtOnce
        ? actionButton({ kind: 'order', digest: editsDigest(addNodesEdit) }, label, view)
        : undefined,
  };
}
