import { strict as assert } from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** A topology with two stores, to which the test adds a third. */
const twoStoreTopology = `# regionwise: version=v8.5.0
server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.3.0.1
tikv_servers:
  - host: 10.3.0.1
    config:
      server.labels: { zone: z1, host: h1 }
  - host: 10.3.0.2
    config:
      server.labels: { zone: z2, host: h2 }
`;

/** The same topology with three typos, each of which has one correct fix. */
const topologyWithTypos = twoStoreTopology
  .replace('pd_servers:', 'pd_server:')
  .replace('10.3.0.1\n', '10.3.0.1\n    client_prot: 2379\n')
  .replace('zone: z2', 'zoen: z2');

/** A topology without stores, in which the test types at the ends of the blank lines. */
const blanks = `server_configs:
  pd:
${'    '}
  tikv:
${'    '}
pd_servers:
  - host: 10.3.0.1
${'    '}
`;

/** A line of `blanks`, three letters that are typed there, and the keys that must lead the list. */
const typedKeys = [
  [3, 'loc', ['replication.location-labels']],
  [3, 'rep', ['replication.location-labels', 'replication.isolation-level', 'replication.max-replicas']],
  [3, 'max', ['replication.max-replicas']],
  [5, 'lab', ['server.labels']],
  [5, 'ser', ['server.labels']],
  [5, 'use', ['readpool.storage.use-unified-pool', 'readpool.coprocessor.use-unified-pool']],
  [5, 'cap', ['storage.block-cache.capacity', 'raftstore.capacity']],
  [8, 'por', ['client_port', 'peer_port']],
] as const;

const threeZones = `server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.4.1.1
  - host: 10.4.2.1
  - host: 10.4.3.1
tidb_servers:
  - host: 10.4.1.2
  - host: 10.4.2.2
tikv_servers:
${[1, 2, 3].map((zone) => `  - host: 10.4.${zone}.3\n    config:\n      server.labels: { zone: z${zone}, host: h${zone} }`).join('\n')}
`;

/** A text of `threeZones`, its slip, the line and column of the mark, and the title of the fix. */
const typedSlips = [
  ['- host: 10.4.2.1', '- host=10.4.2.1', 6, 6, 'Replace the equals sign'],
  ['  - host: 10.4.2.3', '- host: 10.4.2.3', 15, 4, 'to the right'],
  ['zone: z3, host: h3', 'zone:z3, host:h3', 20, 25, 'Add the space'],
] as const;

/** Tests writing a topology: completion offers valid entries, and *Fix All* corrects all typos in one step. */
export async function testWriting(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const path = join(editor.workspace, 'growing.yaml');
  const typosPath = join(editor.workspace, 'typos.yaml');
  const blanksPath = join(editor.workspace, 'blanks.yaml');
  const slipsPath = join(editor.workspace, 'three-slips.yaml');
  const lastLine = twoStoreTopology.split('\n').length;

  await tally.step('completion after a dash offers whole store entries with free ports', async () => {
    // Create all files first, because Quick Open caches the file list.
    writeFileSync(path, twoStoreTopology);
    writeFileSync(typosPath, topologyWithTypos);
    writeFileSync(blanksPath, blanks);
    writeFileSync(slipsPath, '');
    await workbench.closeAll();
    await workbench.openFile('growing.yaml');
    await workbench.goTo(lastLine, 1);
    await workbench.type('  -');
    await workbench.waitForSuggestion('host: 10.3.0.1');
    await workbench.screenshot('complete-instance');
    await workbench.accept('host: 10.3.0.1');
    await workbench.leaveSnippet();
    await workbench.save();
    assert.equal(
      readFileSync(path, 'utf8').slice(twoStoreTopology.length),
      [
        '  - host: 10.3.0.1',
        '    port: 20161',
        '    status_port: 20181',
        '    config:',
        '      server.labels: { zone: z1, host: h1 }',
      ].join('\n'),
    );
  });

  await tally.step(
    'keys of the configuration are offered with their meaning, then their values',
    async () => {
      await workbench.goTo(3, 6);
      await workbench.type('\n  replication.iso');
      await workbench.suggest('replication.isolation-level');
      await workbench.screenshot('complete-configuration');
      await workbench.accept('replication.isolation-level');
      await workbench.waitForSuggestion('zone');
      await workbench.screenshot('complete-value');
      await workbench.accept('zone');
      await workbench.save();
      assert.match(readFileSync(path, 'utf8'), /\n {4}replication\.isolation-level: zone\n/);
    },
  );

  await tally.step('three letters of any word put the usual keys first', async () => {
    await workbench.closeAll();
    await workbench.openFile('blanks.yaml');
    const rowAt = (index: number) =>
      workbench.page.locator(`.suggest-widget.visible [data-index="${index}"]`);
    for (const [line, typed, keys] of typedKeys) {
      await workbench.goTo(line, 5);
      await workbench.type(typed);
      // A busy editor drops the list that typing opens, so it is asked for.
      await workbench.suggest(keys[0]);
      for (const [row, key] of keys.entries()) await rowAt(row).filter({ hasText: key }).waitFor();
      await workbench.screenshot(`complete-${typed}`);
      for (const _ of typed) await workbench.page.keyboard.press('Backspace');
      await workbench.leaveSnippet();
    }
  });

  await tally.step('location labels are offered before any store exists', async () => {
    await workbench.goTo(3, 5);
    await workbench.type('loc');
    await workbench.suggest('replication.location-labels');
    await workbench.accept('replication.location-labels');
    await workbench.accept('[zone, host]');
    await workbench.save();
    assert.match(readFileSync(blanksPath, 'utf8'), /\n {4}replication\.location-labels: \[zone, host\]\n/);
  });

  await tally.step('in a topology that is typed from nothing, each slip is marked and mended', async () => {
    await workbench.closeAll();
    await workbench.openFile('three-slips.yaml');
    const typed = typedSlips.reduce((text, [right, wrong]) => text.replace(right, wrong), threeZones);
    await workbench.focusEditor();
    const { keyboard } = workbench.page;
    for (const line of typed.trimEnd().split('\n')) {
      await keyboard.type(line, { delay: 20 });
      // Escape closes the list of suggestions. The next line then replaces the indentation that the editor has added.
      for (const key of ['Escape', 'Enter', 'Shift+Home']) await keyboard.press(key);
    }
    await keyboard.press('Delete');
    await workbench.problems('is not indented far enough');
    await workbench.screenshot('slips');
    for (const [, , line, column, title] of typedSlips) {
      await workbench.goTo(line, column);
      await workbench.quickFix(title);
    }
    await workbench.save();
    assert.equal(readFileSync(slipsPath, 'utf8'), threeZones);
  });

  await tally.step('all safe fixes are made at once', async () => {
    await workbench.closeAll();
    await workbench.openFile('typos.yaml');
    await workbench.problems('tiup/unknown-section');
    await workbench.screenshot('fix-all-before');
    await workbench.repeatUntil(async () => {
      await workbench.focusEditor();
      await workbench.runCommand('Fix All');
    }, workbench.page.locator('.tab.active.dirty'));
    await workbench.save();
    await workbench.screenshot('fix-all-after');
    assert.equal(
      readFileSync(typosPath, 'utf8'),
      twoStoreTopology.replace('10.3.0.1\n', '10.3.0.1\n    client_port: 2379\n'),
    );
    await workbench.closePanel();
    await workbench.closeAll();
  });
}
