import type { ChangePlan } from '../../server/src/protocol/requests';

/**
 * Returns the steps of a change with their checkboxes set, in both the HTML and the Markdown. `checked` has the state
 * of each checkbox, in order.
 */
export function withCheckedSteps(changePlan: ChangePlan, checked: readonly boolean[]): ChangePlan {
  const setCheckboxes = (text: string, checkboxPattern: RegExp, on: string, off: string) => {
    let index = 0;
    return text.replace(checkboxPattern, () => (checked[index++] === true ? on : off));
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
