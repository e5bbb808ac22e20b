/** Builds the lens that says how long the application's requests wait on the network. It has no mark. */

import { longWaitsOf } from '../../answers/size/figures/waits';
import { render, tr } from '../../base/messages/message';
import { printWait } from '../../base/units/print';
import { networkAssumptionsOf } from '../../model/network/assumptions';
import type { LensContext, LensFigure } from './figure';

const title = tr('A write waits {write}');
const heading = tr('Network: read {read}, write {write}');

/** Returns the lens, or none if all links are short. */
export function waitFigures({ described: { network }, format, language }: LensContext): LensFigure[] {
  const waits = longWaitsOf(network);
  if (waits === undefined) return [];
  const args = { read: printWait(waits.readMs), write: printWait(waits.writeMs) };
  const tooltip = render(waits.sentence, language);
  return [
    {
      titles: [format(title, args)],
      heading: format(heading, args),
      tooltip,
      explain: () => [tooltip, ...networkAssumptionsOf(network).map((one) => render(one, language))],
    },
  ];
}
