/** This module draws a budget as a bar of at most five labelled segments. */

import {
  formatIn,
  type Language,
  naturalByteFamily,
  printBytes,
  punctuation,
  sum,
  type Template,
  tr,
  trAs,
  translate,
} from '#core/base';
import { type Budget, budgetMark, type DiskAccount } from '#core/model';
import {
  budgetTitle,
  type NamedPart,
  namedAccount,
  namedParts,
  printBudgetBytes,
  printBudgetBytesRoughly,
} from '#core/present';
import { html, type Markup, prose } from '../markup';
import { statusSign } from '../screen/heading';

const messages = {
  disk: tr('TiKV disk'),
  memory: tr('TiKV memory'),
  other: trAs('part of a budget', 'other'),
  mayTake: tr('for peaks'),
  free: tr('free'),
  tooSmall: tr('{bytes} too small'),
  unknown: tr('size unknown'),
};

/**
 * The segments of a bar from left to right. Each has a `shade-` class in the style sheet.
 * - `main` is the block cache or the stored data.
 * - `rest` is all other use.
 * - `repair` is the room needed to rebuild lost copies.
 * - `may-take` is the free space below the budget's limit.
 * - `free` is the remaining free space.
 * - `kept` is set aside for the system or as a reserve.
 */
const shades = ['main', 'rest', 'repair', 'may-take', 'free', 'kept'] as const;
type Shade = (typeof shades)[number];

/** The segment for each part of a budget. Parts that are not listed belong to `rest`. */
const shadeOf: Partial<Record<NamedPart['name'], Shade>> = {
  'block-cache': 'main',
  data: 'main',
  'old-versions': 'main',
  'raft-log': 'main',
  repair: 'repair',
  placeholder: 'kept',
  system: 'kept',
  reserve: 'kept',
};

interface Segment {
  readonly shade: Shade;
  readonly label: string;
  readonly bytes: number;
}

/** Returns the bar of a budget with its title. `scope` names the nodes, to distinguish bars with the same title. */
export function budgetBar(budget: Budget, language: Language, scope?: string): Markup {
  const format = formatIn(language);
  const { resource, totalBytes, neededBytes, status } = budget;
  const missingBytes = neededBytes.mid - (totalBytes ?? neededBytes.mid);
  const unknownSizeText = resource === 's3' ? undefined : format(messages.unknown);
  const subtitle = [
    totalBytes === null ? unknownSizeText : printBudgetBytes(budget, totalBytes),
    scope,
    missingBytes > 0 && format(messages.tooSmall, { bytes: printBudgetBytesRoughly(budget, missingBytes) }),
  ].flatMap((text) => (text ? html` · ${prose(text)}` : []));
  const sign = status === 'ok' ? undefined : html`${statusSign(budgetMark(budget))} `;
  const isTikvOnly = resource !== 's3' && budget.components.join() === 'tikv';
  const title = isTikvOnly ? format(messages[resource]) : budgetTitle(budget, language);
  const segments = segmentsOf(budget, language).map((one) => ({
    ...one,
    text: printBudgetBytesRoughly(budget, one.bytes),
  }));
  return html`<div class="budget"><h4>${sign}${title}<small>${subtitle}</small></h4>${gauge(segments, totalBytes, neededBytes.mid, language)}</div>`;
}

/** Returns the bar of what is on one disk today. */
export function accountBar(title: string, disk: DiskAccount, language: Language): Markup {
  const print = (bytes: number) => printBytes(bytes, naturalByteFamily(disk.sizeBytes));
  const usedBytes = sum(disk.parts.map(({ bytes }) => bytes));
  const segments: Segment[] = [
    ...namedAccount(disk.parts, language).map((part) => ({ ...part, shade: shadeOf[part.name] ?? 'rest' })),
    {
      shade: 'free',
      label: translate(messages.free, language),
      bytes: Math.max(0, disk.sizeBytes - usedBytes),
    },
  ];
  const printed = segments.map((segment) => ({ ...segment, text: print(segment.bytes) }));
  return html`<div class="budget"><h4>${title}<small> · ${print(disk.sizeBytes)}</small></h4>${gauge(printed, disk.sizeBytes, usedBytes, language)}</div>`;
}

/** Returns the segments of a bar. They add up to the available size, or to the needed size if that is larger. */
function segmentsOf(budget: Budget, language: Language): Segment[] {
  const { totalBytes, limitBytes, neededBytes } = budget;
  const budgetParts = namedParts(budget, language);
  const partsIn = (shade: Shade) => budgetParts.filter(({ name }) => (shadeOf[name] ?? 'rest') === shade);
  const bytesIn = (shade: Shade) => partsIn(shade).reduce((total, { bytes }) => total + bytes, 0);
  const freeBytes = Math.max(0, (totalBytes ?? 0) - neededBytes.mid);
  // The limit does not apply to the `kept` bytes, so they do not count as used here.
  const mayTakeBytes = Math.min(
    freeBytes,
    Math.max(0, (limitBytes ?? 0) - neededBytes.mid + bytesIn('kept')),
  );
  const segment = (shade: Shade, label: Template, bytes: number) => ({
    shade,
    label: translate(label, language),
    bytes,
  });
  const segments = shades.map((shade) => {
    if (shade === 'may-take') return segment(shade, messages.mayTake, mayTakeBytes);
    if (shade === 'free') return segment(shade, messages.free, freeBytes - mayTakeBytes);
    if (shade === 'rest' && partsIn(shade).length > 1) return segment(shade, messages.other, bytesIn(shade));
    // The placeholder file is a small part of what a disk keeps back, so it must not name the whole segment.
    const named = partsIn(shade).at(shade === 'kept' ? -1 : 0);
    return { shade, label: named?.label ?? '', bytes: bytesIn(shade) };
  });
  return segments.filter(({ bytes }) => bytes > 0);
}

/**
 * Returns the bar as an SVG, because the page's security policy forbids inline styles. If the budget does not fit, a
 * red line marks the available size.
 */
export function gauge(
  segments: readonly (Segment & { readonly text: string })[],
  totalBytes: number | null,
  neededBytes: number,
  language: Language,
): Markup {
  const fullWidthBytes = Math.max(totalBytes ?? 0, neededBytes) || 1;
  const percentOf = (bytes: number) => `${((100 * bytes) / fullWidthBytes).toFixed(2)}%`;
  let endBytes = 0;
  const boxes = segments.map(({ shade, label, bytes, text }) => {
    endBytes += bytes;
    return html`<foreignObject x="${percentOf(endBytes - bytes)}" width="${percentOf(bytes)}" height="100%"><div class="shade-${shade}" title="${label} ${text}"><span>${label}</span> <span>${text}</span></div></foreignObject>`;
  });
  const availableWidth = percentOf(totalBytes ?? fullWidthBytes);
  const overflowLine =
    (totalBytes ?? fullWidthBytes) < fullWidthBytes
      ? html`<line x1="${availableWidth}" x2="${availableWidth}" y1="-3" y2="27"/>`
      : undefined;
  const description = segments.map(({ label, text }) => `${label} ${text}`).join(punctuation(language).comma);
  return html`<svg class="gauge" role="img" aria-label="${description}">${boxes}<rect width="${availableWidth}" height="100%" rx="2"/>${overflowLine}</svg>`;
}
