/** Runs inside the report's page, and connects the lists above the headline of a simulation or a maintenance. */
import { on, prepare } from '../../../server/src/protocol/page-events';
import { type SwitchMessage, switchKeys } from '../messages';

const switches = '.down select';

export function connectSwitches(send: (message: SwitchMessage) => void): void {
  prepare(switches, (select) => {
    if (!(select instanceof HTMLSelectElement)) return;
    select.disabled = false;
    // A list keeps the user's choice when the page is updated, but it must show what was simulated.
    select.selectedIndex = [...select.options].findIndex(({ defaultSelected }) => defaultSelected);
  });
  on('change', switches, (select) => {
    const key = switchKeys.find((known) => known === select.getAttribute('name'));
    // Several lists may name the parts that stop. If the first says "all", the others no longer count.
    const values = [
      ...(select.closest('.down')?.querySelectorAll<HTMLSelectElement>(`[name=${key}]`) ?? []),
    ].map(({ value }) => value);
    if (key) send({ type: 'switch', key, value: values[0] ? values.filter(Boolean).join() : '' });
  });
}
