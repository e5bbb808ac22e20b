/** Words the lack of nodes that gives an option its mark. The verdict of `size` names the cure instead. */

import { firstReasonOf } from '../../answers/size/order';
import { type Language, message, render, tr, trAs } from '../../base/messages/message';
import type { Headline } from '../../model/results/outcome';
import type { ComparedOption } from '../../model/results/proposal/compare-result';
import { resourceNames } from '../../model/results/resource';
import { dueText } from '../../model/results/size/dates';
import type { QuickSizeResult } from '../../model/results/size-result';
import { countedName } from '../../model/sizing/components';

const messages = {
  now: tr('has too few {name}'),
  later: tr('needs more {name} {due}'),
  diskNow: tr('has too little disk space on {name}'),
  diskLater: tr('needs more disk space on {name} {due}'),
  probably: trAs('difference', 'probably {difference}'),
  because: tr('{order}, because they run short of {resource}'),
};

/** Returns the first shortage of `size`, or undefined if something else decides the option's `verdict`. */
export function shortageOf(
  verdict: Headline,
  { needs, outcome, today }: QuickSizeResult,
  language: Language,
): ComparedOption['shortage'] {
  const [first] = needs
    .flatMap(({ short, component, because }) =>
      short ? { ...short, component, because: firstReasonOf({ because, short }) } : [],
    )
    .sort((a, b) => Number(Boolean(a.guess)) - Number(Boolean(b.guess)) || a.daysLeft - b.daysLeft);
  if (verdict.decidedBy !== 'nodes' || outcome.hasNoCount || !first) return undefined;
  const { component, because, month, daysLeft, guess, isExpected } = first;
  const args = { name: countedName(component, 2), due: dueText(daysLeft, today) };
  // Larger disks may be the better cure, so these words do not ask for nodes.
  const isOfDisks = because === 'disk-space';
  const [now, later] = isOfDisks ? [messages.diskNow, messages.diskLater] : [messages.now, messages.later];
  const difference = message(month === 0 ? now : later, args);
  const isProved = verdict.status !== 'unknown' && !guess && !(isExpected && month === 0);
  const order = isProved ? difference : message(messages.probably, { difference });
  const resource = because !== null && because !== 'failures' && because;
  return {
    component,
    text: render(
      resource && !isOfDisks
        ? message(messages.because, { order, resource: message(resourceNames[resource]) })
        : order,
      language,
    ),
    short: render(order, language),
    ...(resource && { resource }),
    ...(month !== 0 && { due: render(args.due, language) }),
    ...(!isProved && { isProbable: true }),
  };
}
