/** *What if* in the tab *Capacity*. A report has only its frame; `regionwise/whatIf` fills it once the tab is open. */

import { formatIn, type Language, punctuation, tr, translate } from '#core/base';
import type { WhatIfResult, WhatIfTile } from '#core/commands';
import type { WhatIfControl } from '#core/generate';
import { type OutcomeStatus, statusMarks } from '#core/model';
import type { View } from '../links';
import { html, type Markup, prose } from '../markup';
import { statusSign } from '../summary';
import { budgetBars } from './budgets';
import { controlPanel } from './controls';
import { comparedPicture, limitPicture } from './curve';

const messages = {
  tag: tr('What if'),
  hint: tr('Move a slider, or press − or +. No file changes until you press Apply.'),
  error: tr('New error: {message}'),
  warning: tr('New warning: {message}'),
  more: tr('Further new errors and warnings: {count}.'),
};

/** More new findings than this would push the curve out of sight. */
const findingsMost = 3;

interface Contents {
  readonly bars?: Markup | undefined;
  readonly controls: Markup;
  readonly tiles?: Markup;
  readonly status?: Markup;
  readonly below?: Markup | undefined;
  /** The results on show stay, marked as stale. */
  readonly isRefused?: true;
}

/** The frame, with the pictures of the files. `view.id` is the id of the form. */
export function whatIfFrame(bars: Markup | undefined, below: Markup | undefined, view: View): Markup {
  const inside = parts({ bars, controls: controlPanel([], view), below }, view);
  return html`<div class="what-if" id="${view.id}" data-inputs data-cluster="${view.cluster}">${inside}</div>`;
}

/** What takes the place of the frame's parts. A text is the reason why the values cannot be tried. */
export function whatIfParts(
  controls: readonly WhatIfControl[],
  result: WhatIfResult | string,
  view: View,
): Markup {
  const { language } = view;
  const panel = controlPanel(controls, view);
  if (typeof result === 'string')
    return parts({ controls: panel, status: line('failed', result), isRefused: true }, view);
  const { isChanged, before, after } = result;
  const { size } = after;
  const tag = isChanged ? html`<span class="tag">${translate(messages.tag, language)}</span>` : undefined;
  const bars = size === null ? undefined : budgetBars(size, view, tag);
  const curve = isChanged
    ? size && comparedPicture(before.size, size, language)
    : size && limitPicture(size, language);
  const verdict =
    size === null
      ? line('failed', after.sizeProblem ?? '', tag)
      : line(size.outcome.status, size.outcome.headline, tag);
  return parts(
    {
      bars: bars?.main,
      controls: panel,
      tiles: html`<dl class="tiles">${result.tiles.map((one) => tile(one, isChanged))}</dl>`,
      status: isChanged
        ? html`${verdict}${remarks(result, language)}`
        : html`<p class="note">${translate(messages.hint, language)}</p>`,
      below: html`${curve ?? undefined}${bars?.more}${bars?.folded}`,
    },
    view,
  );
}

function parts({ bars, controls, tiles, status, below, isRefused }: Contents, { id }: View): Markup {
  const result = (name: string, content: Markup | undefined) =>
    html`<div class="${name}" id="${id}-${name}" data-part="result"${isRefused && html` inert`}>${content}</div>`;
  return html`${result('bars', bars)}<div id="${id}-controls" data-part="controls">${controls}</div>
${result('outlook', tiles)}<div id="${id}-status" role="status" data-part="status">${status}</div>${result('below', below)}`;
}

function tile(
  { key, label, value, status, change, note, trend, detail }: WhatIfTile,
  isChanged: boolean,
): Markup {
  const mark =
    status === undefined ? undefined : html`<span class="value ${status}">${statusMarks[status]}</span> `;
  const title = detail && html` title="${detail}"`;
  return html`<div class="${key} ${trend}"${title}><dt>${label}</dt><dd class="after">${mark}<span>${value}</span></dd><dd>${note ?? (isChanged ? change : undefined)}</dd></div>`;
}

/** What the change would break, and what else it would write. */
function remarks({ findings, notes }: WhatIfResult, language: Language): Markup {
  const format = formatIn(language);
  const shown = findings
    .slice(0, findingsMost)
    .map(({ severity, message }) =>
      severity === 'error'
        ? line('failed', format(messages.error, { message }))
        : line('warning', format(messages.warning, { message })),
    );
  const count = findings.length - shown.length;
  const texts = [...(count > 0 ? [format(messages.more, { count })] : []), ...notes];
  return html`${shown}${texts.length === 0 ? undefined : html`<p class="note">${prose(texts.join(punctuation(language).sentence))}</p>`}`;
}

function line(status: OutcomeStatus, text: string, tag?: Markup): Markup {
  return html`<p class="line">${statusSign(status)}<span>${prose(text)}${tag}</span></p>`;
}
