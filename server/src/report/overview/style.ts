/**
 * The styles of the overview's rows. `.onward` is the link at the end of a row, and its clickable area covers the
 * whole row. `.act` is an action button, or a link that looks like one.
 */
export const overviewStyle = `
.answer-rows { margin: 18px 0; }
.answer-row { position: relative; display: grid; grid-template-columns: 104px 1fr auto; gap: 0 12px; align-items: baseline; padding: 9px 4px; border-top: 1px solid var(--line); font-size: 14px; }
.answer-row:has(.onward):hover { background: var(--raised); }
.answer-row > :first-child { color: var(--faint); }
.answer-row .act { margin: -3px 0; }
.onward { color: var(--link); font-size: 12.5px; text-decoration: none; white-space: nowrap; }
.onward::after { content: ""; position: absolute; inset: 0; }
.answer-rows details { margin: 0; border: 0; }
.answer-rows summary { list-style: none; }
.answer-rows details > div { max-width: 460px; margin-left: 120px; }
.overview > h4 { display: none; }
@media (max-width: 540px) {
  .answer-row { grid-template-columns: 1fr auto; }
  .answer-row > :first-child { grid-column: 1 / -1; font-size: 12.5px; }
  .answer-rows details > div { margin-left: 4px; }
}
`;
