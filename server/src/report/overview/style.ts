/** The five rows of the overview. A row's link covers the whole row. */
export const overviewStyle = `
.overview .rows { margin: 18px 0; }
.overview .row { position: relative; display: grid; grid-template-columns: 104px 1fr auto; gap: 0 12px; align-items: baseline; padding: 9px 4px; border-top: 1px solid var(--line); font-size: 14px; }
.overview .row:has(.onward):hover { background: var(--raised); }
.overview .row > :first-child { color: var(--faint); }
.overview .row .act { margin: -3px 0; }
.overview .onward { color: var(--link); font-size: 12.5px; text-decoration: none; white-space: nowrap; }
.overview .onward::after { content: ""; position: absolute; inset: 0; }
.overview details { margin: 0; border: 0; }
.overview summary { list-style: none; }
.overview details > div { max-width: 460px; margin-left: 120px; }
.overview a.act { display: inline-block; text-decoration: none; }
@media (max-width: 540px) {
  .overview .row { grid-template-columns: 1fr auto; }
  .overview .row > :first-child { grid-column: 1 / -1; font-size: 12.5px; }
  .overview details > div { margin-left: 4px; }
}
`;
