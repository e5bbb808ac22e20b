/** A budget as a bar: its parts from the left, what is kept for others at the right, and the free room between. */

import { formatIn, type Language, punctuation, tr } from '#core/base';
import { type Budget, budgetMark, type SizeGlance } from '#core/model';
import {
  atHorizon,
  budgetScope,
  budgetTitle,
  bytesOf,
  horizonOf,
  leastOf,
  type NamedPart,
  namedParts,
} from '#core/present';
import { html, type Markup, prose } from '../markup';
import { statusSign } from '../summary';

const messages = {
  today: tr('today'),
  later: tr('Month {month} needs {bytes}'),
  free: tr('free'),
  missing: tr('{bytes} are missing.'),
  mayTake: tr('The processes may take up to {bytes}.'),
  unknown: tr('Its size is unknown; it needs at least {bytes}.'),
};

/** A part has one shade in all bars. */
const shades: Readonly<Record<NamedPart['name'], number | 'kept'>> = {
  'block-cache': 0,
  memtables: 1,
  raft: 2,
  caches: 3,
  queries: 4,
  connections: 5,
  regions: 6,
  system: 'kept',
  data: 0,
  'old-versions': 1,
  'raft-log': 2,
  cache: 4,
  temporary: 5,
  metrics: 6,
  other: 5,
  repair: 3,
  reserve: 'kept',
};

/** Less growth than this share is not drawn. */
const growthLeast = 0.02;

/** Today's bar, a thin one for the horizon where it grows, and every part in words. `notes` are whole sentences. */
export function budgetBar(
  size: SizeGlance,
  budget: Budget,
  notes: readonly string[],
  language: Language,
  tag?: Markup,
): Markup {
  const format = formatIn(language);
  const { resource, totalBytes, limitBytes, neededBytes, status } = budget;
  const horizon = atHorizon(size, budget);
  const later =
    horizon && horizon.neededBytes.mid > neededBytes.mid * (1 + growthLeast) ? horizon : undefined;
  const scale = Math.max(totalBytes ?? 0, (later ?? budget).neededBytes.mid);
  const free = (totalBytes ?? neededBytes.mid) - neededBytes.mid;
  const key = namedParts(budget, language).map(
    ({ name, label, text }) => html`<li><i class="shade-${shades[name]}"></i>${label} ${prose(text)}</li>`,
  );
  const sentences = [
    ...(free < 0 ? [format(messages.missing, { bytes: bytesOf(budget, -free) })] : []),
    ...(totalBytes === null && resource !== 's3'
      ? [format(messages.unknown, { bytes: leastOf(budget, (later ?? budget).neededBytes.mid) })]
      : []),
    ...(limitBytes === null ? [] : [format(messages.mayTake, { bytes: bytesOf(budget, limitBytes) })]),
    ...notes,
  ];
  const about = [
    ...(totalBytes === null ? [] : [bytesOf(budget, totalBytes)]),
    budgetScope(budget, language),
    format(messages.today),
  ];
  const sign = (one: Budget) => (one.status === 'ok' ? undefined : html`${statusSign(budgetMark(one))} `);
  const laterKey =
    later &&
    html`<p class="note later">${later.status === status ? undefined : sign(later)}${prose(format(messages.later, { bytes: leastOf(later, later.leastBytes || later.neededBytes.mid), month: horizonOf(size) }))}</p>`;
  return html`<div class="budget"><h4>${sign(budget)}${budgetTitle(budget, language)} <small>· ${prose(about.join(' · '))}</small>${tag}</h4>${laterKey}
${gauge(budget, scale, language)}${later && gauge(later, scale, language, 'thin')}<ul class="legend">${key}${free > 0 ? html`<li><i></i>${format(messages.free)} ${prose(bytesOf(budget, free))}</li>` : undefined}</ul>
${sentences.length === 0 ? undefined : html`<p class="note">${prose(sentences.join(punctuation(language).sentence))}</p>`}</div>`;
}

/** `scale` is the bytes of the whole width. It is an SVG, because a page may not have inline styles. */
function gauge(budget: Budget, scale: number, language: Language, kind?: 'thin'): Markup {
  const { totalBytes, neededBytes } = budget;
  const share = (bytes: number) => `${((100 * bytes) / (scale || 1)).toFixed(2)}%`;
  const free = Math.max(0, (totalBytes ?? 0) - neededBytes.mid);
  let from = 0;
  const parts = namedParts(budget, language).map(({ name, label, bytes, text }) => {
    const shade = shades[name];
    const x = from + (shade === 'kept' ? free : 0);
    from += bytes;
    const words = kind ? undefined : html`<span>${label} <b>${text}</b></span>`;
    return html`<foreignObject x="${share(x)}" width="${share(bytes)}" height="100%"><div class="shade-${shade}" title="${label} ${text}">${words}</div></foreignObject>`;
  });
  const end =
    totalBytes !== null && totalBytes < scale
      ? html`<line x1="${share(totalBytes)}" x2="${share(totalBytes)}" y1="-3" y2="${kind ? 10 : 27}"/>`
      : undefined;
  return html`<svg class="gauge ${kind}" aria-hidden="true">${parts}<rect width="${share(totalBytes ?? neededBytes.mid)}" height="100%" rx="2"/>${end}</svg>`;
}
