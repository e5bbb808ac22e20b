import { strict as assert } from 'node:assert';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import { testEditHint } from './edit-hint';
import type { Editor } from './editor';
import { testHovers } from './hovers';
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
  [3, 'rep', ['replication.location-labels', 'replication.isolation-level', 'replication.max-replicas']],
  [5, 'lab', ['server.labels']],
] as const;

/** Tests writing a topology: completion, *Fix All*, and what the editor then says about the text. */
export async function writing(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const path = join(editor.workspace, 'growing.yaml');
  const typosPath = join(editor.workspace, 'typos.yaml');
  const blanksPath = join(editor.workspace, 'blanks.yaml');
  const lastLine = twoStoreTopology.split('\n').length;
  writeFileSync(path, twoStoreTopology);
  writeFileSync(typosPath, topologyWithTypos);
  writeFileSync(blanksPath, blanks);
  writeFileSync(join(editor.workspace, 'tidb-topology.yaml'), '');
  writeFileSync(join(editor.workspace, 'workflow.yaml'), 'on: push\njobs:\n  build:\n    runs-on: linux\n');

  await tally.step(
    'an empty topology file offers a template, and only a topology has the button Show Report',
    async () => {
      const button = workbench.page.locator('.editor-actions [aria-label^="Show Report"]');
      await workbench.openFile('tidb-topology.yaml');
      await workbench.lenses('New Topology…');
      await workbench.suggest('topology: three zones, three machines');
      await workbench.accept('topology: three zones, three machines');
      await workbench.leaveSnippet();
      await workbench.lenses('Survives a zone');
      await button.waitFor();
      await workbench.save();
      await workbench.openFile('workflow.yaml');
      await button.waitFor({ state: 'detached' });
    },
  );

  await tally.step('completion after a dash offers whole store entries with free ports', async () => {
    await workbench.openFile('growing.yaml');
    await workbench.goTo(lastLine, 1);
    await workbench.type('  -');
    await workbench.waitForSuggestion('host: 10.3.0.1');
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
      await workbench.accept('replication.isolation-level');
      await workbench.waitForSuggestion('zone');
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
      for (const _ of typed) await workbench.page.keyboard.press('Backspace');
      await workbench.leaveSnippet();
    }
  });

  await tally.step('all safe fixes are made at once', async () => {
    await workbench.reset();
    await workbench.openFile('typos.yaml');
    await workbench.page.locator('.squiggly-error').first().waitFor({ state: 'attached' });
    await workbench.repeatUntil(async () => {
      await workbench.focusEditor();
      await workbench.runCommand('Fix All');
    }, workbench.page.locator('.tab.active.dirty'));
    await workbench.save();
    assert.equal(
      readFileSync(typosPath, 'utf8'),
      twoStoreTopology.replace('10.3.0.1\n', '10.3.0.1\n    client_port: 2379\n'),
    );
  });

  await workbench.reset();
  await testEditHint(workbench, editor, tally);
  await workbench.reset();
  await testHovers(workbench, editor, tally);
}
