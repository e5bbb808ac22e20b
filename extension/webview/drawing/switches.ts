/** Runs inside the report's page, and connects the switches of the line "Simulated: …". */
import { on, prepare } from '../../../server/src/protocol/page-events';
import type { SwitchMessage } from '../messages';

const switches = '.down select';

export function connectSwitches(send: (message: SwitchMessage) => void): void {
  prepare(switches, (select) => {
    if (!(select instanceof HTMLSelectElement)) return;
    select.disabled = false;
    // A list keeps the user's choice when the page is updated, but it must show what was simulated.
    select.selectedIndex = [...select.options].findIndex(({ defaultSelected }) => defaultSelected);
  });
  on('change', switches, (select) => {
    if (select instanceof HTMLSelectElement)
      send({ type: 'switch', key: select.name === 'how' ? 'how' : 'pdLeader', value: select.value });
  });
}
