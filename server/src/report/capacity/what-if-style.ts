/** The part of the style sheet for *What if*. The page's script sets `--from` and `--to`, the places of a slider's two values. */
export const whatIfStyle = `
.what-if { container-type: inline-size; overflow-anchor: none; }
.what-if .bars { display: flow-root; }
.what-if .budget { margin-top: 10px; }
.what-if .budget h4 { margin-bottom: 3px; }
.what-if .budget :is(.legend, .note) { margin-top: 3px; font-size: 12px; line-height: 1.35; }
.what-if .legend { column-gap: 9px; }
.what-if header { display: flex; gap: 8px; align-items: center; margin: 6px 0 4px; }
.what-if header h4 { margin: 0; }
.what-if header h4 + * { margin-left: auto; }
.what-if .apply, .what-if .apply:hover { background: color-mix(in srgb, var(--link) 88%, var(--fg)); color: var(--bg); font-weight: 600; }
.what-if .act[aria-disabled=true] { border-color: var(--line); background: none; color: var(--faint); cursor: default; }
.controls { min-height: 114px; padding: 6px 14px 8px; border: 1px solid var(--line); border-radius: 8px; font-size: 13px; }
.controls .note { margin-top: 4px; font-size: 12px; }
.sliders, .steppers { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); gap: 4px 22px; }
.reading { font-weight: 650; font-variant-numeric: tabular-nums; white-space: nowrap; }
.reading s { color: var(--faint); font-weight: 400; text-decoration: none; }
.moved .reading { color: color-mix(in srgb, var(--link) 88%, var(--fg)); }
.slider { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 0 6px; }
.slider { position: relative; }
.slider .limit { position: absolute; left: 6.5px; bottom: -2px; width: calc(100% - 16px); height: 8px; overflow: visible; fill: var(--red); }
.slider .reading { justify-self: end; }
.slider input { --at: calc(8px + (100% - 16px) * var(--to, 0)); --was: calc(8px + (100% - 16px) * var(--from, 0));
  grid-column: 1 / -1; width: 100%; height: 24px; margin: 0; appearance: none; cursor: pointer; touch-action: pan-y; border-radius: 12px;
  background: radial-gradient(circle at var(--was), var(--faint) 3.5px, transparent 4.5px),
    linear-gradient(90deg, transparent min(var(--at), var(--was)), var(--link) 0 max(var(--at), var(--was)), transparent 0) center / 100% 4px no-repeat,
    linear-gradient(var(--track) 0 0) center / 100% 4px no-repeat; --track: color-mix(in srgb, var(--fg) 16%, var(--bg)); --knob: var(--link); }
.slider.unset input { background: linear-gradient(var(--track) 0 0) center / 100% 4px no-repeat; }
.slider.unset:not(.moved) input { --knob: var(--bg); }
.slider input:disabled { opacity: .4; cursor: default; }
.slider input::-webkit-slider-thumb { appearance: none; width: 16px; height: 16px; border: 2px solid var(--link); border-radius: 50%; background: var(--knob); }
.slider input::-moz-range-thumb { box-sizing: border-box; width: 16px; height: 16px; border: 2px solid var(--link); border-radius: 50%; background: var(--knob); }
.slider input:focus-visible { outline: none; }
.slider input:focus-visible::-webkit-slider-thumb { outline: 2px solid var(--focus); outline-offset: 2px; }
.slider input:focus-visible::-moz-range-thumb { outline: 2px solid var(--focus); outline-offset: 2px; }
.slider input:active::-webkit-slider-thumb { box-shadow: 0 0 0 4px color-mix(in srgb, var(--link) 22%, transparent); }
.steppers { margin-top: 2px; }
.stepper { display: grid; grid-template-columns: minmax(0, 1fr) 24px var(--reading, 84px) 24px; align-items: center; }
@container (min-width: 601px) { .wordy { --reading: 44px; font-size: 12px; } }
.stepper label { line-height: 1.15; }
.stepper .reading { text-align: center; white-space: normal; line-height: 12px; }
.stepper button { height: 24px; border: 1px solid var(--line); border-radius: 6px; color: var(--link); font-size: 15px; line-height: 1; touch-action: manipulation; }
.stepper button:hover { border-color: var(--link); }
.stepper button[aria-disabled=true] { border-color: var(--line); color: var(--faint); opacity: .5; cursor: default; }
.what-if .outlook { min-height: 70px; margin-top: 8px; }
.what-if .tiles { grid-template-columns: minmax(0, 1.4fr) repeat(2, minmax(0, 1fr)); gap: 8px; margin: 0; }
.what-if .tiles > div { min-height: 70px; padding: 5px 14px; }
.tiles .after { display: flex; gap: 6px; color: var(--fg); font-size: 16px; font-weight: 650; line-height: 1.3; }
.tiles .after span::first-letter { text-transform: uppercase; }
.tiles .after .value { margin: 0; font-size: inherit; }
.tiles .better { --trend: var(--green); }
.tiles .worse { --trend: var(--yellow); }
.tiles .worse:has(.failed) { --trend: var(--red); }
.tiles .other, .tiles .cost.worse { --trend: var(--link); }
.tiles :is(.better, .worse, .other) { border-color: var(--trend); background: color-mix(in srgb, var(--trend) 6%, var(--bg)); }
.what-if [role=status] { min-height: 22px; margin: 8px 0 4px; font-size: 13px; }
.what-if [role=status] > * + * { margin-top: 3px; }
.what-if [role=status] .note { font-size: 12px; line-height: 1.35; }
.what-if .line { display: flex; gap: 8px; align-items: baseline; }
.what-if .line .sign { font-size: 11px; }
.what-if .below > h4:first-child { float: left; margin: 8px 20px 0 0; }
.what-if .below > .legend { float: left; margin: 0; padding-top: 9px; }
.what-if .below > .chart { clear: both; top: 10px; margin-top: 0; margin-bottom: 64px; }
.tag { margin-left: 8px; padding: 0 7px; border-radius: 9px; background: color-mix(in srgb, var(--link) 10%, var(--bg)); color: color-mix(in srgb, var(--link) 80%, var(--fg));
  font-size: 11.5px; font-weight: 600; white-space: nowrap; }
.capacity:not(:has(.what-if .tag)) h4.of-files { display: none; }
.capacity:not(:has(.what-if .tag)) .tag.of-files { visibility: hidden; }
.capacity { display: flow-root; position: relative; }
.capacity > .actions { margin-top: 22px; }
.tag.of-files { position: absolute; top: 5px; left: 37px; margin: 0; padding: 0; background: none; color: var(--faint); font-weight: 400; }
.what-if .budget + details { border-bottom: 0; }
h4.of-files { padding-top: 12px; border-top: 1px solid var(--line); }
.what-if [data-part][inert] { opacity: .3; filter: grayscale(1); }
main:not([data-stale=files]) [data-kept=outdated] :is([data-part=result], [role=status]) { opacity: .35; }
.what-if [aria-busy=true] { animation: late .2s .4s forwards; }
.what-if:has([aria-busy=true]) header h4::after { content: ""; display: inline-block; width: 11px; height: 11px; margin-left: 8px; border: 2px solid var(--link); border-right-color: transparent;
  border-radius: 50%; vertical-align: -1px; opacity: 0; animation: appear .1s .12s forwards, turn .8s linear infinite; }
@keyframes late { to { opacity: .35; } }
@keyframes appear { to { opacity: 1; } }
@keyframes turn { to { rotate: 1turn; } }
@media (prefers-reduced-motion: reduce) { .what-if:has([aria-busy=true]) header h4::after { animation: appear 0s .12s forwards; } }
@container (min-width: 900px) { .what-if .bars { display: grid; grid-template-columns: 1fr 1fr; gap: 0 24px; align-content: start; } }
@container (max-width: 600px) { .steppers { grid-template-columns: repeat(2, minmax(0, 1fr)); } }
@container (max-width: 440px) {
  .sliders, .steppers { grid-template-columns: minmax(0, 1fr); --reading: 120px; }
  .what-if .tiles { grid-template-columns: repeat(2, minmax(0, 1fr)); }
  .what-if .tiles > :first-child { grid-column: 1 / -1; }
}
@media (forced-colors: active) { .slider input { appearance: auto; } }
@media print { .what-if header button { display: none; } }`;
