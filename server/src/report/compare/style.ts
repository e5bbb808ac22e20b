import { alternativesStyle } from './alternatives';
import { editFormStyle } from './edit-form';
import { networkStyle } from './network';
import { tableStyle } from './table';
import { versionStyle } from './version';

/**
 * The styles of the tab *Design*.
 * - `.tool` is a button of the toolbar, `.plus` adds a node to a zone, and `.edit` is the chip of one edit.
 * - `.misfit` marks an edit that cannot be made.
 * - `.dragged` is the machine under the pointer, and `.target` the zone in which it would land. The script marks the picture
 *   with `.dragging`, because a rule such as `:has(…) *` makes the browser restyle all nodes after each update.
 */
export const designStyle = `${tableStyle}${alternativesStyle}${editFormStyle}${networkStyle}${versionStyle}
.reshape { container-type: inline-size; overflow-anchor: none; }
.reshape .question { align-items: start; }
.reshape [data-part=tools] { flex: 1; min-width: 0; }
.reshape .question > .edit-form { order: 1; flex-basis: 100%; margin-bottom: 0; }
.reshape .folds > .edit-form { display: grid; order: 2; flex-basis: 100%; }
.history { display: flex; gap: 14px; color: var(--link); line-height: 26px; }
.history button:hover { text-decoration: underline; }
.reshape [data-part=status] { display: flow-root; min-height: 88px; }
.reshape .pending { margin: 18px 0 0 40px; font-size: 20px; color: var(--faint); font-weight: 400; }
.reshape .tasks small { display: block; }
.tools { display: flex; flex-wrap: wrap; gap: 6px; }
.tool { padding: 1px 11px; border: 1px solid var(--line); border-radius: 14px; line-height: 22px; white-space: nowrap; }
button.tool:hover { border-color: var(--link); }
.tool.steps { display: inline-flex; align-items: center; gap: 2px; margin: 0; padding: 0 2px; }
.tool.steps b { font-weight: 400; }
.tool.steps button { width: 24px; height: 24px; color: var(--link); font-size: 15px; }
.tool.steps [aria-disabled=true] { color: var(--faint); cursor: default; }
.menu { position: fixed; inset: auto; max-height: 70vh; margin: 0; padding: 4px; border: 1px solid var(--faint); border-radius: 8px; background: var(--raised); color: var(--fg); box-shadow: 0 6px 24px rgb(0 0 0 / .22); font-size: 13px; }
.menu button { display: block; width: 100%; min-width: 120px; padding: 3px 12px; border-radius: 4px; text-align: left; }
.menu button:is(:hover, :focus-visible) { background: color-mix(in srgb, var(--link) 16%, var(--raised)); outline-offset: -2px; }
.shape { user-select: none; }
.plus { flex: none; width: 24px; height: 24px; margin-right: -4px; border-radius: 6px; color: var(--link); font-size: 16px; line-height: 1; }
.plus:hover { background: var(--tint); }
.shape [data-movable] { cursor: grab; }
.shape.dragging, .shape.dragging * { cursor: grabbing; }
.shape .dragged { position: relative; z-index: 3; opacity: .75; pointer-events: none; }
.shape.dragging .card:has(.dragged) { z-index: 3; }
.shape .card.target { outline: 2px dashed var(--link); outline-offset: -2px; }
.edits { display: flex; flex-wrap: wrap; gap: 6px; margin: 10px 0 0; }
.design-edits .edits { margin: 0 0 10px; }
.edit { max-width: 100%; padding: 1px 10px; border: 1px solid transparent; border-radius: 12px; background: color-mix(in srgb, var(--link) 11%, var(--bg)); font-size: 12.5px; line-height: 21px; text-align: left; overflow-wrap: anywhere; }
.edit::after { content: " ×"; }
.edit:hover, :is(.vscode-high-contrast, .vscode-high-contrast-light) .edit { border-color: var(--link); }
.edit.misfit { border: 1px dashed var(--yellow); background: none; text-decoration: line-through; }
p.misfit { display: flex; gap: 8px; align-items: baseline; margin-top: 8px; font-size: 13px; }
.reshape .main-acts { position: sticky; bottom: 0; z-index: 1; margin: 6px 0 -8px; padding: 8px 0; background: var(--bg); }
html:has(.panel.open .reshape) { scroll-padding-bottom: 72px; }
.reshape :is(.acts, .history) > [aria-disabled=true], .reshape .acts:not(:has(> :not([aria-disabled=true]))) { display: none; }
.reshape .folds .acts { align-items: center; gap: 6px 12px; margin-top: 10px; }
@container (max-width: 600px) { .reshape [data-part=status] { min-height: 106px; } .compared { font-size: 12.5px; } .compared :is(th, td) { padding-right: 8px; } }
@media (forced-colors: active) { .edit { border-color: CanvasText; } }`;
