/** The part of the style sheet for the bars of the budgets. */
export const barStyle = `
.budget { display: flex; flex-wrap: wrap; align-items: baseline; align-content: start; column-gap: 12px; margin-top: 18px; }
.budget > :not(h4, .later) { flex-basis: 100%; }
.budget h4 { margin: 0 auto 6px 0; }
.budget h4 small { font-size: 13px; }
.budget p { margin-top: 2px; }
.budget .sign { display: inline-block; font-size: 11px; }
.gauge { display: block; width: 100%; height: 24px; overflow: visible; }
.gauge.thin { height: 7px; margin-top: 3px; }
.gauge div { height: 100%; container-type: inline-size; box-shadow: -1px 0 var(--bg) inset; font-size: 12px; line-height: 24px; white-space: nowrap; }
.gauge span { display: block; padding: 0 7px; overflow: hidden; text-overflow: ellipsis; }
.gauge span::first-letter { text-transform: uppercase; }
.gauge b { font-weight: 400; }
@container (max-width: 150px) { .gauge b { display: none; } }
@container (max-width: 62px) { .gauge span { display: none; } }
.gauge rect { fill: none; stroke: color-mix(in srgb, var(--fg) 35%, var(--bg)); }
.gauge line { stroke: var(--red); stroke-width: 2; }
.budget + details { border-bottom: 1px solid var(--line); }
.capacity .budget + details { margin-top: 12px; }
.later::before { content: ""; display: inline-block; width: 14px; height: 4px; margin-right: 5px; background: var(--blue); vertical-align: middle; }
.budget .legend { gap: 0 14px; margin-top: 6px; }
.budget .legend i { width: 10px; height: 10px; margin-right: 5px; border: 1px solid color-mix(in srgb, var(--fg) 30%, var(--bg)); border-radius: 2px; vertical-align: -1px; }
.shade-0 { background: color-mix(in srgb, var(--blue) 88%, var(--fg)); color: var(--bg); }
.shade-1 { background: color-mix(in srgb, var(--blue) 50%, var(--bg)); }
.shade-2 { background: color-mix(in srgb, var(--blue) 36%, var(--bg)); }
.shade-3 { background: color-mix(in srgb, var(--blue) 22%, var(--bg)); }
.shade-4 { background: color-mix(in srgb, var(--purple) 45%, var(--bg)); }
.shade-5 { background: color-mix(in srgb, var(--purple) 28%, var(--bg)); }
.shade-6 { background: color-mix(in srgb, var(--purple) 14%, var(--bg)); }
.shade-kept { background: color-mix(in srgb, var(--fg) 12%, var(--bg)); }
@media (forced-colors: active) {
  .gauge { forced-color-adjust: none; }
}`;
