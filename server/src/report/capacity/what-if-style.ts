import { planStyle } from './plan/style';

/** An editor's report has its tasks before the options are known, which then take the place of these. */
const optionTasks = '[data-task=order], [data-task=memory], [data-task=memory-advice]';
const withOptions = ':is(.what-if:has([data-choice=option]), .short:has(.purchase-options:empty[aria-busy]))';

/** Above the picture of the memory, the headline has this problem. */
const memoryTask = '[data-task=lacks-memory]';
const withMemory = ':is(.capacity, .what-if):has(.memory-rows)';

/** Hides some tasks of the files within `scope`, and their list if no other is left. */
const hiddenTasks = (scope: string, tasks: string) =>
  `${scope} .files-tasks :is(${tasks}, ol:not(:has(> li:not(${tasks})))) { display: none; }
${scope} .files-tasks li:not(li:not(${tasks}) ~ li) { border-top: 0; }`;

/**
 * The styles of *What if*.
 * - `--from`, `--to`: the positions of a slider's old and new value, set by the page's script.
 * - `.reading`: a control's displayed value. `.stepper`: a pair of − and + buttons.
 * - `.moved`: a control that the user has changed. `.unset`: a control with no single value in the files.
 * - `.tried-…`: the parts of the result.
 * - `data-origin=tried`: present while a value differs from the files. It hides their tasks.
 * - `.charted`, `.short`: a form that keeps room for its chart and its options until they come.
 * - `data-part`: an element that is replaced on each change. It is `inert` if it could not be updated.
 * - `data-kept=outdated`: a form with an outdated result. `data-stale=files`: a page whose files have changed.
 */
export const whatIfStyle = `
.reason { margin: 12px 0; overflow-x: auto; }
.reason p { margin: 4px 0; }
.capacity { display: flow-root; container-type: inline-size; overflow-anchor: none; }
.what-if header { display: flow-root; margin-bottom: -8px; padding-bottom: 8px; background: var(--bg); }
.what-if:has([id$=-others][open]) header { position: sticky; top: calc(var(--below-header, 48px) - 8px); z-index: 1; }
.what-if .buttons { position: relative; z-index: 1; float: right; display: flex; gap: 6px; margin: 18px 0 0 10px; }
.what-if .buttons:has([data-reset][aria-disabled=true]) { display: none; }
.what-if [role=status] > span { display: block; padding-top: 18px; }
.what-if .apply, .what-if .apply:hover { border-color: var(--vscode-button-border, transparent); background: var(--vscode-button-background, #0b62d6); color: var(--vscode-button-foreground, #ffffff); }
.what-if .act[aria-disabled=true] { border-color: var(--line); background: none; color: var(--faint); cursor: default; }
.controls { min-height: 72px; padding: 0 4px; font-size: 13px; }
.controls .note { margin-top: 4px; font-size: 12px; }
.sliders, .steppers { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 4px 18px; }
.controls details { margin: 0; border: 0; }
.controls summary { width: calc((100% - 36px) / 3); margin: -24px 0 0 auto; padding: 0; color: var(--faint); line-height: 24px; }
.controls details > div { margin: 6px 0 0; overflow: visible; }
.reading { font-weight: 650; font-variant-numeric: tabular-nums; white-space: nowrap; }
.reading s { color: var(--faint); font-weight: 400; text-decoration: none; }
.moved .reading { color: color-mix(in srgb, var(--link) 88%, var(--fg)); }
.slider { position: relative; display: grid; grid-template-columns: minmax(0, auto) minmax(3.5em, 1fr); gap: 0 6px; }
.slider label { overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.slider .limit { position: absolute; left: 6.5px; bottom: -2px; width: calc(100% - 16px); height: 8px; overflow: visible; fill: var(--red); }
.slider .reading { overflow: hidden; text-align: right; text-overflow: ellipsis; }
.slider input { --at: calc(8px + (100% - 16px) * var(--to, 0)); --was: calc(8px + (100% - 16px) * var(--from, 0));
  grid-column: 1 / -1; width: 100%; height: 24px; margin: 0; appearance: none; cursor: pointer; touch-action: pan-y; border-radius: 12px;
  background: radial-gradient(circle at var(--was), var(--faint) 3.5px, transparent 4.5px),
    linear-gradient(90deg, transparent min(var(--at), var(--was)), var(--link) 0 max(var(--at), var(--was)), transparent 0) center / 100% 4px no-repeat,
    linear-gradient(var(--track) 0 0) center / 100% 4px no-repeat; --track: color-mix(in srgb, var(--fg) 16%, var(--bg)); --thumb: var(--link); }
.slider.unset input { background: linear-gradient(var(--track) 0 0) center / 100% 4px no-repeat; }
.slider.unset:not(.moved) input { --thumb: var(--bg); }
.slider input:disabled { opacity: .4; cursor: default; }
.slider input::-webkit-slider-thumb { appearance: none; width: 16px; height: 16px; border: 2px solid var(--link); border-radius: 50%; background: var(--thumb); }
.slider input::-moz-range-thumb { box-sizing: border-box; width: 16px; height: 16px; border: 2px solid var(--link); border-radius: 50%; background: var(--thumb); }
.slider input:focus-visible { outline: none; }
.slider input:focus-visible::-webkit-slider-thumb { outline: 2px solid var(--focus); outline-offset: 2px; }
.slider input:focus-visible::-moz-range-thumb { outline: 2px solid var(--focus); outline-offset: 2px; }
.slider input:active::-webkit-slider-thumb { box-shadow: 0 0 0 4px color-mix(in srgb, var(--link) 22%, transparent); }
.steppers { margin-top: 2px; }
.stepper { display: grid; grid-template-columns: minmax(2.2em, 1fr) 24px minmax(44px, auto) 24px; align-items: center; }
.stepper label { line-height: 1.15; }
.stepper .reading { padding: 0 3px; text-align: center; white-space: normal; line-height: 12px; }
.stepper button { height: 24px; border: 1px solid var(--line); border-radius: 6px; color: var(--link); font-size: 15px; line-height: 1; touch-action: manipulation; }
.stepper button:hover { border-color: var(--link); }
.stepper button[aria-disabled=true] { border-color: var(--line); color: var(--faint); opacity: .5; cursor: default; }
.tried-hardware .acts, .acts.remedies { margin-top: 8px; font-size: 13px; line-height: 26px; }
.what-if:not(:has(.purchase-plan :is(.use, .budget))) .tried-fold-bars { display: none; }
[data-fold]:empty { min-height: 120px; }
[data-fold] > :first-child { margin-top: 0; }
[data-fold] > .answer { border-bottom: 0; font-size: 13px; }
@container (min-width: 441px) { [data-fold] > .answer :is(thead, tbody) :is(th, td) { padding: 5px 10px 5px 0; } }
.capacity:has([data-origin=tried]) :is(.files-tasks, .of-today) { display: none; }
${hiddenTasks(withOptions, optionTasks)}
${hiddenTasks(withMemory, memoryTask)}
${hiddenTasks(withOptions + withMemory, `${optionTasks}, ${memoryTask}`)}
.what-if [data-part][inert] { opacity: .3; filter: grayscale(1); }
main:not([data-stale=files]) [data-kept=outdated] :is([data-part=result], [data-part=plan], [role=status]) { opacity: .35; }
.what-if [aria-busy=true] { animation: late .15s .15s forwards; }
@keyframes late { to { opacity: .35; } }
@container (max-width: 760px) { .slider .reading s { display: none; } }
@container (max-width: 600px) { .controls details .steppers { grid-template-columns: repeat(2, minmax(0, 1fr)); } }
@container (max-width: 760px) { .sliders { grid-template-columns: minmax(0, 2.2fr) minmax(0, 1fr) minmax(0, 1.7fr); } }
@container (max-width: 440px) {
  .sliders { grid-template-columns: minmax(0, 1fr); }
  .steppers { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  .controls summary { width: auto; margin: 4px 0 0; }
}
@container (min-width: 441px) and (max-width: 540px) {
  [data-fold] > .answer thead { display: table-header-group; }
  [data-fold] > .answer tbody tr { display: table-row; }
  [data-fold] > .answer tbody :is(th, td) { display: table-cell; }
  [data-fold] > .answer tbody .right { width: 1%; text-align: right; }
  [data-fold] > .answer td::before { content: none; }
}
@media (forced-colors: active) { .slider input { appearance: auto; } .what-if .apply { background: ButtonFace; color: ButtonText; } }
@media print { .what-if .buttons { display: none; } }${planStyle}`;
