/** The colours and fonts: the editor's where there is one (`--vscode-*`), else our own for light and dark. */
export const palette = `
:root {
  color-scheme: light dark;
  --bg: var(--vscode-editor-background, #ffffff);
  --fg: var(--vscode-editor-foreground, #1f2328);
  --faint: var(--vscode-descriptionForeground, #59636e);
  --line: var(--vscode-panel-border, #d8dee4);
  --raised: var(--vscode-editorWidget-background, #f6f8fa);
  --link: var(--vscode-textLink-foreground, #0969da);
  --focus: var(--vscode-focusBorder, #0969da);
  --green: var(--vscode-charts-green, #1a7f37);
  --yellow: var(--vscode-charts-yellow, #9a6700);
  --red: var(--vscode-charts-red, #cf222e);
  --blue: var(--vscode-charts-blue, #0969da);
  --purple: var(--vscode-charts-purple, #8250df);
  --orange: color-mix(in srgb, var(--yellow), var(--red));
  --sans: var(--vscode-font-family, system-ui, "Segoe UI", "PingFang SC", "Noto Sans CJK SC", sans-serif);
  --mono: var(--vscode-editor-font-family, ui-monospace, "Cascadia Mono", Menlo, Consolas, monospace);
}
@media (prefers-color-scheme: dark) {
  :root {
    --bg: var(--vscode-editor-background, #0d1117);
    --fg: var(--vscode-editor-foreground, #e6edf3);
    --faint: var(--vscode-descriptionForeground, #9198a1);
    --line: var(--vscode-panel-border, #30363d);
    --raised: var(--vscode-editorWidget-background, #151b23);
    --link: var(--vscode-textLink-foreground, #4493f8);
    --focus: var(--vscode-focusBorder, #4493f8);
    --green: var(--vscode-charts-green, #3fb950);
    --yellow: var(--vscode-charts-yellow, #d29922);
    --red: var(--vscode-charts-red, #f85149);
    --blue: var(--vscode-charts-blue, #4493f8);
    --purple: var(--vscode-charts-purple, #ab7df8);
  }
}
`;

/** The page's style sheet. Meaning never depends on colour alone. */
export const pageStyle = `${palette}
* { box-sizing: border-box; }
body { margin: 0; background: var(--bg); color: var(--fg); font: 14px/1.5 var(--sans); }
main { max-width: 1480px; margin: 0 auto; padding: 20px 32px 48px; }

h1 { font-size: 13px; font-weight: 500; margin: 0; color: var(--faint); }
header.page + .cluster { margin-top: 6px; padding-top: 0; border-top: 0; }
nav { margin-top: 14px; }
h2 { font-size: 22px; font-weight: 650; margin: 0; letter-spacing: -.01em; }
h3 { font-size: 15px; font-weight: 600; margin: 26px 0 10px; }
h4 { font-size: 13px; font-weight: 600; margin: 0 0 4px; }
p { margin: 0 0 4px; }
ul, ol { margin: 0; padding: 0; list-style: none; }
code { font: 12.5px/1.4 var(--mono); }
a, .link { color: var(--link); }
.link { all: unset; cursor: pointer; color: var(--link); text-decoration: underline; }
a, .link { font-family: var(--mono); font-size: 12.5px; text-underline-offset: 2px; }
.contents a { font: inherit; text-decoration: none; }
:focus-visible { outline: 2px solid var(--focus); outline-offset: 2px; border-radius: 3px; }
.note, .path, figcaption, .reason { color: var(--faint); }
.note, figcaption { font-size: 12.5px; }
.good { color: var(--green); }
.bad { color: var(--red); }

.contents { display: grid; gap: 1px; background: var(--line); border: 1px solid var(--line); border-radius: 8px; overflow: hidden; }
.contents li { background: var(--bg); padding: 9px 14px; display: grid; grid-template-columns: minmax(170px, auto) 1fr; gap: 0 16px; }
.contents .path { font: 12px/21px var(--mono); }
.contents .verdict-line { grid-column: 1 / -1; padding-left: 25px; }

.cluster { margin-top: 40px; padding-top: 26px; border-top: 1px solid var(--line); scroll-margin-top: 8px; }
.cluster > header { display: flex; flex-wrap: wrap; gap: 6px 16px; align-items: baseline; }
.facts { display: flex; flex-wrap: wrap; gap: 4px 0; color: var(--faint); font-size: 13px; }
.facts li:not(:last-child)::after { content: "·"; margin: 0 8px; }
.verdict { font-size: 19px; line-height: 1.45; font-weight: 500; margin: 14px 0 18px; padding: 12px 18px;
  border-left: 4px solid var(--tone, var(--yellow)); border-radius: 0 8px 8px 0;
  background: color-mix(in srgb, var(--tone, var(--yellow)) 9%, var(--bg)); max-width: 110ch; }
@media (max-width: 700px) {
  main { padding: 14px 16px 32px; }
  .verdict { font-size: 16px; padding: 10px 14px; margin: 10px 0 14px; }
}
.serves { --tone: var(--green); }
.thin { --tone: var(--blue); }
.unknown { --tone: var(--yellow); }
.partial, .overload { --tone: var(--orange); }
.outage, .loss { --tone: var(--red); }

.tiles { display: grid; grid-template-columns: repeat(auto-fit, minmax(270px, 1fr)); gap: 12px; }
.tiles li { border: 1px solid var(--line); border-radius: 8px; padding: 10px 14px; background: var(--raised); }
.tiles h3 { font-size: 13px; margin: 0 0 4px; }
.tiles p { padding-left: 26px; text-indent: -26px; }
.tiles .dot { text-indent: 0; margin-right: 5px; }
.dot { display: inline-grid; place-items: center; min-width: 18px; height: 18px; padding: 0 3px; border-radius: 9px;
  font: 700 11px/1 var(--sans); color: var(--tone); background: color-mix(in srgb, var(--tone) 18%, var(--bg));
  align-self: center; }
.legend { display: flex; flex-wrap: wrap; gap: 4px 16px; font-size: 12.5px; color: var(--faint); margin: 8px 0; }
.legend li { display: flex; gap: 6px; align-items: center; }

.split { display: grid; grid-template-columns: minmax(0, 1fr); gap: 20px 36px; margin-top: 24px; }
@media (min-width: 1100px) {
  .split { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); }
  .drawing { position: sticky; top: 16px; align-self: start; max-height: calc(100vh - 32px); overflow: auto; }
}
figure { margin: 0; padding: 2px; }
figcaption { margin-top: 8px; }
.survival > h3 { margin-top: 0; }
.live { min-height: 5.6em; margin: 12px 0; padding: 9px 12px; border: 1px solid var(--line); border-radius: 8px; background: var(--raised); }
.play, .play-failure, .again { font: inherit; font-size: 13px; padding: 3px 12px; border: 1px solid var(--link); border-radius: 6px; color: var(--link); background: var(--bg); cursor: pointer; }
.play-failure { margin-top: 6px; }
/* Nothing is chosen yet. It keeps its room, so that the page does not jump. */
.play-failure[data-simulate=""] { visibility: hidden; }

.topology { display: block; max-width: 100%; height: auto; font-family: var(--sans); }
.topology .box { fill: color-mix(in srgb, var(--fg) 3%, var(--bg)); stroke: var(--line); }
.topology .domain .domain .box { fill: color-mix(in srgb, var(--fg) 4%, var(--bg)); }
.topology .unplaced > .box, .topology .unscheduled > .box { stroke-dasharray: 5 4; stroke: var(--faint); }
.topology .title { font-size: 12px; font-weight: 600; fill: var(--fg); }
.topology .aside { font-size: 11px; fill: var(--faint); text-anchor: end; }
.topology .cross { font-size: 13px; font-weight: 700; fill: var(--red); text-anchor: end; display: none; }
.topology.compact .title, .topology.dots .title { font-size: 10.5px; }
.chip rect { fill: color-mix(in srgb, var(--role) 17%, var(--bg)); stroke: var(--role); }
.chip text { font-size: 11.5px; fill: var(--fg); text-anchor: middle; dominant-baseline: central; }
.compact .chip text { font-size: 10px; }
.tikv { --role: var(--blue); }
.pd, .tso, .scheduling { --role: var(--purple); }
.tidb, .tiproxy { --role: var(--green); }
.tiflash { --role: var(--orange); }
.ticdc { --role: var(--faint); }
.key { width: 14px; height: 11px; border-radius: 3px; border: 1px solid var(--role);
  background: color-mix(in srgb, var(--role) 17%, var(--bg)); }
.topology text { pointer-events: none; }
.topology [role="button"] { cursor: pointer; }
.topology [role="button"]:hover { stroke: var(--focus); stroke-width: 2; }
.topology [role="button"]:focus-visible { outline: none; stroke: var(--focus); stroke-width: 3; }
.failed > .box { stroke: var(--red); stroke-width: 1.8; stroke-dasharray: 6 3;
  fill: color-mix(in srgb, var(--red) 8%, var(--bg)); }
.failed > .cross { display: inline; }
.failed .chip rect, .chip.failed rect { stroke: var(--red); stroke-dasharray: 3 2;
  fill: color-mix(in srgb, var(--red) 16%, var(--bg)); }
.failed .chip text, .chip.failed text { text-decoration: line-through; fill: var(--faint); }


.simulation { margin: 18px 0 32px; scroll-margin-top: 18px; }
.simulation > header { display: flex; flex-wrap: wrap; gap: 8px 12px; align-items: baseline; }
.simulation h3 { margin: 0; flex: 1 1 auto; }
.simulation .verdict { font-size: 15px; font-weight: 400; }
.simulation .verdict b { display: block; font-size: 18px; font-weight: 600; }
.cluster > header .again { margin-left: auto; }
.played { width: auto; margin: 12px 0 18px; }
.played th, .played td { padding-right: 20px; }
.played td:not(:last-child) { white-space: nowrap; }
.comparison { scroll-margin-top: 18px; }
.comparison table { table-layout: fixed; max-width: 110ch; overflow-wrap: anywhere; }
.differs td { font-weight: 700; }
.marks { grid-column: 2; display: flex; flex-wrap: wrap; margin: 0 10px; }
.marks span { flex: 1 1 0; white-space: nowrap; }
.marks span > * { display: inline-block; padding: 0 4px; line-height: 24px; border-left: 2px solid var(--link); font-family: var(--sans); }
.events li { display: flex; gap: 8px; align-items: baseline; }
.events li > :nth-child(2) { white-space: nowrap; line-height: 24px; }
.player { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0 12px; align-items: center; }
.player input { grid-column: 2; min-height: 24px; accent-color: var(--link); }
.play { min-width: 5.5em; }
.moment { min-height: 4.6em; margin: 8px 0; }
.moment b { font-variant-numeric: tabular-nums; }
.moment small { display: block; color: var(--faint); font-size: 12.5px; }
.events [data-moment] { all: unset; display: grid; grid-template-columns: 5em 1fr; gap: 12px; width: 100%; box-sizing: border-box; padding: 4px 8px; border-radius: 5px; cursor: pointer; }
.events [data-moment]:hover { background: var(--raised); }
.events [data-moment]:focus-visible { outline: 2px solid var(--focus); }
.events [aria-current] { background: color-mix(in srgb, var(--link) 13%, var(--bg)); }
.events .n { color: var(--faint); }
.events + h4 { margin-top: 20px; }
.steps { counter-reset: step; }
.steps li { counter-increment: step; padding: 4px 8px 8px 34px; text-indent: -26px; }
.steps li::before { content: counter(step) "."; display: inline-block; width: 26px; text-indent: 0; color: var(--faint); }
.steps .reason, .command { text-indent: 0; }
.command { display: block; white-space: pre-wrap; margin: 4px 0; padding: 4px 8px; border-radius: 5px; background: var(--raised); overflow-wrap: anywhere; }
.curves { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 380px), 1fr)); gap: 12px 36px; margin-top: 24px; }
.wide { overflow-x: auto; }
.filling rect { fill: color-mix(in srgb, var(--yellow) 34%, var(--bg)); stroke: var(--yellow); }
.low rect { fill: color-mix(in srgb, var(--red) 40%, var(--bg)); stroke: var(--red); }
.chip.impaired rect { stroke: var(--orange); stroke-width: 2.5; stroke-dasharray: 2 2; }
.chip.outside rect { fill: none; stroke: var(--line); }
.chip.outside text { fill: var(--faint); font-style: italic; }
.chart { display: block; max-width: 100%; height: auto; }
.chart .grid { stroke: var(--line); }
.chart .cursor { display: none; }
.simulation .cursor { display: inline; stroke: var(--fg); stroke-opacity: .55; }
.chart .mark { stroke: var(--red); stroke-dasharray: 5 4; }
.chart text { font: 10.5px var(--sans); fill: var(--faint); }
.chart .tick-y { text-anchor: end; dominant-baseline: central; }
.chart .tick-x { text-anchor: middle; }
.chart .tick-x.last { text-anchor: end; }
.chart .mark-label { text-anchor: end; fill: var(--red); }
.chart .mark-label.from-here { text-anchor: start; }
.chart .series { fill: none; stroke-width: 1.6; }
.chart .red { stroke: var(--red); }
.chart .dashed { stroke-dasharray: 5 3; }
.chart .band { fill: var(--blue); opacity: .14; }
.chart .band.limit { fill: currentColor; opacity: .08; }
.chart .blue { stroke: var(--blue); }
.chart .yellow { stroke: var(--yellow); }
.stores { width: auto; margin: 14px 0; }
.stores th, .stores td { padding-right: 24px; }

.capacity .split { align-items: start; }
.uses, .needs { width: auto; margin: 0 0 18px; }
.uses th, .needs th { padding-right: 20px; }
.uses td { vertical-align: middle; }
.tag { color: var(--faint); font-weight: 600; }
.bar { display: block; }
.bar .track { fill: var(--line); }
.bar .low { fill: var(--blue); }
.bar .high { fill: var(--yellow); }
.bar .full { fill: var(--red); }

table { border-collapse: collapse; font-size: 13px; width: 100%; }
caption { text-align: left; white-space: nowrap; font-weight: 600; padding: 0 0 6px; }
th { font-weight: 500; text-align: left; }
thead th { color: var(--faint); font-size: 12px; }
th, td { padding: 4px 10px 4px 0; vertical-align: top; }
tbody tr { border-top: 1px solid var(--line); }
.service { white-space: nowrap; }
.n { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums; }
.reason { display: block; font-size: 12px; white-space: normal; }
td:last-child .reason { min-width: 14ch; }
.level { margin: 18px 0 22px; overflow-x: auto; }
.matrix { width: auto; border-collapse: separate; border-spacing: 3px; }
.matrix th, .matrix td { padding: 0; vertical-align: middle; }
.matrix tbody th { padding-right: 10px; white-space: nowrap; font: 12.5px var(--mono); }
.matrix thead th { text-align: center; }
.matrix abbr { text-decoration: none; }
.number { display: inline-block; min-width: 1.6em; color: var(--faint); }
button.cell, button.pick-row { font: inherit; color: inherit; border: 0; cursor: pointer; background: none; }
button.cell { white-space: nowrap; min-width: 50px; height: 30px; padding: 0 6px; border-radius: 5px; font-weight: 600; font-size: 12px;
  border: 1px solid color-mix(in srgb, var(--tone) 45%, var(--bg));
  background: color-mix(in srgb, var(--tone) 17%, var(--bg)); }
.dense { border-spacing: 2px; }
.dense button.cell { min-width: 29px; height: 26px; padding: 0 2px; font-size: 11px; }
button.cell.outage, button.cell.loss { background: color-mix(in srgb, var(--tone) 32%, var(--bg)); }
button.cell:hover { border-color: var(--tone); }
button[aria-pressed="true"] { outline: 2px solid var(--focus); outline-offset: 1px; border-radius: 5px; }
button.pick-row { padding: 0; text-align: left; font: 12.5px/1.5 var(--mono); }
.failures th[scope="row"] { font: 12.5px/1.5 var(--mono); white-space: nowrap; }
.names { display: inline-grid; vertical-align: top; margin-left: 6px; }
th > .names { margin-left: 0; }
th .reason { font-family: var(--sans); margin-left: 24px; }
button.pick-row:hover { text-decoration: underline; }
details { margin: 8px 0; }
summary { cursor: pointer; color: var(--link); font-size: 12.5px; }
details > table { margin-top: 8px; }

.findings > li { padding: 9px 14px; border: 1px solid var(--line); border-left: 3px solid var(--tone); border-radius: 0 6px 6px 0; margin-bottom: 8px; }
.findings code { color: var(--faint); }
.findings .message { max-width: 110ch; }
.severity { color: var(--tone); font-weight: 600; margin-right: 6px; }
.error { --tone: var(--red); }
.warning { --tone: var(--yellow); }
.information { --tone: var(--blue); }
.hint { --tone: var(--faint); }
.related, .fix { font-size: 13px; }
.related { color: var(--faint); }
.assumptions li { padding-left: 16px; text-indent: -16px; max-width: 110ch; }
.assumptions li::before { content: "–"; display: inline-block; width: 16px; text-indent: 0; }
footer { margin-top: 44px; padding-top: 14px; border-top: 1px solid var(--line); color: var(--faint); font-size: 12.5px; }
footer code { overflow-wrap: anywhere; }

@media (prefers-reduced-motion: no-preference) {
  .box, .chip rect, button.cell { transition: fill .15s, stroke .15s, background .15s; }
  html { scroll-behavior: smooth; }
}
body.vscode-high-contrast .box, body.vscode-high-contrast-light .box { fill: var(--bg); stroke: var(--fg); }
body.vscode-high-contrast button.cell, body.vscode-high-contrast-light button.cell { background: var(--bg); border-color: var(--fg); }
@media (forced-colors: active) {
  .chip rect, .box { stroke: CanvasText; fill: Canvas; }
  .chip text, .title, .aside { fill: CanvasText; }
  .failed .chip rect, .failed > .box { stroke: Highlight; }
  button.cell { border: 1px solid ButtonText; }
}
@media print {
  main { max-width: none; padding: 0; }
  .drawing { position: static; max-height: none; overflow: visible; }
  .live, .player, summary, .wide + .note { display: none; }
  .cluster + .cluster { break-before: page; }
  h2, h3, h4, caption { break-after: avoid; }
  svg, tr, li, .verdict { break-inside: avoid; }
  .level, .wide { overflow: visible; }
  * { print-color-adjust: exact; }
}
`;
