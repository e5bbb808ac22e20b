import { historyOfferStyle } from '../../acts/history';
import { reviewStyle } from '../review';

/**
 * The styles of the purchase plan. `.switch` is a row of buttons of which one is pressed. `.use` is the chart, whose
 * `.pointed` shows the label of the point that has the focus or the pointer. `.request` is the purchase request.
 */
export const planStyle = `${historyOfferStyle}${reviewStyle}
.purchase-plan { margin: -4px -4px 0; padding: 4px 4px 3px; overflow: auto hidden; }
.what-if .purchase-plan:empty[aria-busy] { min-height: 35px; }
.offers { display: flex; justify-content: space-between; align-items: flex-start; gap: 12px; min-height: 28px; }
.offers > .act { flex: none; }
.planned .purchase-plan:empty[aria-busy] { min-height: 400px; }
.switches { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: 6px; font-size: 13px; }
.capacity:has(.other-period) .own-period { display: none; }
.aged { margin-bottom: 8px; }
.switch { display: inline-flex; flex-wrap: wrap; font-size: 12.5px; }
.switch button { margin: 0 -1px -1px 0; padding: 2px 9px; border: 1px solid var(--line); line-height: 20px; }
.switch small { display: block; color: inherit; line-height: 16px; }
.switch button:hover { position: relative; border-color: var(--link); }
.switch [aria-pressed=true] { position: relative; border-color: var(--link); background: color-mix(in srgb, var(--link) 14%, var(--bg)); box-shadow: inset 0 -2px var(--link); }
.switch :focus-visible { position: relative; z-index: 1; }
.use { margin-bottom: 8px; --tone: var(--blue); }
.use .chart { margin: 16px 6px 22px 62px; }
.use .chart line { stroke: var(--line); }
.use .chart .tick { stroke: none; }
.use .chart .today { stroke: var(--faint); stroke-dasharray: 2 3; }
.use .chart .expected { stroke-dasharray: 6 3; }
.use .chart .stairs { stroke: var(--fg); stroke-width: 1.5; }
.use .chart .band { opacity: .18; }
.use .chart :is(.nodes, .name) { fill: var(--fg); stroke: var(--bg); stroke-width: 3; paint-order: stroke; }
.use .chart .name { fill: color-mix(in srgb, var(--purple) 80%, var(--fg)); }
.use .chart .happening line { stroke: var(--purple); opacity: .6; }
.use .chart .happening rect { fill: var(--purple); opacity: .1; }
.use .point { fill: var(--tone); stroke: transparent; stroke-width: 14; outline: none; }
.use .chart .leader { stroke: var(--purple); }
.use .jump { fill: var(--purple); }
.use .due { fill: var(--fg); }
.use .point:is(:hover, :focus) { stroke: var(--focus); stroke-width: 9; stroke-opacity: .6; paint-order: stroke; }
.use figcaption { position: relative; min-height: 20px; font-size: 12px; }
.use .pointed:not(:empty) { position: absolute; inset: 0 0 auto; z-index: 1; padding: 0 6px; border: 1px solid var(--line); border-radius: 4px; background: var(--raised); color: var(--fg); pointer-events: none; }
.use .key { display: inline-block; margin-right: 10px; }
.use .key::before { content: ""; display: inline-block; width: 18px; margin-right: 5px; vertical-align: middle; border-top: 2px dashed var(--blue); forced-color-adjust: none; }
.use .key.measured::before { border-top-style: solid; }
.use .key.jump::before { width: 7px; border-top: 7px solid var(--purple); border-radius: 50%; }
.use .key.stairs::before { border-top: 2px solid var(--fg); }
.use .key.range::before { border-top: 9px solid color-mix(in srgb, var(--blue) 22%, var(--bg)); }
.option { margin-top: 6px; font-size: 13px; }
.orders { margin-top: 2px; border-bottom: 1px solid var(--line); }
.orders :is(th, td) { min-width: 0; padding: 4px 10px 4px 0; }
.orders thead th:not(.right) { white-space: normal; vertical-align: bottom; }
.orders tr > :last-child { padding-right: 0; }
.orders thead .right { vertical-align: bottom; }
.orders .total { display: flex; justify-content: space-between; gap: 12px; }
.purchase-plan > .note { margin-top: 4px; }
.purchase-plan > .acts { margin: 10px 0 0; }
.purchase-plan > details.read-history { margin-top: 4px; }
.purchase-plan > .acts .act { padding-block: 4px; }
.act.main, .act.main:hover { background: color-mix(in srgb, var(--link) 88%, var(--fg)); color: var(--bg); font-weight: 600; }
.purchase-plan > .request { margin-top: 10px; padding: 12px 16px; border: 1px solid var(--line); border-radius: 8px; overflow-x: auto; }
.request { font-size: 13px; }
.request .subject { margin: 0; color: var(--faint); font-size: 13px; }
.request .lead { margin: 2px 0 8px; font-size: 18px; font-weight: 650; line-height: 1.35; }
.request > p + p, .request > table + p { margin-top: 10px; }
.request .details > p + p { margin-top: 6px; }
.request .details { margin-top: 12px; }
.request .details > :is(h2, h5) { margin: 12px 0 2px; font-size: 14px; font-weight: 650; }
.request .reason :is(th, td) { padding: 2px 10px 2px 0; white-space: normal; }
.request .reason .right { width: auto; }
@container (max-width: 600px) {
  .capacity .verdict { padding: 12px 0 2px 32px; font-size: 17px; line-height: 23px; }
  .capacity .verdict .sign { font-size: 13px; }
  .capacity .about { margin-left: 32px; }
  .orders { font-size: 12.5px; }
  .request .orders { font-size: 11px; }
  .request .orders thead th { font-size: inherit; }
}
@media (forced-colors: active) {
  .use { --fg: CanvasText; --bg: Canvas; --faint: CanvasText; --line: GrayText; --blue: LinkText; --purple: CanvasText; --focus: Highlight; }
  .act.main, .act.main:hover { background: ButtonFace; color: ButtonText; }
  .switch [aria-pressed=true] { forced-color-adjust: none; background: Highlight; color: HighlightText; box-shadow: none; }
}
@media print { .switch, .pointed { display: none; } }`;
