import { strict as assert } from 'node:assert';
import { chmodSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Desk, topologyText } from './command';

describe('regionwise collect', () => {
  const desk = new Desk();
  after(() => desk.clear());

  it('prints a script that fills the folder', () => {
    // In place of TiUP: prints what it was asked.
    desk.write({ 'a.yaml': topologyText(3, 2), 'bin/tiup': '#!/bin/sh\necho "$@"\n' });
    chmodSync(join(desk.folder, 'bin/tiup'), 0o755);
    const { code, err } = desk.shell(
      'regionwise collect a.yaml --cluster-version v8.5.0 --to "new dumps" | PATH="$PWD/bin:$PATH" sh',
    );
    assert.deepEqual([code, err], [0, '']);
    assert.deepEqual(readdirSync(join(desk.folder, 'new dumps')), [
      'config.json',
      'members.json',
      'region.json',
      'rules.json',
      'store.json',
    ]);
  });

  it('stops where the user has to fill in a name first', () => {
    const { code, err } = desk.shell('regionwise collect | sh');
    assert.notEqual(code, 0);
    assert.match(err, /VERSION/);
  });
});
