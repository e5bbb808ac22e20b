/** Draws the picture of a cluster with its caption. The user can click a part to see what happens if it fails. */

import { formatIn, groupBy, tr, trAs } from '#core/base';
import { instancesIn, type LoneResult, type Picture } from '#core/model';
import { drawnLinksOf } from '#core/present';
import { FailureButtons } from './choice';
import type { View } from './links';
import { html, type Markup } from './markup';
import { classOf, type DrawingAppearance, type NodeState, type PictureText } from './picture/appearance';
import { drawPicture } from './picture/grid';
import { instanceRoleName } from './role-names';

const messages = {
  title: tr('The cluster'),
  squares: tr('Squares are stores.'),
  filled: tr('Squares show the disk use of each store.'),
  average: tr('Squares show the average disk use.'),
  clickToPreview: tr('Click a part to see what happens if only that part fails.'),
  clickToFail: tr('Click a part to fail it or bring it back.'),
  clickToCut: tr('Click a part or a link to fail it or bring it back.'),
  inS3: tr('{name} (data in S3)'),
  failed: trAs('failed', 'down'),
  cutOff: tr('runs, but is cut off'),
  impaired: tr('impaired or leaving'),
  outside: tr('not in the cluster'),
  low: tr('low on space'),
};

/** The captions of a picture with named machines, in which a bar shows the fill. */
const barCaptions = {
  squares: undefined,
  filled: tr('Bars show the disk use of each store.'),
  average: tr('Bars show the average disk use.'),
};

/**
 * Returns the drawing of a cluster. `singleFailureResults` say what happens if a single part fails. Each part that has such a
 * result is a button.
 */
export function drawCluster(
  picture: Picture,
  singleFailureResults: readonly LoneResult[],
  appearance: DrawingAppearance,
  view: View & { readonly cluster: string },
): Markup {
  const format = formatIn(view.language);
  const instances = instancesIn(picture.topology);
  const failureButtons = new FailureButtons(singleFailureResults, instances, view);
  const links = drawnLinksOf(picture);
  const buttonOf = ({ kind, subject }: PictureText) => {
    const link = links.find(({ name }) => kind === 'link' && name === subject);
    return link && failureButtons.linkAttributes(link);
  };
  const caption = (picture.isDense ? messages : barCaptions)[appearance.caption];
  const sentences = [...(caption ? [format(caption)] : []), picture.waitsNote, ...picture.notes]
    .filter(Boolean)
    .join(' ');
  const legendEntry = (kind: string, state: NodeState | undefined, text: string) =>
    html` <span class="key"><span class="store ${kind}" data-state="${state}"></span> ${text}</span>`;
  // TiFlash needs a legend only where no row names it.
  const hasOwnRow = !picture.isDense && picture.rows.some(({ key }) => key.startsWith('tiflash'));
  const tiflash = hasOwnRow ? [] : instances.filter(({ role }) => role === 'tiflash');
  const legend = [
    [...groupBy(tiflash, instanceRoleName)].map(([name, [example]]) =>
      legendEntry(
        classOf(example),
        undefined,
        example.tiflashMode === 'write' ? format(messages.inS3, { name }) : name,
      ),
    ),
    appearance.states?.map((state) => legendEntry('tikv', state, format(messages[state]))),
  ];
  const hint =
    singleFailureResults.length === 0
      ? undefined
      : html` <span class="scripted if-saved">${format(messages.clickToPreview)}</span><span class="if-live">${format(links.length > 0 ? messages.clickToCut : messages.clickToFail)}</span>`;
  return html`<h4>${appearance.title ?? format(messages.title)}</h4><figure class="topology"${singleFailureResults.length === 0 ? undefined : html` data-cluster="${view.cluster}"`}${appearance.showsRealState && html` data-present=""`}>${drawPicture(picture, failureButtons, { ...appearance, buttonOf }, view)}${failureButtons.popup(view.cluster)}<figcaption>${sentences}${hint}${legend}</figcaption></figure>`;
}
