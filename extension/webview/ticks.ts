import type { ChangePlan } from '../../server/src/protocol/requests';

/**
 * Returns the steps of a change with their checkboxes set, in both the HTML and the Markdown. `ticks` has the state
 * of each checkbox, in order.
 */
export function withTicks(changePlan: ChangePlan, ticks: readonly boolean[]): ChangePlan {
  const setCheckboxes = (text: string, checkboxPattern: RegExp, ticked: string, unticked: string) => {
    let index = 0;
    return text.replace(checkboxPattern, () => (ticks[index++] === true ? ticked : unticked));
  };
  return {
    ...changePlan,
    html: setCheckboxes(
      changePlan.html,
      /<input type="checkbox"(?: checked)?>/g,
      '<input type="checkbox" checked>',
      '<input type="checkbox">',
    ),
    markdown: setCheckboxes(changePlan.markdown, /^- \[[ x]\]/gm, '- [x]', '- [ ]'),
  };
}
