import { formatIn, languageOfTag, remembered, tr, translate } from '#core/base';
import { bucketPath, type LoneResult, recoveryOf, type TopologyInstance } from '#core/model';
import { repairCell, repairNote, serviceCell } from '#core/present';
import type { View } from './links';
import { html, type Markup, trusted } from './markup';
import { value } from './summary';

const messages = {
  fail: tr('Fail {domain}'),
  fails: tr('If only {domain} fails'),
  service: tr('Service'),
  repair: tr('Repair'),
  simulate: tr('Simulate this failure'),
};

/** Returns the `data-node` number of each instance in a drawing, by id. S3 has the number after the last instance. */
export function partNumbers(instances: readonly TopologyInstance[]): ReadonlyMap<string, number> {
  return new Map([...instances.map(({ id }) => id), bucketPath].map((id, at) => [id, at]));
}

/** Collects the clickable parts of a drawing, and the popup texts that describe the failure of each part alone. */
export class Choices {
  /** The number of each distinct popup text, so that a thousand equal machines share one text. */
  private readonly answers = new Map<string, number>();
  private readonly known: ReadonlyMap<string, LoneResult>;
  private readonly numbers: ReadonlyMap<string, number>;

  constructor(
    alone: readonly LoneResult[],
    instances: readonly TopologyInstance[],
    private readonly view: View,
  ) {
    // PD ignores the case of labels, so two stores may spell the same domain differently.
    this.known = new Map(alone.map((one) => [(one.domains[0] ?? '').toLowerCase(), one]));
    this.numbers = partNumbers(instances);
  }

  /** Returns the attributes that turn a part into a button, or undefined if no result is known for its domains. */
  of(title: string, domains: readonly string[], inside: readonly TopologyInstance[]): Markup | undefined {
    const [found] = domains.flatMap((domain) => this.known.get(domain.toLowerCase()) ?? []);
    if (found === undefined) return undefined;
    // Include all members of the domain, because a machine whose stores have different labels is drawn in several
    // places.
    const falling = new Set([...inside.map(({ id }) => id), ...found.members]);
    const nodes = [...falling].flatMap((id) => this.numbers.get(id) ?? []).join(' ');
    const label = formatIn(this.view.language)(messages.fail, { domain: title });
    return html`aria-label="${label}" tabindex="-1" data-fail="${found.domains[0]}" data-nodes="${nodes}" data-answer="${this.numberOf(found)}"`;
  }

  /** Returns the popup with the texts for all buttons created so far. Only an editor shows its *Simulate* button. */
  popup(cluster: string): Markup | undefined {
    if (this.answers.size === 0) return undefined;
    const { language } = this.view;
    const answers = [...this.answers.keys()].map((text) => html`<dl hidden>${trusted(text)}</dl>`);
    return html`<div aria-live="polite"><div class="popup" hidden><b data-title="${translate(messages.fails, language)}"></b>${answers}<button type="button" class="again" data-simulate="" data-cluster="${cluster}" hidden>${translate(messages.simulate, language)}</button></div></div>`;
  }

  private numberOf(failure: LoneResult): number {
    const { view, answers } = this;
    const text = answerOf(failure, view.language);
    const number = answers.get(text) ?? answers.size;
    answers.set(text, number);
    return number;
  }
}

/** Returns the popup text for a failure. It is cached, because all drawings of a cluster use the same texts. */
const answerOf = remembered((failure: LoneResult, given) => {
  const language = languageOfTag(given);
  const view: View = { language, id: '' };
  const note = repairNote(failure, ['back', 'not-needed'].includes(recoveryOf(failure)), language);
  return html`<dt>${translate(messages.service, language)}</dt><dd>${value(serviceCell(failure, language), view)}</dd><dt>${translate(messages.repair, language)}</dt><dd>${value({ ...repairCell(failure, language), note }, view)}</dd>`
    .text;
});
