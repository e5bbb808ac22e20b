/**
 * This module makes the parts of a cluster's drawing (zones, machines, instances) clickable. A click opens a popup
 * that says what happens if only that part fails. A `LoneResult` is that answer for one part.
 */

import { formatIn, languageOfTag, remembered, tr, translate } from '#core/base';
import {
  bucketPath,
  type LoneResult,
  type PictureLink,
  recoveryOf,
  type TopologyInstance,
} from '#core/model';
import { repairCell, repairNote, serviceCell } from '#core/present';
import type { View } from './links';
import { html, type Markup, trusted } from './markup';
import { valueMarkup } from './screen/values';

const messages = {
  fail: tr('Fail {domain}'),
  cut: tr('Cut the link {name}'),
  fails: tr('If only {domain} fails'),
  service: tr('Service'),
  repair: tr('Repair'),
  simulate: tr('Simulate this failure'),
};

/**
 * Numbers the instances of a drawing, by id, for their HTML attribute `data-node`. The S3 bucket gets the last number.
 */
export function nodeNumbersById(instances: readonly TopologyInstance[]): ReadonlyMap<string, number> {
  return new Map([...instances.map(({ id }) => id), bucketPath].map((id, index) => [id, index]));
}

/** Returns what stands for a link in `data-nodes`, where spaces separate the entries. */
export function linkToken(name: string): string {
  return `link:${name.replaceAll(' ', '_')}`;
}

/** Collects the clickable parts of a drawing, and the popup texts that describe the failure of each part alone. */
export class FailureButtons {
  /** The index of each distinct popup text, so that a thousand equal machines share one text. */
  private readonly indexByPopupText = new Map<string, number>();
  private readonly resultByDomain: ReadonlyMap<string, LoneResult>;
  private readonly nodeNumberById: ReadonlyMap<string, number>;

  constructor(
    loneResults: readonly LoneResult[],
    instances: readonly TopologyInstance[],
    private readonly view: View,
  ) {
    // The keys are in lower case. PD ignores the case of labels, so two stores may spell the same domain differently.
    this.resultByDomain = new Map(
      loneResults.map((result) => [(result.domains[0] ?? '').toLowerCase(), result]),
    );
    this.nodeNumberById = nodeNumbersById(instances);
  }

  /**
   * Returns the attributes that turn a part into a button, or undefined if no result is known for its domains.
   * `instances` are those that are drawn inside the part.
   */
  attributesFor(
    title: string,
    domains: readonly string[],
    instances: readonly TopologyInstance[],
  ): Markup | undefined {
    const [result] = domains.flatMap((domain) => this.resultByDomain.get(domain.toLowerCase()) ?? []);
    if (result === undefined) return undefined;
    // Include all members of the domain, because a machine whose stores have different labels is drawn in several
    // places.
    const failingIds = new Set([...instances.map(({ id }) => id), ...result.members]);
    const nodes = [...failingIds].flatMap((id) => this.nodeNumberById.get(id) ?? []).join(' ');
    const label = formatIn(this.view.language)(messages.fail, { domain: title });
    return html`aria-label="${label}" tabindex="-1" data-fail="${result.domains[0]}" data-nodes="${nodes}" data-answer="${this.popupTextIndex(result)}"`;
  }

  /** Returns the attributes of the button that cuts a link. A saved page has none, because it cannot simulate. */
  linkAttributes({ name, title }: PictureLink): Markup | undefined {
    if (this.view.hrefOf !== undefined || this.resultByDomain.size === 0) return undefined;
    const hint = formatIn(this.view.language)(messages.cut, { name: title });
    return html`title="${title}" aria-description="${hint}" tabindex="-1" data-fail="link=${name}" data-nodes="${linkToken(name)}"`;
  }

  /** Returns the popup with the texts for all buttons created so far. Only an editor shows its *Simulate* button. */
  popup(cluster: string): Markup | undefined {
    if (this.indexByPopupText.size === 0) return undefined;
    const { language } = this.view;
    const popupTexts = [...this.indexByPopupText.keys()].map(
      (text) => html`<dl hidden>${trusted(text)}</dl>`,
    );
    return html`<div aria-live="polite"><div class="popup" hidden><b data-title="${translate(messages.fails, language)}"></b>${popupTexts}<button type="button" class="again" data-simulate="" data-cluster="${cluster}" hidden>${translate(messages.simulate, language)}</button></div></div>`;
  }

  private popupTextIndex(failure: LoneResult): number {
    const { view, indexByPopupText } = this;
    const text = popupTextOf(failure, view.language);
    const index = indexByPopupText.get(text) ?? indexByPopupText.size;
    indexByPopupText.set(text, index);
    return index;
  }
}

/** Returns the popup text for a failure. It is cached, because all drawings of a cluster use the same texts. */
const popupTextOf = remembered((failure: LoneResult, languageTag) => {
  const language = languageOfTag(languageTag);
  const view: View = { language, id: '' };
  // `back` means that PD rebuilds TiKV's missing copies.
  const isTikvRepairRoutine = ['back', 'not-needed'].includes(recoveryOf(failure));
  const note = repairNote(failure, isTikvRepairRoutine, language);
  return html`<dt>${translate(messages.service, language)}</dt><dd>${valueMarkup(serviceCell(failure, language), view)}</dd><dt>${translate(messages.repair, language)}</dt><dd>${valueMarkup({ ...repairCell(failure, language), note }, view)}</dd>`
    .text;
});
