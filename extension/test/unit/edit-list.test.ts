import { strict as assert } from 'node:assert';
import { withEdit } from '../../webview/design/edit-list';

describe('the list of edits in the tab Design', () => {
  const rows: readonly [list: string[], edit: string, undoes: boolean, expected: string[]][] = [
    [[], 'replicas 5', false, ['replicas 5']],
    [['replicas 5'], 'replicas 7', false, ['replicas 7']],
    [['replicas 5'], 'replicas 3', true, []],
    [['replicas 5', 'racks 2'], 'replicas 3', true, ['racks 2']],
    [['leaders zone=z1', 'add 1 pd'], 'leaders zone=z2', false, ['add 1 pd', 'leaders zone=z2']],
    [['replicas 1', 'remove zone=z1'], 'replicas 3', true, ['replicas 1', 'remove zone=z1', 'replicas 3']],
    [['layout two-cities', 'replicas 5'], 'replicas 3', true, ['layout two-cities', 'replicas 3']],
    [['add 1 tikv zone=z1'], 'add 1 tikv zone=z1', false, ['add 2 tikv zone=z1']],
    [['add 1 tikv zone=z1'], 'add 1 tikv zone=z2', false, ['add 1 tikv zone=z1', 'add 1 tikv zone=z2']],
    [['remove zone=z1'], 'remove zone=z1', false, ['remove zone=z1']],
    [['remove zone=z1'], 'remove zone=z2', false, ['remove zone=z1', 'remove zone=z2']],
  ];
  for (const [list, edit, undoes, expected] of rows)
    it(`[${list}] and ${edit} give [${expected}]`, () =>
      assert.deepEqual(withEdit(list, edit, undoes), expected));
});
