/**
 * The styles of the bars that show what fills a disk or a machine's memory. `.gauge` is the bar, and each `div` in it
 * is a segment. If a label is too wide for its segment, it wraps to a hidden second line. These classes colour the
 * segments:
 * - `shade-main`: the data or the block cache.
 * - `shade-rest`: other use.
 * - `shade-repair`: the room for a repair.
 * - `shade-may-take`: free space below the budget's limit.
 * - `shade-kept`: the reserve and the system's part.
 */
export const barStyle = `
.budget h4 { margin: 12px 0 4px; }
.budget h4 small { font-size: 13px; }
.budget .sign { display: inline-block; font-size: 11px; }
.memory-rows .note { margin-top: 4px; }
.gauge { display: block; width: 100%; height: 24px; overflow: visible; }
.gauge div { display: flex; flex-wrap: wrap; height: 100%; overflow: hidden; box-shadow: -1px 0 var(--bg) inset; font-size: 11.5px; line-height: 24px; white-space: nowrap; }
.gauge div::before { content: ""; width: 1px; height: 24px; }
.gauge span { padding-left: 3px; }
.gauge span:first-child::first-letter { text-transform: uppercase; }
.gauge rect { fill: none; stroke: color-mix(in srgb, var(--fg) 35%, var(--bg)); }
.gauge line { stroke: var(--red); stroke-width: 2; }
.share-bar { width: 64px; height: 9px; margin-left: 6px; fill: var(--blue); background: color-mix(in srgb, var(--fg) 10%, var(--bg)); }
.shade-main { background: color-mix(in srgb, var(--blue) 88%, var(--fg)); color: var(--bg); }
.shade-rest { background: color-mix(in srgb, var(--blue) 42%, var(--bg)); }
.shade-repair { background: color-mix(in srgb, var(--purple) 28%, var(--bg)); }
.shade-may-take { background: repeating-linear-gradient(135deg, color-mix(in srgb, var(--blue) 18%, var(--bg)) 0 4px, var(--bg) 4px 8px); }
.shade-kept { background: color-mix(in srgb, var(--fg) 14%, var(--bg)); }
@media (forced-colors: active) {
  .gauge, .gauge div { forced-color-adjust: none; }
  .gauge div:not(.shade-main) { color: var(--fg); }
  .gauge { background: var(--bg); }
}`;
