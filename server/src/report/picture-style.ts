import { axisWidthsPx, defaultPlotHeightPx } from './chart';
import { gridStyle } from './picture/grid-style';

/** A chart has several sets of axis labels (`.room-N`). These rules show the set that fits the chart's width. */
const axisLabelRules = axisWidthsPx
  .map(
    (minWidthPx, index) =>
      `@container (min-width: ${minWidthPx}px) { .chart .room-${index - 1} { display: none; } .chart .room-${index} { display: inline; } }`,
  )
  .slice(1);

/**
 * The styles around the picture of a cluster, and those of the charts.
 * - `data-stale=run` dims an outdated simulation, except a verdict that is already up to date (`.early`).
 * - Charts: `.written` is for simulated writes, `.sides` compares two runs, and `.moment` is the slider's caption.
 */
export const pictureStyle = `
${gridStyle}
[data-stale=run] .panel :is(.down, .verdict:not(.early), .about, .tiles, .effects, .course, .wave-chooser, .told, .tasks, .regions tbody, .story, .answer, .notes, .legend, .chart, .moment, .next, :not(.next) > details) { opacity: .35; }
.popup { position: absolute; z-index: 3; width: max-content; min-width: 220px; max-width: min(400px, 100%); padding: 10px 14px 12px; border: 1px solid var(--line); border-radius: 8px;
  background: var(--raised); box-shadow: 0 6px 24px rgb(0 0 0 / .22); font-size: 13px; }
.popup dl { display: grid; grid-template-columns: auto 1fr; gap: 2px 12px; margin-top: 6px; align-items: baseline; }
.popup .value { font-weight: 600; }
.popup small { display: block; font-size: 12px; }
.popup .again { margin-top: 10px; }

.legend { display: flex; flex-wrap: wrap; gap: 2px 20px; margin-top: 18px; font-size: 12.5px; }
h4 + .legend { margin-top: 0; }
.legend b { display: inline-block; min-width: 4em; font-variant-numeric: tabular-nums; }
.legend i { display: inline-block; width: 14px; margin-right: 6px; border-top: 2px solid var(--tone); vertical-align: middle; }
.legend .dashed { border-top-style: dashed; }
.legend .band { border-top-width: 10px; opacity: .18; }
.chart { position: relative; margin: 18px 8px 54px 56px; container-type: inline-size; }
.chart svg { display: block; overflow: visible; }
.chart .cut { overflow: hidden; }
.chart text { fill: var(--faint); font-size: 11.5px; }
.chart .middle { text-anchor: middle; }
.chart .end { text-anchor: end; }
.chart .event { fill: var(--fg); }
.chart line { stroke: var(--tone, var(--line)); }
.chart .grid { opacity: .6; }
.chart path { fill: none; stroke: var(--tone); stroke-width: 2; stroke-linejoin: round; vector-effect: non-scaling-stroke; }
.chart .band { fill: var(--tone); stroke: none; opacity: .14; }
.chart .dashed { stroke-dasharray: 5 4; stroke-width: 1.3; }
.chart .limit text { fill: color-mix(in srgb, var(--tone) 88%, var(--fg)); stroke: var(--bg); stroke-width: 3; paint-order: stroke; }
.chart [class^=room-]:where(:not(.room-0)) { display: none; }
${axisLabelRules.join('\n')}
.chart input { position: absolute; top: -6px; left: -12px; width: calc(100% + 24px); height: ${defaultPlotHeightPx + 14}px; margin: 0; background: none; appearance: none; cursor: ew-resize; touch-action: pan-y;
  --thumb: radial-gradient(circle at 12px ${defaultPlotHeightPx + 6}px, var(--link) 6.5px, transparent 7.5px), linear-gradient(var(--link), var(--link)) 11px 0 / 2px ${defaultPlotHeightPx + 6}px no-repeat; }
.chart input::-webkit-slider-thumb { appearance: none; width: 24px; height: ${defaultPlotHeightPx + 14}px; border: 0; background: var(--thumb); box-shadow: none; }
.chart input::-moz-range-thumb { width: 24px; height: ${defaultPlotHeightPx + 14}px; border: 0; border-radius: 0; background: var(--thumb); }
.written .chart { margin-left: 100px; }
.sides { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(400px, 100%), 1fr)); gap: 0 24px; }
.heat rect { fill: var(--red); shape-rendering: crispEdges; }
.heat .legend { gap: 2px 12px; }
.heat .chart { margin-top: 10px; margin-bottom: 40px; }
.moment { display: flex; gap: 10px; align-items: baseline; min-height: 40px; font-size: 13px; }
.moment b { color: var(--link); white-space: nowrap; }
.moment + h4 { margin-top: 2px; }
@media (max-width: 540px) {
  .moment { min-height: 62px; }
}
@media (forced-colors: active) {
  :root { --fg: CanvasText; --bg: Canvas; --faint: CanvasText; --line: GrayText; --link: LinkText; }
  .chart, .legend :is(i, svg) { forced-color-adjust: none; }
  [role=tab][aria-selected=false] { margin-bottom: 0; border-color: Canvas; }
}`;
