/**
 * The styles of a maintenance. `data-wave` is the wave of a node or of a whole zone, `data-stopped` marks those of the
 * chosen wave, and `data-blocked` a node that cannot stop. In `.tagged`, each node names its wave. The block before
 * a step's commands defines their functions, and scrolls, because it is long.
 */
export const maintenanceStyle = `
.stops { gap: 4px 6px; }
.down.stops select { min-width: 0; }
.maintenance .topology { display: flex; flex-wrap: wrap; align-items: start; gap: 0 12px; & > .cards { flex: 1 1 100%; min-width: 0; } }
.maintenance .topology.topology > figcaption { margin-top: 8px; }
.maintenance .roomy .rows .store { --bar: 5px; --below: 4px; min-height: 25px; &, & + small { line-height: 23px; } }
.tagged .rows { --node: 72px; }
.cards.tagged .rows.terse { --node: 96px; }
.maintenance [data-wave] { cursor: pointer; }
.maintenance :is(.card, [data-node])[data-wave]:hover { border-color: var(--link); }
.maintenance .card[data-stopped] { border-color: var(--link); box-shadow: 0 0 0 1px var(--link); & > p > small { color: var(--link); font-weight: 500; } }
.maintenance .cards [data-node][data-stopped] { border: 1px dashed var(--link); background: none; color: var(--soft); & b { font-weight: 400; } &::before, &::after { opacity: .3; } }
.maintenance .cards .card[data-stopped] [data-node] { border-color: var(--edge); }
.maintenance [data-node][data-stopped] + small:not(.tag) { visibility: hidden; }
.maintenance [data-stopped] + .tag { color: var(--link); font-weight: 600; }
.maintenance .cards [data-node][data-blocked] { border: 1px solid var(--red); background: color-mix(in srgb, var(--red) 8%, var(--bg)); }
.maintenance [data-blocked] + .tag { color: var(--bad); font-weight: 600; }
.tagged .cells { --cell: 22px; }
.maintenance .tagged .cells [data-wave]:not([data-stopped]) { background: var(--tint); }
.maintenance .tagged .cells [data-node][data-wave]::after { content: attr(data-wave); opacity: 1; }
.maintenance .tagged .cells [data-node][data-stopped] { color: var(--link); font-weight: 700; }
.cells [data-blocked]::after { content: "✕"; color: var(--bad); }
.wave-chooser { display: flex; flex: 1 1 340px; align-items: start; gap: 4px; margin: 8px 0 -6px; color: var(--faint); font-size: 12.5px; line-height: 18px; }
.wave-chooser > span { min-width: 0; padding: 3px 0 0 4px; }
.wave-chooser b { margin-right: 4px; color: var(--fg); font-weight: 600; }
.wave-chooser button { flex: none; width: 26px; height: 24px; border: 1px solid var(--line); border-radius: 6px; color: var(--link); font-size: 15px; line-height: 1; &:hover { border-color: var(--link); } }
.maintenance .acts.main-acts { row-gap: 0; }
.maintenance .main-acts .tasks { margin-top: 12px; & > li { align-items: baseline; padding-block: 10px; } }
.maintenance .main-acts .command:has(+ .command) { max-height: 125px; overflow-y: auto; & button { position: sticky; top: 0; } }
@media print { .maintenance .main-acts .command:has(+ .command) { max-height: none; } }`;
