/**
 * Lays out the first screen of every tab and page: the headline and its reason, up to four large figures, one picture,
 * the things to do, and folds for the rest.
 */

import { html, type Markup } from '../markup';

/** The parts of a first screen. A part that a page updates alone may come wrapped in a `div`. */
export interface FirstScreen {
  /** The controls that choose the question, such as the failed parts. */
  readonly controls?: Markup | undefined;
  /** From `verdictHeading` or `screenHeading`. */
  readonly heading: Markup;
  /** From `figureRow`. */
  readonly figures?: Markup | undefined;
  readonly picture?: Markup | undefined;
  /** From `taskList`. */
  readonly tasks?: Markup | undefined;
  /** From `buttonRow`. Its first button is the main one. Without it, that of the first task is. */
  readonly buttons?: Markup | undefined;
  /** Each from `collapsedSection`. Their titles stand in one row, and one at a time opens below it. */
  readonly folds?: readonly (Markup | undefined)[] | undefined;
}

/** Returns the parts in their fixed order. */
export function firstScreen(parts: FirstScreen): Markup {
  const { controls, heading, figures, picture, tasks, buttons, folds = [] } = parts;
  return html`<div class="first-screen">${controls && html`<div class="question">${controls}</div>`}${heading}
${figures}${picture && html`<div class="picture">${picture}</div>`}
${tasks}${buttons}${folds.some(Boolean) ? html`<div class="folds">${folds}</div>` : undefined}</div>`;
}

/** Returns the buttons that act on the whole answer, or undefined if there is none. */
export function buttonRow(buttons: readonly (Markup | undefined)[]): Markup | undefined {
  return buttons.some(Boolean) ? html`<div class="acts main-acts">${buttons}</div>` : undefined;
}
