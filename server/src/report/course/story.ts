/** Draws what happens to one example Region. */

import { punctuation, translate } from '#core/base';
import type { ClusterReport, ExampleRegion, RegionLogEntry, SimulateResult } from '#core/model';
import { regionWords, storySpeaker } from '#core/present';
import { placeLink, type View } from '../links';
import { html, type Markup, prose } from '../markup';
import { timeLabel } from '../time-axis';

/** Returns a Region's story. The entries after `nowMs` are dimmed. */
export function storyBlock(
  { kind, log }: ExampleRegion & { readonly kind: string },
  nowMs: number,
  result: SimulateResult,
  cluster: ClusterReport,
  view: View,
): Markup | undefined {
  if (log.length === 0) return undefined;
  const title = translate(regionWords.story, view.language);
  const entries = log.map(
    (entry) =>
      html`<li data-at="${entry.tMs}"${entry.tMs > nowMs ? html` data-later` : undefined}><span class="unit">${timeLabel(entry.tMs, result, view.language)}</span> <span>${storySpeaker[entry.by]}</span> <span>${linkedText(entry, cluster, view)}</span></li>`,
  );
  return html`<div class="story ${kind}"><h4>${title}</h4><ol tabindex="0" aria-label="${title}">${entries}</ol></div>`;
}

/** Returns the text of an entry, in which the deciding setting links to its line if a file has it. */
function linkedText({ text, setting }: RegionLogEntry, { settings = [] }: ClusterReport, view: View): Markup {
  const place = settings.find(
    ({ component, key }) => component === setting?.component && key === setting.key,
  );
  if (place === undefined) return prose(text);
  const name = place.key.replace(/.*\./, '');
  const whole = text.includes(name)
    ? text.replaceAll('`', '')
    : text + punctuation(view.language).remark(name);
  const index = whole.indexOf(name);
  return html`${prose(whole.slice(0, index))}${placeLink(place.path, place.at, view, name)}${prose(whole.slice(index + name.length))}`;
}
