/** This module draws a budget as a bar of at most five labelled segments. */

import { formatIn, type Language, punctuation, type Template, tr, trAs, translate } from '#core/base';
import { type Budget, budgetMark } from '#core/model';
import { budgetTitle, bytesOf, type NamedPart, namedParts, roughBytesOf } from '#core/present';
import { html, type Markup, prose } from '../markup';
import { statusSign } from '../summary';

const messages = {
  disk: tr('TiKV disk'),
  memory: tr('TiKV memory'),
  work: trAs('part of memory', 'work'),
  other: trAs('part of a budget', 'other'),
  mayTake: tr('may take'),
  free: tr('free'),
  missing: tr('{bytes} too small'),
  unknown: tr('size unknown'),
};

/** The segments of a bar from left to right. Each has a `shade-` class in the style sheet. */
const shades = ['main', 'rest', 'repair', 'may-take', 'free', 'kept'] as const;
type Shade = (typeof shades)[number];

/** The segment for each part of a budget. Parts that are not listed belong to `rest`. */
const shadeOf: Partial<Record<NamedPart['name'], Shade>> = {
  'block-cache': 'main',
  data: 'main',
  'old-versions': 'main',
  'raft-log': 'main',
  repair: 'repair',
  system: 'kept',
  reserve: 'kept',
};

interface BarPart {
  readonly shade: Shade;
  readonly label: string;
  readonly bytes: number;
}

/** Returns the bar of a budget with its title. `scope` names the nodes, to distinguish bars with the same title. */
export function budgetBar(budget: Budget, language: Language, scope?: string): Markup {
  const format = formatIn(language);
  const { resource, totalBytes, neededBytes, status } = budget;
  const missing = neededBytes.mid - (totalBytes ?? neededBytes.mid);
  const unknown = resource === 's3' ? undefined : format(messages.unknown);
  const about = [
    totalBytes === null ? unknown : bytesOf(budget, totalBytes),
    scope,
    missing > 0 && format(messages.missing, { bytes: roughBytesOf(budget, missing) }),
  ].flatMap((text) => (text ? html` · ${prose(text)}` : []));
  const sign = status === 'ok' ? undefined : html`${statusSign(budgetMark(budget))} `;
  const isOwn = resource !== 's3' && budget.components.join() === 'tikv';
  const title = isOwn ? format(messages[resource]) : budgetTitle(budget, language);
  return html`<div class="budget"><h4>${sign}${title}<small>${about}</small></h4>${gauge(budget, language)}</div>`;
}

/** Returns the segments of a bar. They add up to the available size, or to the needed size if that is larger. */
function barParts(budget: Budget, language: Language): BarPart[] {
  const { resource, totalBytes, limitBytes, neededBytes } = budget;
  const named = namedParts(budget, language);
  const own = (shade: Shade) => named.filter(({ name }) => (shadeOf[name] ?? 'rest') === shade);
  const bytesIn = (shade: Shade) => own(shade).reduce((all, { bytes }) => all + bytes, 0);
  const room = Math.max(0, (totalBytes ?? 0) - neededBytes.mid);
  const mayTake = Math.min(room, Math.max(0, (limitBytes ?? 0) - neededBytes.mid + bytesIn('kept')));
  const part = (shade: Shade, label: Template, bytes: number) => ({
    shade,
    label: translate(label, language),
    bytes,
  });
  const parts = shades.map((shade) => {
    if (shade === 'may-take') return part(shade, messages.mayTake, mayTake);
    if (shade === 'free') return part(shade, messages.free, room - mayTake);
    if (shade === 'rest' && own(shade).length > 1)
      return part(shade, resource === 'memory' ? messages.work : messages.other, bytesIn(shade));
    return { shade, label: own(shade)[0]?.label ?? '', bytes: bytesIn(shade) };
  });
  return parts.filter(({ bytes }) => bytes > 0);
}

/** Returns the bar as an SVG, because a page may not have inline styles. A red line marks a size that is too small. */
function gauge(budget: Budget, language: Language): Markup {
  const { totalBytes, neededBytes } = budget;
  const scale = Math.max(totalBytes ?? 0, neededBytes.mid) || 1;
  const share = (bytes: number) => `${((100 * bytes) / scale).toFixed(2)}%`;
  const parts = barParts(budget, language).map((part) => ({
    ...part,
    text: roughBytesOf(budget, part.bytes),
  }));
  let end = 0;
  const boxes = parts.map(({ shade, label, bytes, text }, at) => {
    end += bytes;
    const [number, unit] = text.split(' ');
    // Omit the unit after the first segment if all segments have the same unit.
    const amount = at > 0 && parts.every((part) => part.text.endsWith(` ${unit}`)) ? number : text;
    return html`<foreignObject x="${share(end - bytes)}" width="${share(bytes)}" height="100%"><div class="shade-${shade}" title="${label} ${text}"><span>${label}</span> <span>${amount}</span></div></foreignObject>`;
  });
  const size = share(totalBytes ?? scale);
  const line =
    (totalBytes ?? scale) < scale ? html`<line x1="${size}" x2="${size}" y1="-3" y2="27"/>` : undefined;
  const words = parts.map(({ label, text }) => `${label} ${text}`).join(punctuation(language).comma);
  return html`<svg class="gauge" role="img" aria-label="${words}">${boxes}<rect width="${size}" height="100%" rx="2"/>${line}</svg>`;
}
