import { maxColumns } from './grid';
import { stepsPerColumn } from './wires';

const upTo = (last: number, ruleOf: (count: number) => string) =>
  Array.from({ length: last + 1 }, (_, count) => ruleOf(count)).join('');

/** The page's security policy forbids inline styles, so each count is a rule. */
const countRules = [
  upTo(
    maxColumns,
    (count) => `[data-columns="${count}"]{--columns:${count}}[data-zones="${count}"]{--span:${count}}`,
  ),
  upTo(12, (count) => `[data-rows="${count}"]{--rows:${count + 2}}[data-lane="${count}"]{--lane:${count}}`),
  upTo(
    maxColumns * stepsPerColumn,
    (step) => `[data-from="${step}"]{--from:${step + 1}}[data-to="${step}"]{--to:${step + 1}}`,
  ),
].join('\n');

/** Returns the rules that turn the pictures with `first` to `last` columns into a grid, if they have the width. */
function gridRules(first: number, last: number, widthPx: number): string {
  const counts = Array.from({ length: last - first + 1 }, (_, index) => `[data-columns="${first + index}"]`);
  return `@container picture (min-width: ${widthPx}px) { :is(${counts.join()}) > .sheet {
  display: grid; grid-template: auto repeat(var(--rows), auto) auto auto / fit-content(23%) repeat(var(--columns), minmax(0, 1fr)); gap: 0; max-width: calc(420px + var(--columns) * 180px);
  & :is(.heads, .region, .card) { display: grid; grid-template-rows: subgrid; gap: 0 6px; }
  & .region { grid-row: 2 / -3; }
  & .heads { grid-area: 4 / 1 / -3; padding-right: 2cqw; }
  & .heads p { padding: 4px 0; }
  & .heads small { display: block; margin: 0; }
  & :is(.client, .wires) { display: grid; grid-template-columns: repeat(calc(var(--columns) * ${stepsPerColumn}), minmax(0, 1fr)); gap: 0; margin: 0; }
  & .client { grid-area: 1 / 2 / 2 / -1; }
  & :is(.client, .wires) > * { grid-column: var(--from, 1) / var(--to, -1); }
  & .client > i { display: block; grid-row: 2; height: 7px; margin-right: -1px; border: solid var(--faint); border-width: 1px 1px 0; }
  & .wires { grid-area: -3 / 2 / -2 / -1; padding-bottom: 12px; }
  & .wire { position: relative; grid-row: 1; align-self: start; height: calc(var(--lane) * 28px - 8px); border: var(--wire, solid var(--faint)); border-width: 0 1px 1px; border-radius: 0 0 6px 6px; }
  & .wire > span { position: absolute; z-index: 1; top: 100%; left: 50%; translate: -50% -50%; width: max-content; max-width: 60cqw; overflow: clip; overflow-clip-margin: 3px; white-space: nowrap; }
  & .wire:not(.shared) .ends { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  & .storage { grid-area: -2 / 2 / -1 / -1; margin: 0; }
  & .region { grid-column: span var(--span); grid-template-columns: repeat(var(--span), minmax(0, 1fr)); }
  & .region + .region { padding-bottom: 6px; margin-left: 6px; }
  & .card { grid-row: 2 / -1; grid-template-columns: minmax(0, 1fr); }
  & .rows { padding: 5px 0; }
  & .rows[data-role]::before { content: none; }
} }`;
}

/**
 * The layout of the architecture picture, `.cards`. It is `.named`, or has `.many` machines without names.
 * - `.region` is a city, `.card` a zone, and `.rows` the machines of one role in it. `.heads` names the roles.
 * - `.client` is the application, and `.storage` holds the bucket. `.wire` is a link, and `.trips` the table of links.
 * - `.severed` is a link that is cut, and `.effects` says what a zone's TiDB can then do. Both show in `[data-cut]`.
 * - Without room for the grid, the zones wrap, each cell names its role, and each link its ends.
 */
export const gridStyle = `
${countRules}
.cards { container: picture / inline-size; --edge: color-mix(in srgb, var(--fg) 24%, var(--bg)); }
.sheet, .region { display: flex; flex-wrap: wrap; gap: 6px; }
.sheet small { font-size: 11.5px; }
.heads { display: flex; flex-wrap: wrap; gap: 0 16px; font-size: 13px; line-height: 1.35; }
.heads small + small { margin-left: 6px; }
.heads, .client, .storage, .region, .region > p, .wires { flex: 1 1 100%; min-width: 0; }
.client > i { display: none; }
.client > p, .storage { display: flex; flex-direction: column; align-items: center; }
.client { margin-bottom: -6px; }
.storage { margin-top: -6px; }
.client > p > span { max-width: 100%; padding: 3px 12px; border: 1px solid var(--faint); border-radius: 14px; font-size: 12.5px; line-height: 1.35; text-align: center; }
.client > p::after, .storage::before { content: ""; height: 8px; border-left: 1px solid var(--faint); }
.sheet:has(> .region ~ .region) > .storage::after { content: ""; width: 76%; height: 6px; border: solid var(--faint); border-width: 0 1px 1px; order: -1; }
.framed { row-gap: 3px; padding: 2px 6px 6px; border-radius: 10px; background: color-mix(in srgb, var(--fg) 5%, var(--bg)); }
.region > p { grid-column: 1 / -1; padding: 0 0 2px .8cqw; line-height: 1.3; }
.wires { display: flex; flex-wrap: wrap; gap: 4px 6px; overflow-wrap: anywhere; }
.wire > span { display: block; padding: 0 7px; border: 1px solid var(--edge); border-radius: 12px; background: var(--bg); font-size: 12px; line-height: 20px; }
.sheet .wire small, .trips small { font-size: 10.5px; }
.trips { position: relative; display: block; margin-top: 8px; font-size: 12px; overflow-x: auto; }
.trips :is(th, td) { padding: 1px 12px 1px 0; }
.trips .ends { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
.waits { display: flex; flex-wrap: wrap; gap: 0 8px; align-content: start; color: var(--faint); font-size: 11.5px; line-height: 1.35; }
.effects { padding: 2px 0; font-size: 12px; font-weight: 600; line-height: 1.3; }
.timeline:not([data-cut]) .effects, [data-cut=fresh] .effects .ok { visibility: hidden; }
.timeline:not([data-cut]) .if-cut, [data-cut] .if-whole { display: none; }
.if-cut { font-weight: 650; }
.topology .remark { min-height: 24px; margin-block: -2px; line-height: inherit; }
.topology .wire > span:has(.remark:hover) { border-color: var(--link); }
.topology .wire .remark:focus-visible { outline: none; }
.topology .wire > span:has(:focus-visible) { outline: 2px solid var(--focus); outline-offset: 1px; }
.topology .trips .remark { margin: 0; }
.topology .trips .remark:hover { color: var(--link); }
[data-cut] .topology:not(.choosing) .wire.severed, .choosing .wire:has([aria-pressed=true]) { --wire: dashed var(--red); & > span { border-color: var(--red); } }
.waits.used { color: var(--fg); }
.card { flex: 1 1 112px; min-width: 0; padding: 2px clamp(4px, 1cqw, 10px) 4px; border: 1px solid var(--edge); border-radius: 8px; background: var(--bg); }
.card.unplaced { border: 1px dashed var(--faint); }
:is(.card, .region).ignored { border: 1px dashed var(--yellow); }
.cards > p { margin-top: 6px; font-size: 13px; }
.card > p { line-height: 1.2; }
:is(.card, .region) > p > small { display: inline-block; }
.name { display: inline-block; min-width: 24px; min-height: 24px; font-size: 11.5px; line-height: 24px; text-align: left; overflow-wrap: anywhere; }
:is(.card, .region) > p > .name { padding: 4px 0; line-height: 16px; font-size: clamp(12px, 2.4cqw, 13.5px); font-weight: 650; }
button.name:hover { color: var(--link); text-decoration: underline; }
.rows, .rack, .machine, :is(.rack, .machine) > div { display: flex; flex-wrap: wrap; gap: 4px; align-items: center; align-content: start; min-width: 0; }
.rows { padding: 2px 0; }
.rows[data-role]:not(:empty)::before { content: attr(data-role); flex-basis: 100%; color: var(--faint); font-size: 10.5px; line-height: 1.1; }
.named .rack { gap: 0 2px; padding: 3px; border: 1px solid var(--edge); border-left-width: 3px; border-radius: 4px; }
.named .rack > .name { color: var(--faint); text-align: center; }
.named .machine > div { gap: 2px; }
.named .machine { gap: 0 2px; padding: 2px; border: 1px solid var(--edge); border-radius: 6px; background: color-mix(in srgb, var(--fg) 4%, var(--bg)); }
.named .machine > .name { padding: 0 4px; }
.many .heads { flex-basis: 300px; align-self: center; }
.many .client { flex: 0 1 auto; margin-inline: auto; align-self: end; }
.many .card { position: relative; flex-basis: 100%; padding-block: 0; }
@container picture (min-width: 560px) { .many .waits { position: absolute; top: 5px; right: 40px; } }
.many .rows { gap: 0 5px; padding: 0; align-items: start; }
.many .rack { gap: 0 4px; align-items: start; margin-right: 8px; }
.many :is(.rows, .rack) > [data-node] { margin-bottom: 5px; }
.many .machine { position: relative; gap: 1px; padding-bottom: 7px; }
@container picture (max-width: 400px) { .many .framed { padding: 0; background: none; } .many .rack { margin: 0; } .many :is(.heads small, .client, .waits), .topology .many .wires { display: none; } }
${[gridRules(1, 2, 330), gridRules(3, 3, 450), gridRules(4, 5, 620), gridRules(6, maxColumns, 900)].join('\n')}
:is(.vscode-high-contrast, .vscode-high-contrast-light) .cards { --edge: var(--line); }
:is(.vscode-high-contrast, .vscode-high-contrast-light) .framed { outline: 1px solid var(--line); outline-offset: -1px; }
@media (forced-colors: active) { .framed { outline: 1px solid; outline-offset: -1px; } }`;
