/** Draws the picture of a cluster. The user can click a part to see what happens if it fails. */

import { formatIn, tr } from '#core/base';
import { instancesIn, type LoneResult, type Picture } from '#core/model';
import { FailureButtons } from './choice';
import type { View } from './links';
import { html, type Markup } from './markup';
import type { DrawingAppearance, PictureText } from './picture/appearance';
import { drawPicture } from './picture/grid';

const messages = {
  clickToPreview: tr('Click a node or a zone to see what its failure does.'),
  clickToFail: tr('Click a node or a zone to simulate its failure.'),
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
  const failureButtons = new FailureButtons(singleFailureResults, instancesIn(picture.topology), view);
  const isClickable = singleFailureResults.length > 0;
  const buttonOf = ({ kind, subject }: PictureText) => {
    const link = picture.links.find(({ name }) => kind === 'link' && name === subject);
    return link && failureButtons.linkAttributes(link);
  };
  const hint =
    isClickable && !appearance.isSimulated
      ? html`<span class="scripted if-saved">${format(messages.clickToPreview)}</span><span class="if-live">${format(messages.clickToFail)}</span>`
      : undefined;
  const [cards, caption] = drawPicture(
    picture,
    failureButtons,
    isClickable ? { ...appearance, buttonOf } : appearance,
    view,
    hint,
  );
  return html`<figure class="topology"${isClickable ? html` data-cluster="${view.cluster}"` : undefined}${appearance.showsRealState && html` data-present=""`}>${cards}${failureButtons.popup(view.cluster)}${caption}</figure>`;
}
