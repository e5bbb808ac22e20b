import type { ChangePlan } from '../../server/src/protocol/requests';

/** Returns the plan with these checkboxes ticked, in both its HTML and its Markdown. */
export function withTicks(plan: ChangePlan, ticks: readonly boolean[]): ChangePlan {
  const mark = (text: string, boxes: RegExp, ticked: string, empty: string) => {
    let at = 0;
    return text.replace(boxes, () => (ticks[at++] === true ? ticked : empty));
  };
  return {
    ...plan,
    html: mark(
      plan.html,
      /<input type="checkbox"(?: checked)?>/g,
      '<input type="checkbox" checked>',
      '<input type="checkbox">',
    ),
    markdown: mark(plan.markdown, /^- \[[ x]\]/gm, '- [x]', '- [ ]'),
  };
}
