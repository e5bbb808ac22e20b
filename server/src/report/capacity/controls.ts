/** Draws the controls of *What if* with the values from the files. The page's script adds the user's values. */

import { formatIn, tr, trAs, translate } from '#core/base';
import { type WhatIfControl, workloadKeys } from '#core/generate';
import type { Control } from '../../protocol/what-if';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';

const messages = {
  title: tr('What if'),
  reset: tr('Reset'),
  apply: tr('Apply'),
  applyHint: tr('Write these values into the files'),
  less: tr('Decrease: {label}'),
  more: tr('Increase: {label}'),
  was: tr('{text}, was {present}'),
  moreControls: trAs('controls', '{count} more'),
  refusal: tr('{label}: {reason}'),
};

/** The steppers (pairs of − and +) that are always visible below the sliders. The other steppers are collapsed. */
const visibleStepperKeys: readonly string[] = ['tikv', 'disk'];

/** Returns the *Reset* and *Apply* buttons. The page's script enables them. */
export function controlButtons({ id, language, cluster }: View): Markup {
  const format = formatIn(language);
  return html`<div class="buttons"><button type="button" class="act" id="${id}-reset" data-reset aria-disabled="true">${format(messages.reset)}</button>
<button type="button" class="act apply" id="${id}-apply" data-apply data-cluster="${cluster}" title="${format(messages.applyHint)}" aria-disabled="true">${format(messages.apply)}</button></div>`;
}

/**
 * Returns sliders for the workload and steppers for the other controls. A disabled control has a `refusal`, which says
 * why it is disabled. These reasons are listed in the collapsed section, which also has the sliders without a value.
 */
export function controlPanel(controls: readonly WhatIfControl[], view: View): Markup {
  const { id, language } = view;
  const format = formatIn(language);
  const isSlider = ({ key }: WhatIfControl) => workloadKeys.some((workloadKey) => workloadKey === key);
  const slidersWhere = (isKnown: boolean) =>
    controls
      .filter((control) => isSlider(control) && (displayedValue(control) !== '?') === isKnown)
      .map((control) => slider(control, view));
  const [sliders, collapsedSliders] = [slidersWhere(true), slidersWhere(false)];
  const sliderRow = (row: readonly Markup[]) =>
    row.length > 0 ? html`<div class="sliders">${row}</div>` : undefined;
  const steppersWhere = (isVisible: boolean) =>
    controls
      .filter((control) => !isSlider(control) && visibleStepperKeys.includes(control.key) === isVisible)
      // The large figure of the disks asks for their size.
      .filter((control) => control.key !== 'disk' || displayedValue(control) !== '?')
      .map((control) => stepper(control, view));
  const refusals = controls.map(
    ({ key, label, refusal }) =>
      refusal &&
      html`<p class="note" id="${id}-${key}-refusal">${prose(format(messages.refusal, { label, reason: refusal }))}</p>`,
  );
  const collapsedSteppers = steppersWhere(false);
  const moreSection =
    controls.length === 0
      ? undefined
      : html`<details id="${id}-more"><summary>${format(messages.moreControls, { count: collapsedSliders.length + collapsedSteppers.length })}</summary>${sliderRow(collapsedSliders)}<div class="steppers">${collapsedSteppers}</div>${refusals}</details>`;
  return html`<div class="controls" role="group" aria-label="${format(messages.title)}" data-was="${translate(messages.was, language)}">${sliderRow(sliders)}<div class="steppers">${steppersWhere(true)}</div>${moreSection}</div>`;
}

function slider(control: WhatIfControl, { id }: View): Markup {
  const { key, label, steps, start, presentText, refusal, limit } = control;
  // Mark the highest value that the present nodes can handle. The page allows no style attribute, so an SVG positions
  // the marker.
  const limitMarker =
    limit &&
    html`<svg class="limit" role="img" aria-label="${limit.text}"><title>${limit.text}</title><rect x="${(100 * limit.at).toFixed(1)}%" width="3" height="100%"/></svg>`;
  const disabledAttributes = refusal && html` disabled aria-describedby="${id}-${key}-refusal"`;
  return html`<div class="slider" title="${refusal}" ${dataAttribute(control)}><label for="${id}-${key}">${label}</label><span class="reading" aria-hidden="true">${displayedValue(control)}</span>
<input type="range" id="${id}-${key}" max="${Math.max(0, steps.length - 1)}" value="${start}" aria-valuetext="${presentText}"${disabledAttributes}>${limitMarker}</div>`;
}

function stepper(control: WhatIfControl, { id, language }: View): Markup {
  const { key, label, refusal } = control;
  const format = formatIn(language);
  const disabledAttributes = refusal && html` aria-disabled="true" aria-describedby="${id}-${key}-refusal"`;
  const button = (direction: 'less' | 'more') =>
    html`<button type="button" id="${id}-${key}-${direction}" data-step="${direction === 'less' ? -1 : 1}" aria-label="${format(messages[direction], { label })}"${disabledAttributes}>${direction === 'less' ? '−' : '+'}</button>`;
  return html`<div class="stepper" title="${refusal}" ${dataAttribute(control)}><label for="${id}-${key}">${label}</label>${button('less')}<output class="reading" id="${id}-${key}">${displayedValue(control)}</output>${button('more')}</div>`;
}

/** Returns the attribute `data-control`, which passes a control's steps and present value to the page's script. */
function dataAttribute(control: WhatIfControl): Markup {
  const { key: name, steps, start, present, presentText, editedText } = control;
  const data: Control = {
    name,
    steps,
    start,
    present,
    presentText,
    editedText,
    shown: displayedValue(control),
  };
  return html`data-control="${JSON.stringify(data)}"`;
}

/** Returns the text shown for a control's value, or `?` if the value is unknown. */
function displayedValue({ present, presentText }: WhatIfControl): string {
  // `present` is also null if the nodes have different values. `presentText` is then a range, so it has digits.
  return present === null && !/\d/.test(presentText) ? '?' : presentText;
}
