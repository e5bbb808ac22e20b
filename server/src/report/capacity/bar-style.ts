/** The part of the style sheet for the bars of the budgets. */
export const barStyle = `
.budget { margin-top: 18px; }
.budget h4 { margin: 0 0 6px; }
.budget h4 small { font-size: 13px; }
.budget p { margin-top: 2px; }
.gauge { position: relative; display: flex; height: 28px; border: 1px solid color-mix(in srgb, var(--fg) 30%, var(--bg)); border-radius: 6px; overflow: hidden; }
.gauge > * { flex: none; overflow: hidden; container-type: inline-size; box-shadow: 1px 0 var(--bg) inset; font-size: 12px; line-height: 26px; white-space: nowrap; }
.gauge > :first-child { box-shadow: none; }
.gauge span { display: block; padding: 0 7px; overflow: hidden; text-overflow: ellipsis; }
@container (max-width: 64px) { .gauge span { display: none; } }
.gauge > .beyond { position: absolute; inset: 0 0 0 auto; border-left: 2px solid var(--red); box-shadow: none;
  background: repeating-linear-gradient(135deg, transparent 0 5px, color-mix(in srgb, var(--red) 45%, transparent) 5px 7px); }
.later { display: flex; gap: 10px; align-items: center; margin-top: 4px; }
.later .gauge { flex: 1; height: 10px; border-radius: 4px; }
.budget .legend { gap: 0 14px; margin-top: 6px; }
.budget .legend i { width: 10px; height: 10px; margin-right: 5px; border: 1px solid color-mix(in srgb, var(--fg) 30%, var(--bg)); border-radius: 2px; vertical-align: -1px; }
.budget + .answer { margin-top: 24px; }
.shade-0 { background: color-mix(in srgb, var(--blue) 88%, var(--fg)); color: var(--bg); }
.shade-1 { background: color-mix(in srgb, var(--blue) 50%, var(--bg)); }
.shade-2 { background: color-mix(in srgb, var(--blue) 32%, var(--bg)); }
.shade-3 { background: color-mix(in srgb, var(--blue) 16%, var(--bg)); }
.shade-4 { background: color-mix(in srgb, var(--purple) 45%, var(--bg)); }
.shade-5 { background: color-mix(in srgb, var(--purple) 28%, var(--bg)); }
.shade-6 { background: color-mix(in srgb, var(--purple) 14%, var(--bg)); }
.shade-kept { background: color-mix(in srgb, var(--fg) 12%, var(--bg)); }
@media (forced-colors: active) {
  .gauge { forced-color-adjust: none; }
}`;
