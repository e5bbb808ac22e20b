import { formatIn, type Language, tr } from '#core/base';
import type { TopologyNode } from '#core/model';
import { instancesIn } from './drawing';
import type { DownPart } from './links';
import { html, type Markup } from './markup';

const messages = {
  down: tr('Down:'),
  back: tr('Bring back {domain}'),
};

/** The parts that are down. An editor enables the buttons, which bring them back. */
export function downList(parts: readonly DownPart[], topology: TopologyNode, language: Language): Markup {
  const format = formatIn(language);
  const numbers = new Map(instancesIn(topology).map(({ id }, at) => [id, at]));
  const chips = parts.map(({ path, name: domain, ids }) => {
    const nodes = ids.flatMap((id) => numbers.get(id) ?? []).join(' ');
    return html` <button type="button" data-part-down="${path}" data-nodes="${nodes}" aria-label="${format(messages.back, { domain })}" disabled>${domain}</button>`;
  });
  return html`<p class="down">${format(messages.down)}${chips}</p>`;
}
