/** Draws the links of a picture. Those that are news stand below the zones, and the others are folded. */

import { tr, trAs, translate } from '#core/base';
import { type PictureLink, statusMarks } from '#core/model';
import { html, type Markup } from '../markup';
import type { PictureText } from './appearance';
import { type Context, part } from './nodes';

const messages = {
  cut: trAs('a link', 'cut'),
  isCut: tr('link is cut'),
  links: tr('Links'),
  more: tr('More links'),
};

function textButton(about: PictureText, text: Markup | string, { buttonOf }: Context): Markup {
  return part(html`class="remark"`, buttonOf?.(about), text);
}

/** Returns a link. `words` replace its name and its figures while it is whole. */
export function wire(link: PictureLink, context: Context, words?: string): Markup {
  const { name, title, time, remarks, isBusy } = link;
  const mark = isBusy ? html`<span class="value warning">${statusMarks.warning}</span> ` : undefined;
  const ends = html`<span class="ends${words && ' unseen'}">${title} </span>`;
  const figures = words ?? html`<b>${time}</b>${remarks.map((remark) => html` <small>${remark}</small>`)}`;
  const isCut = context.cutLinks?.has(name);
  // The style sheet shows one of the two texts, depending on the moment of the simulation.
  const text = isCut
    ? html`${ends}<span class="if-cut value failed">${statusMarks.failed} ${translate(words ? messages.isCut : messages.cut, context.language)}</span><span class="if-whole">${figures}</span>`
    : html`${mark}${ends}${figures}`;
  return html`<span class="wire${isCut ? ' severed' : ''}${context.deadLinks?.includes(name) ? ' dead' : ''}" data-wire="${name}">${textButton({ kind: 'link', subject: name }, text, context)}</span>`;
}

/** Returns the links that no city's line has, and where the application runs. */
export function linkLine(context: Context): Markup | undefined {
  const { picture, cutLinks, buttonOf, language } = context;
  const cityLink = picture.cities.find(({ distance }) => distance)?.distance?.link;
  const links = picture.links.filter((link) => link.name !== cityLink?.name);
  const isCutWithCity = ({ cutBy }: PictureLink) =>
    cityLink && cutLinks?.has(cityLink.name) && cutBy.includes(cityLink.name);
  const shown = links.filter((link) => link.isShown || (cutLinks?.has(link.name) && !isCutWithCity(link)));
  const folded = links.filter((link) => !shown.includes(link));
  const isPlaceable = context.canPlaceApplication && picture.application !== undefined;
  const application = isPlaceable
    ? html`<span class="wire client">${textButton({ kind: 'application' }, picture.application ?? '', context)}</span>`
    : undefined;
  const isDistant = picture.waitsNote !== '';
  // Without an editor, a link between near zones has nothing to offer.
  const hasFold =
    folded.length > 0 && (isDistant || (buttonOf !== undefined && context.hrefOf === undefined));
  if (shown.length === 0 && !hasFold) return application;
  const pills = (some: readonly PictureLink[]) => some.map((link) => html`${wire(link, context)} `);
  const title = translate(shown.length > 0 || cityLink ? messages.more : messages.links, language);
  const fold = hasFold
    ? html`<details class="links"><summary>${title}</summary><p>${pills(folded)}${isDistant ? undefined : application}</p></details>`
    : undefined;
  return html`${pills(shown)}${isDistant || !hasFold ? application : undefined}${fold}`;
}
