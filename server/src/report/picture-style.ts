import { axisWidthsPx, defaultPlotHeightPx } from './chart';
import { fillSteps } from './picture/appearance';
import { gridStyle } from './picture/grid-style';

/** One rule for each level to which a store's box can be filled. */
const fillRules = Array.from(
  { length: fillSteps + 1 },
  (_, step) => `[data-fill="${step}"] { --fill: ${(100 * step) / fillSteps}%; }`,
);

/** A chart has several sets of axis labels (`.room-N`). These rules show the set that fits the chart's width. */
const axisLabelRules = axisWidthsPx
  .map(
    (minWidthPx, index) =>
      `@container (min-width: ${minWidthPx}px) { .chart .room-${index - 1} { display: none; } .chart .room-${index} { display: inline; } }`,
  )
  .slice(1);

/**
 * The selector for drawings in which failed nodes are marked. A drawing of the real state (`data-present`) always
 * matches. A simulation's drawing matches unless the user is previewing another failure (`.choosing`).
 */
const drawingWithFailures = '.topology:is([data-present], :not(.choosing))';

/**
 * The styles of the cluster drawing (`.topology`) and the charts.
 * - Instances: `.store` is a store's box, and `.chip` any other instance. `.bar` joins those of one machine.
 * - Failures: `.falls` marks the nodes of a previewed failure.
 * - Caption: `.key` is a legend entry. `.if-live` is shown in an editor, and `.if-saved` in a saved page.
 * - `data-stale=run` dims an outdated simulation, except a verdict that is already up to date (`.early`).
 * - Charts: `.written` is for simulated writes, `.sides` compares two runs, and `.moment` is the slider's caption.
 * - Colours: `--role` is the colour of an instance, and `--tone` that of a status.
 */
export const pictureStyle = `
.topology { position: relative; }
${gridStyle}
.bucket { --role: var(--purple); max-width: 100%; padding: 8px 18px; border: 1px solid var(--role); border-radius: 50% / 7px; background: color-mix(in srgb, var(--role) 8%, var(--bg)); font-size: 12.5px; text-align: center; }
.bucket b { margin-right: 4px; }
.bar { position: absolute; inset: auto 0 0; width: 100%; height: 7px; border-block: 2px solid var(--bg); border-radius: 3px; background: color-mix(in srgb, var(--fg) 28%, var(--bg)); }
button.bar:hover { background: var(--link); }
.store, .chip { display: inline-block; height: 24px; border: 1px solid color-mix(in srgb, var(--role) 45%, var(--bg)); border-radius: 4px; text-align: center; }
.store { width: 24px; --fill: 0%; line-height: 22px; font-size: 12px;
  background: linear-gradient(to top, color-mix(in srgb, var(--role) 80%, var(--bg)) var(--fill), color-mix(in srgb, var(--role) 14%, var(--bg)) var(--fill)); }
.chip { --role: var(--faint); min-width: 24px; padding: 0 5px; font-size: 11px; line-height: 22px; background: color-mix(in srgb, var(--role) 11%, var(--bg)); }
.named :is(.store, .chip) { position: relative; width: auto; min-width: clamp(33px, 5.5cqw, 50px); max-width: 100%; height: auto; min-height: 26px; padding: 0 4px; border-radius: 4px; font-size: 11.5px; line-height: 24px; overflow-wrap: anywhere; }
.named .machine [data-node] { min-width: 24px; padding: 0 3px; font-size: 10.5px; }
.named .store { background: linear-gradient(var(--role), var(--role)) 0 100% / var(--fill) 3px no-repeat color-mix(in srgb, var(--role) 11%, var(--bg)); }
.named :is(.store, .chip)::after { position: absolute; top: -5px; right: -3px; width: 12px; border-radius: 6px; background: var(--bg); font-size: 10px; line-height: 12px; }
.named .store[data-state=low]::after { background: var(--yellow); }
.named .store[data-state=outside] { background: none; }
.named :is([data-state=impaired], [data-state=cutOff]) { line-height: 22px; }
.chip:where(.tidb, .tiproxy) { --role: color-mix(in srgb, var(--yellow), orange); }
.tikv { --role: var(--blue); }
.tiflash { --role: var(--purple); border-radius: 50%; }
:where(.many, .key, .machine) .store.write::after { content: "W"; font-weight: 650; }
:where(.many, .key) .store.compute { background: none; }
:where(.many, .key, .machine) .store.compute::after { content: "C"; font-weight: 650; }
button:is(.store, .chip, .bucket):hover { border-color: var(--fg); }
${fillRules.join('\n')}
[data-state=low] { --role: var(--yellow); }
.store[data-state=low]::after { content: "!"; color: var(--bg); font-weight: 700; }
[data-state=impaired] { --role: var(--yellow); border: 2px dotted var(--role); }
[data-state=cutOff] { --role: var(--yellow); border: 2px dashed var(--role); }
[data-state=outside] { border: 1px dashed var(--faint); background: none; }
${drawingWithFailures} [data-state=failed], .key [data-state=failed], .falls { --role: var(--red); --fill: 0%; }
${drawingWithFailures} .store[data-state=failed]::after, .store.falls::after { content: "✕"; color: var(--red); }
${drawingWithFailures} .bucket[data-state=failed]::before, .bucket.falls::before { content: "✕ "; color: var(--red); }
${drawingWithFailures} :is(.chip, .named .store)[data-state=failed], :is(.chip, .named .store).falls { text-decoration: line-through; background: color-mix(in srgb, var(--red) 14%, var(--bg)); }
${drawingWithFailures} .card:has([data-state=failed]):not(:has([data-node]:not([data-state=failed], [data-state=outside]))),
.card:has(> p > [aria-expanded=true]) { --lost: line-through; border-color: var(--red); background: color-mix(in srgb, var(--red) 4%, var(--bg)); }
.card > p .unit { text-decoration: var(--lost, none); }
.topology figcaption { margin-top: 8px; font-size: 12px; }
.topology:not(.live) .if-live, .live .if-saved { display: none; }
[data-stale=run] .panel :is(.down, .verdict:not(.early), .about, .tiles, .effects, .course, .told, .tasks, .regions tbody, .story, .answer, .notes, .legend, .chart, .moment, .next, :not(.next) > details) { opacity: .35; }
.key { display: inline-block; margin-left: 10px; }
.key .store { width: 14px; height: 14px; font-size: 9px; line-height: 12px; vertical-align: middle; }
.key [data-state=low] { --fill: 100%; }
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
:is(.vscode-high-contrast, .vscode-high-contrast-light) :is(.store, .chip) { border-color: var(--role); }
@media (forced-colors: active) {
  :root { --fg: CanvasText; --bg: Canvas; --faint: CanvasText; --line: GrayText; --link: LinkText; }
  .store, .bar, .chart, .legend :is(i, svg) { forced-color-adjust: none; }
  .store { border-color: CanvasText; }
  [role=tab][aria-selected=false] { margin-bottom: 0; border-color: Canvas; }
}`;
