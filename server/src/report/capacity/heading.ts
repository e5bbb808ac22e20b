/** Draws the headline of the tab *Capacity* and its large figures. Both follow the chosen option and the tried values. */

import { isShortage, optionHeadline } from '#core/answers';
import { type Language, punctuation, render, tr, translate, withFields } from '#core/base';
import { type CapacityHeadline, filesHeadline } from '#core/commands';
import type { PurchasePlan, QuickSizeResult, Remedy, SizeResult } from '#core/model';
import {
  asSentence,
  costFigure,
  type KeyFigure,
  reasonOf,
  remedyFigure,
  sizeKeyFigures,
  sizeSummary,
  wordedFigure,
} from '#core/present';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import { figureRow } from '../screen/figures';
import { verdictHeading } from '../screen/heading';

const partlyWritten = tr('The files already have a part of this order, which is not deployed yet.');

/** A large figure and a card say these. */
const drawnReasons = ['cost', 'saving'];

/**
 * What a part shows: the answer for the `files`, or for `tried` values. An `interim` answer is for the files too, but
 * lacks the plan, so the page takes it only in the place of a tried one.
 */
export type AnswerBasis = 'files' | 'tried' | 'interim';

export function statusPart(verdict: CapacityHeadline, { id }: View, origin: AnswerBasis): Markup {
  return html`<div id="${id}-status" role="status" data-part="status"><div data-origin="${origin}">${verdictHeading(verdict, verdict.about)}</div></div>`;
}

export function figuresPart(figures: readonly KeyFigure<string>[], view: View, origin: AnswerBasis): Markup {
  return html`<div id="${view.id}-figures" data-part="result"><div data-origin="${origin}">${figureRow(figures, view)}</div></div>`;
}

/** Returns the figures of the nodes, and then the `cost`. */
export function nodeFigures(
  size: QuickSizeResult,
  language: Language,
  cost?: KeyFigure,
): KeyFigure<string>[] {
  return [...sizeKeyFigures(size), ...(cost ? [cost] : [])].map((figure) => wordedFigure(figure, language));
}

/** Returns the figures of a plan. The last one is the extra cost of its option, or else today's bill. */
export function planFigures(
  size: SizeResult,
  remedy: Remedy | undefined,
  language: Language,
): KeyFigure<string>[] {
  return nodeFigures(size, language, (remedy && remedyFigure(remedy, size.currency)) ?? costFigure(size));
}

/** Returns the headline for the files. It names the plan's order. With `isOfMemory`, a lack of memory comes first. */
export function capacityHeadline(
  { size, deployed, remedy: option }: Pick<PurchasePlan, 'size' | 'deployed' | 'remedy'>,
  isOfMemory: boolean,
  language: Language,
): CapacityHeadline {
  const { status, headline } = filesHeadline({ size }, language);
  const { decidedBy, conditions, hasNoCount } = size.outcome;
  const memory = conditions.find((one) => one.what === 'memory' && isShortage(one.status));
  if (isOfMemory && memory?.reason && decidedBy !== 'memory') {
    const ofMemory = withFields(size, {
      outcome: withFields(size.outcome, { decidedBy: 'memory' as const }),
    });
    // The headline that gives way stays in sight if it is trouble too.
    const about = isShortage(status) ? asSentence(headline, language) : reasonFor(ofMemory, language);
    return { status: memory.status, headline: memory.reason, about };
  }
  // Nodes on order that are due first lead the headline of the files, whichever option follows them.
  const isOnOrderFirst = Boolean(size.onOrder?.dueFirst.length);
  const lacksNodes = !isOnOrderFirst && decidedBy === 'nodes' && (hasNoCount || size.additions.length > 0);
  if (option && lacksNodes && deployed !== size)
    return {
      status,
      headline: render(optionHeadline(option, deployed.needs, deployed.today), language),
      about: [reasonFor(deployed, language), translate(partlyWritten, language)]
        .filter(Boolean)
        .join(punctuation(language).sentence),
    };
  const isOrder = option && lacksNodes && size.recommended && option.kind !== size.recommended;
  return {
    status,
    headline: isOrder ? render(optionHeadline(option, size.needs, size.today), language) : headline,
    about: reasonFor(size, language),
  };
}

function reasonFor(size: SizeResult, language: Language): string {
  const summary = sizeSummary(size, { language });
  const statements = summary.statements.filter(({ id }) => !drawnReasons.includes(id));
  return reasonOf({ ...summary, statements }, language);
}
