/**
 * Draws the page of designs. It shows one design, with cards for a cheaper and a safer one. In an editor, the page is
 * live: each design has a button, and a form beside the designs edits the plan.
 */

import { formatIn, type Language, tr, translate } from '#core/base';
import { analyse } from '#core/check';
import type { AnswerField, Designed } from '#core/generate';
import { shownDesigns } from '#core/model';
import {
  composeScreen,
  type DesignSummaryOptions,
  designSummary,
  pictureOf,
  type Statement,
  topologyOf,
} from '#core/present';
import type { InputFile } from '#core/workspace';
import { drawCluster } from '../drawing';
import { formStyle, liveParts } from '../form';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { wholePage } from '../page';
import { answerFolds, answerScreen, screenHeading, statementList } from '../screen/answer';
import { figureRow } from '../screen/figures';
import { buttonRow, firstScreen } from '../screen/first-screen';
import { collapsedSection } from '../screen/folds';
import { taskList, tasksOf } from '../screen/tasks';
import { tableBlock } from '../screen/values';
import { pageStyle } from '../style';
import { cardStyle, designButtons, otherDesigns } from './cards';

export const designsTitle = tr('Designs');

const messages = {
  drawing: tr('Where the machines run'),
  machines: tr('Machines'),
  answers: tr('Your answers'),
  searching: tr('Searching for designs…'),
  searchingMore: tr('Searching for other designs…'),
  emptyField: tr('Fill in “{label}” to see the designs.'),
  invalidField: tr('Correct “{label}” to see the designs.'),
};

const style = `${cardStyle}
main:has(.live) { max-width: 1160px; }
.bought table { font-size: 14px; }
.bought :is(th, td) { padding-right: clamp(8px, 2vw, 20px); }
.bought tbody th { font-weight: 600; }
.bought .right { width: auto; }
.bought td { white-space: nowrap; }
.bought .notes { padding-left: 18px; list-style: disc; font-size: 14px; }`;

type Options = Pick<DesignSummaryOptions, 'language'> & Partial<DesignSummaryOptions>;

/**
 * Returns the whole page, with the placeholder `{{nonce}}` still to be filled in. `options.input` has the arguments
 * of the command line. Without it, as in an editor, the page shows no commands.
 */
export function designPage(designed: Designed, options: Options): string {
  return pageOf(designsBlock(designed, options, false), style, options.language);
}

/**
 * Returns the live page, which has the form for editing the plan. `designed` is undefined before the search and if
 * there is a `problem`. During the search, it has designs but not yet their files.
 */
export function liveDesignPage(
  fields: readonly AnswerField[],
  designed: Designed | undefined,
  language: Language,
  problem?: string,
): string {
  const format = formatIn(language);
  const invalidField = fields.find(({ problem }) => problem !== undefined);
  const isSearchFinished = designed !== undefined && designed.files.length === designed.result.designs.length;
  const status = invalidField
    ? format(
        invalidField.suggested === '' && invalidField.kind !== 'paste'
          ? messages.emptyField
          : messages.invalidField,
        {
          label: invalidField.title,
        },
      )
    : isSearchFinished
      ? designed.result.outcome.headline
      : format(designed ? messages.searchingMore : messages.searching);
  const parts = liveParts({
    title: format(messages.answers),
    fields,
    language,
    busyText: format(messages.searching),
    // After the search, the status repeats the visible headline, so it is kept only for screen readers.
    status: html`<span class="${isSearchFinished ? 'unseen' : ''}">${prose(problem ?? status)}</span>`,
    result: designed && designsBlock(designed, { language }, true),
  });
  return pageOf(parts, style + formStyle, language);
}

function pageOf(content: Markup, extraStyle: string, language: Language): string {
  const title = translate(designsTitle, language);
  return wholePage(
    title,
    language,
    pageStyle + extraStyle,
    html`<main><h1 class="unseen">${title}</h1>${content}</main>`,
  );
}

function designsBlock(designed: Designed, options: Options, isLive: boolean): Markup {
  const { result, files } = designed;
  const { language, input } = options;
  // A saved page shows the commands, and links to no file.
  const view = { id: 'design', language, designed, isLive, ...(input && { hrefOf: () => undefined }) };
  const [design, ...others] = shownDesigns(result);
  const whole = designSummary(result, { ...options, input: input ?? [] });
  // The cards replace the alternatives. In an editor, their buttons replace the commands, and a switch replaces the
  // note on relative costs. Only a flag chooses shared machines.
  const replaced = [
    'cheaper',
    'safer',
    ...(isLive ? ['relative-costs'] : []),
    ...(input ? [] : ['shared-layout']),
  ];
  const isShown = ({ id, step }: Statement) =>
    !replaced.includes(id) && (input !== undefined || !step?.commands.length);
  const summary = { ...whole, statements: whole.statements.filter(isShown) };
  const heading = html`<h2 class="unseen">${result.summary}</h2>`;
  if (design === undefined) return html`${heading}${answerScreen(summary, view)}`;
  const screen = composeScreen(summary, language, 'page');
  const rest = composeScreen(summary, language, 'rest');
  const comparison = rest.sections.find(({ id }) => id === 'comparison');
  const { cards, fold } = otherDesigns([design, ...others], comparison, view);
  const ownFiles = files[result.designs.indexOf(design)];
  const drawing = ownFiles && clusterDrawing(ownFiles, view);
  const details = { ...rest, table: undefined, sections: rest.sections.filter((one) => one !== comparison) };
  return html`${heading}${firstScreen({
    heading: screenHeading(screen, view),
    figures: figureRow(screen.keyFigures, view),
    picture: html`<div class="bought"><div class="scrolls" role="group" aria-label="${translate(messages.machines, language)}" tabindex="0">${screen.table && tableBlock(screen.table, view)}</div>${statementList(screen.why, 'why', view)}</div>`,
    tasks: taskList(tasksOf(screen, view), view),
    buttons: html`${buttonRow(designButtons(design, 0, view))}${cards}`,
    folds: [
      drawing &&
        collapsedSection(`${view.id}-drawing`, translate(messages.drawing, language), undefined, drawing),
      fold,
      ...answerFolds({ ...screen, why: [] }, details, view),
    ],
  })}`;
}

/** Returns the drawing of a design. It is built from the design's files, so it shows exactly what will be written. */
function clusterDrawing(files: readonly InputFile[], view: View): Markup | undefined {
  const { clusters, lines } = analyse(files, { language: view.language, withoutRules: true });
  const [cluster] = clusters;
  return (
    cluster &&
    drawCluster(
      pictureOf(topologyOf(cluster, lines), undefined, view.language),
      [],
      {},
      {
        ...view,
        cluster: view.id,
      },
    )
  );
}
